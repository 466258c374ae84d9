package dlsms.process;

import static org.awaitility.Awaitility.await;

import dlsms.core.lot.PublicNumber;
import dlsms.core.lot.RandomTickets;
import dlsms.core.seat.Actor;
import dlsms.core.seat.AllocationTerms;
import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.command.AllocationCommand;
import dlsms.core.seat.command.LoanCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.UserId;
import dlsms.engine.hash.Sha256;
import dlsms.integration.auth.QuickPasswords;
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
import java.util.stream.Stream;

/**
 * Five real nodes on which 5,200 users have applied for 900 lockers, with ten preferences each. An allocation takes
 * days and
 * the nodes use the real clock, so their logs are written in advance with past timestamps.
 */
final class LargeDraw implements AutoCloseable {

    static final int APPLICANTS = 5_200;
    static final int LOCKERS = 900;

    private static final int WISHES = 10;
    private static final int SEATS = 50;
    private static final String BRANCH = "Main Library";
    private static final String NUMBER = Sha256.hex("a public number");

    final RealCluster cluster = RealCluster.prepare("draw", 5, List.of());
    final Instant applyUntil;

    private final PreparedLog log = new PreparedLog();
    private final Random dice = new Random(1);

    /**
     * @param untilFreeze the time until the applications are frozen; may be negative. The public random number is
     *     available three seconds after that.
     */
    LargeDraw(Duration untilFreeze) {
        applyUntil = Instant.now().plus(untilFreeze);
        furnish();
        log.add(Actor.SYSTEM, new AllocationCommand.Announce(terms(), false));
        for (int user = 1; user <= APPLICANTS; user++) {
            // Low numbers are more popular, as lockers near the door are.
            List<Integer> wishes = dice.doubles()
                    .mapToObj(share -> 1 + (int) (LOCKERS * share * share))
                    .distinct()
                    .limit(WISHES)
                    .toList();
            log.add(
                    new Actor(new UserId(user), Role.STUDENT, ""),
                    new AllocationCommand.Apply(1, RandomTickets.code(dice), wishes, user % 4 == 0));
        }
        if (untilFreeze.isNegative()) {
            log.stamp = applyUntil;
            log.add(Actor.SYSTEM, new SeatCommand.Tick());
        }
        log.writeTo(cluster);
        cluster.started();
    }

    private void furnish() {
        for (int user = 1; user <= APPLICANTS; user++) {
            log.add(Actor.SYSTEM, new SeatCommand.Register("S" + user, "Student " + user, "", Role.STUDENT));
            if (user % 10 == 0) {
                log.add(
                        Actor.SYSTEM,
                        new SeatCommand.ChangeUser(
                                new UserId(user),
                                UserChange.described(Optional.empty(), Optional.empty(), Optional.of("PhD"))));
            }
        }
        Stream.of("desk1", "desk2")
                .forEach(id -> log.add(
                        Actor.SYSTEM, new SeatCommand.Register(id, id, QuickPasswords.SAMPLE_HASH, Role.STAFF)));
        IntStream.range(0, SEATS)
                .forEach(seat -> log.add(Actor.SYSTEM, new SeatCommand.AddSeat(BRANCH, "Hall", true, false, false)));
        List<String> labels =
                IntStream.rangeClosed(1, LOCKERS).mapToObj(label -> "L" + label).toList();
        log.add(
                Actor.SYSTEM,
                new LoanCommand.AddLoanPlaces(BRANCH, "Basement", LoanPlace.Kind.LOCKER, labels, List.of()));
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
    NodeClient desk(int which, RealNode node) {
        var login = LoginRequest.newBuilder()
                .setStudentId("desk" + which)
                .setPassword("password123")
                .build();
        return cluster.client(
                node,
                Optional.of(answer(() -> cluster.operator(node).accounts().login(login))
                        .getToken()));
    }

    /** Enters the public random number, and returns whether that triggered the draw. */
    static boolean enterNumber(NodeClient desk) {
        var request = EnterNumberRequest.newBuilder()
                .setAllocationId(1)
                .setNumber(NUMBER)
                .build();
        return answer(() -> desk.allocations("the number").enterNumber(request)).getDrawn();
    }

    Draw draw(RealNode node) {
        var request = GetAllocationRequest.newBuilder().setAllocationId(1).build();
        return answer(() -> cluster.operator(node).allocations("").getDraw(request));
    }

    /** Retries the call while there is no leader, which can happen on a busy machine. */
    private static <T> T answer(Callable<T> call) {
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
