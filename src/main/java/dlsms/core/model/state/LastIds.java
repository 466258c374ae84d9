package dlsms.core.model.state;

import dlsms.core.model.CustomTexts;
import dlsms.core.model.DailyDrawRecord;
import dlsms.core.model.LoanRecord;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;

/**
 * The highest number assigned to each kind of record, or 0 if none has been assigned.
 *
 * @param loans all 0 without {@code Behaviour.UNIQUE_LOAN_IDS}. Rules ask {@link LibraryState#lastLoanIds} instead
 */
public record LastIds(int user, int seat, int reservation, int waitlist, LastLoanIds loans) {

    public LastIds(int user, int seat, int reservation, int waitlist) {
        this(user, seat, reservation, waitlist, LastLoanIds.NONE);
    }

    /** Returns the highest number assigned to records of the same kind as {@code record}. */
    public int of(StateRecord record) {
        return switch (record) {
            case User any -> user;
            case Seat any -> seat;
            case Reservation any -> reservation;
            case WaitlistEntry any -> waitlist;
            case PlaceRecord any -> PlaceRecord.RECORD_NUMBER_MAX; // these numbers are reused
            case CustomTexts any -> CustomTexts.LANGUAGES_MAX;
            case DailyDrawRecord any -> Integer.MAX_VALUE; // DrawBook assigns these numbers itself
            case LoanRecord any -> Integer.MAX_VALUE; // not recorded at every level
        };
    }

    LastIds atLeast(LastIds other) {
        return new LastIds(
                Math.max(user, other.user),
                Math.max(seat, other.seat),
                Math.max(reservation, other.reservation),
                Math.max(waitlist, other.waitlist),
                loans.atLeast(other.loans));
    }
}
