package dlsms.term.judge;

/**
 * The limits of the promises, as docs/reference/promises.md states them. The judge applies most of them through an
 * {@link Exemption}. The others are cases that a check never examines, and that check's Javadoc names them.
 */
public enum PromiseLimit {
    BLOCKED_MEMBER(1, "A blocked member of your group can't check in."),
    OFFLINE_GATE(1, "An offline gate can cost you the seat. The penalty is withdrawn when it reports."),
    LATE_CANCELLATION(1, "The rules can penalise cancelling after the start."),

    USE_COUNTS(2, "What you have already used still counts."),
    ENDED_WITHOUT_REASON(2, "If staff end your stay without giving a reason, that counts as your own request."),
    ENTRY_USED_UP(2, "If you wait without an end time, one notification can use up your entry."),
    SEATS_GONE(2, "A waitlist entry ends if no seat like the one that you wait for is left."),

    STAFF_AND_IMPORTS(3, "Imports, changes by staff and exempt desk staff aren't limited."),
    ALREADY_GRANTED(3, "What you were already granted needn't pass the limits again when it is changed or given back."),

    NAMED_SEAT(4, "You can get a reported seat by naming it."),
    RULES_APPLY(4, "An offer doesn't waive the rules, so you may still have to name guests, for example."),
    SMALL_ROOM(4, "If staff gave you too small a room, its replacement can be as small."),

    ANOTHER_TURN(5, "Somebody else may still have time to answer an offer."),
    REPORTED_SEAT(5, "A reported seat isn't offered."),
    OPEN_OFFER(5, "An open offer counts as if you had taken it, so you can miss other seats meanwhile."),
    ONLY_FREED_TIME(5, "Without an end time, you are offered only time that others give up, or a reopened seat."),

    OWN_LIMITS(6, "Your chance can be lower if your limits exclude seats."),
    ACCESSIBLE_DESK_GIVEN(6, "Others can get an accessible desk if no other desk suits them."),

    LATE_DRAW(7, "An outage, a new release time or a new time zone can delay the draw."),
    ERASED_ACCOUNT(7, "An erased account gets no messages."),

    IMPORTS(8, "Imports don't announce new reservations. They announce new loans only to people whose loan ends."),
    OWN_CHANGES(8, "By default, your own changes send no message, except to update an emailed calendar entry."),

    AREA_CONDITIONS(
            9,
            "An area is left out if it doesn't admit you, needs more people or an approval,"
                    + " or is kept for walk-ins or a draw."),
    CANCEL_ALL(9, "Staff can choose to cancel all reservations instead."),
    LAST_MINUTES(9, "If you are checked in, you get no other seat for less than your last 15 minutes."),
    FREED_BY_THE_CHANGE(9, "A seat that the same change frees isn't given to you.");

    private final Promise promise;
    private final String sentence;

    PromiseLimit(int promiseNumber, String sentence) {
        this.promise = Promise.values()[promiseNumber - 1];
        this.sentence = sentence;
    }

    public Promise promise() {
        return promise;
    }

    public String sentence() {
        return sentence;
    }
}
