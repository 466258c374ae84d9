package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Policy;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.ChildProcess;
import dlsms.core.storage.ConsistentView;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.MemoryLibraryRecords;
import dlsms.core.storage.NewestLevel;
import dlsms.core.storage.Outbox;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksLogStore;
import dlsms.engine.raft.RecoveredState;
import dlsms.tier.Tier;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Repeatedly kills a writing process with kill -9, at random points of a turn. */
@Tier.Release
class KillTest {

    private static final int ROUNDS = Tier.repetitions(20);
    private static final int HEAP_MEGABYTES = 64;
    private static final int APPENDS_MAX = 120;

    @TempDir
    Path folder;

    /**
     * Also checks that term and vote never go back, and that the state always matches its applied index (bugs 4, 27).
     * Kills between two writes happen here only by chance; KnownDiskBugsTest tests that case deterministically.
     */
    @Test
    void killedProcessLosesNoAcknowledgedWriteAndItsStateMatchesItsLog() throws Exception {
        var random = new Random(3);
        long termBefore = 0;
        int acknowledged = 0;
        for (int round = 0; round < ROUNDS; round++) {
            List<String> output = killedAfter(round, 1 + random.nextInt(APPENDS_MAX));
            acknowledged += output.size() / 2;
            long term = assertHolds(output);
            assertThat(term).isGreaterThanOrEqualTo(termBefore);
            termBefore = term;
        }
        assertThat(acknowledged).isGreaterThan(ROUNDS);
    }

    /** Starts the writer, kills it shortly after the given number of appends, and returns its output. */
    private List<String> killedAfter(int seed, int appends) throws IOException, InterruptedException {
        Process process =
                ChildProcess.start(KilledWriter.class, HEAP_MEGABYTES, folder.toString(), Integer.toString(seed));
        var output = new ArrayList<String>();
        try (BufferedReader reader = process.inputReader()) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                output.add(line);
                if (output.size() == 2 * appends) {
                    process.toHandle().destroyForcibly(); // keeps the output so far readable
                }
            }
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.waitFor()).as("killed by signal 9").isEqualTo(128 + 9);
        assertThat(output).as("what the writer said").hasSizeGreaterThanOrEqualTo(2 * appends);
        return output;
    }

    /**
     * Checks that the disk holds the last completed write or the one attempted after it, and returns the stored term.
     */
    private long assertHolds(List<String> output) {
        try (var database = new RocksDatabase(folder, KilledWriter.SELF)) {
            var machine = new LibraryMachine(new LibraryStore(database), Policy.DEFAULT);
            RecoveredState restored =
                    new RocksLogStore(database).restore(machine.appliedIndex(), Long.MAX_VALUE, Long.MAX_VALUE);
            String holds =
                    KilledWriter.summary(restored.hardState(), restored.suffix().getLast());
            List<String> possible = output.subList(output.size() - 2, output.size()).stream()
                    .map(line -> line.substring(line.indexOf(' ') + 1))
                    .toList();
            assertThat(possible).contains(holds);
            assertMatchesLog(machine, restored);
            assertMatchesEvents(database, machine.appliedIndex());
            return restored.hardState().term();
        }
    }

    /** Checks that replaying all outbox events reproduces the stored state. */
    private static void assertMatchesEvents(RocksDatabase database, long appliedIndex) {
        var followed = new OutboxReplica();
        assertThat(followed.follow(new Outbox(database), 0)).isEqualTo(appliedIndex);
        try (ConsistentView moment = ConsistentView.open(database)) {
            assertThat(OutboxReplica.of(moment)).isEqualTo(followed);
        }
    }

    private static void assertMatchesLog(LibraryMachine machine, RecoveredState restored) {
        var replayed = new LibraryMachine(NewestLevel.in(new MemoryLibraryRecords()), Policy.DEFAULT);
        replayed.apply(restored.suffix().subList(0, (int) machine.appliedIndex()));
        assertThat(machine.state().hash()).isEqualTo(replayed.state().hash());
        assertThat(machine.eventsHash()).isEqualTo(replayed.eventsHash());
        assertThat(machine.now()).isEqualTo(replayed.now());
        for (int user = 1; user <= 20; user++) {
            var id = new UserId(user);
            assertThat(machine.readPastReservationsOf(id, 1_000)).isEqualTo(replayed.readPastReservationsOf(id, 1_000));
        }
    }
}
