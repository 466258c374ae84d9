package dlsms.core.rules;

import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.SeatProblem;
import dlsms.core.seat.command.SeatCommand;
import java.time.Duration;
import java.util.Comparator;

/** Moves a user whose seat is occupied or broken to the nearest equivalent seat, regardless of their limits. */
final class SeatProblemRules {

    /** A reported seat is not used as a replacement until this long after the reporter's reservation has ended. */
    private static final Duration AVOIDED = Duration.ofHours(1);

    private final ReservationRules reservations;
    private final ChangeRules changes;

    SeatProblemRules(ReservationRules reservations, ChangeRules changes) {
        this.reservations = reservations;
        this.changes = changes;
    }

    /**
     * Reports a seat problem. Only a user who is present can see it, so a report must meet the conditions of a
     * check-in.
     */
    Decision report(RuleContext context, SeatCommand.ReportProblem command) {
        var wrong = new ReservationRules.WrongStatus(Refusal.CANNOT_MOVE, status -> !status.isOpen());
        return reservations.change(context, command.reservation(), wrong, found -> {
            Decision arrival = ReservationRules.present(context, found, command.proof());
            if (!(arrival.outcome() instanceof Outcome.CheckedIn(Reservation present))) {
                return arrival;
            }
            Reservation reported = present.with(present.details().with(new SeatProblem(command.kind(), context.now())));
            return relocated(context, reported)
                    .after(arrival.with(SeatEvent.Changed.updated(Cause.PROBLEM_REPORTED, present, reported))
                            .events());
        });
    }

    private Decision relocated(RuleContext context, Reservation from) {
        var request = SeatRequest.insteadOf(BookingPath.RELOCATE, from, context.rest(from.slot()));
        Seat own = context.seatOf(from);
        return ClosingRules.alike(context.state(), own).stream()
                // Better-equipped seats come last, because other users may need their features.
                .sorted(Comparator.comparing((Seat seat) -> !own.offersAsMuchAs(seat))
                        .thenComparingLong(seat -> distance(own, seat)))
                .filter(seat -> Eligibility.refused(context, seat, request).isEmpty() && !wasReported(context, seat))
                .findFirst()
                .map(seat -> changes.there(context, from, ReservationRules.reservation(context, seat.id(), request)))
                .map(there -> changes.moved(context, from, there))
                .orElseGet(() -> Decision.of(new Outcome.Changed(from)));
    }

    /** Returns the squared distance on the floor plan. Seats without a position come last. */
    private static long distance(Seat one, Seat other) {
        return one.details()
                .position()
                .flatMap(from ->
                        other.details().position().map(to -> square(from.x() - to.x()) + square(from.y() - to.y())))
                .orElse(Long.MAX_VALUE);
    }

    private static long square(long value) {
        return value * value;
    }

    private static boolean wasReported(RuleContext context, Seat seat) {
        return context
                .state()
                .schedule(seat.id())
                .orElseThrow()
                .after(context.now().minus(AVOIDED), Integer.MAX_VALUE)
                .stream()
                .anyMatch(each -> each.details().problem().isPresent());
    }
}
