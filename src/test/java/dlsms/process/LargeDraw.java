package dlsms.process;

import static org.awaitility.Awaitility.await;

import dlsms.core.lot.PublicNumber;
import dlsms.core.lot.RandomTickets;
import dlsms.core.model.Actor;
import dlsms.core.model.AllocationTerms;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.command.AllocationCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.engine.hash.Sha256;
import dlsms.integration.auth.FastPasswords;
import dlsms.integration.auth.Passwords;
import dlsms.wire.library.LoginRequest;
import dlsms.wire.v1.Draw;
import dlsms.wire.v1.EnterNumberRequest;
import dlsms.wire.v1.GetAllocationRequest;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/**
 * Five real nodes on which 5,200 users have applied for 900 lockers, with ten preferences each. An allocation takes
 * days and
 * the nodes use the real clock, so their logs are written in advance with past timestamps.
 */
final class LargeDraw implements AutoCloseable {

    static final int APPLICANTS = 5_200;
    static final int LOCKERS = 900;

    private static final int PREFERENCES = 10;
    private static final int SEATS = 50;
    private static final String BRANCH = "Main Library";
    private static final String PASSWORD = "kettle otter mainly forty";
    private static final String NUMBER = Sha256.hex("a public number");

    final RealCluster cluster = RealCluster.prepare("draw", 5, List.of());
    final Instant applyUntil;

    private final PreparedLog log = new PreparedLog();
    private final Random random = new Random(1);

    /**
     * @param untilFreeze the time until the applications are frozen; may be negative. The public random number is
     *     available three seconds after that.
     */
    LargeDraw(Duration untilFreeze) {
        applyUntil = Instant.now().plus(untilFreeze);
        addUsersAndPlaces();
        log.add(Actor.SYSTEM, new AllocationCommand.Announce(terms(), false));
        for (int user = 1; user <= APPLICANTS; user++) {
            // Low numbers are more popular, as lockers near the door are.
            List<Integer> wishes = random.doubles()
                    .mapToObj(share -> 1 + (int) (LOCKERS * share * share))
                    .distinct()
                    .limit(PREFERENCES)
                    .toList();
            log.add(
                    new Actor(new UserId(user), Role.STUDENT, ""),
                    new AllocationCommand.Apply(1, RandomTickets.code(random), wishes, user % 4 == 0));
        }
        if (untilFreeze.isNegative()) {
            log.stamp = applyUntil;
            log.add(Actor.SYSTEM, new LibraryCommand.Tick());
        }
        log.writeTo(cluster);
        cluster.startAll();
    }

    private void addUsersAndPlaces() {
        for (int user = 1; user <= APPLICANTS; user++) {
            log.add(Actor.SYSTEM, new LibraryCommand.Register("S" + user, "Student " + user, "", Role.STUDENT));
            if (user % 10 == 0) {
                log.add(
                        Actor.SYSTEM,
                        new LibraryCommand.ChangeUser(
                                new UserId(user),
                                UserChange.ofBasicFields(Optional.empty(), Optional.empty(), Optional.of("PhD"))));
            }
        }
        IntStream.range(0, SEATS)
                .forEach(seat -> log.add(Actor.SYSTEM, new LibraryCommand.AddSeat(BRANCH, "Hall", true, false, false)));
        List<String> labels =
                IntStream.rangeClosed(1, LOCKERS).mapToObj(label -> "L" + label).toList();
        log.add(
                Actor.SYSTEM,
                new LoanCommand.AddLoanPlaces(BRANCH, "Basement", LoanPlace.Kind.LOCKER, labels, List.of()));
        addManagers();
    }

    /** Managers of one branch need no second factor. */
    private void addManagers() {
        var manager = UserChange.NONE.withAssignment(Optional.of(Assignment.managerOf(List.of(BRANCH))));
        try (Passwords passwords = FastPasswords.pool()) {
            String hash = passwords
                    .hash(Passwords.Lane.FIRST, PASSWORD, Optional.empty())
                    .orElseThrow()
                    .join();
            for (int which = 1; which <= 2; which++) {
                log.add(Actor.SYSTEM, new LibraryCommand.Register("desk" + which, "Desk", hash, Role.STUDENT));
                log.add(Actor.SYSTEM, new LibraryCommand.ChangeUser(new UserId(APPLICANTS + which), manager));
            }
        }
    }

    private AllocationTerms terms() {
        LocalDate today = LocalDate.ofInstant(log.stamp, ZoneOffset.UTC);
        return new AllocationTerms(
                "Lockers",
                "",
                BRANCH,
                IntStream.rangeClosed(1, LOCKERS).boxed().toList(),
                new RuleTerms.Days(today.plusDays(30), today.plusDays(150)),
                applyUntil,
                new AllocationTerms.Applicants(List.of(), true, new TreeMap<>(Map.of("PhD", 3))),
                new PublicNumber("Round 7", "https://beacon.example.org/7", applyUntil.plusSeconds(3), 0),
                new PublicNumber("Round 8", "https://beacon.example.org/8", applyUntil.plus(Duration.ofDays(1)), 0),
                72,
                0);
    }

    /** Returns a client of the first or the second member of staff. */
    NodeClient staffClient(int which, RealNode node) {
        var login = LoginRequest.newBuilder()
                .setStudentId("desk" + which)
                .setPassword(PASSWORD)
                .build();
        return cluster.client(
                node,
                Optional.of(
                        callWithRetry(() -> cluster.operator(node).accounts().login(login))
                                .getToken()));
    }

    /** Enters the public random number, and returns whether that triggered the draw. */
    static boolean enterNumber(NodeClient desk) {
        var request = EnterNumberRequest.newBuilder()
                .setAllocationId(1)
                .setNumber(NUMBER)
                .build();
        return callWithRetry(() -> desk.allocations("the number").enterNumber(request))
                .getDrawn();
    }

    Draw draw(RealNode node) {
        var request = GetAllocationRequest.newBuilder().setAllocationId(1).build();
        return callWithRetry(() -> cluster.operator(node).allocations("").getDraw(request));
    }

    /** Retries the call while there is no leader, which can happen on a busy machine. */
    private static <T> T callWithRetry(Callable<T> call) {
        return await("an answer")
                .atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .ignoreException(StatusRuntimeException.class)
                .until(call, any -> true);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
