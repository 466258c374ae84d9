package dlsms.core.storage;

import dlsms.core.model.DayTotals;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/** Reads ranges of the history on disk. Thread-safe, but should not be called on the main loop's thread. */
public interface StoredHistory {

    /** Returns the past reservations with ids from {@code first} to {@code last}. */
    List<Reservation> pastBetween(ReservationId first, ReservationId last);

    /**
     * Returns the past reservations that overlap a period, in no particular order.
     *
     * @param searchedMax roughly how many reservations to search, from {@code newestId} down
     */
    default List<Reservation> pastDuring(Slot period, int newestId, int searchedMax) {
        return new HistoryBlockIndex().find(this::pastBetween, period, newestId, searchedMax);
    }

    /** Returns the daily totals for a branch's areas from {@code first} to {@code last}, ordered by day. */
    List<DayTotals> totals(String branch, LocalDate first, LocalDate last);

    /** Returns whether the oldest entry in the outbox was stamped before {@code moment}. */
    boolean hasEventsBefore(Instant moment);

    /**
     * Physically removes deleted records from the files, where they would otherwise remain until a compaction. This may
     * take minutes.
     */
    void purge();
}
