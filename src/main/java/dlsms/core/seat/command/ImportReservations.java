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
 * Adds reservations that are over, all or none. Rows that are there already are left out.
 *
 * @param comparedUpTo the proposer has compared the rows with all reservations up to this number, and the rules compare
 *     them with the newer ones. The main loop can't search the whole history on the disk
 */
public record ImportReservations(List<Row> rows, int comparedUpTo)
        implements SeatCommand.SinceTwo, SeatCommand.ForStaff {

    /** The rules read at most this many reservations after {@code comparedUpTo}. */
    public static final int UNCOMPARED_MAX = 5_000;

    public ImportReservations {
        rows = List.copyOf(rows);
    }

    /** A reservation without a number. @param checkedIn absent if nobody came, or if the table doesn't say when */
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

        /** Whether both describe the same reservation. */
        public boolean isSame(Row other) {
            return user.equals(other.user)
                    && seat.equals(other.seat)
                    && slot.equals(other.slot)
                    && status == other.status;
        }

        /** Whether two people would have had the seat at once. */
        public boolean collides(Row other) {
            return status.blocks() && other.status.blocks() && seat.equals(other.seat) && slot.overlaps(other.slot);
        }
    }
}
