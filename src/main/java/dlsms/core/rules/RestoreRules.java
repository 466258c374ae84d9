package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.SeatProblem;
import dlsms.core.seat.Stay;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Slot;
import java.util.List;
import java.util.Optional;

/**
 * Gives a released seat back to a user who turns out to have arrived in time. The seat must be neither reserved nor
 * offered to another user.
 */
final class RestoreRules {

    private RestoreRules() {}

    /**
     * Restores a seat that was released although its user had returned, or else marks the stay as interrupted.
     *
     * @param givenAgain the reservations that the same command restores; this method adds to the list
     */
    static Optional<SeatEvent> afterBreak(
            RuleContext context, Arrival arrival, Reservation over, List<Reservation> givenAgain) {
        Stay stay = over.details().stay();
        boolean isReportedSince = over.details()
                .report()
                .filter(report -> report.isOpen() && report.time().isAfter(arrival.time()))
                .isPresent();
        if (stay.releasedUntil().filter(context.now()::isBefore).isEmpty()
                || isReportedSince
                || !UndoRules.canFollow(context, over)) {
            return Optional.empty();
        }
        var request = SeatRequest.insteadOf(
                BookingPath.RESTORE,
                over,
                new Slot(context.now(), stay.releasedUntil().get()));
        Optional<Reservation> again = restored(context, arrival, over, request.after(givenAgain));
        again.ifPresent(givenAgain::add);
        Reservation after = again.isPresent()
                ? Stays.continued(context, over)
                : over.with(over.details()
                        .with(stay.withReleasedUntil(Optional.empty()))
                        .withInterrupted(true));
        return Optional.of(SeatEvent.Changed.updated(Cause.UNDONE, over, after));
    }

    /**
     * Returns the reservation that restores a released seat, if that is possible.
     *
     * @param made the reservations that the same command has already restored
     */
    static Optional<Reservation> afterNoShow(
            RuleContext context, Arrival arrival, Reservation missed, List<Reservation> made) {
        var request = new SeatRequest(BookingPath.RESTORE, missed.user(), context.rest(missed.slot()))
                .with(missed.party().wish())
                .after(made);
        return restored(context, arrival, missed, request);
    }

    private static Optional<Reservation> restored(
            RuleContext context, Arrival arrival, Reservation missed, SeatRequest request) {
        Slot rest = request.slot();
        // Below level 3, restoring a seat ignores the user's booking limits.
        RuleContext asker = context.has(Behaviour.NO_SHOW_WITHDRAWAL)
                ? context.by(missed.user())
                : new RuleContext(context.state(), Actor.SYSTEM, context.now());
        boolean isPossible =
                !context.state().accounts().orErased(missed.user()).standing().blocked()
                        && context.state().offersOf(missed.seat()).stream()
                                .noneMatch(entry ->
                                        entry.offer().orElseThrow().slot().overlaps(rest))
                        && !hasAnother(context, arrival, missed, rest)
                        && Eligibility.refused(asker, context.seatOf(missed), request)
                                .isEmpty();
        if (!isPossible) {
            return Optional.empty();
        }
        Reservation again = Stays.continuing(
                        context, missed, ReservationRules.reservation(context, missed.seat(), request))
                .checkedInAt(context.now(), Optional.of(arrival.proof()));
        // It is the same seat, so the user's report of a problem still excuses leaving it.
        Optional<SeatProblem> problem = missed.details().problem();
        if (problem.isPresent() && context.has(Behaviour.SEAT_REPORTS)) {
            again = again.with(again.details().with(problem.get()));
        }
        return Optional.of(arrival.withMember(context, again));
    }

    /** Returns whether the seat was already restored, or the user has since reserved another seat for that time. */
    private static boolean hasAnother(RuleContext context, Arrival arrival, Reservation missed, Slot rest) {
        ReservationDetails.Origin origin = ReservationDetails.Origin.of(missed);
        return arrival.known().stream()
                        .anyMatch(each -> each.number() > missed.number()
                                && ReservationDetails.Origin.of(each).equals(origin))
                || context.state().reservationsOf(missed.user()).stream()
                        .anyMatch(each -> each.status().isOpen()
                                && each.slot().overlaps(rest)
                                && each.created().isAfter(arrival.time()));
    }
}
