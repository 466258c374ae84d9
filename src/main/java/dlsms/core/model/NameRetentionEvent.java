package dlsms.core.model;

import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.WaitlistId;
import java.time.Instant;
import java.util.List;

/** A data retention event: personal data is deleted, and anonymous totals are kept. */
public sealed interface NameRetentionEvent extends LibraryEvent {

    /** The setting {@code keep_names_days} changed. 0 means forever. */
    record NamesKept(int previousDays, int days) implements NameRetentionEvent {}

    /**
     * These reservations and waitlist entries are deleted.
     *
     * @param before the log, the outbox and the audit log drop data older than this time
     * @param records the deleted reservations. Empty in the outbox, which stores only their numbers
     */
    record NamesDropped(
            Instant before, List<ReservationId> reservations, List<WaitlistId> waitlist, List<Reservation> records)
            implements NameRetentionEvent {}

    /** Adds these amounts to the totals on disk. The underlying records are deleted by the same log entry. */
    record TotalsAdded(List<DayTotals> totals) implements NameRetentionEvent {
        @Override
        public boolean isInOutbox() {
            return false;
        }
    }
}
