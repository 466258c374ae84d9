package dlsms.core.storage;

import dlsms.core.seat.DayTotals;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.value.ReservationId;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/** Reads the history on the disk by ranges. Any thread may call it, but the main loop's should not. */
public interface StoredHistory {

    /** Returns the reservations that are over and have a number from {@code first} to {@code last}. */
    List<Reservation> pastBetween(ReservationId first, ReservationId last);

    /** Returns the totals of a branch's areas from the day {@code first} to the day {@code last}, by day. */
    List<DayTotals> totals(String branch, LocalDate first, LocalDate last);

    /** Whether the outbox begins with an entry from before that moment. */
    boolean hasEventsBefore(Instant moment);

    /** Removes deleted records from the files, where they would stay until these are merged. It may take minutes. */
    void purge();
}
