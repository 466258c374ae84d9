package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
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
import dlsms.engine.raft.LogEntry;
import dlsms.service.AdjustableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests setting the state's time back after a wrong clock has moved it ahead. */
class TimeSetBackTest {

    private static final Duration WRONG = Duration.ofHours(5);
    private static final Instant NOW = CommittedLog.START.plus(Duration.ofMinutes(10));

    private final MemoryLibraryRecords records = NewestLevel.in(new MemoryLibraryRecords());
    private final CommittedLog log = new CommittedLog();
    private LibraryMachine machine = new LibraryMachine(records, Policy.DEFAULT, AdjustableClock.NO_OUTAGES);

    private Outcome apply(LogEntry entry) {
        return CommandAnswer.of(machine.apply(List.of(entry)).getFirst().answer())
                .outcome();
    }

    private Outcome reserveForNow(int seat) {
        var slot = new Slot(NOW, NOW.plus(Duration.ofHours(1)));
        return apply(log.add(new LibraryCommand.Reserve(new UserId(1), new SeatId(seat), slot)));
    }

    /** Moves the state's time five hours ahead, which turns one reservation into a no-show. */
    private void movedAhead() {
        apply(log.add(new LibraryCommand.Register("S1", "Alice", "$2b$hash", Role.STUDENT)));
        apply(log.add(new LibraryCommand.AddSeat("Main", "Silent", true, false, false)));
        apply(log.add(new LibraryCommand.AddSeat("Main", "Silent", true, false, false)));
        assertThat(reserveForNow(1)).isInstanceOf(Outcome.Reserved.class);
        apply(log.after(WRONG).add("tick", new LibraryCommand.Tick()));
        log.after(WRONG.negated());
        assertThat(reserveForNow(2)).isEqualTo(Refusal.ALREADY_OVER.rejected());
    }

    @Test
    void settingTimeBackAllowsNewReservationsButDoesNotUndoNoShows() {
        movedAhead();
        assertThat(apply(log.add(new LibraryCommand.SetTimeBack(NOW)))).isEqualTo(new Outcome.Done());

        assertThat(machine.now()).isEqualTo(NOW);
        assertThat(machine.state().reservation(new ReservationId(1))).isEmpty();
        assertThat(machine.readPastReservation(new ReservationId(1)))
                .map(Reservation::status)
                .contains(Reservation.Status.NO_SHOW);
        assertThat(reserveForNow(2)).extracting("reservation.id").isEqualTo(new ReservationId(2));
        assertThat(reserveForNow(1)).extracting("reservation.id").isEqualTo(new ReservationId(3));
    }

    @Test
    void correctedTimeSurvivesARestartAndAdvancesNormally() {
        movedAhead();
        apply(log.add(new LibraryCommand.SetTimeBack(NOW)));
        machine = new LibraryMachine(records, Policy.DEFAULT, AdjustableClock.NO_OUTAGES);
        assertThat(machine.now()).isEqualTo(NOW);
        apply(log.after(Duration.ofMinutes(30)).add(new LibraryCommand.Tick()));
        assertThat(machine.now()).isAfter(NOW).isBefore(NOW.plus(Duration.ofHours(1)));
    }

    /**
     * On every node, these request ids expire a day after the corrected time, not a day after their wrong timestamps.
     */
    @Test
    void requestIdsWithWrongTimestampsExpireADayAfterTheCorrection() {
        movedAhead();
        apply(log.add("back", new LibraryCommand.SetTimeBack(NOW)));
        assertThat(index(machine, log.add("tick", new LibraryCommand.Tick())))
                .as("the first one's answer")
                .isEqualTo(5);

        var restarted = new LibraryMachine(records, Policy.DEFAULT, AdjustableClock.NO_OUTAGES);
        LogEntry later = log.after(Duration.ofHours(24).plusMinutes(11)).add("tick", new LibraryCommand.Tick());
        assertThat(index(machine, later)).as("done anew").isEqualTo(later.index());
        assertThat(index(restarted, later)).isEqualTo(later.index());
    }

    @Test
    void onlyStaffCanSetTimeBackAndALaterTimeIsIgnored() {
        movedAhead();
        var student = new Actor(new UserId(1), Role.STUDENT, "S1");
        assertThat(apply(log.add(new Request("", student, new LibraryCommand.SetTimeBack(NOW)))))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        Instant before = machine.now();
        assertThat(apply(log.add(new LibraryCommand.SetTimeBack(before.plusSeconds(60)))))
                .isEqualTo(new Outcome.Done());
        assertThat(machine.now()).isEqualTo(before);
    }

    /** Otherwise, the time of a completed reservation that has left memory could be reserved again. */
    @Test
    void settingTimeBackMoreThanADayIsRefused() {
        movedAhead();
        Instant before = machine.now();
        assertThat(apply(log.add(new LibraryCommand.SetTimeBack(before.minus(Duration.ofHours(25))))))
                .isEqualTo(Refusal.limitReached("timeSetBackHoursMax", 24));
        assertThat(machine.now()).isEqualTo(before);
    }

    /** Applies the entry and returns the index of the entry that first produced its answer. */
    private static long index(LibraryMachine machine, LogEntry entry) {
        return CommandAnswer.of(machine.apply(List.of(entry)).getFirst().answer())
                .index();
    }
}
