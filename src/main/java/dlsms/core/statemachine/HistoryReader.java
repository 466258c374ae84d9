package dlsms.core.statemachine;

import dlsms.core.model.AvailabilityChange;
import dlsms.core.model.DayTotals;
import dlsms.core.model.HistoryQuery;
import dlsms.core.model.NameRetention;
import dlsms.core.model.Reservation;
import dlsms.core.model.SummaryConsumer;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.LibraryRecords;
import dlsms.core.storage.StoredHistory;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Gives other threads access to the history on disk and the retention period for names. */
public final class HistoryReader {

    private static final int DAYS_PER_READ = 7;

    private final LibraryRecords records;
    private final Supplier<NameRetention> nameRetention;
    private final AtomicLong version = new AtomicLong();
    private volatile long erasedLogIndex;

    HistoryReader(LibraryRecords records, Supplier<NameRetention> nameRetention) {
        this.records = records;
        this.nameRetention = nameRetention;
    }

    public NameRetention nameRetention() {
        return nameRetention.get();
    }

    /** Called by the main loop before old reservations are deleted from disk and added to the daily totals. */
    void incrementVersion() {
        version.incrementAndGet();
    }

    /**
     * Returns a counter that increases when reservations move into the totals. To detect a concurrent move, read the
     * counter on the main loop's thread, and again after reading the disk. If both values are equal, the reader has
     * seen each reservation exactly once, either individually or in the totals.
     */
    public long version() {
        return version.get();
    }

    /** Passes a branch's per-area totals for an inclusive date range to the consumer. Reads the disk in batches. */
    public void forEachTotal(String branch, LocalDate firstDay, LocalDate lastDay, Consumer<DayTotals> consumer) {
        for (LocalDate from = firstDay; !from.isAfter(lastDay); from = from.plusDays(DAYS_PER_READ)) {
            LocalDate until = from.plusDays(DAYS_PER_READ - 1L);
            storedHistory()
                    .totals(branch, from, until.isAfter(lastDay) ? lastDay : until)
                    .forEach(consumer);
        }
    }

    /** See {@link LibraryRecords#availabilityChanges}. */
    public List<AvailabilityChange> availabilityChanges(int subject) {
        return records.availabilityChanges(subject);
    }

    /** See {@link StoredHistory#search}. */
    public boolean search(HistoryQuery query, Consumer<Reservation> consumer) {
        return storedHistory().search(query, consumer);
    }

    /** See {@link StoredHistory#summarize}. */
    public boolean summarize(HistoryQuery query, SummaryConsumer consumer) {
        return storedHistory().summarize(query, consumer);
    }

    /** See {@link StoredHistory#invitationsOf}. */
    public List<Reservation> invitationsOf(UserId guest, int newestId, int max) {
        return storedHistory().invitationsOf(guest, newestId, max);
    }

    /** See {@link StoredHistory#scrubbedErasureIndex}. */
    public long scrubbedErasureIndex() {
        return storedHistory().scrubbedErasureIndex();
    }

    /**
     * Has the main loop delete the log up to {@code logIndex}, and removes deleted data from the files on disk.
     *
     * @return false if the call must be repeated; see {@link StoredHistory#purge}
     */
    public boolean purge(long logIndex) {
        erasedLogIndex = logIndex;
        return storedHistory().purge(logIndex);
    }

    long erasedLogIndex() {
        return erasedLogIndex;
    }

    StoredHistory storedHistory() {
        return records.history();
    }
}
