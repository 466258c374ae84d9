package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.seat.Policy;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.storage.NewestLevel;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.SeatStore;
import dlsms.engine.raft.NodeId;
import dlsms.service.MovableClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CalendarChangesTest {

    private static final ReservationId FIRST = new ReservationId(1);

    private final CommittedLog log = new CommittedLog();
    private SeatMachine machine;

    @Test
    void timesSurviveARestartAndGoWithTheirReservation(@TempDir Path folder) {
        try (var database = new RocksDatabase(folder, new NodeId("n1"))) {
            SeatStore store = NewestLevel.in(new SeatStore(database));
            machine = new SeatMachine(store, Policy.DEFAULT, MovableClock.NO_OUTAGES);
            apply(new SeatCommand.Register("S1", "Alice", "$2b$hash", Role.STUDENT));
            apply(new SeatCommand.AddSeat("Main", "Silent", true, false, false));
            var slot = new Slot(machine.now(), machine.now().plus(Duration.ofHours(1)));
            apply(new SeatCommand.Reserve(new UserId(1), new SeatId(1), slot));
            Instant created = machine.now();
            apply(new SeatCommand.CheckIn(FIRST));
            assertThat(modifiedAfterRestart()).isEqualTo(created);

            apply(new SeatCommand.End(FIRST));
            Instant left = machine.now();
            apply(new SeatCommand.Tick());
            assertThat(modifiedAfterRestart()).isEqualTo(left);

            machine.apply(List.of(log.after(Duration.ofDays(3)).add(new SeatCommand.Tick())));
            assertThat(store.calendarChanges()).doesNotContainValue(left);
        }
    }

    private void apply(SeatCommand command) {
        machine.apply(List.of(log.after(Duration.ofMinutes(1)).add(command)));
    }

    private Instant modifiedAfterRestart() {
        machine.reload();
        return machine.calendarChanges().of(machine.state().reservation(FIRST).orElseThrow());
    }
}
