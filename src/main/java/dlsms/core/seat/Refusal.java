package dlsms.core.seat;

import dlsms.core.seat.value.Slot;
import java.util.Optional;

/**
 * Why a rule refuses a command. Everything that callers are told of it follows from here, whichever way they came: its
 * name is the reason for programs, its {@link Kind} gives the code, its text is for people.
 *
 * <p>Names and texts are released, so they stay.
 */
public enum Refusal {
    /** Another account has it. */
    STUDENT_ID_TAKEN(Kind.EXISTS, "Student ID already exists"),
    /** No user has this number. */
    USER_UNKNOWN(Kind.PRECONDITION, "User not found"),
    /** There is no such account to show. */
    ACCOUNT_UNKNOWN(Kind.NOT_FOUND, "Account not found"),
    /** No seat is in a branch with this id. */
    BRANCH_UNKNOWN(Kind.NOT_FOUND, "Branch not found"),
    /** The branch has no seat in an area with this id. */
    AREA_UNKNOWN(Kind.NOT_FOUND, "Area not found"),
    /** No seat has this number. */
    SEAT_UNKNOWN(Kind.NOT_FOUND, "Seat not found"),
    /** No reservation has this number, or it was dropped. */
    RESERVATION_UNKNOWN(Kind.NOT_FOUND, "Reservation not found"),
    /** No waitlist entry has this number, or no longer. */
    WAITLIST_ENTRY_UNKNOWN(Kind.NOT_FOUND, "Waitlist entry not found"),
    /** Another reservation is in the way: names the slot of the earliest that is. */
    SEAT_TAKEN(Kind.EXISTS, "Time slot conflict: seat already reserved for this time period"),
    /** The seat is held for somebody who waits: names the time that is offered, and until when. */
    OFFERED(Kind.EXISTS, "The seat is held for somebody who has waited for it"),
    /** Nobody can have the seat. */
    SEAT_IN_MAINTENANCE(Kind.PRECONDITION, "Seat is in maintenance"),
    /** Staff have closed the seat for a part of that time: names from when until when. */
    SEAT_CLOSED_THEN(Kind.PRECONDITION, "The seat is closed in a part of this time"),
    /** The slot is empty or runs backwards. */
    END_NOT_AFTER_START(Kind.PRECONDITION, "End time must be after start time"),
    /** The slot is longer than a reservation may be. */
    TOO_LONG(Kind.PRECONDITION, "Reservation is longer than %s hours", "hours_max"),
    /** The slot's end is not in the future. */
    ALREADY_OVER(Kind.PRECONDITION, "Reservation is already over: its end time lies in the past"),
    /** An imported reservation is still open, or its end lies in the future. */
    NOT_OVER(Kind.PRECONDITION, "Only reservations that are over can be imported"),
    /** The slot began so long ago that nobody could check in any more: names the earliest start. */
    STARTED_TOO_LONG_AGO(
            Kind.PRECONDITION,
            "Reservation starts more than %s minutes ago: the time to check in is over",
            "check_in_late_minutes"),
    /** The slot starts later than one may reserve. */
    TOO_FAR_AHEAD(Kind.PRECONDITION, "Reservation starts more than %s days ahead", "days_max"),
    /** Staff have said that the user may not reserve. */
    BLOCKED(Kind.PRECONDITION, "This account can't reserve seats: please ask the library"),
    /** Nobody came too often: names until when the user can't reserve. */
    PAUSED(Kind.PRECONDITION, "Too many reservations were not used: no new ones for a while"),
    /** The account with this ID has a password or rights of staff, and isn't linked to a person at the university. */
    LINK_NEEDS_PASSWORD(
            Kind.PERMISSION, "An account has this ID already: its password or a code from the library is needed once"),
    /** The account with this ID is linked to another person at the university. */
    LINKED_TO_ANOTHER(Kind.PERMISSION, "The account with this ID belongs to another person: please ask the library"),
    /** It is not the code that was sent to the mail address, or it is too old. */
    EMAIL_CODE_WRONG(Kind.PRECONDITION, "This is not the code that was sent to the address, or it is too old"),
    /** A link in a message is incomplete or too old, or the user has signed out everywhere since. */
    LINK_OVER(Kind.NOT_FOUND, "This link is no longer valid"),
    /** Nobody takes away their own rights. */
    OWN_ACCOUNT(Kind.PRECONDITION, "Ask somebody else of the staff to do this to your own account"),
    /** Staff have set a longer shortest time. */
    TOO_SHORT(Kind.PRECONDITION, "Reservation is shorter than %s minutes", "minutes_min"),
    /** Staff have set a shorter longest time. */
    LONGER_THAN_ALLOWED(Kind.PRECONDITION, "Reservation is longer than %s minutes", "minutes_max"),
    /** Reservations begin at certain minutes of the hour. */
    START_BETWEEN_STEPS(Kind.PRECONDITION, "Reservations start every %s minutes, or at once", "start_step_minutes"),
    /** Staff have set how long before its start a seat can be reserved: names when that is. */
    NOT_OPEN_YET(Kind.PRECONDITION, "Seats can be reserved %s hours ahead", "ahead_hours_max"),
    /** Staff have set how many days ahead a seat can be reserved: names when that day opens. */
    DAY_NOT_OPEN_YET(Kind.PRECONDITION, "Seats can be reserved %s days ahead", "ahead_days_max"),
    /** The place is closed in a part of that time: names from when until when. */
    CLOSED(Kind.PRECONDITION, "The library is closed in a part of this time"),
    /** The user would have a seat for longer than one may on that day. */
    DAY_TOO_LONG(Kind.PRECONDITION, "Nobody may have a seat for more than %s minutes a day", "day_minutes_max"),
    /** The user has as many reservations on that day as one may have. */
    DAY_HAS_ENOUGH(Kind.PRECONDITION, "Nobody may have more than %s reservations a day", "day_reservations_max"),
    /** The user would have seats for longer than one may in that week. */
    WEEK_TOO_LONG(Kind.PRECONDITION, "Nobody may have a seat for more than %s minutes a week", "week_minutes_max"),
    /** The user has as many reservations in that week as one may have. */
    WEEK_HAS_ENOUGH(Kind.PRECONDITION, "Nobody may have more than %s reservations a week", "week_reservations_max"),
    /** A day is closed only when it is said what becomes of its reservations: names how many. */
    CLOSING_HITS_RESERVATIONS(
            Kind.PRECONDITION, "%s reservations would fall into closed times, and must be cancelled", "reservations"),
    /** The user has as many reservations as one may have: names when there will be one less. */
    TOO_MANY_OPEN(Kind.PRECONDITION, "Nobody may have more than %s reservations at once", "open_reservations_max"),
    /** The user has as many seats at that time as one may have: names the time of one of them. */
    HAS_SEAT_THEN(Kind.PRECONDITION, "Another seat is reserved for this user at this time", "seats_at_a_time_max"),
    /** Only a confirmed reservation is checked in: names the status. */
    CANNOT_CHECK_IN(Kind.PRECONDITION, "Cannot check in: reservation status is %s"),
    /** The reservation has not begun. */
    TOO_EARLY_TO_CHECK_IN(Kind.PRECONDITION, "Cannot check in before reservation start time"),
    /** The reservation has ended. */
    TOO_LATE_TO_CHECK_IN(Kind.PRECONDITION, "Cannot check in after reservation end time"),
    /** Staff have not set how long one may be away. */
    NO_BREAKS(Kind.PRECONDITION, "Nobody may leave this seat and keep it"),
    /** Only who has checked in leaves for a while: names the status. */
    CANNOT_LEAVE(Kind.PRECONDITION, "Cannot leave: reservation status is %s"),
    /** Only who has checked in ends a reservation early: names the status. */
    CANNOT_END(Kind.PRECONDITION, "Cannot end: reservation status is %s"),
    /** A seat is closed only when it is said what becomes of its reservations: names how many. */
    SEAT_HAS_RESERVATIONS(Kind.PRECONDITION, "%s reservations of this seat must be cancelled first", "reservations"),
    /** Only a confirmed or checked-in reservation is cancelled: names the status. */
    CANNOT_CANCEL(Kind.PRECONDITION, "Cannot cancel: reservation status is %s"),
    /** Only a confirmed or checked-in reservation gets another end: names the status. */
    CANNOT_EXTEND(Kind.PRECONDITION, "Cannot extend: reservation status is %s"),
    /** Only a confirmed or checked-in reservation is moved to another seat: names the status. */
    CANNOT_MOVE(Kind.PRECONDITION, "Cannot move: reservation status is %s"),
    /** Only a reservation that hasn't begun is moved to another time. */
    ALREADY_BEGUN(Kind.PRECONDITION, "The reservation has begun, so only its seat and its end can be changed"),
    /** Only fixed periods can be reserved: names them, and when the next one begins. */
    NOT_A_SLOT(Kind.PRECONDITION, "Only these periods can be reserved: %s"),
    /** The length is no multiple of the step that staff have set. */
    LENGTH_BETWEEN_STEPS(Kind.PRECONDITION, "Reservations last a multiple of %s minutes", "length_step_minutes"),
    /** The start is too near: names the earliest one. */
    TOO_LATE_TO_RESERVE(Kind.PRECONDITION, "Seats must be reserved %s minutes ahead", "reserve_before_minutes"),
    /** The start is too near to cancel, shorten or move the reservation. */
    TOO_LATE_TO_CANCEL(Kind.PRECONDITION, "Reservations must be cancelled %s minutes ahead", "cancel_before_minutes"),
    /** Nobody reserves for a later start: names when it can be reserved. */
    ONLY_FOR_NOW(Kind.PRECONDITION, "Seats can be reserved only from now on"),
    /** The rules allow no sitting down, or ask for guests or approval first. */
    RESERVATION_NEEDED(Kind.PRECONDITION, "This seat must be reserved first"),
    /** The end is too far away: names when it can be extended. */
    TOO_EARLY_TO_EXTEND(
            Kind.PRECONDITION, "Reservations can be extended in their last %s minutes", "extend_within_minutes"),
    /** The extra time is only for seats for which nobody waits. */
    OTHERS_WAIT(Kind.PRECONDITION, "Others wait, so a reservation lasts at most %s minutes", "minutes_max"),
    /** The user would have seats for longer than one may in that month. */
    MONTH_TOO_LONG(Kind.PRECONDITION, "Nobody may have a seat for more than %s minutes a month", "month_minutes_max"),
    /** The user has as many reservations in that month as one may have. */
    MONTH_HAS_ENOUGH(Kind.PRECONDITION, "Nobody may have more than %s reservations a month", "month_reservations_max"),
    /** The user would have seats for longer than one may in that term. */
    TERM_TOO_LONG(Kind.PRECONDITION, "Nobody may have a seat for more than %s minutes a term", "term_minutes_max"),
    /** The user has as many reservations in that term as one may have. */
    TERM_HAS_ENOUGH(Kind.PRECONDITION, "Nobody may have more than %s reservations a term", "term_reservations_max"),
    /** The user is in none of the groups that may reserve: names them. */
    ONLY_FOR_GROUPS(Kind.PRECONDITION, "This seat is only for these groups: %s"),
    /** The user's group may not reserve: names the groups that may not. */
    NOT_FOR_GROUP(Kind.PRECONDITION, "This seat is not for these groups: %s"),
    /** The reservation is for fewer people than staff have set. */
    TOO_FEW_PEOPLE(Kind.PRECONDITION, "This room is for at least %s people", "people_min"),
    /** The reservation is for more people than the seat has room for. */
    TOO_MANY_PEOPLE(Kind.PRECONDITION, "This seat is for at most %s people", "people"),
    /** Fewer guests are invited than must confirm. */
    TOO_FEW_GUESTS(Kind.PRECONDITION, "At least %s guests must be invited and confirm", "confirmations_min"),
    /** A guest has no account, or is the user: names the guest. */
    GUEST_UNKNOWN(Kind.PRECONDITION, "No other account has this student ID or mail address: %s"),
    /** Only a confirmed or checked-in reservation gets other guests: names the status. */
    CANNOT_CHANGE_PARTY(Kind.PRECONDITION, "Cannot change the guests: reservation status is %s"),
    /** The user is no guest of the reservation, or it is over. */
    NOT_INVITED(Kind.NOT_FOUND, "There is no such invitation, or no longer"),
    /** The guest is in another room then: names its time. */
    GUEST_BUSY(Kind.PRECONDITION, "Nobody can be in two rooms at the same time"),
    /** A guest who has confirmed is in another room in the time that would be added. */
    GUEST_ELSEWHERE(Kind.PRECONDITION, "Cannot extend: a guest is in another room then"),
    /** Too few guests have confirmed so far. */
    NOT_CONFIRMED_YET(Kind.PRECONDITION, "Cannot check in before %s guests have confirmed", "confirmations_min"),
    /** Staff have yet to approve the reservation. */
    NOT_APPROVED_YET(Kind.PRECONDITION, "Cannot check in before staff have approved the reservation"),
    /** Staff have approved a certain time, and only they can make it longer. */
    APPROVAL_NEEDED(Kind.PRECONDITION, "Only staff can extend a reservation that needs their approval"),
    /** The reservation needs no approval, has it, or is over: names the status. */
    NOT_AWAITING_APPROVAL(Kind.PRECONDITION, "The reservation does not wait for approval"),
    /** The rule of presence asks for the building's network. */
    NETWORK_NEEDED(Kind.PRECONDITION, "This is possible only from the library's network, or at the desk"),
    /** The rule of presence asks for the code of a screen. */
    CODE_NEEDED(Kind.PRECONDITION, "This needs the code on the screen of the area, or staff at the desk"),
    /** The rule of presence asks for staff or a gate. */
    DESK_NEEDED(Kind.PRECONDITION, "Staff at the desk or a gate must confirm that the user is there"),
    /** No screen of the seat's area has shown this code lately. */
    CODE_WRONG(Kind.PRECONDITION, "This is not the code on the screen of the area"),
    /** The code was right, but its time is over. */
    CODE_TOO_OLD(Kind.PRECONDITION, "This code is too old: use the one that the screen shows now"),
    /** The user has no reservation at the place of the screen. */
    NOTHING_DUE(Kind.PRECONDITION, "The user has no reservation here to check in"),
    /** A report is about a seat at which somebody else has checked in and isn't on a break, where presence counts. */
    CANNOT_REPORT(Kind.PRECONDITION, "This seat can't be reported as empty"),
    /** The seat was reported within the last hour: names when that is over. */
    REPORTED_RECENTLY(Kind.PRECONDITION, "This seat was reported as empty within the last hour"),
    /** The key of a screen or a gate is wrong, of the other kind, expired or withdrawn. */
    DEVICE_KEY_INVALID(Kind.PERMISSION, "This is no valid key for this kind of device"),
    /** The seat is lent, or set aside for an allocation: names from when until when. */
    SEAT_LENT(Kind.PRECONDITION, "The seat is given out as a long loan in a part of this time"),
    /** No place for loans has this number, or it is in another branch. */
    LOAN_PLACE_UNKNOWN(Kind.NOT_FOUND, "Place for loans not found"),
    /** No loan has this number. */
    LOAN_UNKNOWN(Kind.NOT_FOUND, "Loan not found"),
    /** No allocation has this number. */
    ALLOCATION_UNKNOWN(Kind.NOT_FOUND, "Allocation not found"),
    /** The user has not applied, or no ticket has this code. */
    APPLICATION_UNKNOWN(Kind.NOT_FOUND, "Application not found"),
    /** Another loan or an allocation is in the way: names the place. */
    PLACE_PROMISED(Kind.EXISTS, "This place is promised to others in a part of this time: %s"),
    /** The place is out of order, or its seat is in maintenance: names the place. */
    PLACE_OUT_OF_ORDER(Kind.PRECONDITION, "This place is out of order: %s"),
    /** A loan or an allocation refers to the place. */
    PLACE_IN_USE(Kind.PRECONDITION, "Loans or allocations refer to this place, so it can't be removed"),
    /** The loan has ended, or would have. */
    LOAN_OVER(Kind.PRECONDITION, "The loan is over"),
    /** The key of this loan, or of an earlier one of the place, is out. */
    KEY_STILL_OUT(Kind.PRECONDITION, "The key of this place must come back to the desk first"),
    /** There is no key to take back. */
    NO_KEY_OUT(Kind.PRECONDITION, "No key or code of this loan is out"),
    /** The key isn't overdue, or the holder was reminded within a day: names when a reminder is possible. */
    NO_REMINDER_DUE(Kind.PRECONDITION, "A reminder is possible once a day, for a key that is overdue"),
    /** The loan allows no extension, or has had it. */
    NO_EXTENSION(Kind.PRECONDITION, "This loan can't be extended, or not again"),
    /** The end is too far away: names when the loan can be extended. */
    EXTENSION_TOO_EARLY(Kind.PRECONDITION, "A loan can be extended in its last %s days", "extend_within_days"),
    /** The new last day is not after the old one, or too far after it. */
    EXTENSION_TOO_LONG(Kind.PRECONDITION, "An extension adds 1 to %s days", "extension_days"),
    /** The time to apply is over. */
    APPLICATIONS_CLOSED(Kind.PRECONDITION, "The time to apply is over"),
    /** The account is linked to nobody at the university. */
    ACCOUNT_NOT_CONFIRMED(Kind.PRECONDITION, "Only people who sign in through the university can apply"),
    /** The user is in none of the groups that may apply: names them. */
    ALLOCATION_FOR_GROUPS(Kind.PRECONDITION, "Only these groups can apply: %s"),
    /** The place is not one of the allocation's. */
    NOT_IN_ALLOCATION(Kind.PRECONDITION, "This place is not part of the allocation"),
    /** The allocation is cancelled or over, or it is too late for its draw. */
    ALLOCATION_OVER(Kind.PRECONDITION, "The allocation is over or cancelled"),
    /** The public number doesn't exist yet: names when it will. */
    NUMBER_TOO_EARLY(Kind.PRECONDITION, "This number does not exist yet"),
    /** The first number was not entered in time. */
    SUBSTITUTE_COUNTS(Kind.PRECONDITION, "The first number came too late, so its substitute decides"),
    /** The text doesn't have the announced form: names that form. */
    NUMBER_MALFORMED(Kind.INVALID, "This is not the announced number, which consists of %s"),
    /** The order is known already. */
    ALREADY_DRAWN(Kind.PRECONDITION, "The allocation is drawn already"),
    /** Staff neither see nor remove applicants before the draw. */
    NOT_DRAWN_YET(Kind.PRECONDITION, "This is possible only after the draw"),
    /** The user has no offer of this place, or its time is over. */
    NO_OFFER(Kind.PRECONDITION, "There is no such offer, or no longer"),
    /** The user has a loan, which they must end to give the place back. */
    PLACE_ACCEPTED_ALREADY(Kind.PRECONDITION, "The place is accepted already: end its loan to give it back"),
    /** The people concerned, or the public, will read why staff did it. */
    REASON_NEEDED(Kind.INVALID, "This change needs a reason"),
    /** One waits for a seat or for a branch. */
    SEAT_OR_BRANCH_NEEDED(Kind.INVALID, "Either seat_id or branch must be provided"),
    /** The actor may not do this, or not for that user. */
    NOT_ALLOWED(Kind.PERMISSION, "Not allowed for this user"),
    /** The request id was used before, with another body. */
    REQUEST_ID_REUSED(Kind.EXISTS, "Request ID was already used for another request"),
    /** There is no room for one more: names the limit, as in the policy, and its value. */
    LIMIT_REACHED(Kind.EXHAUSTED, "Limit reached: %s is %s");

    private final Kind kind;
    private final String text;
    private final String limitName;

    Refusal(Kind kind, String text) {
        this(kind, text, "");
    }

    /** @param text has {@code %s} for the limit's value */
    Refusal(Kind kind, String text, String limitName) {
        this.kind = kind;
        this.text = text;
        this.limitName = limitName;
    }

    /** What sort of error it is: gives the codes of gRPC and HTTP. */
    public enum Kind {
        EXISTS,
        NOT_FOUND,
        PRECONDITION,
        INVALID,
        PERMISSION,
        EXHAUSTED
    }

    /** What sort of error it is. */
    public Kind kind() {
        return kind;
    }

    /** For people; each {@code %s} stands for a value that the refusal names. */
    public String text() {
        return text;
    }

    /** What programs know the limit as; empty where each case names its own, or none. */
    public String limitName() {
        return limitName;
    }

    /** Refuses, and names nothing more. */
    public Outcome.Rejected rejected() {
        return new Outcome.Rejected(this, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Refuses because of what is taken. */
    public Outcome.Rejected rejected(Slot taken) {
        return new Outcome.Rejected(this, Optional.empty(), Optional.of(taken), Optional.empty());
    }

    /** Refuses because of what is taken, where this refusal's limit allows no more. */
    public Outcome.Rejected rejected(Slot taken, long max) {
        return new Outcome.Rejected(this, Optional.empty(), Optional.of(taken), Optional.of(new Limit(limitName, max)));
    }

    /** Refuses because of the reservation's status. */
    public Outcome.Rejected rejected(Reservation.Status status) {
        return new Outcome.Rejected(this, Optional.of(status), Optional.empty(), Optional.empty());
    }

    /** Refuses because of this refusal's limit. */
    public Outcome.Rejected rejected(long max) {
        return new Outcome.Rejected(this, Optional.empty(), Optional.empty(), Optional.of(new Limit(limitName, max)));
    }

    /** Refuses because of a value that is a text. */
    public Outcome.Rejected rejected(String name, String value) {
        return rejected().with(new Setting(name, value));
    }

    /** {@link #LIMIT_REACHED}. @param limit its name, as in the policy */
    public static Outcome.Rejected limitReached(String limit, long max) {
        var reached = Optional.of(new Limit(limit, max));
        return new Outcome.Rejected(LIMIT_REACHED, Optional.empty(), Optional.empty(), reached);
    }

    /** A limit and its value. */
    public record Limit(String name, long max) {}

    /** A rule or a field of the request whose value is a text. */
    public record Setting(String name, String value) {}
}
