package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Reservation;

/** The kinds of request for a seat in the {@link NaiveLibrary} model. */
enum NaiveWay {
    RESERVES,
    SITS_DOWN,
    RESTORES,
    /** The user confirms an invitation. */
    JOINS,
    /** The user waits for a period, so their other reservations and meetings don't count. */
    WAITS,
    /** The user moves or extends a reservation. */
    CHANGES,
    /** The user moves or extends a reservation that does not count towards usage limits. */
    CHANGES_UNCOUNTED;

    static NaiveWay changing(Reservation old) {
        return old.details().uncounted() ? CHANGES_UNCOUNTED : CHANGES;
    }

    boolean isChange() {
        return this == CHANGES || this == CHANGES_UNCOUNTED;
    }

    boolean isUncounted(NaiveRules rules) {
        return (this == SITS_DOWN || this == CHANGES_UNCOUNTED) && rules.isOn(BookingRule.SITTING_DOWN_IS_FREE);
    }
}
