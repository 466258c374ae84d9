package dlsms.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.model.Cluster;
import dlsms.core.model.LibraryEvent;
import dlsms.engine.port.DiskException;
import dlsms.engine.raft.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksDatabaseTest {

    private static final NodeId SELF = new NodeId("n1");

    @TempDir
    Path folder;

    @Test
    void folderAlreadyInUseIsRefused() {
        try (var first = new RocksDatabase(folder, SELF)) {
            assertThatThrownBy(() -> new RocksDatabase(folder, SELF))
                    .isInstanceOf(DataFolderLockedException.class)
                    .hasMessage("data folder " + folder + " is in use by another process");
            assertThat(first.clusterId()).isEmpty();
        }
        new RocksDatabase(folder, SELF).close();
    }

    /** Closing any channel to a file releases the process's lock on that file. */
    @Test
    void failedSecondOpenDoesNotReleaseTheLock() throws Exception {
        try (var first = new RocksDatabase(folder, SELF)) {
            assertThatThrownBy(() -> new RocksDatabase(folder, SELF)).isInstanceOf(DataFolderLockedException.class);
            Process other = ChildProcess.start(FolderHolder.class, 32, folder.toString());
            try (var said = other.inputReader()) {
                assertThat(said.readLine()).as("another process").isEqualTo("refused");
            } finally {
                other.destroyForcibly().waitFor();
            }
            assertThat(first.clusterId()).isEmpty();
        }
    }

    @Test
    void folderLockedByAnotherProcessIsRefused() throws Exception {
        Process holder = ChildProcess.start(FolderHolder.class, 32, folder.toString());
        try (var said = holder.inputReader()) {
            assertThat(said.readLine()).isEqualTo("open");
            assertThatThrownBy(() -> new RocksDatabase(folder, SELF)).isInstanceOf(DataFolderLockedException.class);
        } finally {
            holder.destroyForcibly().waitFor();
        }
        new RocksDatabase(folder, SELF).close();
    }

    @Test
    void anotherNodesFolderIsRefusedAndLeftUnchanged() {
        new RocksDatabase(folder, SELF).close();
        assertThatThrownBy(() -> new RocksDatabase(folder, new NodeId("n2")))
                .isInstanceOf(WrongDataFolderException.class)
                .hasMessage("data folder " + folder + " belongs to node n1, not to node n2");
        new RocksDatabase(folder, SELF).close();
    }

    @Test
    void folderHasAUniquePermanentDiskNumber() {
        long number;
        try (var database = new RocksDatabase(folder, SELF)) {
            number = database.disk();
        }
        assertThat(number).isPositive();
        try (var database = new RocksDatabase(folder, SELF)) {
            assertThat(database.disk()).isEqualTo(number);
        }
        try (var other = new RocksDatabase(folder.resolve("other"), SELF)) {
            assertThat(other.disk()).isNotEqualTo(number);
        }
    }

    @Test
    void missingDiskNumberIsGenerated() {
        try (var database = new RocksDatabase(folder, SELF)) {
            RocksBatch batch = database.batch();
            batch.delete(ColumnFamily.META, MetaKey.DISK);
            database.writeSynced(batch);
        }
        long number;
        try (var database = new RocksDatabase(folder, SELF)) {
            number = database.disk();
        }
        try (var database = new RocksDatabase(folder, SELF)) {
            assertThat(database.disk()).isEqualTo(number).isPositive();
        }
    }

    @Test
    void folderFromAnotherClusterIsRefused() {
        try (var database = new RocksDatabase(folder, SELF)) {
            database.requireCluster("any, for it has none yet");
            List<LibraryEvent> events = List.of(new LibraryEvent.ClusterInitialized(new Cluster("c1", new byte[] {1})));
            new LibraryStore(database).write(LibraryRecordsContract.change(1, events));
        }
        try (var database = new RocksDatabase(folder, SELF)) {
            assertThat(database.clusterId()).contains("c1");
            database.requireCluster("c1");
            assertThatThrownBy(() -> database.requireCluster("c2"))
                    .isInstanceOf(WrongDataFolderException.class)
                    .hasMessage("data folder " + folder + " belongs to cluster c1, not to cluster c2");
        }
    }

    @Test
    void unwritablePathIsRefused() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));
        assertThatThrownBy(() -> new RocksDatabase(file.resolve("n1"), SELF))
                .isInstanceOf(DiskException.class)
                .hasMessageContaining("can't be written");
    }

    @Test
    void useAfterCloseThrows() {
        var database = new RocksDatabase(folder, SELF);
        database.close();
        database.close();
        assertThatThrownBy(database::clusterId).isInstanceOf(IllegalStateException.class);
    }

    /** A child process that opens a folder and keeps it locked, or prints "refused" if it is already locked. */
    static final class FolderHolder {

        private FolderHolder() {}

        public static void main(String[] arguments) throws IOException {
            try (var database = new RocksDatabase(Path.of(arguments[0]), SELF)) {
                System.out.println(database.clusterId().isEmpty() ? "open" : "open, with data");
                System.in.read();
            } catch (DataFolderLockedException e) {
                System.out.println("refused");
            }
        }
    }
}
