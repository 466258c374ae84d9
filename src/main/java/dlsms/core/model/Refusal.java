package dlsms.core.model;

import dlsms.core.model.value.Slot;
import java.util.Optional;

/**
 * The reason why a rule refuses a command. All APIs derive their errors from these constants: the name is the
 * machine-readable reason, the {@link Kind} determines the status code, and the text is for people.
 *
 * <p>Names and texts are part of the released API and must not change.
 */
public enum Refusal {
    /** Another account has this student ID. */
    STUDENT_ID_TAKEN(Kind.EXISTS, "Student ID already exists"),
    /** Another account has this card number. */
    CARD_TAKEN(Kind.EXISTS, "Another account has this card"),
    /** No user has this number. */
    USER_UNKNOWN(Kind.PRECONDITION, "User not found"),
    /** The requested account doesn't exist. */
    ACCOUNT_UNKNOWN(Kind.NOT_FOUND, "Account not found"),
    /** No branch with this id has any seats. */
    BRANCH_UNKNOWN(Kind.NOT_FOUND, "Branch not found"),
    /** The branch has no seat in an area with this id. */
    AREA_UNKNOWN(Kind.NOT_FOUND, "Area not found"),
    /** Another branch, or another area of the branch, has this name in some language. Reports the name. */
    PLACE_NAME_TAKEN(Kind.EXISTS, "Another place is already called '%s'"),
    /** No seat has this number. */
    SEAT_UNKNOWN(Kind.NOT_FOUND, "Seat not found"),
    /** No area or seat has a picture with this hash. */
    PICTURE_UNKNOWN(Kind.NOT_FOUND, "Picture not found"),
    /** The library has no seat feature with this id. Reports the id. */
    SEAT_FEATURE_UNKNOWN(Kind.NOT_FOUND, "The library has no seat feature %s"),
    /** No reservation has this number, or it was deleted. */
    RESERVATION_UNKNOWN(Kind.NOT_FOUND, "Reservation not found"),
    /** No waitlist entry has this number, or it was removed. */
    WAITLIST_ENTRY_UNKNOWN(Kind.NOT_FOUND, "Waitlist entry not found"),
    /** Another reservation overlaps the requested time. Reports the slot of the earliest conflict. */
    SEAT_TAKEN(Kind.EXISTS, "Time slot conflict: seat already reserved for this time period"),
    /** The seat is held for a user on the waitlist. Reports the offered time and the end of the hold. */
    OFFERED(Kind.EXISTS, "The seat is held for somebody who has waited for it"),
    SEAT_IN_MAINTENANCE(Kind.PRECONDITION, "Seat is in maintenance"),
    /** Staff have closed the seat for part of the requested time. Reports the closure. */
    SEAT_CLOSED_THEN(Kind.PRECONDITION, "The seat is closed in a part of this time"),
    /** The slot is empty or ends before it starts. */
    END_NOT_AFTER_START(Kind.PRECONDITION, "End time must be after start time"),
    /** The slot is longer than a reservation may be. */
    TOO_LONG(Kind.PRECONDITION, "Reservation is longer than %s hours", "hours_max"),
    /** The slot's end is not in the future. */
    ALREADY_OVER(Kind.PRECONDITION, "Reservation is already over: its end time lies in the past"),
    /** An imported reservation is still open, or ends in the future. */
    NOT_OVER(Kind.PRECONDITION, "Only reservations that are over can be imported"),
    /** The slot began so long ago that its check-in deadline has passed. Reports the earliest possible start. */
    STARTED_TOO_LONG_AGO(
            Kind.PRECONDITION,
            "Reservation starts more than %s minutes ago: the time to check in is over",
            "check_in_late_minutes"),
    /** The slot starts too far in the future. */
    TOO_FAR_AHEAD(Kind.PRECONDITION, "Reservation starts more than %s days ahead", "days_max"),
    /** Staff have blocked the user from reserving. */
    BLOCKED(Kind.PRECONDITION, "This account can't reserve seats: please ask the library"),
    /** The user is suspended for too many no-shows. Reports the end of the suspension. */
    PAUSED(Kind.PRECONDITION, "Too many reservations were not used: no new ones for a while"),
    /**
     * A university sign-in matches an existing account that isn't linked to a university identity yet. The account has
     * a password or staff rights, so the user must prove that they own it before it is linked.
     */
    LINK_NEEDS_PASSWORD(
            Kind.PERMISSION, "An account has this ID already: its password or a code from the library is needed once"),
    /** The account with this ID is linked to another person at the university. */
    LINKED_TO_ANOTHER(Kind.PERMISSION, "The account with this ID belongs to another person: please ask the library"),
    /** The email verification code is wrong or has expired. */
    EMAIL_CODE_WRONG(Kind.PRECONDITION, "This is not the code that was sent to the address, or it is too old"),
    /** A link in a message is incomplete or has expired, or the user has since signed out everywhere. */
    LINK_OVER(Kind.NOT_FOUND, "This link is no longer valid"),
    /** Staff cannot remove their own rights. */
    OWN_ACCOUNT(Kind.PRECONDITION, "Ask somebody else of the staff to do this to your own account"),
    /** The reservation is shorter than the minimum that staff have set. */
    TOO_SHORT(Kind.PRECONDITION, "Reservation is shorter than %s minutes", "minutes_min"),
    /** The reservation is longer than the maximum that staff have set. */
    LONGER_THAN_ALLOWED(Kind.PRECONDITION, "Reservation is longer than %s minutes", "minutes_max"),
    /** The start is not a multiple of the step that staff have set. */
    START_BETWEEN_STEPS(Kind.PRECONDITION, "Reservations start every %s minutes, or at once", "start_step_minutes"),
    /** The start is more hours ahead than the booking rules allow. Reports when reserving becomes possible. */
    NOT_OPEN_YET(Kind.PRECONDITION, "Seats can be reserved %s hours ahead", "ahead_hours_max"),
    /** The start is more days ahead than the booking rules allow. Reports when that day opens for reservations. */
    DAY_NOT_OPEN_YET(Kind.PRECONDITION, "Seats can be reserved %s days ahead", "ahead_days_max"),
    /** Part of the requested time is outside the opening hours. Reports the closed period and that day's hours. */
    CLOSED(Kind.PRECONDITION, "The library is closed in a part of this time"),
    /** The user would exceed the daily limit on reserved time. */
    DAY_TOO_LONG(Kind.PRECONDITION, "Nobody may have a seat for more than %s minutes a day", "day_minutes_max"),
    /** The user has reached the daily limit on reservations. */
    DAY_HAS_ENOUGH(Kind.PRECONDITION, "Nobody may have more than %s reservations a day", "day_reservations_max"),
    /** The user would exceed the weekly limit on reserved time. */
    WEEK_TOO_LONG(Kind.PRECONDITION, "Nobody may have a seat for more than %s minutes a week", "week_minutes_max"),
    /** The user has reached the weekly limit on reservations. */
    WEEK_HAS_ENOUGH(Kind.PRECONDITION, "Nobody may have more than %s reservations a week", "week_reservations_max"),
    /** The closure affects reservations, and the request doesn't ask to cancel them. Reports how many there are. */
    CLOSING_HITS_RESERVATIONS(
            Kind.PRECONDITION, "%s reservations would fall into closed times, and must be cancelled", "reservations"),
    /** The user has reached the limit on open reservations. Reports when the first of them ends. */
    TOO_MANY_OPEN(Kind.PRECONDITION, "Nobody may have more than %s reservations at once", "open_reservations_max"),
    /** The user has reached the limit on simultaneous seats. Reports the time of one conflicting reservation. */
    HAS_SEAT_THEN(Kind.PRECONDITION, "Another seat is reserved for this user at this time", "seats_at_a_time_max"),
    /** Only a confirmed reservation can be checked in. Reports the actual status. */
    CANNOT_CHECK_IN(Kind.PRECONDITION, "Cannot check in: reservation status is %s"),
    /** The reservation has not begun. */
    TOO_EARLY_TO_CHECK_IN(Kind.PRECONDITION, "Cannot check in before reservation start time"),
    /** The reservation has ended. */
    TOO_LATE_TO_CHECK_IN(Kind.PRECONDITION, "Cannot check in after reservation end time"),
    /** The booking rules allow no breaks. */
    NO_BREAKS(Kind.PRECONDITION, "Nobody may leave this seat and keep it"),
    /** Only a checked-in user can take a break. Reports the reservation's status. */
    CANNOT_LEAVE(Kind.PRECONDITION, "Cannot leave: reservation status is %s"),
    /** Only a checked-in user can check out. Reports the reservation's status. */
    CANNOT_END(Kind.PRECONDITION, "Cannot end: reservation status is %s"),
    /**
     * The seat to be closed has reservations, and the request doesn't cancel or move them. Reports how many there are.
     */
    SEAT_HAS_RESERVATIONS(Kind.PRECONDITION, "%s reservations of this seat must be cancelled first", "reservations"),
    /** A seat feature can't be removed while users ask for it. Reports the number of their entries. */
    SEAT_FEATURE_REQUESTED(Kind.PRECONDITION, "%s draw or waitlist entries ask for this feature", "entries"),
    /** A seat feature can't be removed while seats have it. Reports their number. */
    SEAT_FEATURE_IN_USE(Kind.PRECONDITION, "%s seats still have this feature", "seats"),
    /** Only a confirmed or checked-in reservation can be cancelled. Reports the actual status. */
    CANNOT_CANCEL(Kind.PRECONDITION, "Cannot cancel: reservation status is %s"),
    /** Only a confirmed or checked-in reservation can be extended or shortened. Reports the actual status. */
    CANNOT_EXTEND(Kind.PRECONDITION, "Cannot extend: reservation status is %s"),
    /** Only a confirmed or checked-in reservation can be moved to another seat. Reports the actual status. */
    CANNOT_MOVE(Kind.PRECONDITION, "Cannot move: reservation status is %s"),
    /**
     * The undo is not possible. Users can undo only their own cancellation or check-out, only once, and only before the
     * reservation's original end.
     */
    CANNOT_UNDO(Kind.PRECONDITION, "This reservation has no cancellation, move or check-out that can still be undone"),
    /** A reservation that has begun cannot be moved to another time. */
    ALREADY_BEGUN(Kind.PRECONDITION, "The reservation has begun, so only its seat and its end can be changed"),
    /** Only fixed periods can be reserved. Reports these periods and the start of the next one. */
    NOT_A_SLOT(Kind.PRECONDITION, "Only these periods can be reserved: %s"),
    /** The length is not a multiple of the step that staff have set. */
    LENGTH_BETWEEN_STEPS(Kind.PRECONDITION, "Reservations last a multiple of %s minutes", "length_step_minutes"),
    /** The start is too soon. Reports the earliest possible start. */
    TOO_LATE_TO_RESERVE(Kind.PRECONDITION, "Seats must be reserved %s minutes ahead", "reserve_before_minutes"),
    NO_SEAT_FITS(Kind.EXISTS, "No free seat matches the preferences"),
    PREFERENCES_IN_TWO_BRANCHES(Kind.INVALID, "All preferences must be in one branch"),
    DRAW_UNDER_WAY(Kind.PRECONDITION, "The seats of this day are being drawn"),
    NO_DRAW(Kind.PRECONDITION, "No draw is open for these seats at this time"),
    DRAW_NOT_OPEN_YET(Kind.PRECONDITION, "This draw can't be entered yet"),
    DRAW_ENTRY_UNKNOWN(Kind.NOT_FOUND, "Draw entry not found"),
    /** The day can no longer be reserved. Reports the earliest possible start. */
    TOO_LATE_FOR_DAY(Kind.PRECONDITION, "Seats must be reserved at least %s days ahead", "reserve_before_days"),
    /**
     * The gap between this reservation and another one of the same user is too short. Reports the other reservation's
     * time.
     */
    GAP_TOO_SHORT(Kind.PRECONDITION, "A user's reservations must be %3$s minutes apart", "gap_minutes"),
    /** The stay has been extended as often as the rules allow. */
    EXTENDED_ENOUGH(Kind.PRECONDITION, "A reservation can be extended at most %s times", "extensions_max"),
    /** The user is suspended in this branch or area. Reports when the suspension ends. */
    PAUSED_HERE(Kind.PRECONDITION, "Too many reservations were not used: no new ones here for a while"),
    /** The user has not accepted the current terms of use. */
    TERMS_NOT_ACCEPTED(Kind.PRECONDITION, "Accept the library's terms of use first"),
    /** The version that the user wants to accept is not the current one. */
    TERMS_CHANGED(Kind.PRECONDITION, "The terms of use have changed"),
    /** A guest who has confirmed is suspended or would exceed a quota. */
    GUEST_OVER_LIMIT(Kind.PRECONDITION, "A guest's limits don't allow this"),
    /**
     * The reservation has begun, and the user must check in before moving it. Otherwise the user could avoid the
     * penalty for a late cancellation by moving to a place with other rules and cancelling there.
     */
    CHECK_IN_FIRST(Kind.PRECONDITION, "After the start, check in before moving to this place"),
    /** The reservation starts too soon to be cancelled, shortened or moved. */
    TOO_LATE_TO_CANCEL(Kind.PRECONDITION, "Reservations must be cancelled %s minutes ahead", "cancel_before_minutes"),
    /** Seats cannot be reserved in advance. Reports when reserving becomes possible. */
    ONLY_FOR_NOW(Kind.PRECONDITION, "Seats can be reserved only from now on"),
    /** The seat cannot be taken without a reservation: the rules forbid it, or require guests or approval. */
    RESERVATION_NEEDED(Kind.PRECONDITION, "This seat must be reserved first"),
    /** It is too early to extend the reservation. Reports when it can be extended. */
    TOO_EARLY_TO_EXTEND(
            Kind.PRECONDITION, "Reservations can be extended in their last %s minutes", "extend_within_minutes"),
    /** Extra time beyond the maximum length is allowed only if nobody is waiting for the seat. */
    OTHERS_WAIT(Kind.PRECONDITION, "Others wait, so a reservation lasts at most %s minutes", "minutes_max"),
    /** The user would exceed the monthly limit on reserved time. */
    MONTH_TOO_LONG(Kind.PRECONDITION, "Nobody may have a seat for more than %s minutes a month", "month_minutes_max"),
    /** The user has reached the monthly limit on reservations. */
    MONTH_HAS_ENOUGH(Kind.PRECONDITION, "Nobody may have more than %s reservations a month", "month_reservations_max"),
    /** The user would exceed the term's limit on reserved time. */
    TERM_TOO_LONG(Kind.PRECONDITION, "Nobody may have a seat for more than %s minutes a term", "term_minutes_max"),
    /** The user has reached the term's limit on reservations. */
    TERM_HAS_ENOUGH(Kind.PRECONDITION, "Nobody may have more than %s reservations a term", "term_reservations_max"),
    /** The user is not in a group that may reserve the seat. Reports the allowed groups. */
    ONLY_FOR_GROUPS(Kind.PRECONDITION, "This seat is only for these groups: %s"),
    /** The user's group may not reserve the seat. Reports the excluded groups. */
    NOT_FOR_GROUP(Kind.PRECONDITION, "This seat is not for these groups: %s"),
    /** The reservation is for fewer people than the minimum that staff have set. */
    TOO_FEW_PEOPLE(Kind.PRECONDITION, "This room is for at least %s people", "people_min"),
    /** The number of people exceeds the seat's capacity. */
    TOO_MANY_PEOPLE(Kind.PRECONDITION, "This seat is for at most %s people", "people"),
    /** Fewer guests are invited than are required to confirm. */
    TOO_FEW_GUESTS(Kind.PRECONDITION, "At least %s guests must be invited and confirm", "confirmations_min"),
    /** A guest has no account, or is the host. Reports the guest. */
    GUEST_UNKNOWN(Kind.PRECONDITION, "No other account has this student ID or mail address: %s"),
    /** Guests can be changed only on a confirmed or checked-in reservation. Reports the actual status. */
    CANNOT_CHANGE_PARTY(Kind.PRECONDITION, "Cannot change the guests: reservation status is %s"),
    /** The user is not a guest of the reservation, or the reservation is over. */
    NOT_INVITED(Kind.NOT_FOUND, "There is no such invitation, or no longer"),
    /** The guest has another room at that time. Reports the conflicting time. */
    GUEST_BUSY(Kind.PRECONDITION, "Nobody can be in two rooms at the same time"),
    /** A confirmed guest has another room during the requested extension. */
    GUEST_ELSEWHERE(Kind.PRECONDITION, "Cannot extend: a guest is in another room then"),
    /**
     * The guest can't withdraw their confirmation, because the room is already in use and too few confirmed guests
     * would remain.
     */
    GUEST_NEEDED(Kind.PRECONDITION, "The confirmation can no longer be withdrawn"),
    /** Too few guests have confirmed so far. */
    NOT_CONFIRMED_YET(Kind.PRECONDITION, "Cannot check in before %s guests have confirmed", "confirmations_min"),
    /** Staff have yet to approve the reservation. */
    NOT_APPROVED_YET(Kind.PRECONDITION, "Cannot check in before staff have approved the reservation"),
    /** The reservation needs approval, so only staff can extend it. */
    APPROVAL_NEEDED(Kind.PRECONDITION, "Only staff can extend a reservation that needs their approval"),
    /** The reservation needs no approval, is already approved, or is over. Reports its status. */
    NOT_AWAITING_APPROVAL(Kind.PRECONDITION, "The reservation does not wait for approval"),
    /** The presence rule requires a request from the library's network. */
    NETWORK_NEEDED(Kind.PRECONDITION, "This is possible only from the library's network, or at the desk"),
    /** The presence rule requires the code from a screen. */
    CODE_NEEDED(Kind.PRECONDITION, "This needs the code on the screen of the area, or staff at the desk"),
    /** The presence rule requires confirmation by staff or by a gate. */
    DESK_NEEDED(Kind.PRECONDITION, "Staff at the desk or a gate must confirm that the user is there"),
    /** None of the area's screens has shown this code recently. */
    CODE_WRONG(Kind.PRECONDITION, "This is not the code on the screen of the area"),
    /** The screen's code was correct but has expired. */
    CODE_TOO_OLD(Kind.PRECONDITION, "This code is too old: use the one that the screen shows now"),
    /** The user has no reservation in the screen's branch or area. */
    NOTHING_DUE(Kind.PRECONDITION, "The user has no reservation here to check in"),
    /**
     * The seat can't be reported as empty. Such a report is possible only at a seat that requires proof of presence,
     * and only while another user is checked in there and is not on a break.
     */
    CANNOT_REPORT(Kind.PRECONDITION, "This seat can't be reported as empty"),
    /** The user has reached the daily limit on seat reports. Reports when the next one is allowed. */
    TOO_MANY_REPORTS(
            Kind.PRECONDITION,
            "Nobody may report more than %s seats a day, or have more open reports: please ask at the desk",
            "reports_max"),
    /** Desk staff can close only a seat that has an open report. */
    NO_OPEN_REPORT(Kind.PRECONDITION, "This seat has no open report"),
    /** The seat was reported as empty within the last hour. Includes the earliest time for another report. */
    REPORTED_RECENTLY(Kind.PRECONDITION, "This seat was reported as empty within the last hour"),
    /** A screen's or gate's key is wrong, expired, revoked, or for the wrong device type. */
    DEVICE_KEY_INVALID(Kind.PERMISSION, "This is no valid key for this kind of device"),
    /** The seat is lent, or set aside for an allocation. Reports the period. */
    SEAT_LENT(Kind.PRECONDITION, "The seat is given out as a long loan in a part of this time"),
    /** No loan place has this number, or the place is in another branch. */
    LOAN_PLACE_UNKNOWN(Kind.NOT_FOUND, "Place for loans not found"),
    /** No loan has this number. */
    LOAN_UNKNOWN(Kind.NOT_FOUND, "Loan not found"),
    /** No allocation has this number. */
    ALLOCATION_UNKNOWN(Kind.NOT_FOUND, "Allocation not found"),
    /** The user has not applied, or no ticket has this code. */
    APPLICATION_UNKNOWN(Kind.NOT_FOUND, "Application not found"),
    /** The place conflicts with another loan or an allocation. Reports the place. */
    PLACE_PROMISED(Kind.EXISTS, "This place is promised to others in a part of this time: %s"),
    /** The place is out of order, or its seat is in maintenance. Reports the place. */
    PLACE_OUT_OF_ORDER(Kind.PRECONDITION, "This place is out of order: %s"),
    /** A loan or an allocation refers to the place. */
    PLACE_IN_USE(Kind.PRECONDITION, "Loans or allocations refer to this place, so it can't be removed"),
    /** The loan has ended, or its end would be in the past. */
    LOAN_OVER(Kind.PRECONDITION, "The loan is over"),
    /** The key of this loan, or of an earlier loan of the same place, has not been returned. */
    KEY_STILL_OUT(Kind.PRECONDITION, "The key of this place must come back to the desk first"),
    /** There is no key to take back. */
    NO_KEY_OUT(Kind.PRECONDITION, "No key or code of this loan is out"),
    /** The key isn't overdue, or the holder was reminded within the last day. Reports when a reminder is possible. */
    NO_REMINDER_DUE(Kind.PRECONDITION, "A reminder is possible once a day, for a key that is overdue"),
    /** The loan allows no extension, or has already been extended. */
    NO_EXTENSION(Kind.PRECONDITION, "This loan can't be extended, or not again"),
    /** It is too early to extend the loan. Reports when it can be extended. */
    EXTENSION_TOO_EARLY(Kind.PRECONDITION, "A loan can be extended in its last %s days", "extend_within_days"),
    /** The loan's new last day is not after the current last day, or exceeds the maximum extension. */
    EXTENSION_TOO_LONG(Kind.PRECONDITION, "An extension adds 1 to %s days", "extension_days"),
    APPLICATIONS_CLOSED(Kind.PRECONDITION, "The time to apply is over"),
    /** The account is not linked to an identity at the university. */
    ACCOUNT_NOT_CONFIRMED(Kind.PRECONDITION, "Only people who sign in through the university can apply"),
    /** The user is not in a group that may apply. Reports the allowed groups. */
    ALLOCATION_FOR_GROUPS(Kind.PRECONDITION, "Only these groups can apply: %s"),
    NOT_IN_ALLOCATION(Kind.PRECONDITION, "This place is not part of the allocation"),
    /** The allocation is cancelled or over, or it is too late for its draw. */
    ALLOCATION_OVER(Kind.PRECONDITION, "The allocation is over or cancelled"),
    /** The draw's public number has not been published yet. Reports when it will be. */
    NUMBER_TOO_EARLY(Kind.PRECONDITION, "This number does not exist yet"),
    /** The draw's primary public number was not entered in time, so the fallback number is used. */
    SUBSTITUTE_COUNTS(Kind.PRECONDITION, "The first number came too late, so its substitute decides"),
    /** The entered number doesn't have the announced format. Reports that format. */
    NUMBER_MALFORMED(Kind.INVALID, "This is not the announced number, which consists of %s"),
    ALREADY_DRAWN(Kind.PRECONDITION, "The allocation is drawn already"),
    /** Staff can neither see nor remove applicants before the draw. */
    NOT_DRAWN_YET(Kind.PRECONDITION, "This is possible only after the draw"),
    /** The user has no offer of this place, or the offer has expired. */
    NO_OFFER(Kind.PRECONDITION, "There is no such offer, or no longer"),
    /** The user has already accepted the place, and can give it up only by ending the loan. */
    PLACE_ACCEPTED_ALREADY(Kind.PRECONDITION, "The place is accepted already: end its loan to give it back"),
    /** Staff must give a reason, which is shown to the affected users or to the public. */
    REASON_NEEDED(Kind.INVALID, "This change needs a reason"),
    /** A waitlist entry needs a seat or a branch. */
    SEAT_OR_BRANCH_NEEDED(Kind.INVALID, "Either seat_id or branch must be provided"),
    /** The actor may not issue this command, or not for that user. */
    NOT_ALLOWED(Kind.PERMISSION, "Not allowed for this user"),
    /** The request id was already used for a different request. */
    REQUEST_ID_REUSED(Kind.EXISTS, "Request ID was already used for another request"),
    /** A capacity limit has been reached. Reports the limit's name in {@link Policy} and its value. */
    LIMIT_REACHED(Kind.EXHAUSTED, "Limit reached: %s is %s"),
    /** The booking rules allow only walk-ins; see {@link BookingRules#allowsOnlyWalkIns}. */
    ONLY_SITTING_DOWN(Kind.PRECONDITION, "Seats can't be reserved here: sit down at a free one"),
    /** The new student ID would change a personal account into a program's or screen's account, or vice versa. */
    ACCOUNT_KIND_FIXED(Kind.PRECONDITION, "Programs have keys and people have passwords; an account can't be both"),
    SECOND_FACTOR_NEEDED(Kind.PERMISSION, "Also send the code from the authenticator app"),
    SECOND_FACTOR_WRONG(
            Kind.PERMISSION,
            "The code from the authenticator app is wrong, or was already used. Check the phone's clock"),
    /** Too many wrong codes were entered. Reports when the next attempt is allowed. */
    SECOND_FACTOR_LOCKED(Kind.PERMISSION, "Too many wrong codes from the authenticator app"),
    /** The user's role needs a second factor beside the local password. */
    SECOND_FACTOR_MISSING(Kind.PERMISSION, "Staff must set up an authenticator app before they sign in"),
    SECOND_FACTOR_EXISTS(Kind.EXISTS, "The account already has an authenticator app"),
    NO_LOCAL_PASSWORD(Kind.PRECONDITION, "The account has no password of the library"),
    /** With {@code --strict}, this call requires a recent sign-in. */
    SIGN_IN_AGAIN(Kind.PERMISSION, "Sign in again, and repeat the call"),
    /** The password is too weak for staff, or for a strict installation. Reports the minimum length. */
    PASSWORD_TOO_WEAK(
            Kind.INVALID,
            "The password must have %s characters or more, and must not be easy to guess",
            "passwordCharsMin"),
    /** The user would hold too much time. Reports when enough of it has passed, if that is early enough. */
    OPEN_TOO_LONG(Kind.PRECONDITION, "Nobody may hold more than %s minutes at once", "open_minutes_max"),
    /**
     * The time is too close to another user's. Reports that user's period including its turnovers, and the next start
     * at which the seat is free for the same length.
     */
    SEAT_TURNOVER(Kind.EXISTS, "The seat stays free for %3$s minutes between two users", "turnover_minutes"),
    /** The settings no longer have the revision that the caller expects. */
    SETTINGS_CHANGED(Kind.PRECONDITION, "The settings have changed since they were read"),
    /** A member of staff has signed in with a password that is too weak. Reports the minimum length. */
    PASSWORD_MUST_CHANGE(
            Kind.PERMISSION,
            "Staff need a password that has %s characters or more and is hard to guess. Sign in with a new_password",
            "passwordCharsMin"),
    /** A list of changes would no longer do what its preview reported. */
    PREVIEW_OUTDATED(Kind.PRECONDITION, "Something has changed since the preview, so nothing was changed"),
    /** No seat can replace the reserved one. Reports the number of people that it must hold. */
    NO_SIMILAR_SEAT(Kind.EXISTS, "No similar seat or room is free", "people"),
    /** The reservation has no no-show to withdraw. Reports its status. */
    NOT_A_NO_SHOW(Kind.PRECONDITION, "The reservation has no no-show: its status is %s"),
    /** The host has invited a guest too often. Reports the guest, and when the next invitation is allowed. */
    INVITED_TOO_OFTEN(Kind.EXHAUSTED, "This person was invited too often: %s"),
    /** The loan is of a locker or a carrel that is not a seat, or it has not begun. */
    NO_LENT_SEAT(Kind.PRECONDITION, "This loan is not for a seat, or it has not begun"),
    /** The reservation would start after the day that an import gave as the account's {@code valid_until}. */
    ACCOUNT_NOT_VALID_THEN(Kind.PRECONDITION, "The account is no longer valid at that time: please ask the library");

    private final Kind kind;
    private final String text;
    private final String limitName;

    Refusal(Kind kind, String text) {
        this(kind, text, "");
    }

    /** @param text the message, with {@code %s} in place of the limit's value */
    Refusal(Kind kind, String text, String limitName) {
        this.kind = kind;
        this.text = text;
        this.limitName = limitName;
    }

    /** The category of a refusal, which determines the gRPC and HTTP status codes. */
    public enum Kind {
        EXISTS,
        NOT_FOUND,
        PRECONDITION,
        INVALID,
        PERMISSION,
        EXHAUSTED
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the human-readable message. Each {@code %s} is a placeholder for a value that the refusal reports. */
    public String text() {
        return text;
    }

    /** Returns the machine-readable name of the limit, or an empty string if there is no fixed limit. */
    public String limitName() {
        return limitName;
    }

    /** Returns a refusal without details. */
    public Outcome.Rejected rejected() {
        return new Outcome.Rejected(this, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns a refusal that reports the conflicting time. */
    public Outcome.Rejected rejected(Slot conflict) {
        return new Outcome.Rejected(this, Optional.empty(), Optional.of(conflict), Optional.empty());
    }

    /** Returns a refusal that reports the conflicting time and the value of the limit. */
    public Outcome.Rejected rejected(Slot conflict, long max) {
        return new Outcome.Rejected(
                this, Optional.empty(), Optional.of(conflict), Optional.of(new Limit(limitName, max)));
    }

    /** Returns a refusal that reports the reservation's status. */
    public Outcome.Rejected rejected(Reservation.Status status) {
        return new Outcome.Rejected(this, Optional.of(status), Optional.empty(), Optional.empty());
    }

    /** Returns a refusal that reports the value of the limit. */
    public Outcome.Rejected rejected(long max) {
        return new Outcome.Rejected(this, Optional.empty(), Optional.empty(), Optional.of(new Limit(limitName, max)));
    }

    /** Returns a refusal that reports a named string value. */
    public Outcome.Rejected rejected(String name, String value) {
        return rejected().with(new Setting(name, value));
    }

    /**
     * Returns a {@link #LIMIT_REACHED} refusal.
     *
     * @param limit the limit's name, as in {@link Policy}
     */
    public static Outcome.Rejected limitReached(String limit, long max) {
        var reached = Optional.of(new Limit(limit, max));
        return new Outcome.Rejected(LIMIT_REACHED, Optional.empty(), Optional.empty(), reached);
    }

    /** The name and value of a limit. */
    public record Limit(String name, long max) {}

    /** A string-valued rule, request field or other setting. */
    public record Setting(String name, String value) {}
}
