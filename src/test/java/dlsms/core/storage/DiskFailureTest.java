package dlsms.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.engine.port.DiskException;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogReadRequest;
import dlsms.engine.raft.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests failure and recovery on a full disk, using a real file system of a few megabytes. Runs only as root. */
class DiskFailureTest {

    private static final NodeId SELF = new NodeId("n1");
    private static final Optional<HardState> NO_STATE = Optional.empty();

    @TempDir
    Path temporary;

    private Path small;

    @BeforeEach
    void mount() throws Exception {
        small = Files.createDirectory(temporary.resolve("small"));
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=24m", "tmpfs", small.toString()), "tmpfs needs root");
    }

    @AfterEach
    void unmount() throws Exception {
        run("umount", "-l", small.toString());
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).redirectErrorStream(true).start().waitFor() == 0;
    }

    private void fillUp(int leftBytes) throws IOException {
        long free = FolderFiles.usableBytes(small);
        Files.write(small.resolve("ballast"), new byte[(int) (free - leftBytes)]);
    }

    private void makeRoom() throws IOException {
        Files.delete(small.resolve("ballast"));
    }

    /**
     * Appends entries until the disk is full.
     *
     * @return the entries that were acknowledged
     */
    private static List<LogEntry> appendUntilFull(RocksLogStore log, LogEntry after) {
        var acknowledged = new ArrayList<LogEntry>();
        LogEntry last = after;
        try {
            for (int i = 0; i < 10_000; i++) {
                List<LogEntry> more = Entries.large(last, 1, 50_000);
                log.append(NO_STATE, more);
                acknowledged.addAll(more);
                last = more.getLast();
            }
            throw new AssertionError("the disk was never full");
        } catch (DiskException e) {
            assertThat(e.getMessage()).doesNotContain("\n");
            return acknowledged;
        }
    }

    @Test
    void fullDiskRefusesWritesAndRecoversWhenSpaceIsFreed() throws IOException {
        try (var database = new RocksDatabase(small.resolve("n1"), SELF)) {
            var log = new RocksLogStore(database);
            var records = new LibraryStore(database);
            LogEntry first = Entries.ofTerm(1, 1).getFirst();
            log.append(Optional.of(new HardState(1, Optional.of(SELF))), List.of(first));
            fillUp(1 << 20);
            var acknowledged = appendUntilFull(log, first);
            assertThat(acknowledged).isNotEmpty();
            // Reads still work, but all writes fail, even those small enough to fit.
            assertThat(log.read(new LogReadRequest(2, 1))).containsExactly(acknowledged.getFirst());
            assertThatThrownBy(database::probe).isInstanceOf(DiskException.class);
            assertThatThrownBy(() -> records.write(LibraryRecordsContract.change(1, List.of())))
                    .isInstanceOf(DiskException.class);
            for (int tries = 0; tries < 3; tries++) {
                assertStillFull(database);
            }
            makeRoom();
            database.reopen();
            database.probe();
            assertHolds(log, first, acknowledged);
            records.write(LibraryRecordsContract.change(1, List.of()));
            LogEntry last = log.restore(1, 0, Long.MAX_VALUE).suffix().getLast();
            log.append(Optional.of(new HardState(2, Optional.empty())), Entries.after(last, 2, 3));
        }
        assertThat(FolderVerification.verify(small.resolve("n1")).lines())
                .noneMatch(line -> line.startsWith("PROBLEM"));
    }

    private static void assertStillFull(RocksDatabase database) {
        try {
            database.reopen();
            database.probe();
        } catch (DiskException e) {
            return;
        }
        // Reopening may discard the failed write, which frees enough space for a small record.
        assertThat(database.disk()).isPositive();
    }

    /** Checks that the log has all acknowledged entries, and at most the one failed entry after them. */
    private static void assertHolds(RocksLogStore log, LogEntry first, List<LogEntry> acknowledged) {
        var found = log.restore(0, Long.MAX_VALUE, Long.MAX_VALUE).suffix();
        assertThat(found.getFirst()).isEqualTo(first);
        assertThat(found.subList(1, acknowledged.size() + 1)).isEqualTo(acknowledged);
        assertThat(found.size()).isLessThanOrEqualTo(acknowledged.size() + 2);
    }

    @Test
    void acknowledgedWritesSurviveARestartAfterAFullDisk() throws IOException {
        LogEntry first = Entries.ofTerm(1, 1).getFirst();
        List<LogEntry> acknowledged;
        try (var database = new RocksDatabase(small.resolve("n1"), SELF)) {
            var log = new RocksLogStore(database);
            log.append(Optional.of(new HardState(1, Optional.of(SELF))), List.of(first));
            fillUp(1 << 20);
            acknowledged = appendUntilFull(log, first);
        }
        makeRoom();
        try (var database = new RocksDatabase(small.resolve("n1"), SELF)) {
            assertHolds(new RocksLogStore(database), first, acknowledged);
        }
    }

    @Test
    void snapshotIsRefusedWhenDiskSpaceIsLow() {
        try (var source = FilledDatabase.made(temporary.resolve("source"), "n2");
                var database = new RocksDatabase(small.resolve("n1"), SELF);
                var reader = source.snapshots.open()) {
            assertThatThrownBy(() -> database.staging().begin(reader.meta()))
                    .isInstanceOf(DiskException.class)
                    .hasMessageContaining("a snapshot needs more room");
        }
    }
}
