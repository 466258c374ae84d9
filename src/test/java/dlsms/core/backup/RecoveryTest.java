package dlsms.core.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.storage.AppliedState;
import dlsms.core.storage.BigEndianKeys;
import dlsms.core.storage.ColumnFamily;
import dlsms.core.storage.DataFolderLockedException;
import dlsms.core.storage.Entries;
import dlsms.core.storage.FilledDatabase;
import dlsms.core.storage.FolderVerification;
import dlsms.core.storage.Folders;
import dlsms.core.storage.RocksBatch;
import dlsms.core.storage.StoppedNodeSummary;
import dlsms.core.storage.WrongDataFolderException;
import dlsms.engine.port.DiskException;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that recovery keeps all data of a surviving node, and leaves the folder unchanged if it fails. */
class RecoveryTest {

    private static final Membership AFTER = new Membership(List.of(
            new Member(new NodeId("n1"), "host1:1", Member.Role.VOTER, 0),
            new Member(new NodeId("n2"), "host2:1", Member.Role.RETURNING, 0)));

    @TempDir
    Path temporary;

    private Path folder;
    private StoppedNodeSummary before;
    private long disk;

    @BeforeEach
    void fill() {
        folder = temporary.resolve("n1");
        try (var node = FilledDatabase.made(folder, "n1")) {
            node.fill(50, 1_000);
            disk = node.database.disk();
            assertThatThrownBy(() -> StoppedNodeSummary.of(folder)).isInstanceOf(DataFolderLockedException.class);
        }
        before = StoppedNodeSummary.of(folder);
    }

    @Test
    void stoppedNodeReportsItsClusterLogPositionAndMembers() {
        assertThat(before)
                .isEqualTo(new StoppedNodeSummary(
                        "n1", Optional.of("c1"), List.of(), new LogPosition(1, 51), Entries.voters("n1", "n2")));
        assertThatThrownBy(() -> StoppedNodeSummary.of(temporary.resolve("nowhere")))
                .isInstanceOf(WrongDataFolderException.class);
        assertThat(temporary.resolve("nowhere")).doesNotExist();
    }

    @Test
    void recoveryLeaderBecomesTheOnlyVoterOfANewCluster() {
        AppliedState applied = Recovery.recoverAsLeader(folder, before, "c2", AFTER, copy -> {});

        assertThat(FolderVerification.verify(folder).problems()).isEmpty();
        assertThat(StoppedNodeSummary.of(folder))
                .isEqualTo(new StoppedNodeSummary(
                        "n1",
                        Optional.of("c2"),
                        List.of("c1"),
                        new LogPosition(1, 51 + NewClusterDatabase.SKIPPED_INDEX_COUNT),
                        AFTER));
        try (var node = new FilledDatabase(folder, "n1")) {
            assertThat(node.database.disk()).isEqualTo(disk);
            assertThat(node.database.formerClusterIds()).containsExactly("c1");
            var raft = node.log.restore(applied.position().index(), 0, Long.MAX_VALUE);
            assertThat(raft.hardState()).isEqualTo(new HardState(2, Optional.empty()));
        }
        assertThat(Folders.databases(folder)).containsExactly("db-1");
        assertThat(folder.resolve("recovery.new")).doesNotExist();
    }

    @Test
    void recoveryThatFailsHalfwayChangesNothing() {
        assertThatThrownBy(() -> Recovery.recoverAsLeader(folder, before, "c2", AFTER, copy -> {
                    RocksBatch batch = copy.batch();
                    batch.deleteRange(
                            ColumnFamily.USERS, BigEndianKeys.ofNumber(0), BigEndianKeys.ofNumber(Integer.MAX_VALUE));
                    copy.writeSynced(batch);
                    throw new DiskException("full", new IllegalStateException());
                }))
                .isInstanceOf(DiskException.class);
        assertThat(StoppedNodeSummary.of(folder)).isEqualTo(before);
        assertThat(FolderVerification.verify(folder).problems()).isEmpty();
        try (var node = new FilledDatabase(folder, "n1")) {
            assertThat(node.database.clusterId()).contains("c1");
        }
        assertThat(Folders.databases(folder)).containsExactly("db");
    }

    @Test
    void folderChangedSinceInspectionIsRefused() {
        try (var node = new FilledDatabase(folder, "n1")) {
            node.log.append(Optional.empty(), Entries.after(Entries.ofTerm(1, 1).getFirst(), 1, 1));
        }
        assertThatThrownBy(() -> Recovery.recoverAsLeader(folder, before, "c2", AFTER, copy -> {}))
                .isInstanceOf(WrongDataFolderException.class)
                .hasMessageContaining("has changed");
    }

    @Test
    void recoveryFollowerKeepsItsDataUnderTheNewClusterId() {
        Recovery.recoverAsFollower(folder, before, "c2");
        assertThat(StoppedNodeSummary.of(folder))
                .isEqualTo(new StoppedNodeSummary(
                        "n1", Optional.of("c2"), List.of("c1"), before.lastPosition(), before.members()));
        assertThat(FolderVerification.verify(folder).problems()).isEmpty();
    }
}
