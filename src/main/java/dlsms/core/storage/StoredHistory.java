package dlsms.core.storage;

import dlsms.core.model.DayTotals;
import dlsms.core.model.HistoryQuery;
import dlsms.core.model.Reservation;
import dlsms.core.model.SummaryConsumer;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Consumer;

/** Reads ranges of the history on disk. Thread-safe, but should not be called on the main loop's thread. */
public interface StoredHistory {

    /** Returns the past reservations with ids from {@code first} to {@code last}. */
    List<Reservation> pastBetween(ReservationId first, ReservationId last);

    /**
     * Passes the matching past reservations to the consumer, in no particular order.
     *
     * @return false if the search reached its limit before it had gone back to the start of the period
     */
    boolean search(HistoryQuery query, Consumer<Reservation> consumer);

    /** Like {@link #search}, but much faster, because it reads the disk only the first time. */
    boolean summarize(HistoryQuery query, SummaryConsumer consumer);

    /** Returns the newest {@code max} past reservations with this guest. Like {@link #summarize}, it uses the index. */
    List<Reservation> invitationsOf(UserId guest, int newestId, int max);

    /** Returns the daily totals for a branch's areas from {@code first} to {@code last}, ordered by day. */
    List<DayTotals> totals(String branch, LocalDate first, LocalDate last);

    /** Returns whether the oldest entry in the outbox was stamped before {@code moment}. */
    boolean hasEventsBefore(Instant moment);

    /** Returns the log index of the newest erasure that the stored events and answers reflect, or 0. */
    long scrubbedErasureIndex();

    /**
     * Physically removes deleted records from the files, where they would otherwise remain until a compaction. This may
     * take minutes.
     *
     * @return false if it is too early, because the log still has the entry at {@code logIndex}, or because an open
     *     snapshot keeps deleted records
     */
    boolean purge(long logIndex);
}
