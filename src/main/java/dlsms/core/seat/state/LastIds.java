package dlsms.core.seat.state;

import dlsms.core.seat.LoanRecord;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;

/** The highest number given of each kind; 0: none yet. */
public record LastIds(int user, int seat, int reservation, int waitlist) {

    /** Of the same kind as {@code record}. */
    public int of(StateRecord record) {
        return switch (record) {
            case User any -> user;
            case Seat any -> seat;
            case Reservation any -> reservation;
            case WaitlistEntry any -> waitlist;
            case PlaceRecord any -> PlaceRecord.NUMBERS_MAX; // these are given again
            case LoanRecord any -> Integer.MAX_VALUE; // the book gives the one after its highest
        };
    }

    LastIds atLeast(LastIds other) {
        return new LastIds(
                Math.max(user, other.user),
                Math.max(seat, other.seat),
                Math.max(reservation, other.reservation),
                Math.max(waitlist, other.waitlist));
    }
}
