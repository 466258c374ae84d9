package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.NameRetentionCodec;
import dlsms.core.model.DayTotals;
import dlsms.engine.hash.Sha256;
import dlsms.wire.command.TotalsRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Stores the daily totals in the column family of past reservations, keyed by branch, day and area. */
final class TotalsRecords {

    static final byte KEY_PREFIX = 't';

    private static final int HASH_BYTES = 16;

    private final RocksDatabase database;

    TotalsRecords(RocksDatabase database) {
        this.database = database;
    }

    /** Adds amounts to the stored totals. Called once per batch, on the main loop's thread. */
    void add(RocksBatch batch, List<DayTotals> amounts) {
        var sums = new DayTotals.Accumulator();
        amounts.forEach(sums::add);
        for (DayTotals each : sums.toList()) {
            byte[] key = key(each);
            database.get(ColumnFamily.PAST, key).ifPresent(record -> sums.add(decode(key, record)));
        }
        sums.toList().forEach(sum -> batch.put(ColumnFamily.PAST, key(sum), NameRetentionCodec.encode(sum)));
    }

    List<DayTotals> find(String branch, LocalDate first, LocalDate last) {
        var result = new ArrayList<DayTotals>();
        byte[] end = key(branch, last.plusDays(1), new byte[0]);
        try (Cursor cursor = database.cursor(ColumnFamily.PAST).seek(key(branch, first, new byte[0]))) {
            for (; cursor.isValid() && Arrays.compareUnsigned(cursor.key(), end) < 0; cursor.next()) {
                result.add(decode(cursor.key(), cursor.value()));
            }
        }
        return result;
    }

    /** @throws CorruptDataException if the record can't be read or is stored under the wrong key */
    static DayTotals decode(byte[] key, byte[] record) {
        DayTotals totals =
                NameRetentionCodec.decode(Frame.unwrap(ColumnFamily.PAST, key, record, TotalsRecord.parser()));
        if (!Arrays.equals(key, key(totals))) {
            throw new CorruptDataException("the totals of " + totals.day() + " stand under another key");
        }
        return totals;
    }

    private static byte[] key(DayTotals totals) {
        return key(totals.area().branch(), totals.day(), hash(totals.area().area()));
    }

    // The day's sign bit is flipped, so that days before 1970 sort first.
    private static byte[] key(String branch, LocalDate day, byte[] areaHash) {
        return ByteBuffer.allocate(1 + HASH_BYTES + Long.BYTES + areaHash.length)
                .put(KEY_PREFIX)
                .put(hash(branch))
                .putLong(day.toEpochDay() ^ Long.MIN_VALUE)
                .put(areaHash)
                .array();
    }

    // Hashes a name for use in a key, because a key in a snapshot has at most 255 bytes and names may be longer.
    private static byte[] hash(String name) {
        return Arrays.copyOf(Sha256.digest().digest(name.getBytes(StandardCharsets.UTF_8)), HASH_BYTES);
    }
}
