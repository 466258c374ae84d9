package dlsms.core.storage;

import dlsms.core.model.value.Micros;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads and writes the times of {@link StateChange#calendarChanges}. */
public final class CalendarChangeRecords {

    private CalendarChangeRecords() {}

    /** @param time empty to delete the record */
    public static void put(RocksBatch batch, long calendarKey, Optional<Instant> time) {
        byte[] key = MetaKey.calendarChange(calendarKey);
        time.ifPresentOrElse(
                changedAt -> batch.put(ColumnFamily.META, key, MetaRecords.encodeNumber(key, Micros.of(changedAt))),
                () -> batch.delete(ColumnFamily.META, key));
    }

    static Map<Long, Instant> load(RocksDatabase database) {
        var times = new TreeMap<Long, Instant>();
        try (Cursor cursor = database.cursor(ColumnFamily.META).seek(MetaKey.CALENDAR_CHANGES)) {
            for (; cursor.isAtKeyWithPrefix(MetaKey.CALENDAR_CHANGES); cursor.next()) {
                times.put(
                        MetaKey.number(MetaKey.CALENDAR_CHANGES, cursor.key()),
                        Micros.toInstant(MetaRecords.decodeNumber(cursor.key(), cursor.value())));
            }
        }
        return times;
    }
}
