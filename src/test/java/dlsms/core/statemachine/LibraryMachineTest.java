package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.Cluster;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.MemoryLibraryRecords;
import dlsms.core.storage.NewestLevel;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.raft.LogEntry;
import dlsms.service.AdjustableClock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LibraryMachineTest {

    private static final Actor ALICE = new Actor(new UserId(1), Role.STUDENT, "S1");

    private final MemoryLibraryRecords records = NewestLevel.in(new MemoryLibraryRecords());
    private final CommittedLog log = new CommittedLog();
    private LibraryMachine machine = new LibraryMachine(records, Policy.DEFAULT, AdjustableClock.NO_OUTAGES);

    private Slot slot(int fromHour, int toHour) {
        var day = CommittedLog.START.plus(Duration.ofHours(2));
        return new Slot(day.plus(Duration.ofHours(fromHour)), day.plus(Duration.ofHours(toHour)));
    }

    private LibraryCommand reserve(int fromHour, int toHour) {
        return new LibraryCommand.Reserve(new UserId(1), new SeatId(1), slot(fromHour, toHour));
    }

    private void addUserAndSeat() {
        apply(log.add(new LibraryCommand.Register("S1", "Alice", "$2b$hash", Role.STUDENT)));
        apply(log.add(new LibraryCommand.AddSeat("Main", "Silent", true, false, false)));
    }

    private Outcome apply(LogEntry entry) {
        return CommandAnswer.of(machine.apply(List.of(entry)).getFirst().answer())
                .outcome();
    }

    private void restart() {
        machine = new LibraryMachine(records, Policy.DEFAULT, AdjustableClock.NO_OUTAGES);
    }

    @Test
    void eachEntryIsAnsweredInOrder() {
        log.add(LogEntry.Kind.NOOP, new byte[0]);
        log.add(new LibraryCommand.Register("S1", "Alice", "$2b$hash", Role.STUDENT));
        log.add(new LibraryCommand.Operation("probe", "here"));
        var answers = machine.apply(log.all());
        assertThat(answers)
                .extracting(AppliedProposal::position)
                .extracting("index")
                .containsExactly(1L, 2L, 3L);
        assertThat(answers)
                .extracting(each ->
                        CommandAnswer.of(each.answer()).outcome().getClass().getSimpleName())
                .containsExactly("Done", "Registered", "Executed");
        assertThat(machine.appliedIndex()).isEqualTo(3);
    }

    @Test
    void timeNeverGoesBack() {
        addUserAndSeat();
        var before = machine.now();
        apply(log.after(Duration.ofHours(-5)).add(new LibraryCommand.Tick()));
        assertThat(machine.now()).isEqualTo(before);
    }

    @Test
    void refusedLateCheckInPersistsTheNoShow() {
        addUserAndSeat();
        apply(log.add(reserve(0, 1)));
        long hash = machine.eventsHash();
        long version = machine.version("Main");
        var late = new LibraryCommand.CheckIn(new ReservationId(1));

        var answer = apply(log.after(Duration.ofHours(5)).add("late", late));
        assertThat(answer).isEqualTo(Refusal.CANNOT_CHECK_IN.rejected(Reservation.Status.NO_SHOW));
        assertThat(machine.readPastReservation(new ReservationId(1)))
                .map(Reservation::status)
                .contains(Reservation.Status.NO_SHOW);
        assertThat(machine.eventsHash()).isNotEqualTo(hash);
        assertThat(machine.version("Main")).isGreaterThan(version);

        long after = machine.eventsHash();
        restart();
        assertThat(apply(log.add("late", late))).isEqualTo(answer);
        apply(log.add(new LibraryCommand.Tick()));
        assertThat(machine.eventsHash()).isEqualTo(after);
    }

    @Test
    void undecodableEntryStopsTheNode() {
        var entry = log.add(LogEntry.Kind.COMMAND, new byte[] {1, 2, 3});
        assertThatThrownBy(() -> machine.apply(List.of(entry)))
                .isInstanceOf(CorruptDataException.class)
                .hasMessageContaining("log entry 1");
    }

    @Test
    void repeatedOrSkippedEntryIsRejected() {
        addUserAndSeat();
        assertThatThrownBy(() -> machine.apply(log.from(2))).isInstanceOf(IllegalStateException.class);
        log.add(reserve(0, 1));
        log.add(reserve(1, 2));
        assertThatThrownBy(() -> machine.apply(log.from(4))).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void stateSurvivesARestart() {
        addUserAndSeat();
        apply(log.add(new LibraryCommand.InitializeCluster(new Cluster("c1", new byte[] {7}))));
        apply(log.add(reserve(0, 1)));
        apply(log.add(reserve(2, 3)));
        apply(log.add(new LibraryCommand.Cancel(new ReservationId(1))));
        long hash = machine.state().hash();
        long eventsHash = machine.eventsHash();
        var due = machine.nextTickAt();
        restart();
        assertThat(machine.appliedIndex()).isEqualTo(6);
        assertThat(machine.state().hash()).isEqualTo(hash);
        assertThat(machine.eventsHash()).isEqualTo(eventsHash);
        assertThat(machine.nextTickAt()).isEqualTo(due).isPresent();
        assertThat(machine.cluster()).contains(new Cluster("c1", new byte[] {7}));
        assertThat(apply(log.add(reserve(4, 5)))).extracting("reservation.id").isEqualTo(new ReservationId(3));
    }

    @Test
    void cancelledReservationMovesToHistory() {
        addUserAndSeat();
        apply(log.add(reserve(0, 1)));
        apply(log.add(new LibraryCommand.Cancel(new ReservationId(1))));
        assertThat(machine.state().reservation(new ReservationId(1))).isEmpty();
        assertThat(machine.readPastReservation(new ReservationId(1)))
                .map(Reservation::status)
                .contains(Reservation.Status.CANCELLED);
        assertThat(machine.readPastReservationsOf(new UserId(1), 10)).hasSize(1);
    }

    @Test
    void reloadKeepsStateAndRequestIds() {
        addUserAndSeat();
        apply(log.add("r1", reserve(0, 1)));
        long hash = machine.state().hash();
        var other = new LibraryMachine(
                NewestLevel.in(new MemoryLibraryRecords()), Policy.DEFAULT, AdjustableClock.NO_OUTAGES);
        machine.reload();
        assertThat(machine.state().hash()).isEqualTo(hash);
        assertThat(machine.appliedIndex()).isEqualTo(3);
        assertThat(apply(log.add("r1", reserve(0, 1)))).isInstanceOf(Outcome.Reserved.class);
        other.apply(log.all());
        assertThat(other.eventsHash()).isEqualTo(machine.eventsHash());
    }

    /** As after installing a snapshot, the stored records replace everything that was in memory. */
    @Test
    void reloadReplacesMemoryWithTheStoredState() {
        addUserAndSeat();
        var behind = new LibraryMachine(records, Policy.DEFAULT, AdjustableClock.NO_OUTAGES);
        apply(log.add("r1", reserve(0, 1)));
        apply(log.add(new LibraryCommand.Cancel(new ReservationId(1))));
        behind.reload();
        assertThat(behind.appliedIndex()).isEqualTo(4);
        assertThat(behind.now()).isEqualTo(machine.now());
        var next = List.of(log.add("r1", reserve(0, 1)));
        assertThat(CommandAnswer.of(behind.apply(next).getFirst().answer()).outcome())
                .isInstanceOf(Outcome.Reserved.class);
        assertThat(behind.state().liveReservationCount()).isZero();
    }

    @Test
    void reservationCompletedAndDeletedInOneBatchDoesNotReappear() {
        addUserAndSeat();
        apply(log.add(new LibraryCommand.SetRetention(1)));
        apply(log.add(reserve(0, 1)));
        assertThat(machine.nextHistoryDropAt()).contains(slot(0, 1).end().plus(Duration.ofDays(1)));
        apply(log.after(Duration.ofHours(2)).add(new LibraryCommand.CheckIn(new ReservationId(1))));
        log.after(Duration.ofDays(9)).add(new LibraryCommand.Tick());
        log.add(new LibraryCommand.Operation("forgets", "here"));
        log.add(new LibraryCommand.DropHistory());
        log.add(new LibraryCommand.Cancel(new ReservationId(1)));
        var answers = machine.apply(log.from(6));
        assertThat(CommandAnswer.of(answers.getLast().answer()).outcome())
                .isEqualTo(Refusal.RESERVATION_UNKNOWN.rejected());
        assertThat(machine.readPastReservation(new ReservationId(1))).isEmpty();
        assertThat(machine.nextHistoryDropAt()).isEmpty();
        restart();
        assertThat(machine.readPastReservation(new ReservationId(1))).isEmpty();
        assertThat(machine.state().liveReservationCount()).isZero();
        assertThat(machine.state().retention().oldestKept()).isEqualTo(2);
    }

    @Test
    void rulesSeeAReservationEvictedEarlierInTheSameBatch() {
        addUserAndSeat();
        log.add(reserve(0, 1));
        log.add(new LibraryCommand.Cancel(new ReservationId(1)));
        log.add(new LibraryCommand.CheckIn(new ReservationId(1)));
        var inOneCall = machine.apply(log.from(3)).getLast();
        assertThat(CommandAnswer.of(inOneCall.answer()).outcome())
                .isEqualTo(Refusal.CANNOT_CHECK_IN.rejected(Reservation.Status.CANCELLED));
        restart();
        assertThat(apply(log.add(new LibraryCommand.CheckIn(new ReservationId(1)))))
                .isEqualTo(Refusal.CANNOT_CHECK_IN.rejected(Reservation.Status.CANCELLED));
    }

    @Test
    void batchSizeDoesNotAffectResults() {
        addUserAndSeat();
        log.add("a", reserve(0, 1));
        log.add("a", reserve(0, 1));
        log.add(new LibraryCommand.Cancel(new ReservationId(1)));
        log.after(Duration.ofHours(30)).add("a", reserve(40, 41));
        log.add(new LibraryCommand.Tick());
        var other = new LibraryMachine(
                NewestLevel.in(new MemoryLibraryRecords()), Policy.DEFAULT, AdjustableClock.NO_OUTAGES);
        var inOneCall = other.apply(log.all());
        var oneByOne = log.from(3).stream().map(this::apply).toList();
        assertThat(inOneCall.subList(2, 7))
                .extracting(each -> CommandAnswer.of(each.answer()).outcome())
                .isEqualTo(oneByOne);
        assertThat(machine.state().hash()).isEqualTo(other.state().hash());
        assertThat(machine.eventsHash()).isEqualTo(other.eventsHash());
    }

    @Test
    void retriedRequestGetsTheFirstAnswerAndChangesNothing() {
        addUserAndSeat();
        Outcome first = apply(log.add(new Request("r1", ALICE, reserve(0, 1))));
        apply(log.add(reserve(1, 2)));
        long hash = machine.state().hash();
        assertThat(apply(log.add(new Request("r1", ALICE, reserve(0, 1))))).isEqualTo(first);
        restart();
        var again = machine.apply(List.of(log.add(new Request("r1", ALICE, reserve(0, 1)))));
        assertThat(CommandAnswer.of(again.getFirst().answer()).outcome()).isEqualTo(first);
        assertThat(CommandAnswer.of(again.getFirst().answer()).position().index())
                .isEqualTo(3);
        assertThat(again.getFirst().position().index()).isEqualTo(6);
        assertThat(machine.state().hash()).isEqualTo(hash);
    }

    @Test
    void retriedRequestGetsTheFirstRefusal() {
        addUserAndSeat();
        apply(log.add(reserve(0, 1)));
        Outcome first = apply(log.add("r1", reserve(0, 1)));
        assertThat(first).isEqualTo(Refusal.SEAT_TAKEN.rejected(slot(0, 1)));
        apply(log.add(new LibraryCommand.Cancel(new ReservationId(1))));
        assertThat(apply(log.add("r1", reserve(0, 1)))).isEqualTo(first);
    }

    @Test
    void reusingARequestIdForAnotherCommandIsRefused() {
        addUserAndSeat();
        apply(log.add("r1", reserve(0, 1)));
        assertThat(apply(log.add("r1", reserve(1, 2)))).isEqualTo(Refusal.REQUEST_ID_REUSED.rejected());
    }

    @Test
    void requestIdsAreScopedPerActor() {
        addUserAndSeat();
        apply(log.add("r1", reserve(0, 1)));
        assertThat(apply(log.add(new Request("r1", ALICE, reserve(1, 2))))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void retriedRegistrationMayHaveADifferentSalt() {
        Outcome first = apply(log.add("r1", new LibraryCommand.Register("S1", "Alice", "$2b$salt1", Role.STUDENT)));
        assertThat(apply(log.add("r1", new LibraryCommand.Register("S1", "Alice", "$2b$salt2", Role.STUDENT))))
                .isEqualTo(first);
    }

    @Test
    void requestIdExpiresAfterOneDayOfLogTime() {
        addUserAndSeat();
        apply(log.add("r1", reserve(0, 1)));
        apply(log.after(Duration.ofHours(23)).add("r1", reserve(0, 1)));
        restart();
        assertThat(apply(log.after(Duration.ofMinutes(61)).add("r1", reserve(30, 31))))
                .isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void newRequestIdIsRefusedWhileTheTableIsFull() {
        machine = new LibraryMachine(records, Policy.DEFAULT, OutageDetector.DEFAULT, 2);
        apply(log.add("r1", new LibraryCommand.AddSeat("Main", "Silent", true, false, false)));
        apply(log.after(Duration.ofHours(1)).add("r2", new LibraryCommand.Operation("x", "")));
        assertThat(apply(log.add("r3", new LibraryCommand.Operation("y", ""))))
                .isEqualTo(Refusal.limitReached("requestIdsMax", 2));
        assertThat(apply(log.after(Duration.ofHours(23)).add("r3", new LibraryCommand.Operation("y", ""))))
                .isInstanceOf(Outcome.Executed.class);
    }
}
