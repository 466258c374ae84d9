package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.BookingRule;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Policy;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.SeatChanges;
import dlsms.core.storage.DecodedRecords;
import dlsms.core.storage.FolderVerification;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.RocksDatabase;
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
        log.add(new LibraryCommand.RaiseLevel(Level.NEWEST, 0));
        log.add(new LibraryCommand.Register("S1", "Ann", "hash", Role.STUDENT));
        log.add(new LibraryCommand.Register("S2", "Ben", "hash", Role.STUDENT));
        log.add(new LibraryCommand.AddSeat("Main", "Rooms", true, true, false));
        log.add(new LibraryCommand.SetBookingRules(
                Scope.ALL, new TreeMap<>(), new RuleTerms(question, Optional.empty(), "")));
        log.add(new LibraryCommand.Cancel(reserve(BEN)));
        log.add(new LibraryCommand.Cancel(reserve(ANN)));
        useRoom();
        log.add(new AccountCommand.EndAccounts(List.of(ANN), 1));
        log.after(Duration.ofDays(3));
        useRoom();
    }

    private ReservationId reserve(UserId user) {
        var slot = new Slot(log.clock(), log.clock().plus(HOUR));
        log.add(new LibraryCommand.Reserve(
                user, new SeatId(1), slot, false, new PartyRequest(1, List.of(), "Seminar")));
        return new ReservationId(++reservations);
    }

    private void useRoom() {
        log.add(new LibraryCommand.CheckIn(reserve(ANN)));
        log.after(HOUR).add(new LibraryCommand.Tick());
    }

    @Test
    void erasureRemovesOnlyThatUsersAnswers() {
        reserve(ANN);
        log.add(new LibraryCommand.EraseUser(ANN));

        assertAnswers("Seminar", "", "", "", "");
    }

    @Test
    void erasureRemovesTheAnswersFromTheOutbox() {
        log.add(new LibraryCommand.EraseUser(ANN));
        try (var database = new RocksDatabase(folder, new NodeId("n1"))) {
            var machine = new LibraryMachine(new LibraryStore(database), Policy.DEFAULT);
            machine.apply(log.all());
            machine.runMaintenance();

            assertThat(DecodedRecords.of(database).get("outbox"))
                    .filteredOn(entry -> entry.contains("Seminar"))
                    .isNotEmpty()
                    .allMatch(entry -> entry.contains("user_id: 2 seat_id"));
        }
    }

    @Test
    void erasureRemovesRequestedFeaturesFromMemoryAndDisk() {
        log.add(new LibraryCommand.ChangeSeat(
                new SeatId(1), SeatChanges.equipped(SeatFeature.QUIET, 1), LibraryCommand.WhenReserved.REFUSE));
        var quiet = new SeatPreference(Optional.empty(), new Scope("Main", ""), List.of("quiet"), Optional.empty());
        for (UserId user : List.of(BEN, ANN, ANN)) {
            log.after(Duration.ofDays(3)).add(new LibraryCommand.Tick());
            var slot = new Slot(log.clock(), log.clock().plus(HOUR));
            log.add(new LibraryCommand.ReserveAny(
                    new SeatCriteria(user, slot, List.of(quiet), PartyRequest.ALONE), 1, false));
        }
        log.add(new LibraryCommand.EraseUser(ANN));

        try (var database = new RocksDatabase(folder, new NodeId("n1"))) {
            var machine = new LibraryMachine(new LibraryStore(database), Policy.DEFAULT);
            log.all().forEach(entry -> machine.apply(List.of(entry)));
            machine.runMaintenance();

            assertThat(Stream.of(1, 2, 3)
                            .map(offset -> new ReservationId(reservations + offset))
                            .map(id -> machine.state().reservation(id).or(() -> machine.readPastReservation(id)))
                            .map(found -> found.orElseThrow().details().requestedFeatures()))
                    .containsExactly(List.of(SeatFeature.QUIET), List.of(), List.of());
            assertThat(DecodedRecords.of(database).get("outbox"))
                    .filteredOn(entry -> entry.contains("requested_features"))
                    .isNotEmpty()
                    .allMatch(entry -> entry.contains("user_id: 2 seat_id"));
        }
    }

    @Test
    void expiryOfAnAccountRemovesItsAnswers() {
        log.add(new AccountCommand.ReviewAccounts(List.of(ANN)));

        assertAnswers("Seminar", "", "", "");
    }

    @Test
    void retentionDeletesOldReservationsAlsoRightAfterAnErasure() {
        List<ReservationId> old = Stream.of(1, 2, 3).map(ReservationId::new).toList();
        log.add(new LibraryCommand.EraseUser(ANN));
        log.add(new NameRetentionCommand.KeepNames(1));
        log.add(new NameRetentionCommand.DropNames(Instant.EPOCH, old, List.of(), List.of(), List.of()));

        assertAnswers("");
    }

    private void assertAnswers(String... expected) {
        var hashes = new TreeSet<Long>();
        for (int batchSize : List.of(1, 7, log.size())) {
            Path data = folder.resolve("batches-of-" + batchSize);
            try (var database = new RocksDatabase(data, new NodeId("n1"))) {
                var running = new LibraryMachine(new LibraryStore(database), Policy.DEFAULT);
                log.all().stream().gather(Gatherers.windowFixed(batchSize)).forEach(running::apply);
                var restarted = new LibraryMachine(new LibraryStore(database), Policy.DEFAULT);

                assertThat(answers(running)).containsExactly(expected);
                assertThat(answers(restarted)).containsExactly(expected);
                hashes.add(restarted.eventsHash());
            }
            assertThat(FolderVerification.verify(data, command -> {}).problems())
                    .extracting(FolderVerification.Problem::location)
                    .doesNotContain("live", "past");
        }
        assertThat(hashes).hasSize(1);
    }

    private Stream<String> answers(LibraryMachine machine) {
        return IntStream.rangeClosed(1, reservations)
                .mapToObj(ReservationId::new)
                .flatMap(id -> machine.state().reservation(id).or(() -> machine.readPastReservation(id)).stream())
                .map(each -> each.details().roomAnswer());
    }
}
