package dlsms.core.seat;

import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.WaitlistId;
import java.time.Instant;
import java.util.List;

/** An event by which names go and figures stay. */
public sealed interface NamesEvent extends SeatEvent {

    /** {@code keep_names_days} has another value. 0 means for ever. */
    record NamesKept(int daysBefore, int days) implements NamesEvent {}

    /**
     * These reservations and waitlist entries are deleted.
     *
     * @param before log, outbox and audit log drop what is older
     * @param records the reservations themselves. The outbox has only their numbers, so the list is empty there
     */
    record NamesDropped(
            Instant before, List<ReservationId> reservations, List<WaitlistId> waitlist, List<Reservation> records)
            implements NamesEvent {}

    /** These amounts are added to the totals on the disk. The same entry deletes what they count. */
    record TotalsAdded(List<DayTotals> totals) implements NamesEvent {
        @Override
        public boolean isInOutbox() {
            return false;
        }
    }
}
