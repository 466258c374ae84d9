package dlsms.core.seat;

import dlsms.core.seat.value.MessagePriority;
import dlsms.core.seat.value.NoticeId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.Optional;

/**
 * Something happened to a user and was not done by themselves.
 *
 * @param reservation absent where it is about none
 * @param until to which the user can't reserve; in messages also when an offer, a reservation or the time to check in
 *     ends; absent: it is about something else
 * @param since when the user began to wait for a seat; absent: it is about something else
 * @param reason that staff have given, or what was said to who waits; empty: none
 * @param wanted the time for which the user waited, or only its start; absent: any time, or it is about something else
 * @param loan is present if the kind is {@link Kind#LOAN}
 */
public record PersonalNotice(
        NoticeId id,
        UserId user,
        Kind kind,
        Instant time,
        Optional<Reservation> reservation,
        Optional<SeatId> seat,
        Optional<Instant> until,
        Optional<Instant> since,
        String reason,
        Optional<Slot> wanted,
        Optional<LoanNews> loan) {

    /** Creates a notice about a loan or an application. */
    public static PersonalNotice of(NoticeId id, Instant time, LoanNews news, String reason) {
        return new PersonalNotice(
                id,
                news.user(),
                Kind.LOAN,
                time,
                Optional.empty(),
                Optional.empty(),
                news.until(),
                Optional.empty(),
                reason,
                Optional.empty(),
                Optional.of(news));
    }

    /** Returns the name of what happened, as the API, webhooks and the texts of messages have it. */
    public String name() {
        return loan.map(news -> news.step().name()).orElse(kind.name());
    }

    public MessagePriority priority() {
        return loan.map(news -> news.step().priority())
                .orElse(kind.isUrgent() ? MessagePriority.URGENT : MessagePriority.USUAL);
    }

    /** Whether other systems are told of it. They don't learn who applies for a place before the draw. */
    public boolean isForWebhooks() {
        return !kind.isOwn() && loan.filter(news -> news.step().isBeforeDraw()).isEmpty();
    }

    /** The same, with another time until which it holds. */
    public PersonalNotice until(Instant moment) {
        return new PersonalNotice(
                id, user, kind, time, reservation, seat, Optional.of(moment), since, reason, wanted, loan);
    }

    public PersonalNotice as(Kind other) {
        return new PersonalNotice(id, user, other, time, reservation, seat, until, since, reason, wanted, loan);
    }

    public PersonalNotice wanted(Slot slot) {
        return new PersonalNotice(
                id, user, kind, time, reservation, seat, until, since, reason, Optional.of(slot), loan);
    }

    /** What happened. The names stand in the API. */
    public enum Kind {
        /** The user waits, and a seat is free. */
        SEAT_FREE,
        /** That seat, or the library, is closed then: the user waits on. */
        WAITS_ON,
        /** Nobody can have a seat at the time for which the user waits: they keep their place. */
        CLOSED_THEN,
        /** The seats for which the user waited are gone for good: they wait no longer. */
        WAIT_ENDED,
        /** Staff have taken the user off the waitlist. */
        TAKEN_OFF_WAITLIST,
        /** Staff have reserved a seat for the user. */
        RESERVED,
        /** Staff have cancelled the reservation, or closed the seat. */
        CANCELLED,
        /** Staff have given the user another seat. */
        MOVED,
        /** Staff have changed when the reservation ends. */
        CHANGED,
        /** Nobody came: the seat was released. */
        NO_SHOW,
        /** The user was away for too long: the seat was released. */
        STAYED_AWAY,
        /** Nobody came too often: the user can't reserve for a while. */
        PAUSED,
        /** Staff have said that the user can't reserve. */
        BLOCKED,
        /** The user can reserve again. */
        UNBLOCKED,
        /** Staff have set the user's password. */
        PASSWORD_SET,
        /** The account ends, unless the user signs in before. */
        ACCOUNT_ENDS,
        /** Somebody has invited the user to a room; the reason is their name. */
        INVITED,
        /** A meeting to which the user is invited has another seat. */
        MEETING_MOVED,
        /** A meeting to which the user was invited is cancelled, or the user is no longer invited. */
        MEETING_CANCELLED,
        /** A guest has declined. */
        GUEST_DECLINED,
        /** Enough guests have confirmed. */
        GUESTS_CONFIRMED,
        /** Too few guests confirmed in time: the reservation is cancelled. */
        NOT_CONFIRMED,
        /** Staff have approved the reservation. */
        APPROVED,
        /** Staff have refused to approve the reservation: it is cancelled. */
        APPROVAL_REFUSED,
        /** Staff did not decide in time: the reservation is cancelled. */
        NOT_APPROVED,
        /** Somebody has reported that the user's seat is empty. */
        REPORTED_EMPTY,
        /** Something happened to a loan or an application. {@link LoanNews} says what. */
        LOAN,
        /** The user has to check in soon. Only messages say so, as all that follows. */
        CHECK_IN_SOON,
        /** The user's reservation ends soon. */
        ENDS_SOON,
        /** The user's reservation ends soon, and the place closes then. */
        CLOSES_SOON,
        /** The offered seat is no longer held for the user. */
        OFFER_OVER,
        /** The user has reserved a seat. Only those who want it for their calendar hear of this and what follows. */
        OWN_RESERVED,
        /** The user has changed when the reservation ends. */
        OWN_CHANGED,
        /** The user has cancelled the reservation. */
        OWN_CANCELLED;

        /** Whether the user has to act within minutes. */
        public boolean isUrgent() {
            return switch (this) {
                case SEAT_FREE, CHECK_IN_SOON, ENDS_SOON, CLOSES_SOON, REPORTED_EMPTY -> true;
                default -> false;
            };
        }

        /** Whether staff have changed or ended something that the user had reserved or waited for. */
        public boolean isChangeByStaff() {
            return switch (this) {
                case CANCELLED, MOVED, CHANGED, WAITS_ON, CLOSED_THEN, WAIT_ENDED, TAKEN_OFF_WAITLIST -> true;
                default -> false;
            };
        }

        /** Whether the user did it. */
        public boolean isOwn() {
            return this == OWN_RESERVED || this == OWN_CHANGED || this == OWN_CANCELLED;
        }
    }
}
