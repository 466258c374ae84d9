package dlsms.term.judge;

/**
 * The limits of the promises, as docs/reference/promises.md states them. The judge applies most of them through an
 * {@link Exemption}. The others are cases that a check never examines, and that check's Javadoc names them.
 */
public enum PromiseLimit {
    BLOCKED_MEMBER(1, "A blocked member of your group can't check in."),
    OFFLINE_GATE(1, "An offline gate can cost you the seat. The penalty is withdrawn when it reports."),
    EXTRA_TIME_ENDS(1, "Extra time to check in, as after an outage, doesn't lengthen a later break."),
    LATE_CANCELLATION(1, "The rules can penalise cancelling after the start."),

    USED_TIME_COUNTS(2, "Time that you have used still counts."),
    ENDED_WITHOUT_REASON(2, "A stay counts if staff end it without giving a reason."),
    GIVEN_BACK_LATE(2, "A stay at a reported seat counts if you give it back in its second half."),
    STAY_RESUMED(2, "A stay counts again if you resume it, change its start or extend it to its old end."),
    WIN_USED(2, "Priority in the draw is returned only in a stay's first 30 minutes."),
    WAITING_AHEAD(2, "You wait ahead of others only on a day with a draw, and as far as the rules allow."),
    ENTRY_USED_UP(2, "A missed offer or a notification by staff can use up a waitlist entry."),
    ORIGINAL_ENTRY_USED_UP(2, "One notification can use up an entry from the original system's apps."),
    SEATS_GONE(2, "A waitlist entry ends if no seat like the one that you wait for is left."),

    STAFF_AND_IMPORTS(3, "Imports, changes by staff and exempt desk staff aren't limited."),
    FREE_WALK_INS(3, "The rules can exempt walk-ins."),
    NOTHING_GAINED(3, "You can get back what you had, or change seats without gaining time."),
    REPLACEMENT(3, "A reported seat is replaced regardless of limits."),
    SMALL_PARTY(3, "A group that already has a room may be smaller than the rules require."),
    CUT_DRAW_ENTRY(3, "A draw entry that a closure has cut need not fit the rules for lengths."),
    EXCUSED_ABSENCE(3, "An absence isn't penalised if you had no fair chance to check in or stay."),

    NAMED_SEAT(4, "You can get a reported seat by naming it."),
    STEP_LEFT(4, "You may still need guests or a proof of presence, or have to wait seconds for a draw."),
    OTHER_TIMES(4, "If you wait without an end time, you may have to adjust the times to the rules."),
    SMALL_ROOM(4, "If staff gave you too small a room, its replacement can be as small."),

    ANOTHER_TURN(5, "Somebody else may still have time to answer an offer."),
    REPORTED_SEAT(5, "A reported seat isn't offered."),
    OTHER_OFFERS_COUNT(5, "Your other offers count as reservations."),
    DESK_STAFF(5, "Offers follow the rules even for desk staff."),
    SEAT_GIVEN_UP(5, "You come last for a seat that you just gave up, or are skipped if you have no end time."),
    ONLY_FREED_TIME(5, "Without an end time, you are offered only time that is given up, or a reopened seat."),
    ONE_OFFER(5, "An entry has one offer at a time, and can miss other seats meanwhile."),

    FEWER_SEATS(6, "Your chance can be lower if your preferences or limits exclude seats."),
    ACCESSIBLE_DESK_GIVEN(6, "Others can get an accessible desk if no other desk suits them."),

    LATE_DRAW(7, "An outage, a new release time or a new time zone can delay the draw."),
    NEW_TIME_ZONE(7, "A new time zone can shift a repeating entry."),
    ERASED_ACCOUNT(7, "An erased account gets no messages."),

    IMPORTS(8, "Imports send no messages, except to update an emailed calendar entry."),
    OWN_CHANGES(8, "By default, your own changes send no message, except to update an emailed calendar entry."),

    SIMILAR_SEAT(
            9,
            "A similar seat is in the same library, has your seat's features, and is free for your whole time."
                    + " It may lack a window or a quiet zone, unless you asked for that."),
    AREA_CONDITIONS(
            9,
            "An area is left out if it doesn't admit you, needs more people or an approval,"
                    + " or is kept for walk-ins or a draw."),
    CANCEL_ALL(9, "Staff can choose to cancel all reservations instead."),
    LAST_MINUTES(9, "If you are checked in, you get no other seat for less than your last 15 minutes."),
    FREED_BY_THE_CHANGE(9, "A seat that the same change frees or adds isn't given to you.");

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
