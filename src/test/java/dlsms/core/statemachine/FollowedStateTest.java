package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Role;
import dlsms.core.storage.ConsistentView;
import dlsms.core.storage.NewestLevel;
import dlsms.core.storage.Outbox;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.SeatStore;
import dlsms.engine.raft.NodeId;
import dlsms.service.MovableClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a consistent view and the events after it are enough to reconstruct any later state. */
class FollowedStateTest {

    private static final int ENTRIES = 1_500;

    @TempDir
    Path folder;

    @Test
    void initialViewPlusLaterEventsReproducesTheState() {
        var random = new Random(11);
        var commands = new RandomCommands(random);
        var log = new CommittedLog();
        try (var database = new RocksDatabase(folder, new NodeId("n1"))) {
            var machine = new SeatMachine(
                    NewestLevel.in(new SeatStore(database)), RandomCommands.POLICY, MovableClock.NO_OUTAGES);
            log.add(new SeatCommand.Register("S1", "Alice", "$2b$", Role.STUDENT));
            log.add(new SeatCommand.Register("S2", "Bob", "$2b$", Role.STAFF));
            log.add(new SeatCommand.AddSeat("Main", "Silent", true, true, false));
            machine.apply(log.all());
            var fromTheBeginning = new FollowedRows();
            var sinceAMoment = new FollowedRows();
            long momentAt = 0;
            var outbox = new Outbox(database);
            while (log.size() < ENTRIES) {
                log.after(random.nextInt(25) == 0 ? Duration.ofHours(28) : Duration.ofMinutes(random.nextInt(8)));
                machine.apply(List.of(log.add(commands.next(machine.state(), log.clock()))));
                if (random.nextInt(100) == 0) {
                    try (ConsistentView moment = ConsistentView.open(database)) {
                        momentAt = moment.applied().position().index();
                        sinceAMoment = FollowedRows.of(moment);
                    }
                }
            }
            try (ConsistentView moment = ConsistentView.open(database)) {
                var state = FollowedRows.of(moment);
                assertThat(momentAt).isBetween(1L, ENTRIES - 1L);
                assertThat(sinceAMoment).isNotEqualTo(state);
                assertThat(sinceAMoment.follow(outbox, momentAt)).isEqualTo(ENTRIES);
                assertThat(sinceAMoment).isEqualTo(state);
                assertThat(fromTheBeginning.follow(outbox, 0)).isEqualTo(ENTRIES);
                assertThat(fromTheBeginning).isEqualTo(state);
                assertThat(state.reservations()).isNotEmpty();
                assertThat(machine.state().retention().next()).isGreaterThan(10);
            }
        }
    }
}
