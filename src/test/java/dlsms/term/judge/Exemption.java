package dlsms.term.judge;

/**
 * The cases in which the judge doesn't object although a promise seems broken. A check applies one through {@link
 * Observations#excuses}, which counts it.
 *
 * <p>A case that narrows a promise must name its {@link PromiseLimit}, which the manual states. A case names only the
 * promise's number if the promise is kept after all, or if the judge can't tell.
 */
public enum Exemption {
    NOT_COMPLIED(1, "the user didn't do as told, for this seat or another with the same start"),
    BLOCKED_MEMBER(PromiseLimit.BLOCKED_MEMBER, "a member of the party is blocked, and so can't check in"),
    GATE_OFFLINE(PromiseLimit.OFFLINE_GATE, "a gate has yet to report; the penalty is judged when it has"),
    POSTPONEMENT_USED(1, "the user had checked in, after which a postponed deadline no longer lengthens a break"),
    CANCELLED_LATE(
            PromiseLimit.LATE_CANCELLATION,
            "the user cancelled a usable seat after its start, which the rules penalise"),

    ENDED_ON_REQUEST(PromiseLimit.ENDED_WITHOUT_REASON, "staff gave no reason, so they acted at the user's request"),
    GIVEN_BACK_LATE(PromiseLimit.USE_COUNTS, "the user gave a reported seat back in the second half of the stay"),
    STAY_RESUMED(2, "the user took the seat back, or moved the stay to another time"),
    TIME_REGAINED(2, "the stay was extended to the end that the library had cut off"),
    WIN_USED(PromiseLimit.USE_COUNTS, "the winner had used the seat for 30 minutes"),
    WINNER_MAY_NOT_WAIT(2, "the lost time is closed, too short, or against the rules or the winner's limits"),
    WIN_ON_OTHER_DAY(2, "the win now ends on a day without a draw, after a change of its time or of the time zone"),
    OFFER_IGNORED(2, "the user let the deadline of an offer pass"),
    NOTIFIED_BY_STAFF(
            PromiseLimit.ENTRY_USED_UP, "staff notified a user who waits without a period, which answers the entry"),
    ORIGINAL_API(
            PromiseLimit.ENTRY_USED_UP,
            "an entry of the original system's API is spent by one notification, which names no time"),
    SEATS_RETIRED(PromiseLimit.SEATS_GONE, "every seat that matches the entry is retired"),
    ENTRIES_MERGED(2, "the user has another entry with the same request"),

    GIVEN_BY_STAFF(
            PromiseLimit.STAFF_AND_IMPORTS, "staff or an import gave the time, or the user is exempt as desk staff"),
    FREE_WALK_IN(3, "the rules exempt walk-ins from quotas and gaps"),
    RESTORED(PromiseLimit.ALREADY_GRANTED, "an undo or a late gate report gave back what the user had"),
    REPLACEMENT(PromiseLimit.ALREADY_GRANTED, "the seat replaces one that the user reported"),
    NO_TIME_GAINED(
            PromiseLimit.ALREADY_GRANTED,
            "the user only changed seats under the same quota, which the stay already exceeded"),
    PARTY_ADMITTED(PromiseLimit.ALREADY_GRANTED, "the party was admitted earlier, and only extends or moves its stay"),
    CUT_BY_CLOSURE(
            PromiseLimit.ALREADY_GRANTED,
            "a closure cut the draw entry, which then need not fit the rules for lengths"),
    USED_UNDER_OTHER_RULES(3, "use that ended under other rules, or on a date with other rules, may count or not"),
    STAY_CHANGED(3, "a stay that the library changed, or that went on under another quota, may count or not"),
    MOVE_EXCEEDS_QUOTA(3, "accepting the offer would move a longer reservation, which exceeds the seat's quota"),
    NO_FAIR_CHECK_IN(3, "a no-show is free after an interruption, a report, offline screens or a short window"),
    SAME_START(3, "a no-show with the same start was counted earlier, under a higher limit"),
    GUEST_MAY_HAVE_COME(3, "the stay changed while a gate had yet to report a guest"),
    LEAVING_IS_FREE(3, "the room was interrupted or reported, its screens were offline, or it needed no check-in"),
    MAY_BE_PRESENT(3, "a gate has yet to report the user who kept an empty seat, or they work at the desk"),

    SEAT_NAMED(PromiseLimit.NAMED_SEAT, "the user asked for this very seat, which the page shows with its report"),
    STEP_LEFT_TO_USER(
            PromiseLimit.RULES_APPLY,
            "the user can take the offer after naming guests, checking in, or the seconds of a draw"),
    OTHER_TIMES_NEEDED(
            PromiseLimit.RULES_APPLY,
            "the user waits without a period, and other times or a move may avoid the refusal"),
    OFFER_OVERTAKEN(4, "the command that made the offer also ended it"),
    SMALL_SEAT_BY_STAFF(PromiseLimit.SMALL_ROOM, "the replacement is as large as the seat that staff had chosen"),

    OFFERED_TO_ANOTHER(PromiseLimit.ANOTHER_TURN, "another user has time to answer an offer of the seat"),
    SEAT_REPORTED(PromiseLimit.REPORTED_SEAT, "the seat has an open report"),
    MAY_NOT_RESERVE(5, "the rules refuse the user this seat; a quota's refusal is checked against the judge's count"),
    HAS_ANOTHER_OFFER(
            PromiseLimit.OPEN_OFFER, "the seat would exceed a limit if the user's other offers were reservations"),
    ALREADY_OFFERED(5, "the user has an open offer of this seat for the whole time, through another entry"),
    EXEMPT_DESK_STAFF(5, "desk staff may reserve beyond the rules, but the promise is about what a student may have"),
    GAVE_SEAT_UP(PromiseLimit.ONLY_FREED_TIME, "the user has just left this seat or its offer, so others come first"),
    ALREADY_FREE(
            PromiseLimit.ONLY_FREED_TIME, "the user began to wait without a period while the page showed a free seat"),
    ENDED_ON_TIME(PromiseLimit.ONLY_FREED_TIME, "the user waits without a period, and the reservation ended on time"),

    NARROW_ENTRY(6, "the entry didn't accept every seat of the branch, so it has no equal"),
    LIMITED_ENTRANT(PromiseLimit.OWN_LIMITS, "the entrant's own limits excluded a free seat"),
    NOTHING_TO_WIN(6, "no seat that the entrant could use was drawn"),
    OTHER_DESK_UNSUITABLE(
            PromiseLimit.ACCESSIBLE_DESK_GIVEN,
            "the other desk may not suit a past start, a move, a report or seats together"),

    ACCOUNT_ERASED(PromiseLimit.ERASED_ACCOUNT, "an erased account gets no messages"),
    GOT_A_SEAT(7, "the user has got a seat for the waitlist entry, which is its answer"),
    TOLD_EARLIER(7, "the user was told earlier that the draw entry has stopped"),
    ALREADY_IMPOSSIBLE(7, "the user couldn't have made the entry before this change either"),
    DRAW_DUE(7, "the entry's draw is due, so the user gets its result instead of a warning"),
    NEW_TIME_ZONE(7, "the user was told of the local times that a new time zone gave their draw entry"),
    OUTAGE(PromiseLimit.LATE_DRAW, "the draw ran late, after an outage or because staff moved its time into the past"),

    DRAW_POSTPONED(
            PromiseLimit.LATE_DRAW,
            "a new release time or time zone moved the draw past the start of an existing entry"),
    IMPORTED(PromiseLimit.IMPORTS, "an imported reservation sends no message"),

    ALL_CANCELLED(PromiseLimit.CANCEL_ALL, "staff chose to move nobody"),
    LITTLE_TIME_LOST(PromiseLimit.LAST_MINUTES, "the user is checked in, and loses less than 15 minutes"),
    FREED_BY_THE_CHANGE(PromiseLimit.FREED_BY_THE_CHANGE, "the same change took the seat from somebody else"),
    AREA_HAS_CONDITIONS(
            PromiseLimit.AREA_CONDITIONS,
            "the other area keeps the user out, is kept for others, or has rules for rooms");

    private final Promise promise;
    private final String reason;

    Exemption(PromiseLimit limit, String reason) {
        this(limit.promise().number(), reason);
    }

    Exemption(int promiseNumber, String reason) {
        this.promise = Promise.values()[promiseNumber - 1];
        this.reason = reason;
    }

    public Promise promise() {
        return promise;
    }

    public String reason() {
        return reason;
    }
}
