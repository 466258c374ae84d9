package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Policy;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.Scope;
import dlsms.core.seat.command.AccountCommand;
import dlsms.core.seat.command.NamesCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.storage.FolderVerification;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.SeatStore;
import dlsms.engine.raft.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that erasure removes room answers from memory and from disk, however the log is split into batches. */
class ErasedRoomAnswersTest {

    private static final UserId ANN = new UserId(1);
    private static final UserId BEN = new UserId(2);
    private static final Duration HOUR = Duration.ofHours(1);

    private final CommittedLog log = new CommittedLog();
    private int reservations;

    @TempDir
    Path folder;

    @BeforeEach
    void addHistory() {
        var question = new TreeMap<>(Map.of(BookingRule.ROOM_QUESTION, "Purpose?"));
        log.add(new SeatCommand.RaiseLevel(Level.NEWEST, 0));
        log.add(new SeatCommand.Register("S1", "Ann", "hash", Role.STUDENT));
        log.add(new SeatCommand.Register("S2", "Ben", "hash", Role.STUDENT));
        log.add(new SeatCommand.AddSeat("Main", "Rooms", true, true, false));
        log.add(new SeatCommand.SetBookingRules(
                Scope.ALL, new TreeMap<>(), new RuleTerms(question, Optional.empty(), "")));
        log.add(new SeatCommand.Cancel(reserve(BEN)));
        log.add(new SeatCommand.Cancel(reserve(ANN)));
        useRoom();
        log.add(new AccountCommand.EndAccounts(List.of(ANN), 1));
        log.after(Duration.ofDays(3));
        useRoom();
    }

    private ReservationId reserve(UserId user) {
        var slot = new Slot(log.clock(), log.clock().plus(HOUR));
        log.add(new SeatCommand.Reserve(user, new SeatId(1), slot, false, new PartyWish(1, List.of(), "Seminar")));
        return new ReservationId(++reservations);
    }

    private void useRoom() {
        log.add(new SeatCommand.CheckIn(reserve(ANN)));
        log.after(HOUR).add(new SeatCommand.Tick());
    }

    @Test
    void erasureRemovesOnlyThatUsersAnswers() {
        reserve(ANN);
        log.add(new SeatCommand.EraseUser(ANN));

        assertAnswers("Seminar", "", "", "", "");
    }

    @Test
    void expiryOfAnAccountRemovesItsAnswers() {
        log.add(new AccountCommand.ReviewAccounts(List.of(ANN)));

        assertAnswers("Seminar", "", "", "");
    }

    @Test
    void retentionDeletesOldReservationsAlsoRightAfterAnErasure() {
        List<ReservationId> old = Stream.of(1, 2, 3).map(ReservationId::new).toList();
        log.add(new SeatCommand.EraseUser(ANN));
        log.add(new NamesCommand.KeepNames(1));
        log.add(new NamesCommand.DropNames(Instant.EPOCH, old, List.of(), List.of(), List.of()));

        assertAnswers("");
    }

    private void assertAnswers(String... expected) {
        var hashes = new TreeSet<Long>();
        for (int batchSize : List.of(1, 7, log.size())) {
            Path data = folder.resolve("batches-of-" + batchSize);
            try (var database = new RocksDatabase(data, new NodeId("n1"))) {
                var running = new SeatMachine(new SeatStore(database), Policy.DEFAULT);
                log.all().stream().gather(Gatherers.windowFixed(batchSize)).forEach(running::apply);
                var restarted = new SeatMachine(new SeatStore(database), Policy.DEFAULT);

                assertThat(answers(running)).containsExactly(expected);
                assertThat(answers(restarted)).containsExactly(expected);
                hashes.add(restarted.eventsHash());
            }
            assertThat(FolderVerification.of(data, command -> {}).problems())
                    .extracting(FolderVerification.Problem::where)
                    .doesNotContain("live", "past");
        }
        assertThat(hashes).hasSize(1);
    }

    private Stream<String> answers(SeatMachine machine) {
        return IntStream.rangeClosed(1, reservations)
                .mapToObj(ReservationId::new)
                .flatMap(id -> machine.state().reservation(id).or(() -> machine.past(id)).stream())
                .map(each -> each.details().roomAnswer());
    }
}
