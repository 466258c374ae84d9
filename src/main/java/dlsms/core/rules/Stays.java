package dlsms.core.rules;

import dlsms.core.model.ImportSource;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Stay;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.Optional;

/**
 * Links the reservations of a {@link Stay}. Below cluster level 3, their only link is that they have the same
 * {@link ReservationDetails.Origin}.
 */
final class Stays {

    private Stays() {}

    /** Marks a reservation as replaced by another one that continues the stay. */
    static Reservation markContinued(RuleContext context, Reservation old) {
        Stay stay = old.details().stay();
        return withStay(context, old, new Stay(stay.start(), stay.relinquishedAt(), Optional.empty(), true));
    }

    /**
     * Returns a copy of {@code continuation} that belongs to the same stay as {@code old}. The guests, the approval and
     * the proof of presence are copied from {@code old}.
     */
    static Reservation asContinuation(RuleContext context, Reservation old, Reservation continuation) {
        Optional<Instant> start = Optional.of(old.staySlot().start()).filter(context.now()::isAfter);
        // An imported reservation stays exempt from check-in, because its user may not know DL-SMS yet. The exemption
        // ends once the user changes the reservation personally.
        boolean keepsCheckInExemption = old.details().source().isPresent()
                && old.details().noCheckIn()
                && !context.actor().user().equals(old.user());
        Optional<Instant> lastArrival = old.isAway() ? old.details().stay().lastArrival() : Optional.empty();
        return withStay(
                context,
                continuation.with(ReservationDetails.movedFrom(old.isAway() ? old : old.withoutPenaltyWaiver())
                        .withSource(keepsCheckInExemption ? Optional.of(ImportSource.MOVED) : Optional.empty())
                        .withNoCheckIn(
                                keepsCheckInExemption || continuation.details().noCheckIn())
                        .withInterrupted(remainsInterrupted(context, old, continuation.slot()))),
                new Stay(start, Optional.empty(), Optional.empty(), false, lastArrival, Optional.empty()));
    }

    /**
     * Returns whether the reservation that replaces {@code old} inherits the interrupted flag. The flag is not
     * inherited if {@code slot} moves the stay to a different start time.
     */
    static boolean remainsInterrupted(RuleContext context, Reservation old, Slot slot) {
        Instant start = old.slot().start();
        return old.details().interrupted()
                && !wasGivenUpAfterSeatReport(context, old)
                && !slot.start().isBefore(start)
                && !slot.start().isAfter(context.notBeforeNow(start));
    }

    /**
     * Returns whether the request continues an interrupted stay. Such a stay doesn't count towards limits on the number
     * of reservations.
     */
    static boolean continuesInterruptedStay(BookingAttempt attempt) {
        Optional<Reservation> old = attempt.request().replaced();
        return old.isPresent() && remainsInterrupted(attempt.context(), old.get(), attempt.slot());
    }

    /** Returns whether the stay was interrupted, so that missing, leaving or cancelling it has no penalty. */
    static boolean isExcused(RuleContext context, Reservation reservation) {
        return reservation.details().interrupted() && context.has(Behaviour.INTERRUPTED_STAYS_EXCUSED);
    }

    /**
     * Records a cancellation or check-out. Undo is allowed only if the actor is the reservation's own user.
     *
     * <p>The stay is also marked as interrupted if the user had reported a problem with the seat and at least half of
     * the stay remains.
     */
    static Reservation markRelinquished(RuleContext context, Reservation before, Reservation ended) {
        Optional<Instant> resumableUntil = context.actor().user().equals(before.user())
                ? Optional.of(before.slot().end())
                : Optional.empty();
        Slot stay = before.staySlot();
        boolean isUnusable = before.details().problem().isPresent()
                && context.has(Behaviour.SEAT_REPORTS)
                && 2 * context.remainingSlot(stay).lengthMicros() >= stay.lengthMicros();
        return withStay(
                context,
                isUnusable ? ended.with(ended.details().withInterrupted(true)) : ended,
                new Stay(before.details().stay().start(), Optional.of(context.now()), resumableUntil, false));
    }

    /**
     * Marks a stay as interrupted if staff move it after the user reported a problem with the seat. The user may
     * already have left the library, and should get no penalty for that.
     */
    static Reservation interruptIfMovedByStaff(RuleContext context, Reservation from, Reservation target) {
        boolean isInterrupted = context.has(Behaviour.SEAT_REPORTS)
                && !context.actor().user().equals(from.user())
                && from.details()
                        .problem()
                        .filter(problem -> problem.time().isBefore(context.now()))
                        .isPresent();
        return isInterrupted ? target.with(target.details().withInterrupted(true)) : target;
    }

    /** Records the latest known arrival, so that outdated gate reports can be recognized. */
    static Reservation withArrival(RuleContext context, Reservation target, Instant time) {
        return context.has(Behaviour.UNORDERED_PASSAGES)
                ? withStay(context, target, target.details().stay().withLastArrival(time))
                : target;
    }

    /**
     * Records the planned end of a reservation whose seat is released because a break lasted too long. The planned end
     * is needed to restore the reservation if a delayed gate report shows that the user returned in time.
     */
    static Reservation markReleased(RuleContext context, Reservation away, Reservation ended) {
        return context.has(Behaviour.UNORDERED_PASSAGES)
                ? withStay(
                        context,
                        ended,
                        ended.details()
                                .stay()
                                .withReleasedUntil(Optional.of(away.slot().end())))
                : ended;
    }

    /**
     * Marks a reservation whose cancellation or check-out has been undone. If it counted as interrupted because the
     * user gave up the seat after reporting a problem, the interrupted flag is cleared.
     */
    static Reservation markUndone(RuleContext context, Reservation old) {
        return markContinued(
                context,
                wasGivenUpAfterSeatReport(context, old) ? old.with(old.details().withInterrupted(false)) : old);
    }

    private static boolean wasGivenUpAfterSeatReport(RuleContext context, Reservation old) {
        return old.details().problem().isPresent()
                && old.details().stay().relinquishedAt().isPresent()
                && context.has(Behaviour.SEAT_REPORTS);
    }

    private static Reservation withStay(RuleContext context, Reservation reservation, Stay stay) {
        return context.has(Behaviour.LINKED_STAYS)
                ? reservation.with(reservation.details().with(stay))
                : reservation;
    }

    /**
     * Returns the reservation after its user has left the seat: ended now if it was checked in, otherwise cancelled.
     */
    static Reservation vacate(RuleContext context, Reservation from) {
        return from.status() == Status.CHECKED_IN ? from.endedAt(context.now()) : from.with(Status.CANCELLED);
    }
}
