package dlsms.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.backup.Backup;
import dlsms.core.codec.CorruptDataException;
import dlsms.engine.port.SnapshotReader;
import dlsms.engine.raft.LogReadRequest;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that damage found by any reader of a running database is reported to the node. */
class DamageReportingTest {

    @TempDir
    Path folder;

    private FilledDatabase filled;

    @BeforeEach
    void open() {
        filled = FilledDatabase.made(folder, "n1");
        filled.fill(20, 100);
    }

    @AfterEach
    void close() {
        filled.close();
    }

    /** Corrupts the first record of a column family and returns its key. */
    private byte[] damageFirst(ColumnFamily family) {
        byte[] key;
        byte[] record;
        try (Cursor cursor = filled.database.cursor(family).seekToFirst()) {
            assertThat(cursor.isValid()).isTrue();
            key = cursor.key();
            record = cursor.value();
        }
        record[record.length - 1] ^= 1;
        RocksBatch batch = filled.database.batch();
        batch.put(family, key, record);
        filled.database.write(batch);
        assertThat(filled.database.damaged()).isNotDone();
        return key;
    }

    private void assertDamageReported() {
        assertThat(filled.database.damaged()).isCompletedExceptionally();
        assertThat(filled.database.damaged().exceptionNow()).isInstanceOf(CorruptDataException.class);
    }

    @Test
    void damageFoundWhileReadingASnapshotIsReported() {
        damageFirst(ColumnFamily.SEATS);
        try (SnapshotReader reader = filled.snapshots.open()) {
            assertThatThrownBy(() -> reader.chunk(0)).isInstanceOf(CorruptDataException.class);
        }
        assertDamageReported();
    }

    @Test
    void damageFoundWhileOpeningASnapshotIsReported() {
        damageFirst(ColumnFamily.META);
        assertThatThrownBy(filled.snapshots::open).isInstanceOf(CorruptDataException.class);
        assertDamageReported();
    }

    @Test
    void damageFoundByABackupIsReported() {
        damageFirst(ColumnFamily.EVENTS);
        try (Backup backup = Backup.open(filled.database, InstantSource.system())) {
            assertThat(backup.nextPiece()).isPresent();
            assertThatThrownBy(backup::nextPiece).isInstanceOf(CorruptDataException.class);
        }
        assertDamageReported();
    }

    @Test
    void damageFoundByAHistoryQueryIsReported() {
        byte[] key = damageFirst(ColumnFamily.PAST);
        assertThatThrownBy(() -> filled.records.past(PastRecords.idOf(key))).isInstanceOf(CorruptDataException.class);
        assertDamageReported();
    }

    @Test
    void damageFoundWhileReadingTheLogIsReported() {
        damageFirst(ColumnFamily.LOG);
        assertThatThrownBy(() -> filled.log.read(new LogReadRequest(1, 1 << 20)))
                .isInstanceOf(CorruptDataException.class);
        assertDamageReported();
    }
}
