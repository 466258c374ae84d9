package dlsms.core.model;

import dlsms.core.model.value.SeatId;
import java.util.Optional;

/**
 * A locker, carrel or seat that can be lent for months. Its branch, area and label never change, because they appear in
 * frozen allocation lists.
 *
 * @param seat present if the place is a seat that can be reserved while it is not lent
 */
public record LoanPlace(
        int number, String branch, String area, String label, Kind kind, Optional<SeatId> seat, boolean outOfOrder)
        implements LoanRecord {

    /** The kind of place. The constant names are stored on disk and appear in the API. */
    public enum Kind {
        LOCKER,
        CARREL,
        SEAT
    }

    public LoanPlace withNumber(int value) {
        return new LoanPlace(value, branch, area, label, kind, seat, outOfOrder);
    }

    public LoanPlace withKind(Kind value) {
        return new LoanPlace(number, branch, area, label, value, seat, outOfOrder);
    }

    public LoanPlace withOutOfOrder(boolean value) {
        return new LoanPlace(number, branch, area, label, kind, seat, value);
    }

    /** Returns the place's display name within its branch. */
    public String displayName() {
        return area + " / " + label;
    }
}
