package dlsms.core.seat;

import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.WaitlistId;
import java.time.Instant;
import java.util.List;

/** A data retention event: personal data is deleted, and anonymous totals are kept. */
public sealed interface NamesEvent extends SeatEvent {

    /** The setting {@code keep_names_days} changed. 0 means forever. */
    record NamesKept(int daysBefore, int days) implements NamesEvent {}

    /**
     * These reservations and waitlist entries are deleted.
     *
     * @param before the log, the outbox and the audit log drop data older than this time
     * @param records the deleted reservations. Empty in the outbox, which stores only their numbers
     */
    record NamesDropped(
            Instant before, List<ReservationId> reservations, List<WaitlistId> waitlist, List<Reservation> records)
            implements NamesEvent {}

    /** Adds these amounts to the totals on disk. The underlying records are deleted by the same log entry. */
    record TotalsAdded(List<DayTotals> totals) implements NamesEvent {
        @Override
        public boolean isInOutbox() {
            return false;
        }
    }
}
