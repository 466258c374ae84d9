package dlsms.core.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.model.Announcement;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.MessageProgress;
import dlsms.core.model.Policy;
import dlsms.core.model.state.LastLoanIds;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.NoticeId;
import dlsms.core.storage.AppliedRecords;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.DataFolderLockedException;
import dlsms.core.storage.Entries;
import dlsms.core.storage.FilledDatabase;
import dlsms.core.storage.FolderRebuild;
import dlsms.core.storage.FolderVerification;
import dlsms.core.storage.Folders;
import dlsms.core.storage.LibraryRecordsContract;
import dlsms.core.storage.RememberedRequest;
import dlsms.core.storage.StateChange;
import dlsms.core.storage.WrongDataFolderException;
import dlsms.engine.port.DiskException;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.NodeId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a restore reproduces the backed-up state in a new cluster, and that corrupt backups are refused. */
class BackupTest {

    private static final Instant NOON = Instant.parse("2026-11-02T12:00:00Z");
    private static final NodeId SELF = new NodeId("r1");

    @TempDir
    Path temporary;

    private FilledDatabase source;
    private Path restored;

    @BeforeEach
    void open() {
        source = FilledDatabase.made(temporary.resolve("source"), "n1");
        source.fill(100, 3_000);
        restored = temporary.resolve("restored");
    }

    @AfterEach
    void close() {
        source.close();
    }

    private byte[] backup() {
        var file = new ByteArrayOutputStream();
        try (Backup backup = Backup.open(source.database, InstantSource.fixed(NOON))) {
            for (Optional<byte[]> piece = backup.nextPiece(); piece.isPresent(); piece = backup.nextPiece()) {
                assertThat(piece.get().length).isBetween(1, Backup.PIECE_BYTES_MAX);
                file.writeBytes(piece.get());
            }
            assertThat(backup.nextPiece()).isEmpty();
        }
        return file.toByteArray();
    }

    private static InputStream file(byte[] bytes) {
        return new ByteArrayInputStream(bytes);
    }

    private Restore.Target target(boolean overExisting) {
        return new Restore.Target(restored, SELF, "localhost:7001", overExisting);
    }

    @Test
    void backupHasMetadataAndIsSmallerThanTheState() {
        byte[] backup = backup();
        var reader = new BackupReader(file(backup));
        BackupInfo info = reader.info();
        assertThat(info.clusterId()).isEqualTo("c1");
        assertThat(info.node()).isEqualTo("n1");
        assertThat(info.createdAt()).isEqualTo(NOON);
        assertThat(info.base())
                .isEqualTo(new LogBase(source.last().position(), source.last().chain()));
        assertThat(info.members()).isEqualTo(Entries.voters("n1", "n2"));
        assertThat(reader.verify()).isGreaterThan(1);
        assertThat(backup.length).isLessThan(150_000);
    }

    @Test
    void restoreCreatesANewClusterWithTheSameState() {
        Restore.Summary done = Restore.into(target(false), file(backup()));
        assertThat(done.backup().clusterId()).isEqualTo("c1");
        assertThat(done.clusterId()).isNotEqualTo("c1");
        assertThat(FolderVerification.verify(restored).lines()).noneMatch(line -> line.startsWith("PROBLEM"));
        try (var node = new FilledDatabase(restored, "r1")) {
            assertThat(node.database.clusterId()).contains(done.clusterId());
            assertThat(node.database.disk()).isEqualTo(done.diskId()).isNotEqualTo(source.database.disk());
            assertThat(unnumbered(node)).isEqualTo(unnumbered(source));
            var state = new LibraryState(Policy.DEFAULT);
            AppliedState applied = node.records.load(state);
            assertThat(applied).isEqualTo(done.appliedState());
            assertThat(state.cluster().orElseThrow().tokenSecret())
                    .hasSize(32)
                    .isNotEqualTo(LibraryRecordsContract.CLUSTER.tokenSecret());
            long index = source.last().index() + NewClusterDatabase.SKIPPED_INDEX_COUNT;
            var raft = node.log.restore(index, 0, Long.MAX_VALUE);
            assertThat(raft.hardState()).isEqualTo(new HardState(1, Optional.empty()));
            assertThat(raft.base())
                    .isEqualTo(new LogBase(
                            new LogPosition(1, index), done.backup().base().chain()));
            var self = new Member(SELF, "localhost:7001", Member.Role.VOTER, done.diskId());
            assertThat(raft.memberships()).containsExactly(new MembershipAt(index, new Membership(List.of(self))));
        }
    }

    /**
     * Returns the database contents without what a restore changes: the cluster id and records that contain an index.
     */
    private static List<String> unnumbered(FilledDatabase node) {
        String cluster = "META 636c7573746572";
        return node.contents().stream()
                .filter(line -> !line.startsWith(cluster) && !line.startsWith("AppliedState"))
                .filter(line ->
                        !line.startsWith("META ") && !line.startsWith("REQUESTS ") && !line.startsWith("EVENTS "))
                .toList();
    }

    @Test
    void restoreSkipsIdsAndIndexesThatTheOldClusterMayHaveUsed() {
        AppliedState before = source.records.load(new LibraryState(Policy.DEFAULT));
        AppliedState after = Restore.into(target(false), file(backup())).appliedState();
        assertThat(after.position().index()).isEqualTo(before.position().index() + 100_000_000_000L);
        assertThat(after.lastIds().user()).isEqualTo(before.lastIds().user() + 10_000_000);
        assertThat(after.lastIds().seat()).isEqualTo(before.lastIds().seat() + 10_000_000);
        assertThat(after.lastIds().reservation()).isEqualTo(before.lastIds().reservation() + 10_000_000);
        assertThat(after.lastIds().waitlist()).isEqualTo(before.lastIds().waitlist() + 10_000_000);
        assertThat(after.stampMicros()).isEqualTo(before.stampMicros());
        assertThat(after.eventsHash()).isEqualTo(before.eventsHash());
    }

    @Test
    void restoresRecordHowMuchOfEachClusterTheyKeep() {
        long lastKept = source.last().index();
        String second = Restore.into(target(false), file(backup())).clusterId();
        source.close();
        source = new FilledDatabase(restored, "r1");
        restored = temporary.resolve("again");

        Restore.into(target(false), file(backup()), new Restore.KeyOptions(true, List.of()));

        try (var node = new FilledDatabase(restored, "r1")) {
            var state = new LibraryState(Policy.DEFAULT);
            node.records.load(state);
            assertThat(state.cluster().orElseThrow().inheritedEntries())
                    .isEqualTo(Map.of("c1", lastKept, second, lastKept));
        }
    }

    @Test
    void repeatedRestoresDoNotExhaustIds() {
        int last = 1;
        for (int restores = 0; restores < 1_000; restores++) {
            last = Math.addExact(last, NewClusterDatabase.idsToSkipAfter(last));
        }
        assertThat(Integer.MAX_VALUE - last).isGreaterThan(100_000);
        assertThat(NewClusterDatabase.idsToSkipAfter(1_000_000_000)).isEqualTo(10_000_000);
        assertThat(NewClusterDatabase.idsToSkipAfter(Integer.MAX_VALUE)).isZero();
    }

    @Test
    void requestIdsAreRestoredUnderTheirNewIndexes() {
        Restore.into(target(false), file(backup()));
        long index = source.last().index();
        RememberedRequest before = source.records.readRequest(index).orElseThrow();
        try (var node = new FilledDatabase(restored, "r1")) {
            RememberedRequest after = node.records
                    .readRequest(index + NewClusterDatabase.SKIPPED_INDEX_COUNT)
                    .orElseThrow();
            assertThat(after.requestId()).isEqualTo(before.requestId());
            assertThat(after.answer()).isEqualTo(before.answer());
            assertThat(node.records.readRequest(index)).isEmpty();
            var spans = new ArrayList<Long>();
            node.records.loadRequests((hash, at, stamp) -> spans.add(done(node) - at));
            assertThat(spans).allMatch(span -> span <= index);
        }
    }

    /** The old cluster may have sent these messages after the backup was made. */
    @Test
    void queuedMessagesAreNotRestored() {
        var queued = new LibraryEvent.MessagesChanged(
                Optional.of(new MessageProgress(new NoticeId(7, 1), NOON)),
                List.of(LibraryRecordsContract.message("7-1-mail")),
                List.of(),
                Optional.empty(),
                List.of(Announcement.of(0, new Announcement.Part(7, NOON, "", List.of()))));
        AppliedState applied = source.records.load(new LibraryState(Policy.DEFAULT));
        source.records.write(new StateChange(applied, List.of(), List.of(), List.of(queued), List.of(), List.of(), 1));
        Restore.into(target(false), file(backup()));
        try (var node = new FilledDatabase(restored, "r1")) {
            var state = new LibraryState(Policy.DEFAULT);
            node.records.load(state);
            assertThat(state.messages().all()).isEmpty();
            assertThat(state.messages().announcements()).isEmpty();
            assertThat(state.messages().progress()).isEmpty();
        }
    }

    @Test
    void restoreSkipsTheIdsOfLoansToo() {
        writeAtNewestLevel(Map.of());

        AppliedState after = Restore.into(target(false), file(backup())).appliedState();

        assertThat(after.lastIds().loans()).isEqualTo(new LastLoanIds(10_000_000, 10_000_000, 10_000_000, 10_000_000));
    }

    private void writeAtNewestLevel(Map<Long, Optional<Instant>> calendarChanges) {
        AppliedState before = source.records.load(new LibraryState(Policy.DEFAULT));
        var applied = new AppliedState(
                before.position(),
                before.stampMicros(),
                before.eventsHash(),
                before.lastIds(),
                before.retention(),
                Level.NEWEST,
                before.upgradeHold(),
                before.setBack(),
                before.outageEnd(),
                0);
        source.records.write(new StateChange(
                applied,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                calendarChanges,
                List.of(),
                1));
    }

    /** Calendar apps may have seen later versions of the entries. */
    @Test
    void allCalendarEntriesCountAsChangedByARestore() {
        writeAtNewestLevel(Map.of(7L, Optional.of(NOON)));
        Instant start = Instant.now().truncatedTo(ChronoUnit.MICROS);

        Restore.into(target(false), file(backup()));

        try (var node = new FilledDatabase(restored, "r1")) {
            assertThat(node.records.calendarChanges()).containsEntry(7L, NOON);
            assertThat(node.records.calendarChanges().get(StateChange.ALL_CALENDAR_ENTRIES))
                    .isAfterOrEqualTo(start);
        }
    }

    private static long done(FilledDatabase node) {
        return node.database.withFolder(AppliedRecords::read).position().index();
    }

    @Test
    void existingDataIsOverwrittenOnlyOnRequest() {
        try (var other = FilledDatabase.made(restored, "r1")) {
            other.fill(3, 1);
            assertThatThrownBy(() -> Restore.into(target(true), file(backup())))
                    .isInstanceOf(DataFolderLockedException.class);
        }
        assertThatThrownBy(() -> Restore.into(target(false), file(backup())))
                .isInstanceOf(WrongDataFolderException.class)
                .hasMessageContaining("holds data already");
        Restore.into(target(true), file(backup()));
        try (var node = new FilledDatabase(restored, "r1")) {
            assertThat(unnumbered(node)).isEqualTo(unnumbered(source));
        }
        assertThat(Folders.databases(restored)).hasSize(1);
    }

    @Test
    void corruptBackupIsRefusedAndExistingDataIsKept() throws IOException {
        byte[] backup = backup();
        try (var other = FilledDatabase.made(restored, "r1")) {
            other.fill(3, 1);
        }
        for (int at = 0; at < backup.length; at += backup.length / 15) {
            byte[] flipped = backup.clone();
            flipped[at] ^= 8;
            assertRefused(flipped);
            assertRefused(Arrays.copyOf(backup, at));
        }
        assertRefused(Arrays.copyOf(backup, backup.length - 1));
        assertRefused(Arrays.copyOf(backup, backup.length + 1));
        assertThat(Folders.databases(restored)).containsExactly("db");
        try (var node = new FilledDatabase(restored, "r1")) {
            assertThat(node.database.clusterId()).contains("c1");
            assertThat(node.log.restore(4, Long.MAX_VALUE, Long.MAX_VALUE).suffix())
                    .hasSize(4);
        }
        Files.createDirectories(temporary.resolve("empty"));
        var nowhere = new Restore.Target(temporary.resolve("empty"), SELF, "", false);
        assertThatThrownBy(() -> Restore.into(nowhere, file(Arrays.copyOf(backup, 50_000))))
                .isInstanceOf(CorruptDataException.class);
        Restore.into(nowhere, file(backup));
    }

    private void assertRefused(byte[] backup) {
        assertThatThrownBy(() -> Restore.into(target(true), file(backup))).isInstanceOf(CorruptDataException.class);
        assertThatThrownBy(() -> new BackupReader(file(backup)).verify()).isInstanceOf(CorruptDataException.class);
    }

    @Test
    void readErrorIsReportedAsADiskFailure() {
        var broken = new InputStream() {
            @Override
            public int read() throws IOException {
                throw new IOException("Input/output error");
            }
        };
        assertThatThrownBy(() -> new BackupReader(broken)).isInstanceOf(DiskException.class);
    }

    @Test
    void backupOfAnUninitializedNodeFails() {
        try (var fresh = new FilledDatabase(temporary.resolve("fresh"), "n9")) {
            assertThatThrownBy(() -> Backup.open(fresh.database, InstantSource.system()))
                    .isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void rebuiltNodeStartsEmptyWithANewDiskId() throws IOException {
        long disk = source.database.disk();
        Path folder = temporary.resolve("source");
        assertThatThrownBy(() -> FolderRebuild.deleteDatabases(folder)).isInstanceOf(DataFolderLockedException.class);
        source.close();
        Files.writeString(folder.resolve("operator-token"), "mine");
        assertThat(FolderRebuild.deleteDatabases(folder)).containsExactly("db");
        assertThat(Folders.databases(folder)).isEmpty();
        assertThat(folder.resolve("operator-token")).hasContent("mine");
        assertThatThrownBy(() -> FolderRebuild.deleteDatabases(folder)).isInstanceOf(WrongDataFolderException.class);
        source = new FilledDatabase(folder, "n1");
        assertThat(source.database.disk()).isNotEqualTo(disk);
        assertThat(source.log.membership()).isEmpty();
        assertThat(source.log.restore(0, 0, Long.MAX_VALUE)).isEqualTo(dlsms.engine.raft.RecoveredState.EMPTY);
    }

    @Test
    void restoredFolderCanBeRebuilt() {
        Restore.into(target(false), file(backup()));
        assertThat(FolderRebuild.deleteDatabases(restored)).containsExactly("db-1");
        try (var node = new FilledDatabase(restored, "r1")) {
            assertThat(node.database.clusterId()).isEmpty();
        }
        assertThat(Folders.databases(restored)).containsExactly("db");
    }
}
