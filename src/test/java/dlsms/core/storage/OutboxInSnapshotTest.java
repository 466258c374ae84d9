package dlsms.core.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.backup.Backup;
import dlsms.core.backup.NewClusterDatabase;
import dlsms.core.backup.Restore;
import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.LibraryEvent;
import dlsms.engine.port.SnapshotReader;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.NodeId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that snapshots and backups include the outbox, and its record of which entries were trimmed. */
class OutboxInSnapshotTest {

    private static final OutboxLimits SMALL = new OutboxLimits(100, 10, 1 << 20, 1 << 10);

    @TempDir
    Path temporary;

    private FilledDatabase source;
    private FilledDatabase target;

    @BeforeEach
    void open() {
        source = FilledDatabase.made(temporary.resolve("source"), "n1", SMALL);
        source.fill(299, 10);
        target = FilledDatabase.made(temporary.resolve("target"), "n2", SMALL);
        target.fill(5, 10);
    }

    @AfterEach
    void close() {
        source.close();
        target.close();
    }

    private static Outbox.Batch all(RocksDatabase database, long after) {
        return new Outbox(database).after(after, Integer.MAX_VALUE, Long.MAX_VALUE);
    }

    private static LogPosition later(LogPosition position) {
        return new LogPosition(position.term(), position.index() + NewClusterDatabase.SKIPPED_INDEX_COUNT);
    }

    private void install() {
        try (SnapshotReader reader = source.snapshots.open()) {
            FilledDatabase.send(reader, target.snapshots.staging());
            target.database.install(reader.meta());
        }
    }

    @Test
    void installedSnapshotIncludesTheSendersOutbox() {
        var outbox = new Outbox(target.database);
        assertThat(outbox.completeAfter()).isZero();
        install();
        long gone = outbox.completeAfter();
        assertThat(gone).isEqualTo(new Outbox(source.database).completeAfter()).isBetween(190L, 200L);
        assertThat(outbox.size()).isEqualTo(new Outbox(source.database).size());
        // A consumer that had read up to entry 6 can see that it has missed entries.
        assertThat(outbox.after(6, 1, 1).after()).isEqualTo(gone);
        assertThat(all(target.database, 0)).isEqualTo(all(source.database, 0));
        assertThat(all(target.database, 0).entries()).hasSize((int) (300 - gone));
    }

    /** An install may replace the database between two reads, but each read must see a single database. */
    @Test
    void outboxReadsStayConsistentWhileSnapshotsAreInstalled() throws Exception {
        var outbox = new Outbox(target.database);
        var done = new AtomicBoolean();
        var reader = CompletableFuture.supplyAsync(
                () -> {
                    var seen = new TreeSet<Long>();
                    while (!done.get()) {
                        Outbox.Batch batch = outbox.after(3, Integer.MAX_VALUE, Long.MAX_VALUE);
                        assertThat(batch.entries())
                                .extracting(entry -> entry.position().index())
                                .isEqualTo(LongStream.rangeClosed(batch.after() + 1, batch.through())
                                        .boxed()
                                        .toList());
                        seen.add(batch.through());
                    }
                    return seen;
                },
                task -> new Thread(task).start()); // the common pool may have only one thread
        for (int round = 0; round < 4; round++) {
            source.fill(25, 10);
            install();
        }
        done.set(true);
        assertThat(reader.get(1, TimeUnit.MINUTES)).hasSizeGreaterThan(1).allMatch(index -> index <= 400);
    }

    @Test
    void installedOutboxAcceptsAndTrimsNewEntries() {
        install();
        for (long index = 301; index <= 500; index++) {
            target.records.write(
                    LibraryRecordsContract.change(index, List.of(new LibraryEvent.OperationExecuted("" + index, ""))));
        }
        var batch = all(target.database, 0);
        assertThat(batch.after()).isBetween(390L, 400L);
        assertThat(batch.entries()).hasSize((int) (500 - batch.after()));
        assertThat(batch.through()).isEqualTo(500);
        assertThat(new Outbox(target.database).size().entries()).isEqualTo(500 - batch.after());
    }

    @Test
    void outboxSizeIsRecomputedIfTheSnapshotLacksIt() {
        RocksBatch batch = source.database.batch();
        batch.delete(ColumnFamily.META, MetaKey.OUTBOX);
        source.database.write(batch);
        long gone = new Outbox(source.database).completeAfter();
        install();
        assertThat(target.database.get(ColumnFamily.META, MetaKey.OUTBOX)).isEmpty();
        assertThat(new Outbox(target.database).completeAfter()).isEqualTo(gone).isBetween(190L, 200L);
        assertThat(new Outbox(target.database).size()).isEqualTo(new Outbox(source.database).size());
    }

    /** The outbox covers the events up to the backup. Later events of the old cluster are lost. */
    @Test
    void restoredBackupIncludesTheOutboxUnderANewClusterId() {
        var file = new ByteArrayOutputStream();
        try (Backup backup = Backup.open(source.database, InstantSource.system())) {
            for (Optional<byte[]> piece = backup.nextPiece(); piece.isPresent(); piece = backup.nextPiece()) {
                file.writeBytes(piece.get());
            }
        }
        var wanted = new Restore.Target(temporary.resolve("restored"), new NodeId("r1"), "", false);
        Restore.into(wanted, new ByteArrayInputStream(file.toByteArray()));
        assertThat(FolderVerification.verify(wanted.dataDir()).lines()).noneMatch(line -> line.startsWith("PROBLEM"));
        try (var restored = new FilledDatabase(wanted.dataDir(), "r1")) {
            assertThat(all(restored.database, 0).entries())
                    .isEqualTo(all(source.database, 0).entries().stream()
                            .map(entry -> new OutboxEntry(
                                    later(entry.position()), entry.stamp(), entry.actor(), entry.events()))
                            .toList());
            assertThat(new Outbox(restored.database).completeAfter())
                    .isEqualTo(new Outbox(source.database).completeAfter() + NewClusterDatabase.SKIPPED_INDEX_COUNT);
            try (ConsistentView moment = ConsistentView.open(restored.database)) {
                assertThat(moment.applied().position())
                        .isEqualTo(later(source.last().position()));
                assertThat(moment.clusterId()).isPresent().isNotEqualTo(source.database.clusterId());
            }
        }
    }
}
