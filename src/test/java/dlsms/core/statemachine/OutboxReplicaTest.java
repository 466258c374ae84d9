package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Role;
import dlsms.core.storage.ConsistentView;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.NewestLevel;
import dlsms.core.storage.Outbox;
import dlsms.core.storage.RocksDatabase;
import dlsms.engine.raft.NodeId;
import dlsms.service.AdjustableClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a consistent view and the events after it are enough to reconstruct any later state. */
class OutboxReplicaTest {

    private static final int ENTRIES = 1_500;

    @TempDir
    Path folder;

    @Test
    void initialViewPlusLaterEventsReproducesTheState() {
        var random = new Random(11);
        var commands = new RandomCommands(random);
        var log = new CommittedLog();
        try (var database = new RocksDatabase(folder, new NodeId("n1"))) {
            var machine = new LibraryMachine(
                    NewestLevel.in(new LibraryStore(database)), RandomCommands.POLICY, AdjustableClock.NO_OUTAGES);
            log.add(new LibraryCommand.Register("S1", "Alice", "$2b$", Role.STUDENT));
            log.add(new LibraryCommand.Register("S2", "Bob", "$2b$", Role.STAFF));
            log.add(new LibraryCommand.AddSeat("Main", "Silent", true, true, false));
            machine.apply(log.all());
            var fromTheBeginning = new OutboxReplica();
            var sinceAMoment = new OutboxReplica();
            long momentAt = 0;
            var outbox = new Outbox(database);
            while (log.size() < ENTRIES) {
                log.after(random.nextInt(25) == 0 ? Duration.ofHours(28) : Duration.ofMinutes(random.nextInt(8)));
                machine.apply(List.of(log.add(commands.next(machine.state(), log.clock()))));
                if (random.nextInt(100) == 0) {
                    try (ConsistentView moment = ConsistentView.open(database)) {
                        momentAt = moment.applied().position().index();
                        sinceAMoment = OutboxReplica.of(moment);
                    }
                }
            }
            try (ConsistentView moment = ConsistentView.open(database)) {
                var state = OutboxReplica.of(moment);
                assertThat(momentAt).isBetween(1L, ENTRIES - 1L);
                assertThat(sinceAMoment).isNotEqualTo(state);
                assertThat(sinceAMoment.follow(outbox, momentAt)).isEqualTo(ENTRIES);
                assertThat(sinceAMoment).isEqualTo(state);
                assertThat(fromTheBeginning.follow(outbox, 0)).isEqualTo(ENTRIES);
                assertThat(fromTheBeginning).isEqualTo(state);
                assertThat(state.reservations()).isNotEmpty();
                assertThat(machine.state().retention().oldestKept()).isGreaterThan(10);
            }
        }
    }
}
