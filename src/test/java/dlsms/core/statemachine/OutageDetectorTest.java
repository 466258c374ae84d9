package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.MemoryLibraryRecords;
import dlsms.engine.raft.LogEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the state machine tells an outage from an idle cluster. Alice has a seat from 10:00, two hours ahead. */
class OutageDetectorTest {

    private static final Instant TEN = CommittedLog.START.plus(Duration.ofHours(2));
    private static final ReservationId ID = new ReservationId(1);

    private final MemoryLibraryRecords records = new MemoryLibraryRecords();
    private final CommittedLog log = new CommittedLog();
    private LibraryMachine machine = new LibraryMachine(records, Policy.DEFAULT);

    private void reserve() {
        apply(new LibraryCommand.RaiseLevel(Level.NEWEST, 0));
        apply(new LibraryCommand.Register("S1", "Alice", "$2b$hash", Role.STUDENT));
        apply(new LibraryCommand.AddSeat("Main", "Silent", true, false, false));
        apply(new LibraryCommand.Reserve(new UserId(1), new SeatId(1), new Slot(TEN, TEN.plus(Duration.ofHours(4)))));
    }

    private void apply(LibraryCommand command) {
        machine.apply(List.of(log.add(command)));
    }

    private void tickAt(Instant time) {
        log.after(Duration.between(log.clock(), time));
        apply(new LibraryCommand.Tick());
    }

    @Test
    void idleClusterTicksOnlyWhileACheckInWindowIsOpen() {
        reserve();
        assertThat(machine.nextHeartbeatAt()).contains(TEN.plusSeconds(30));

        for (int tick = 0; tick < 30; tick++) {
            tickAt(machine.nextHeartbeatAt().orElseThrow());
        }
        assertThat(machine.now()).isEqualTo(TEN.plus(Duration.ofMinutes(15)));
        assertThat(machine.readPastReservation(ID)).map(Reservation::status).contains(Reservation.Status.NO_SHOW);
        assertThat(machine.nextHeartbeatAt()).isEmpty();
    }

    @Test
    void gapOfMoreThanNinetySecondsIsAnOutage() {
        reserve();
        tickAt(TEN.plusSeconds(90));
        assertThat(machine.outageEnd()).isEqualTo(Instant.EPOCH);

        tickAt(TEN.plusSeconds(181));
        assertThat(machine.outageEnd()).isEqualTo(TEN.plusSeconds(181));
    }

    @Test
    void outageIsDetectedByAnyEntryAndSurvivesARestart() {
        reserve();
        machine = new LibraryMachine(records, Policy.DEFAULT);
        machine.apply(List.of(log.after(Duration.ofHours(3)).add(LogEntry.Kind.NOOP, new byte[0])));
        long hash = machine.state().hash();
        machine = new LibraryMachine(records, Policy.DEFAULT);
        assertThat(machine.state().hash()).isEqualTo(hash);

        apply(new LibraryCommand.Tick());
        assertThat(machine.state().reservation(ID).flatMap(Reservation::checkInDeadline))
                .contains(log.clock().plus(Duration.ofMinutes(15)));
    }
}
