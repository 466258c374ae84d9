package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.seat.Policy;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.storage.MemorySeatRecords;
import dlsms.engine.raft.LogEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the state machine tells an outage from an idle cluster. Alice has a seat from 10:00, two hours ahead. */
class OutageDetectorTest {

    private static final Instant TEN = CommittedLog.START.plus(Duration.ofHours(2));
    private static final ReservationId ID = new ReservationId(1);

    private final MemorySeatRecords records = new MemorySeatRecords();
    private final CommittedLog log = new CommittedLog();
    private SeatMachine machine = new SeatMachine(records, Policy.DEFAULT);

    private void reserveAt(Level level) {
        apply(new SeatCommand.RaiseLevel(level, 0));
        apply(new SeatCommand.Register("S1", "Alice", "$2b$hash", Role.STUDENT));
        apply(new SeatCommand.AddSeat("Main", "Silent", true, false, false));
        apply(new SeatCommand.Reserve(new UserId(1), new SeatId(1), new Slot(TEN, TEN.plus(Duration.ofHours(4)))));
    }

    private void apply(SeatCommand command) {
        machine.apply(List.of(log.add(command)));
    }

    private void tickAt(Instant time) {
        log.after(Duration.between(log.clock(), time));
        apply(new SeatCommand.Tick());
    }

    @Test
    void idleClusterTicksOnlyWhileACheckInWindowIsOpen() {
        reserveAt(Level.NEWEST);
        assertThat(machine.nextHeartbeat()).contains(TEN.plusSeconds(30));

        for (int tick = 0; tick < 30; tick++) {
            tickAt(machine.nextHeartbeat().orElseThrow());
        }
        assertThat(machine.now()).isEqualTo(TEN.plus(Duration.ofMinutes(15)));
        assertThat(machine.past(ID)).map(Reservation::status).contains(Reservation.Status.NO_SHOW);
        assertThat(machine.nextHeartbeat()).isEmpty();
    }

    @Test
    void gapOfMoreThanNinetySecondsIsAnOutage() {
        reserveAt(Level.NEWEST);
        tickAt(TEN.plusSeconds(90));
        assertThat(machine.outageEnd()).isEqualTo(Instant.EPOCH);

        tickAt(TEN.plusSeconds(181));
        assertThat(machine.outageEnd()).isEqualTo(TEN.plusSeconds(181));
    }

    @Test
    void outageIsDetectedByAnyEntryAndSurvivesARestart() {
        reserveAt(Level.NEWEST);
        machine = new SeatMachine(records, Policy.DEFAULT);
        machine.apply(List.of(log.after(Duration.ofHours(3)).add(LogEntry.Kind.NOOP, new byte[0])));
        long hash = machine.state().hash();
        machine = new SeatMachine(records, Policy.DEFAULT);
        assertThat(machine.state().hash()).isEqualTo(hash);

        apply(new SeatCommand.Tick());
        assertThat(machine.state().reservation(ID).flatMap(Reservation::checkInDeadline))
                .contains(log.clock().plus(Duration.ofMinutes(15)));
    }

    @Test
    void levelTwoHasNeitherHeartbeatsNorOutages() {
        reserveAt(Level.TWO);
        assertThat(machine.nextHeartbeat()).isEmpty();

        tickAt(TEN.plus(Duration.ofHours(1)));
        assertThat(machine.past(ID)).map(Reservation::status).contains(Reservation.Status.NO_SHOW);
    }
}
