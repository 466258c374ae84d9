package dlsms.core.statemachine;

import dlsms.core.seat.DayTotals;
import dlsms.core.seat.KeptNames;
import dlsms.core.storage.SeatRecords;
import dlsms.core.storage.StoredHistory;
import java.time.LocalDate;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Gives other threads access to the daily totals and to the retention period for names. */
public final class History {

    private static final int DAYS_AT_ONCE = 7;

    private final SeatRecords records;
    private final Supplier<KeptNames> names;
    private final AtomicLong version = new AtomicLong();

    History(SeatRecords records, Supplier<KeptNames> names) {
        this.records = records;
        this.names = names;
    }

    public KeptNames names() {
        return names.get();
    }

    /** The main loop calls this before reservations move to the totals on the disk. */
    void changes() {
        version.incrementAndGet();
    }

    /**
     * Returns a counter that increases when reservations move into the totals. A reader gets it on the main loop's
     * thread, and again after reading the disk. If it is unchanged, the reader has seen each reservation exactly once,
     * either individually or in the totals.
     */
    public long version() {
        return version.get();
    }

    /** Passes a branch's per-area totals for an inclusive date range to the consumer. Reads the disk in batches. */
    public void totals(String branch, LocalDate first, LocalDate last, Consumer<DayTotals> each) {
        for (LocalDate from = first; !from.isAfter(last); from = from.plusDays(DAYS_AT_ONCE)) {
            LocalDate until = from.plusDays(DAYS_AT_ONCE - 1L);
            stored().totals(branch, from, until.isAfter(last) ? last : until).forEach(each);
        }
    }

    /** Removes deleted data from the files on disk; see {@link StoredHistory#purge}. */
    public void purge() {
        stored().purge();
    }

    StoredHistory stored() {
        return records.history();
    }
}
