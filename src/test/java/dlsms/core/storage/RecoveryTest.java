package dlsms.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.engine.node.DiskException;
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
    private StoppedNode before;
    private long disk;

    @BeforeEach
    void fill() {
        folder = temporary.resolve("n1");
        try (var node = FilledDatabase.made(folder, "n1")) {
            node.fill(50, 1_000);
            disk = node.database.disk();
            assertThatThrownBy(() -> StoppedNode.of(folder)).isInstanceOf(DataFolderLockedException.class);
        }
        before = StoppedNode.of(folder);
    }

    @Test
    void stoppedNodeReportsItsClusterLogPositionAndMembers() {
        assertThat(before)
                .isEqualTo(new StoppedNode(
                        "n1", Optional.of("c1"), List.of(), new LogPosition(1, 51), Entries.voters("n1", "n2")));
        assertThatThrownBy(() -> StoppedNode.of(temporary.resolve("nowhere")))
                .isInstanceOf(WrongDataFolderException.class);
        assertThat(temporary.resolve("nowhere")).doesNotExist();
    }

    @Test
    void recoveryLeaderBecomesTheOnlyVoterOfANewCluster() {
        AppliedState applied = Recovery.lead(folder, before, "c2", AFTER, copy -> {});

        assertThat(FolderVerification.of(folder).problems()).isEmpty();
        assertThat(StoppedNode.of(folder))
                .isEqualTo(new StoppedNode(
                        "n1",
                        Optional.of("c2"),
                        List.of("c1"),
                        new LogPosition(1, 51 + NewClusterDatabase.INDEXES_SKIPPED),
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
        assertThatThrownBy(() -> Recovery.lead(folder, before, "c2", AFTER, copy -> {
                    Batch batch = copy.batch();
                    batch.deleteRange(
                            ColumnFamily.USERS, BigEndianKeys.ofNumber(0), BigEndianKeys.ofNumber(Integer.MAX_VALUE));
                    copy.writeSynced(batch);
                    throw new DiskException("full", new IllegalStateException());
                }))
                .isInstanceOf(DiskException.class);
        assertThat(StoppedNode.of(folder)).isEqualTo(before);
        assertThat(FolderVerification.of(folder).problems()).isEmpty();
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
        assertThatThrownBy(() -> Recovery.lead(folder, before, "c2", AFTER, copy -> {}))
                .isInstanceOf(WrongDataFolderException.class)
                .hasMessageContaining("has changed");
    }

    @Test
    void recoveryFollowerKeepsItsDataUnderTheNewClusterId() {
        Recovery.follow(folder, before, "c2");
        assertThat(StoppedNode.of(folder))
                .isEqualTo(new StoppedNode("n1", Optional.of("c2"), List.of("c1"), before.last(), before.members()));
        assertThat(FolderVerification.of(folder).problems()).isEmpty();
    }
}
