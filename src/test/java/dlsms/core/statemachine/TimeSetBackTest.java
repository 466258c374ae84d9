package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.Request;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.storage.MemorySeatRecords;
import dlsms.core.storage.NewestLevel;
import dlsms.engine.raft.LogEntry;
import dlsms.service.MovableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests setting the state's time back after a wrong clock has moved it ahead. */
class TimeSetBackTest {

    private static final Duration WRONG = Duration.ofHours(5);
    private static final Instant NOW = CommittedLog.START.plus(Duration.ofMinutes(10));

    private final MemorySeatRecords records = NewestLevel.in(new MemorySeatRecords());
    private final CommittedLog log = new CommittedLog();
    private SeatMachine machine = new SeatMachine(records, Policy.DEFAULT, MovableClock.NO_OUTAGES);

    private Outcome apply(LogEntry entry) {
        return SeatAnswer.of(machine.apply(List.of(entry)).getFirst().answer()).outcome();
    }

    private Outcome reserveForNow(int seat) {
        var slot = new Slot(NOW, NOW.plus(Duration.ofHours(1)));
        return apply(log.add(new SeatCommand.Reserve(new UserId(1), new SeatId(seat), slot)));
    }

    /** Moves the state's time five hours ahead, which turns one reservation into a no-show. */
    private void movedAhead() {
        apply(log.add(new SeatCommand.Register("S1", "Alice", "$2b$hash", Role.STUDENT)));
        apply(log.add(new SeatCommand.AddSeat("Main", "Silent", true, false, false)));
        apply(log.add(new SeatCommand.AddSeat("Main", "Silent", true, false, false)));
        assertThat(reserveForNow(1)).isInstanceOf(Outcome.Reserved.class);
        apply(log.after(WRONG).add("tick", new SeatCommand.Tick()));
        log.after(WRONG.negated());
        assertThat(reserveForNow(2)).isEqualTo(Refusal.ALREADY_OVER.rejected());
    }

    @Test
    void settingTimeBackAllowsNewReservationsButDoesNotUndoNoShows() {
        movedAhead();
        assertThat(apply(log.add(new SeatCommand.SetTimeBack(NOW)))).isEqualTo(new Outcome.Done());

        assertThat(machine.now()).isEqualTo(NOW);
        assertThat(machine.state().reservation(new ReservationId(1))).isEmpty();
        assertThat(machine.past(new ReservationId(1))).map(Reservation::status).contains(Reservation.Status.NO_SHOW);
        assertThat(reserveForNow(2)).extracting("reservation.id").isEqualTo(new ReservationId(2));
        assertThat(reserveForNow(1)).extracting("reservation.id").isEqualTo(new ReservationId(3));
    }

    @Test
    void correctedTimeSurvivesARestartAndAdvancesNormally() {
        movedAhead();
        apply(log.add(new SeatCommand.SetTimeBack(NOW)));
        machine = new SeatMachine(records, Policy.DEFAULT, MovableClock.NO_OUTAGES);
        assertThat(machine.now()).isEqualTo(NOW);
        apply(log.after(Duration.ofMinutes(30)).add(new SeatCommand.Tick()));
        assertThat(machine.now()).isAfter(NOW).isBefore(NOW.plus(Duration.ofHours(1)));
    }

    /**
     * On every node, these request ids expire a day after the corrected time, not a day after their wrong timestamps.
     */
    @Test
    void requestIdsWithWrongTimestampsExpireADayAfterTheCorrection() {
        movedAhead();
        apply(log.add("back", new SeatCommand.SetTimeBack(NOW)));
        assertThat(index(machine, log.add("tick", new SeatCommand.Tick())))
                .as("the first one's answer")
                .isEqualTo(5);

        var restarted = new SeatMachine(records, Policy.DEFAULT, MovableClock.NO_OUTAGES);
        LogEntry later = log.after(Duration.ofHours(24).plusMinutes(11)).add("tick", new SeatCommand.Tick());
        assertThat(index(machine, later)).as("done anew").isEqualTo(later.index());
        assertThat(index(restarted, later)).isEqualTo(later.index());
    }

    @Test
    void onlyStaffCanSetTimeBackAndALaterTimeIsIgnored() {
        movedAhead();
        var student = new Actor(new UserId(1), Role.STUDENT, "S1");
        assertThat(apply(log.add(new Request("", student, new SeatCommand.SetTimeBack(NOW)))))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        Instant before = machine.now();
        assertThat(apply(log.add(new SeatCommand.SetTimeBack(before.plusSeconds(60)))))
                .isEqualTo(new Outcome.Done());
        assertThat(machine.now()).isEqualTo(before);
    }

    /** Otherwise, the time of a completed reservation that has left memory could be reserved again. */
    @Test
    void settingTimeBackMoreThanADayIsRefused() {
        movedAhead();
        Instant before = machine.now();
        assertThat(apply(log.add(new SeatCommand.SetTimeBack(before.minus(Duration.ofHours(25))))))
                .isEqualTo(Refusal.limitReached("timeSetBackHoursMax", 24));
        assertThat(machine.now()).isEqualTo(before);
    }

    /** Applies the entry and returns the index of the entry that first produced its answer. */
    private static long index(SeatMachine machine, LogEntry entry) {
        return SeatAnswer.of(machine.apply(List.of(entry)).getFirst().answer()).index();
    }
}
