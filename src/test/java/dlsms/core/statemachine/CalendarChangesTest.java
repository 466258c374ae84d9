package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Policy;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.NewestLevel;
import dlsms.core.storage.RocksDatabase;
import dlsms.engine.raft.NodeId;
import dlsms.service.AdjustableClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CalendarChangesTest {

    private static final ReservationId FIRST = new ReservationId(1);

    private final CommittedLog log = new CommittedLog();
    private LibraryMachine machine;

    @Test
    void timesSurviveARestartAndGoWithTheirReservation(@TempDir Path folder) {
        try (var database = new RocksDatabase(folder, new NodeId("n1"))) {
            LibraryStore store = NewestLevel.in(new LibraryStore(database));
            machine = new LibraryMachine(store, Policy.DEFAULT, AdjustableClock.NO_OUTAGES);
            apply(new LibraryCommand.Register("S1", "Alice", "$2b$hash", Role.STUDENT));
            apply(new LibraryCommand.AddSeat("Main", "Silent", true, false, false));
            var slot = new Slot(machine.now(), machine.now().plus(Duration.ofHours(1)));
            apply(new LibraryCommand.Reserve(new UserId(1), new SeatId(1), slot));
            Instant created = machine.now();
            apply(new LibraryCommand.CheckIn(FIRST));
            assertThat(modifiedAfterRestart()).isEqualTo(created);

            apply(new LibraryCommand.End(FIRST));
            Instant left = machine.now();
            apply(new LibraryCommand.Tick());
            assertThat(modifiedAfterRestart()).isEqualTo(left);

            machine.apply(List.of(log.after(Duration.ofDays(3)).add(new LibraryCommand.Tick())));
            assertThat(store.calendarChanges()).doesNotContainValue(left);
        }
    }

    private void apply(LibraryCommand command) {
        machine.apply(List.of(log.after(Duration.ofMinutes(1)).add(command)));
    }

    private Instant modifiedAfterRestart() {
        machine.reload();
        return machine.calendarChanges()
                .changedAt(machine.state().reservation(FIRST).orElseThrow());
    }
}
