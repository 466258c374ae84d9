package dlsms.server.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.value.Level;
import dlsms.core.storage.RocksLogStore;
import dlsms.engine.port.DataTooOldException;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogReadRequest;
import dlsms.engine.transport.IoLoop;
import dlsms.server.Server;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FailureExplainer;
import dlsms.server.exit.FatalCondition;
import dlsms.server.tools.RebuildTool;
import dlsms.tier.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts real nodes on folders of the previous level and of an outdated one. */
@Tier.All
class ConversionAtStartTest {

    private static final Duration SOON = Duration.ofMinutes(1);

    @TempDir
    private Path root;

    @Test
    void singleNodeConvertsItself() {
        var cluster = new PreparedFolders(root, "n1");
        Path folder = cluster.write("n1", Level.ONE, 5, 7);

        cluster.start("n1").close();

        assertThat(StoppedFolder.read(folder).level()).isGreaterThanOrEqualTo(Level.OLDEST);
        assertThat(cluster.reservationCount("n1")).isEqualTo(3);
    }

    @Test
    void logOfThePreviousReleaseLosesItsAppliedEntries() {
        var cluster = new PreparedFolders(root, "n1", "n2", "n3");
        cluster.write("n1", Level.OLDEST, 5, 7);

        cluster.start("n1").close();

        try (var database = cluster.open("n1")) {
            var log = new RocksLogStore(database);
            assertThat(log.read(new LogReadRequest(5, Integer.MAX_VALUE))).isEmpty();
            assertThat(log.read(new LogReadRequest(6, Integer.MAX_VALUE)))
                    .extracting(LogEntry::index)
                    .containsExactly(6L, 7L);
        }
    }

    @Test
    void nodeStopsInsteadOfDecidingACommandOfAnOutdatedLevel() {
        var cluster = new PreparedFolders(root, "n1");
        cluster.write("n1", Level.ZERO, 0, 7);

        try (Server node = cluster.start("n1")) {
            await().atMost(SOON).until(() -> node.stopped().isDone());
            FatalCondition failure = FailureExplainer.explain(node.stopped().exceptionNow());
            assertThat(failure.exitCode()).isEqualTo(ExitCode.DATA_TOO_OLD);
            assertThat(failure).hasMessageContainingAll("log entry 2 is a command of level 0", "dlsms rebuild");
        }
        assertThat(cluster.reservationCount("n1")).isZero();
    }

    @Test
    void nodeThatStoppedAtItsFirstCommandsCanBeRebuilt() {
        var cluster = new PreparedFolders(root, "n1", "n2", "n3");
        cluster.write("n1", Level.OLDEST, 7, 7);
        cluster.write("n2", Level.OLDEST, 7, 7);
        Path folder = cluster.write("n3", Level.ZERO, 0, 7);

        try (Server _ = cluster.start("n1");
                Server _ = cluster.start("n2")) {
            assertThat(new RebuildTool(folder, Optional.empty(), Optional.empty()).findUnsafeReason())
                    .isEmpty();
        }
    }

    @Test
    void removedNodeDoesNotConvertItself() {
        var cluster = new PreparedFolders(root, "n1");
        cluster.write("n1", Level.TWO, 7, 7);
        StoppedFolder before = StoppedFolder.read(cluster.write("n2", Level.TWO, 7, 7));

        try (Server _ = cluster.start("n1")) {
            assertThatThrownBy(() -> cluster.start("n2"))
                    .isInstanceOf(FatalCondition.class)
                    .hasMessageContaining("or it was removed");
        }
        assertThat(StoppedFolder.read(before.dataDir())).isEqualTo(before);
    }

    @Test
    void memberOfAnUnconvertedClusterSaysWhatToDo() {
        var cluster = new PreparedFolders(root, "n1", "n2");
        StoppedFolder before = StoppedFolder.read(cluster.write("n2", Level.FIVE, 4, 5));

        assertThatThrownBy(() -> rejoin(before.dataDir()))
                .isInstanceOf(DataTooOldException.class)
                .hasMessageContainingAll("has level 5", "stop all nodes", "dlsms convert");
        assertThat(StoppedFolder.read(before.dataDir())).isEqualTo(before);
    }

    @Test
    void laggingMemberKeepsItsDatabaseUntilItHasTheConvertedState() {
        var cluster = convertedCluster("n2=4.3+4");
        StoppedFolder before = StoppedFolder.read(cluster.write("n2", Level.TWO, 3, 7));
        Path oldData = before.dataDir().resolve(ReturningMember.OLD_DATA_FOLDER);

        try (Server _ = cluster.start("n1")) {
            rejoin(before.dataDir());
            assertThat(StoppedFolder.read(oldData).applied()).isEqualTo(before.applied());
            assertThat(StoppedFolder.read(oldData).summary()).isEqualTo(before.summary());
            try (Server _ = cluster.start("n2")) {
                await().atMost(SOON).until(() -> Files.notExists(oldData));
            }
        }
        assertThat(cluster.reservationCount("n2")).isEqualTo(3);
    }

    @Test
    void memberWithAnotherPositionThanTheListedOneKeepsItsData() {
        var cluster = convertedCluster("n2=4.3");
        StoppedFolder before = StoppedFolder.read(cluster.write("n2", Level.TWO, 7, 7));

        try (Server _ = cluster.start("n1")) {
            assertThatThrownBy(() -> cluster.start("n2"))
                    .isInstanceOfSatisfying(
                            FatalCondition.class, e -> assertThat(e.exitCode()).isEqualTo(ExitCode.DATA_TOO_OLD))
                    .hasMessageContainingAll("don't expect this one at n2=4.7", "dlsms rebuild");
        }
        assertThat(StoppedFolder.read(before.dataDir())).isEqualTo(before);
    }

    private PreparedFolders convertedCluster(String otherPosition) {
        var cluster = new PreparedFolders(root, "n1", "n2");
        new ConversionTool(cluster.write("n1", Level.TWO, 6, 6)).convert("n1=4.6," + otherPosition, List::size);
        return cluster;
    }

    private static void rejoin(Path folder) {
        try (var io = new IoLoop(Optional.empty())) {
            new ReturningMember(StoppedFolder.read(folder), Map.of(), io).rejoin(Duration.ZERO);
        }
    }
}
