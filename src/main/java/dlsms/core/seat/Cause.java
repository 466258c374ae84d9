package dlsms.core.seat;

import java.util.Arrays;
import java.util.stream.Collectors;

/** What made a record change. The names stand on disk and in the audit log, so they stay. */
public enum Cause {
    /** There is a new account. */
    USER_REGISTERED,
    /** There is a new seat. */
    SEAT_ADDED,
    /** A seat is a user's for a slot. */
    RESERVED,
    /** The user has come. */
    CHECKED_IN,
    /** The user has given the seat back. */
    CANCELLED,
    /** The user keeps the seat longer. */
    EXTENDED,
    /** Nobody came; the seat is released. */
    NO_SHOW,
    /** The slot is over, and it was used. */
    COMPLETED,
    /** Somebody waits. */
    WAITLIST_JOINED,
    /** Somebody waits no longer. */
    WAITLIST_LEFT,
    /** A waiter is told that a seat is free. */
    WAITER_NOTIFIED,
    /** The user has sat down on a free seat: reserved and checked in at once. */
    SAT_DOWN,
    /** The user has left for a while and keeps the seat. */
    WENT_AWAY,
    /** The user is back. */
    CAME_BACK,
    /** The user did not come back in time; the seat is free. */
    STAYED_AWAY,
    /** The user needs the seat no longer. */
    ENDED,
    /** A seat has another label or other features, or is closed or open. */
    SEAT_CHANGED,
    /** An account has another password. */
    PASSWORD_SET,
    /** The waiter's turn is over: the next one is told, if the seat is still free. */
    OFFER_OVER,
    /** Staff have set the rules for booking at a place, or taken them back. */
    BOOKING_RULES_SET,
    /** Staff have set when a place is open. */
    OPENING_HOURS_SET,
    /** The stored summer times of a time zone reach further or have changed. */
    TIME_ZONE_RENEWED,
    /** Staff have changed an account, or forgiven no-shows. */
    USER_CHANGED,
    /** Nobody came, and that counts: the user may not be able to reserve for a while. */
    NO_SHOW_COUNTED,
    /** The user needs the seat for a shorter time. */
    SHORTENED,
    /** The user has another seat for the rest of the time. */
    MOVED,
    /** A waiter has reserved the seat that they were told of. */
    OFFER_TAKEN,
    /** A user can set a password with a code. */
    CODE_SET,
    /** A user has signed out everywhere. */
    SIGNED_OUT,
    /** Nobody can tell any more who a user was. */
    USER_ERASED,
    /** The user's use in this week, month or term was counted, because a rule limits it. */
    USE_COUNTED,
    /** Staff have changed what is said of a branch or an area. */
    PLACE_CHANGED,
    /** Nobody can have what the user waits for. If the seats are gone for good, the user waits no longer. */
    WAIT_HOPELESS,
    /** The account was linked to the person who signs in to it at the university. */
    USER_LINKED,
    /** The user has another mail address or language, or wants to hear of other things or with another browser. */
    MESSAGES_CHOSEN,
    /** A mail server has said that the user's address doesn't exist. */
    MAIL_BOUNCED,
    /** A reservation that was over already has come from a table. */
    RESERVATION_IMPORTED,
    /** The account no longer remembers a passage, no-shows or the use of areas, because they are too old. */
    PAST_FORGOTTEN,
    /** The user's card has passed a gate. */
    PASSED_GATE,
    /** A proof that came late shows that the user was there in time, so a no-show doesn't count. */
    NO_SHOW_FORGIVEN,
    /** Such a proof has given the user the released seat again. */
    GIVEN_AGAIN,
    /** Somebody has reported that nobody sits at the seat. */
    REPORTED_EMPTY,
    /** The screens of an area are off, so no code is needed there. */
    PRESENCE_SUSPENDED,
    /** A screen of the area works again. */
    PRESENCE_RESUMED,
    /** The user has changed the guests or the number of people. */
    PARTY_CHANGED,
    /** A guest has confirmed. */
    GUEST_CONFIRMED,
    /** A guest has declined. */
    GUEST_DECLINED,
    /** Too few guests confirmed in time, so the reservation is cancelled. */
    NOT_CONFIRMED,
    /** Staff have approved the reservation. */
    APPROVED,
    /** Staff have refused to approve the reservation, so it is cancelled. */
    APPROVAL_REFUSED,
    /** Staff did not decide in time, so the reservation is cancelled. */
    NOT_APPROVED,
    /** Staff have set after how many months unused accounts end. */
    UNUSED_MONTHS_SET,
    /** A use of the account was noted. That happens about once a month, and only where unused accounts end. */
    ACCOUNT_USED,
    /** The end of the account was announced. */
    ACCOUNT_ENDS,
    /** The end of the account was taken back. */
    ACCOUNT_KEPT,
    /** An erased account has left the table of accounts. Its number is never given again. */
    ACCOUNT_REMOVED,
    /** There is a new place for loans. */
    LOAN_PLACE_ADDED,
    /** A place for loans is out of order, or repaired. */
    LOAN_PLACE_CHANGED,
    /** Staff have removed a place for loans. */
    LOAN_PLACE_REMOVED,
    /** The times have changed in which a seat is lent or set aside for an allocation. */
    SEAT_LENT,
    /** A place is a user's for months. */
    LOAN_MADE,
    /** The holder has got a better wish in the allocation. */
    LOAN_MOVED,
    /** The loan lasts longer. */
    LOAN_EXTENDED,
    /** The loan has ended early. */
    LOAN_ENDED,
    /** The end of the loan is near. */
    LOAN_ENDS_SOON,
    /** An old loan no longer says whose it was, or is deleted. */
    LOAN_FORGOTTEN,
    /** The holder has got the key or the code. */
    KEY_GIVEN,
    /** The key is back, or the code is changed. */
    KEY_RETURNED,
    /** The key is lost. */
    KEY_LOST,
    /** The holder is reminded of an overdue key. */
    KEY_REMINDED,
    /** Staff have announced an allocation. */
    ALLOCATION_ANNOUNCED,
    /** The list of the allocation is frozen. */
    ALLOCATION_FROZEN,
    /** A member of staff has entered the public number. */
    NUMBER_ENTERED,
    /** Two members of staff have entered the same number, which gives the order. */
    ALLOCATION_DRAWN,
    /** The places of the allocation were computed in another round. */
    PLACES_COMPUTED,
    /** A place has left the allocation or is back in it. */
    ALLOCATION_CHANGED,
    /** Staff have stopped the allocation. */
    ALLOCATION_CANCELLED,
    /** The tickets of an old allocation are deleted. */
    ALLOCATION_ARCHIVED,
    /** A user has applied for a place. */
    APPLIED,
    /** The applicant has other wishes. */
    WISHES_CHANGED,
    /** The applicant has withdrawn before the list was frozen. */
    APPLICATION_WITHDRAWN,
    /** The applicant is in a group with another weight when the list is frozen. */
    APPLICATION_WEIGHED,
    /** The applicant is told of the frozen list. */
    APPLICATION_LISTED,
    /** The applicant is told that the draw has given them no place so far. */
    APPLICATION_WAITS,
    /** The applicant has an offer. */
    PLACE_OFFERED,
    /** The applicant has accepted the offer. */
    PLACE_ACCEPTED,
    /** The applicant has got a better wish. */
    PLACE_IMPROVED,
    /** The applicant no longer moves to a better wish. */
    PLACE_KEPT,
    /** The applicant's place has left the allocation, so they are in line again. */
    PLACE_LOST,
    /** The ticket takes no further part in the allocation. */
    APPLICATION_LEFT,
    /** An old application no longer says whose it was, or is deleted. */
    APPLICATION_FORGOTTEN;

    /** As the audit log has it: {@code NoShow}. */
    public String label() {
        return Arrays.stream(name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(java.util.Locale.ROOT))
                .collect(Collectors.joining());
    }
}
