package dlsms.core.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.Policy;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Role;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.engine.port.SnapshotReader;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Statistics;
import org.rocksdb.TickerType;

/**
 * Tests the storage code for disk-related bugs known from other Raft implementations. {@code KnownRaftBugsTest}
 * explains the numbers; bug 7 is in {@link DamageTest}. {@code dlsms.sim} tests their effect on a cluster.
 */
class KnownDiskBugsTest {

    private static final NodeId SELF = new NodeId("n1");
    private static final int STEP_BYTES = 24; // shorter than any record in a journal

    @TempDir
    Path temporary;

    // Without a sync, RocksDB leaves acknowledged writes in the OS cache, where a power cut loses them.
    // Verified to fail if RocksLogStore.append calls database.write instead of writeSynced.
    @Test
    void bug3EachAppendSyncsExactlyOnce() {
        try (var statistics = new Statistics();
                var database = new RocksDatabase(temporary, SELF, Optional.of(statistics))) {
            var store = new RocksLogStore(database);
            long before = statistics.getTickerCount(TickerType.WAL_FILE_SYNCED);
            for (int term = 1; term <= 5; term++) {
                store.append(Optional.of(new HardState(term, Optional.empty())), List.of());
            }
            assertThat(statistics.getTickerCount(TickerType.WAL_FILE_SYNCED) - before)
                    .isEqualTo(5);
        }
    }

    // Verified to fail if RocksLogStore.append first writes the term without the vote.
    @Test
    void bug4TermAndVoteAreWrittenAtomically() throws IOException {
        var before = new HardState(1, Optional.empty());
        var after = new HardState(2, Optional.of(SELF));
        Path folder = temporary.resolve("whole");
        int begin;
        try (var database = new RocksDatabase(folder, SELF)) {
            var store = new RocksLogStore(database);
            store.append(Optional.of(before), List.of());
            begin = journalBytes(folder);
            store.append(Optional.of(after), List.of());
        }

        var found = new ArrayList<HardState>();
        for (Path copy : copiesCutAfter(begin, folder)) {
            try (var database = new RocksDatabase(copy, SELF)) {
                found.add(new RocksLogStore(database).restore(0, 0, 0).hardState());
            }
        }

        assertThat(found).startsWith(before).endsWith(after).containsOnly(before, after);
    }

    // Verified to fail if REQUESTS is left out of ColumnFamily.STATE: the retry is then refused because the
    // student ID is taken.
    @Test
    void bug26RequestIdsAreIncludedInSnapshots() {
        List<LogEntry> log = registrations(3);
        try (var source = new RocksDatabase(temporary.resolve("source"), SELF);
                var target = new RocksDatabase(temporary.resolve("target"), new NodeId("n2"))) {
            var answers = applied(source, log);
            var machine = new LibraryMachine(new LibraryStore(target), Policy.DEFAULT);
            try (SnapshotReader reader = new RocksSnapshots(source).open()) {
                FilledDatabase.send(reader, target.staging());
                target.install(reader.meta());
            }
            machine.reload();

            byte[] again = log.getFirst().command();
            var position = new LogPosition(1, log.size() + 1);
            var repeated = LogEntry.chained(log.getLast().chain(), position, LogEntry.Kind.COMMAND, 1, again);

            assertThat(machine.apply(List.of(repeated)).getFirst().answer()).isEqualTo(answers.getFirst());
            assertThat(machine.state().users()).hasSize(3);
        }
    }

    // Verified to fail if LibraryStore.write stores the applied index in a separate, later batch: the state then has
    // one user too many.
    @Test
    void bug27AppliedIndexIsWrittenAtomicallyWithTheState() throws IOException {
        Path folder = temporary.resolve("whole");
        List<LogEntry> log = registrations(3);
        int begin;
        try (var database = new RocksDatabase(folder, SELF)) {
            new RocksLogStore(database).append(Optional.of(new HardState(1, Optional.empty())), log);
            begin = journalBytes(folder);
            var machine = new LibraryMachine(NewestLevel.in(new LibraryStore(database)), Policy.DEFAULT);
            log.forEach(entry -> machine.apply(List.of(entry)));
        }

        var found = new ArrayList<Long>();
        for (Path copy : copiesCutAfter(begin, folder)) {
            try (var database = new RocksDatabase(copy, SELF)) {
                var machine = new LibraryMachine(NewestLevel.in(new LibraryStore(database)), Policy.DEFAULT);
                int applied = (int) machine.appliedIndex();
                assertThat(machine.state().users())
                        .as("after %s entries", applied)
                        .hasSize(applied);
                machine.apply(log.subList(applied, log.size()));
                assertThat(machine.state().users()).hasSize(log.size());
                found.add((long) applied);
            }
        }

        assertThat(found).startsWith(0L).endsWith(3L).contains(1L, 2L);
    }

    /** Returns log entries that each register a user under their own request id. */
    private static List<LogEntry> registrations(int count) {
        var entries = new ArrayList<LogEntry>();
        long chain = 0;
        for (int number = 1; number <= count; number++) {
            var register = new LibraryCommand.Register("S" + number, "Somebody", "$2b$", Role.STUDENT);
            byte[] command = CommandCodec.encode(new Request("r" + number, Actor.SYSTEM, register));
            var position = new LogPosition(1, number);
            entries.add(LogEntry.chained(chain, position, LogEntry.Kind.COMMAND, number, command));
            chain = entries.getLast().chain();
        }
        return entries;
    }

    private static List<Object> applied(RocksDatabase database, List<LogEntry> log) {
        var store = new RocksLogStore(database);
        store.storeFounders(Entries.voters("n1", "n2"));
        store.append(Optional.of(new HardState(1, Optional.empty())), log);
        var answers = new ArrayList<Object>();
        new LibraryMachine(NewestLevel.in(new LibraryStore(database)), Policy.DEFAULT)
                .apply(log)
                .forEach(applied -> answers.add(applied.answer()));
        return answers;
    }

    private static int journalBytes(Path folder) throws IOException {
        return (int) Files.size(Folders.journal(folder));
    }

    /** Simulates power cuts: returns copies of the folder with the journal truncated at points after {@code begin}. */
    private List<Path> copiesCutAfter(int begin, Path folder) throws IOException {
        int whole = journalBytes(folder);
        assertThat(whole).isGreaterThan(begin + STEP_BYTES);
        var copies = new ArrayList<Path>();
        for (int length = begin; length < whole + STEP_BYTES; length += STEP_BYTES) {
            Path copy = Folders.copy(folder, temporary.resolve("cut-" + length));
            Folders.cut(Folders.journal(copy), Math.min(length, whole));
            copies.add(copy);
        }
        return copies;
    }
}
