package dlsms.core.model;

import java.util.Arrays;
import java.util.stream.Collectors;

/** The reason why a record changed. The constant names are stored on disk and in the audit log; don't rename them. */
public enum Cause {
    /** An account was created. */
    USER_REGISTERED,
    SEAT_ADDED,
    RESERVED,
    CHECKED_IN,
    CANCELLED,
    EXTENDED,
    /** The user did not check in, so the seat was released. */
    NO_SHOW,
    /** A checked-in reservation reached its end. */
    COMPLETED,
    WAITLIST_JOINED,
    WAITLIST_LEFT,
    /** A user on the waitlist was notified of a free seat. */
    WAITER_NOTIFIED,
    /** The user took a free seat, reserving it and checking in in one step. */
    SAT_DOWN,
    /** The user began a break and keeps the seat. */
    WENT_AWAY,
    /** The user returned from a break. */
    CAME_BACK,
    /** The user did not return from a break in time, so the seat was released. */
    STAYED_AWAY,
    /** The user checked out. */
    ENDED,
    /** A seat's label or features changed, or the seat was closed or reopened. */
    SEAT_CHANGED,
    PASSWORD_SET,
    /** A waitlist offer expired. The next user is notified if the seat is still free. */
    OFFER_OVER,
    /** Staff set or cleared the booking rules of a scope. */
    BOOKING_RULES_SET,
    OPENING_HOURS_SET,
    /** The stored daylight saving transitions of a time zone were extended or changed. */
    TIME_ZONE_RENEWED,
    /** Staff have changed an account, or forgiven no-shows. */
    USER_CHANGED,
    /** A no-show was counted against the user, which may lead to a suspension. */
    NO_SHOW_COUNTED,
    SHORTENED,
    /** The rest of a reservation was moved to another seat. */
    MOVED,
    /** A cancellation or check-out was undone, so a new reservation continues the stay. */
    UNDONE,
    /** A user reported that the reserved seat is occupied or broken. */
    PROBLEM_REPORTED,
    /** A user on the waitlist reserved the offered seat. */
    OFFER_TAKEN,
    /** A one-time code for setting a password was issued. */
    CODE_SET,
    /** A user has signed out everywhere. */
    SIGNED_OUT,
    /** A user's personal data was erased. */
    USER_ERASED,
    /** The address of the user's calendar was renewed. */
    CALENDAR_RENEWED,
    /**
     * One of the user's sessions was revoked, because the corresponding session at the university's sign-in service
     * ended.
     */
    SESSION_ENDED,
    /** Staff exported the user's personal data. The account is unchanged. */
    DATA_EXPORTED,
    /** Quota usage, a seat report or a missed meeting was recorded in the account. */
    USE_COUNTED,
    /** Staff changed the details of a branch or an area. */
    PLACE_CHANGED,
    /** Staff changed the library's custom texts in a language. */
    TEXTS_SET,
    /**
     * A waitlist entry can no longer be satisfied. The entry is removed if no matching seat exists any more, and is
     * otherwise kept.
     */
    WAIT_HOPELESS,
    /** The account was linked to an identity at the university's sign-in service. */
    USER_LINKED,
    /** The user's email address, language, message preferences or push subscriptions changed. */
    MESSAGES_CHOSEN,
    /** A mail server reported that the user's address doesn't exist. */
    MAIL_BOUNCED,
    /** A past reservation was imported from a spreadsheet. */
    RESERVATION_IMPORTED,
    /** Expired gate passages, no-shows or per-area usage were removed from the account. */
    PAST_FORGOTTEN,
    /** The user's card has passed a gate. */
    PASSED_GATE,
    /** A no-show no longer counts against the account, because of a late proof of presence, or by staff. */
    NO_SHOW_FORGIVEN,
    /**
     * A reservation that had been released was restored, because a delayed proof of presence showed that the user had
     * arrived in time.
     */
    GIVEN_AGAIN,
    /**
     * A reservation's status was changed from no-show to cancelled, because staff withdrew the no-show, or a delayed
     * proof of presence showed that the user had arrived in time.
     */
    NO_SHOW_WITHDRAWN,
    /**
     * A reservation's deadline was postponed, because it was temporarily impossible to meet, for example during an
     * outage.
     */
    DEADLINE_EXTENDED,
    /** A waitlist offer was extended after an outage. */
    OFFER_EXTENDED,
    /** A waitlist offer was withdrawn, because reserving the offered seat would now exceed the user's limits. */
    OFFER_WITHDRAWN,
    /**
     * A waitlist entry that didn't ask for a specific seat ended, because the user got a seat for the requested period.
     */
    WAIT_FULFILLED,
    /** The reservation ended before its user had a fair chance to check in, so it is cancelled. */
    CHECK_IN_IMPOSSIBLE,
    /** Another user or a round reported the seat as empty. */
    REPORTED_EMPTY,
    /** The screens of an area are offline, so check-in there needs no code. */
    PRESENCE_SUSPENDED,
    /** One of the area's screens is back online, so check-in requires a code again. */
    PRESENCE_RESUMED,
    /** The user has changed the guests or the number of people. */
    PARTY_CHANGED,
    GUEST_CONFIRMED,
    GUEST_DECLINED,
    /** Too few guests confirmed in time, so the reservation is cancelled. */
    NOT_CONFIRMED,
    /** Staff have approved the reservation. */
    APPROVED,
    /** Staff have refused to approve the reservation, so it is cancelled. */
    APPROVAL_REFUSED,
    /** Staff did not decide in time, so the reservation is cancelled. */
    NOT_APPROVED,
    /** Staff set the number of months after which unused accounts expire. */
    UNUSED_MONTHS_SET,
    /** A use of the account was recorded. This happens about once a month, and only if unused accounts expire. */
    ACCOUNT_USED,
    /** The account's expiry was announced. */
    ACCOUNT_ENDS,
    /** The account's announced expiry was cancelled. */
    ACCOUNT_KEPT,
    /** An erased account was removed from the account table. Its number is never reused. */
    ACCOUNT_REMOVED,
    LOAN_PLACE_ADDED,
    /** A loan place was marked as out of order, or as repaired. */
    LOAN_PLACE_CHANGED,
    LOAN_PLACE_REMOVED,
    /**
     * A seat's loan periods changed. These are the periods in which the seat is lent or is set aside for an allocation.
     */
    SEAT_LENT,
    /** A place was lent to a user, or an import added or extended a loan and notifies its holder. */
    LOAN_MADE,
    /** An import added or corrected the loan. */
    LOAN_IMPORTED,
    /** The loan was deleted, because it is missing from a later import. */
    LOAN_WITHDRAWN,
    /** The loan moved to a place that its holder ranked higher in the application. */
    LOAN_MOVED,
    LOAN_EXTENDED,
    /** The loan has ended early. */
    LOAN_ENDED,
    /** The loan's holder was notified that the seat is closed for a while. */
    LENT_SEAT_CLOSED,
    LOAN_ENDS_SOON,
    /** An old loan was anonymized or deleted. */
    LOAN_FORGOTTEN,
    /** The loan's holder received the key or the lock code. */
    KEY_GIVEN,
    /** The key was returned, or the lock code was changed. */
    KEY_RETURNED,
    KEY_LOST,
    /** The holder keeps the key for their next loan of the same place. */
    KEY_PASSED_ON,
    /** The loan's holder was reminded of an overdue key. */
    KEY_REMINDED,
    /** Staff have announced an allocation. */
    ALLOCATION_ANNOUNCED,
    /** The allocation's ticket list was frozen. */
    ALLOCATION_FROZEN,
    /** A member of staff entered the public number for a draw. */
    NUMBER_ENTERED,
    /** Two members of staff entered the same public number, which determines the order of the tickets. */
    ALLOCATION_DRAWN,
    /** The allocation's places were assigned in a new round. */
    PLACES_COMPUTED,
    /** A place was removed from the allocation or put back. */
    ALLOCATION_CHANGED,
    ALLOCATION_CANCELLED,
    /** The tickets of an old allocation are deleted. */
    ALLOCATION_ARCHIVED,
    /** A user has applied for a place. */
    APPLIED,
    /** The applicant changed the list of preferred places. */
    WISHES_CHANGED,
    /** The applicant withdrew before the ticket list was frozen. */
    APPLICATION_WITHDRAWN,
    /** The ticket's weight was updated to match the applicant's group when the ticket list was frozen. */
    APPLICATION_WEIGHED,
    /** The applicant was notified that the ticket list is frozen. */
    APPLICATION_LISTED,
    /** The applicant was notified that they have not won a place yet. */
    APPLICATION_WAITS,
    /** A place was offered to the applicant. */
    PLACE_OFFERED,
    /** The applicant has accepted the offer. */
    PLACE_ACCEPTED,
    /** The applicant moved to a place that they ranked higher. */
    PLACE_IMPROVED,
    /** The applicant chose to keep the awarded place, even if a preferred one becomes free. */
    PLACE_KEPT,
    /** The applicant's place was removed from the allocation, so the applicant is waiting again. */
    PLACE_LOST,
    /** A ticket left the allocation. */
    APPLICATION_LEFT,
    /** An old application was anonymized or deleted. */
    APPLICATION_FORGOTTEN,
    /** The period of a waitlist entry has ended. */
    WAIT_EXPIRED,
    /** An entry in the daily draw was created, changed or repeated. */
    DRAW_ENTERED,
    /** A draw entry was removed without being drawn. */
    DRAW_LEFT,
    /** A draw entry has won. The next event adds its reservation. */
    DRAW_WON,
    /** No seat was left for a draw entry. */
    DRAW_LOST,
    /**
     * A draw entry got no seat, because the booking rules didn't allow the requested reservation at the time of the
     * draw.
     */
    DRAW_REFUSED,
    /**
     * A repeating draw entry was stopped, because the user had a no-show or because the entry can't take part in any
     * later draw.
     */
    DRAW_STOPPED,
    /** The user's number of lost draws changed. */
    DRAW_LOSSES_COUNTED,
    /** The totals of a daily draw were updated or deleted. */
    DRAW_COUNTED,
    /** A current or future reservation was imported from another system. */
    UPCOMING_IMPORTED,
    /** An imported reservation was deleted, because a later import corrects or omits it. */
    IMPORT_WITHDRAWN,
    /** Staff published, corrected or removed the terms of use. */
    TERMS_SET,
    /** The user accepted the terms of use. */
    TERMS_ACCEPTED,
    /** The seat was reported as occupied or broken. */
    SEAT_REPORTED,
    /**
     * A report that the seat is occupied or broken no longer applies: the report expired, staff ended it, or somebody
     * checked in at the seat.
     */
    SEAT_REPORT_ENDED,
    /** The user or a guest arrived or left, while the reservation stays checked in. */
    PARTY_PRESENCE_CHANGED,
    /** The reservation's local times changed, because staff changed the time zone. */
    TIME_ZONE_CHANGED,
    /** The holder was notified that the reserved seat is no longer accessible. The reservation is unchanged. */
    ACCESSIBILITY_LOST,
    /** A closure shortened the period of a waitlist entry, or the time zone changed. */
    WAIT_CHANGED,
    /**
     * The period of a draw entry was adjusted, for example because a closure now covers part of the requested time, or
     * because the time zone changed. Also used when the rules admit an excluded entry again.
     */
    DRAW_CHANGED,
    /** A draw entry is excluded from a day's draw, because the place is closed or the rules don't allow it. */
    DRAW_SKIPPED,
    /** A draw entry got no room, because its party already has one for that time. */
    DRAW_PARTY_WON,
    /** The user signed out on one device. */
    OWN_SESSION_ENDED,
    /** A key was issued to a program or a device. */
    ACCESS_KEY_ISSUED,
    SECOND_FACTOR_ADDED,
    SECOND_FACTOR_USED,
    /** Somebody entered the account's correct password but a wrong second-factor code. */
    SECOND_FACTOR_FAILED,
    SECOND_FACTOR_REMOVED,
    /** Staff changed the picture or the descriptions of an area or a seat. */
    PICTURE_SET,
    /** The seat of a standing offer may now also be offered to the next user. */
    OFFER_PASSED_ON,
    /** A closure of the seat has reached its end, and was removed. */
    CLOSURE_ENDED,
    /** A standing offer ends earlier or later, because the seat's free time has changed. */
    OFFER_ADJUSTED,
    /** The seats that a user waits for were closed. The entry is unchanged. */
    WAIT_SEAT_CLOSED,
    /** The seat that a user waits for lost a feature, or takes fewer people. The entry is unchanged. */
    WAIT_SEAT_CHANGED,
    /** No seat meets the requirements of a waitlist entry any more. The entry is unchanged. */
    WAIT_NO_MATCH,
    /** A repeating draw entry skips a day for which its user has another entry. */
    DRAW_DAY_HAS_ENTRY,
    /** The party was notified that the room now takes fewer people than it has. The reservation is unchanged. */
    ROOM_TOO_SMALL,
    /** A check-in no longer carries over to the reservation, which is unchanged. */
    CHECK_IN_NEEDED,
    /** A suspension or a limit has kept a waiting user from an offer. */
    WAITER_SKIPPED,
    /** A waiting user was skipped, because they have a seat at that time which can't be moved. */
    WAIT_HAS_SEAT,
    /** A skipped waitlist entry is considered again. */
    WAIT_RESUMED,
    /** The turn of a user who was notified without an offer has ended. */
    TURN_ENDED,
    /** A period in which the seat was lent has reached its end. */
    SEAT_LOAN_OVER,
    /** The description of a seat's report was removed, because an account was erased. The report stays open. */
    REPORT_TEXT_ERASED,
    ACCESS_KEYS_ADOPTED,
    /** A deadline was postponed, because a message about it was still queued or was sent late. */
    MESSAGE_DELAYED,
    /** Staff have cleared a seat that was reported empty, and that its holder didn't return to. */
    SEAT_CLEARED,
    /** The holder of a lent seat has used it for the first time that day. */
    LOAN_USED,
    /** A loan's last use was removed, because its holder's account was erased. */
    LOAN_USE_ERASED,
    /** The party was notified that its seat was reported as broken. The reservation is unchanged. */
    REPORTED_BROKEN,
    /** An account's imported dates were converted to a new time zone. */
    ACCOUNT_DATES_CONVERTED,
    /** The period of a loan or an allocation was converted to a new time zone. Its days are unchanged. */
    LOAN_PERIOD_CONVERTED;

    /** Returns the name used in the audit log, such as {@code NoShow}. */
    public String auditName() {
        return Arrays.stream(name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(java.util.Locale.ROOT))
                .collect(Collectors.joining());
    }
}
