package dlsms.core.storage;

import dlsms.core.seat.value.Micros;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads and writes the times of {@link StateChange#calendarChanges}. */
final class CalendarChangeRecords {

    private CalendarChangeRecords() {}

    /** @param time empty to delete the record */
    static void put(Batch batch, long number, Optional<Instant> time) {
        byte[] key = MetaKey.calendarChange(number);
        time.ifPresentOrElse(
                changed -> batch.put(ColumnFamily.META, key, MetaRecords.ofNumber(key, Micros.of(changed))),
                () -> batch.delete(ColumnFamily.META, key));
    }

    static Map<Long, Instant> load(RocksDatabase database) {
        var times = new TreeMap<Long, Instant>();
        try (Cursor cursor = database.cursor(ColumnFamily.META).at(MetaKey.CALENDAR_CHANGES)) {
            for (; cursor.validWithin(MetaKey.CALENDAR_CHANGES); cursor.next()) {
                times.put(
                        MetaKey.number(MetaKey.CALENDAR_CHANGES, cursor.key()),
                        Micros.toInstant(MetaRecords.number(cursor.key(), cursor.value())));
            }
        }
        return times;
    }
}
