package dlsms.core.statemachine;

import dlsms.core.seat.DayTotals;
import dlsms.core.seat.KeptNames;
import dlsms.core.storage.SeatRecords;
import dlsms.core.storage.StoredHistory;
import java.time.LocalDate;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Gives other threads the totals, and tells them how long names are kept. */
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
     * A reader takes the version on the main loop's thread, and again when it has read the disk. If both are the same,
     * it has seen each reservation exactly once: by itself or in the totals.
     */
    public long version() {
        return version.get();
    }

    /** Passes the totals of a branch's areas to the consumer, both days included. It reads the disk in pieces. */
    public void totals(String branch, LocalDate first, LocalDate last, Consumer<DayTotals> each) {
        for (LocalDate from = first; !from.isAfter(last); from = from.plusDays(DAYS_AT_ONCE)) {
            LocalDate until = from.plusDays(DAYS_AT_ONCE - 1L);
            stored().totals(branch, from, until.isAfter(last) ? last : until).forEach(each);
        }
    }

    /** See {@link StoredHistory#purge}. */
    public void purge() {
        stored().purge();
    }

    StoredHistory stored() {
        return records.history();
    }
}
