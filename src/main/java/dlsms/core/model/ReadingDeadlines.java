package dlsms.core.model;

import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Derives from a notice by when its reader must have read it. The message queue is ordered by that time. */
public final class ReadingDeadlines {

    /**
     * The time that a reader should have for an answer. It exceeds the lead time of reminders, so an offer for the next
     * hour goes before all of them.
     */
    private static final Duration ANSWER_TIME = Duration.ofHours(1);

    /** How soon the reader should learn about a period that has already begun. */
    private static final Duration IN_PROGRESS_DELAY = Duration.ofMinutes(15);

    /** How soon the reader should learn that somebody else may be able to use the account. */
    private static final Duration SECURITY_DELAY = Duration.ofHours(1);

    private ReadingDeadlines() {}

    /** Returns whether the reader loses something by not answering, as with an offer or an invitation. */
    public static boolean needsAnswer(PersonalNotice notice) {
        return switch (notice.kind()) {
            case SEAT_FREE, INVITED, APPROVAL_REQUESTED, REPORTED_EMPTY -> true;
            case LOAN -> notice.loan().orElseThrow().isOffer() && notice.until().isPresent();
            default -> false;
        };
    }

    /** Returns empty if nothing depends on when the notice is read, as with a receipt. */
    public static Optional<Instant> of(PersonalNotice notice) {
        if (needsAnswer(notice)) {
            // A seat that is offered without a deadline goes to whoever comes first.
            return Optional.of(notice.until()
                    .or(() -> reservationDeadline(notice))
                    .map(deadline -> deadline.minus(ANSWER_TIME))
                    .orElse(notice.time()));
        }
        if (notice.kind().isReminder()) {
            return notice.until();
        }
        if (notice.kind() == PersonalNotice.Kind.PASSWORD_SET) {
            return Optional.of(notice.time().plus(SECURITY_DELAY));
        }
        return reservationDeadline(notice).or(() -> periodStart(notice));
    }

    /** Returns whether the notice tells of a deadline that keeps a reservation, and that waits for the notice. */
    public static boolean holdsUpDeadline(PersonalNotice notice) {
        return !notice.kind().isReminder() && reservationDeadline(notice).isPresent();
    }

    /** Somebody who is seated has no deadline, and neither has a guest who is no longer invited. */
    private static Optional<Instant> reservationDeadline(PersonalNotice notice) {
        if (notice.kind() == PersonalNotice.Kind.MEETING_CANCELLED) {
            return Optional.empty();
        }
        return notice.reservation()
                .filter(told -> told.isAway() || told.status() == Reservation.Status.CONFIRMED)
                .flatMap(Policy.DEFAULT::nextDeadline);
    }

    private static Optional<Instant> periodStart(PersonalNotice notice) {
        Instant time = notice.time();
        return notice.period()
                .or(() -> notice.reservation().map(Reservation::slot))
                .filter(slot -> !slot.end().isBefore(time))
                .map(Slot::start)
                .map(start -> start.isAfter(time) ? start : time.plus(IN_PROGRESS_DELAY));
    }
}
