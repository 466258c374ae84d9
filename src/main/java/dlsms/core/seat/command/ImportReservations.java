package dlsms.core.seat.command;

import dlsms.core.seat.Reservation;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Imports past reservations atomically. Rows that already exist are skipped.
 *
 * @param comparedUpTo the proposer has compared the rows with all reservations up to this number, and the rules compare
 *     them with the newer ones. The main loop can't search the whole history on disk
 */
public record ImportReservations(List<Row> rows, int comparedUpTo)
        implements SeatCommand.SinceTwo, SeatCommand.ForStaff {

    /** The rules read at most this many reservations after {@code comparedUpTo}. */
    public static final int UNCOMPARED_MAX = 5_000;

    public ImportReservations {
        rows = List.copyOf(rows);
    }

    /**
     * A reservation to import, which has no number yet.
     *
     * @param checkedIn the time of the check-in; empty if there was none or the spreadsheet doesn't give it
     */
    public record Row(
            UserId user,
            SeatId seat,
            Slot slot,
            Reservation.Status status,
            Instant created,
            Optional<Instant> checkedIn) {

        public static Row of(Reservation known) {
            return new Row(
                    known.user(), known.seat(), known.slot(), known.status(), known.created(), known.checkedIn());
        }

        public Reservation numbered(int number) {
            return new Reservation(
                    new ReservationId(number),
                    user,
                    seat,
                    slot,
                    status,
                    created,
                    checkedIn,
                    Optional.empty(),
                    ReservationDetails.USUAL.withUncounted(true));
        }

        /** Returns whether both rows describe the same reservation. */
        public boolean isSame(Row other) {
            return user.equals(other.user)
                    && seat.equals(other.seat)
                    && slot.equals(other.slot)
                    && status == other.status;
        }

        /** Returns whether both rows occupy the same seat at the same time. */
        public boolean collides(Row other) {
            return status.blocks() && other.status.blocks() && seat.equals(other.seat) && slot.overlaps(other.slot);
        }
    }
}
