package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Party;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.value.Level;
import java.util.ArrayList;
import java.util.List;

/** What time does by itself: an unused seat is released, a used one is given back. */
final class TickRules {

    private final Policy policy;

    TickRules(Policy policy) {
        this.policy = policy;
    }

    /**
     * Everything due, up to {@link Policy#duePerTickMax}; if more is due, {@code SeatState.nextDue} says so and
     * another tick follows.
     */
    Decision tick(RuleContext context) {
        List<SeatEvent> events = new ArrayList<>();
        var done = new DoneSoFar();
        List<WaitlistEntry> offers = context.state().waitlist().offersOver(context.now(), policy.duePerTickMax());
        offers.forEach(told -> events.addAll(OfferRules.offerOver(context, told, done)));
        context.state()
                .due(context.now(), policy.duePerTickMax() - offers.size())
                .forEach(reservation -> events.addAll(end(context, reservation, done)));
        events.addAll(LoanTicks.due(context, policy.duePerTickMax())); // only clusters from level 2 on have loans
        return new Decision(new Outcome.Done(), List.copyOf(events));
    }

    /**
     * What time has made of one that a command asks about before a tick has come to it; empty: nothing. Whoever is told
     * that it is over must find it so from then on, so it ends with the same entry.
     */
    List<SeatEvent> endIfDue(RuleContext context, Reservation reservation) {
        boolean due = policy.dueAt(reservation)
                .filter(moment -> !context.now().isBefore(moment))
                .isPresent();
        return due ? end(context, reservation, new DoneSoFar()) : List.of();
    }

    private List<SeatEvent> end(RuleContext context, Reservation reservation, DoneSoFar done) {
        boolean stayedAway = reservation.isAway()
                && context.now().isBefore(reservation.slot().end());
        Reservation over = reservation.overAt(context.now());
        if (over.status() == Reservation.Status.COMPLETED && !stayedAway) {
            return List.of(SeatEvent.Changed.updated(Cause.COMPLETED, reservation, over));
        }
        List<SeatEvent> events = new ArrayList<>();
        Cause cause = stayedAway ? Cause.STAYED_AWAY : unused(reservation);
        events.add(SeatEvent.Changed.updated(cause, reservation, over));
        if (counts(context, reservation, cause, over)) {
            NoShowRules.missed(context, reservation, done).ifPresent(events::add);
        }
        events.addAll(OfferRules.seatFreed(context, reservation, done));
        return List.copyOf(events);
    }

    private static Cause unused(Reservation reservation) {
        if (!reservation.isPending()) {
            return Cause.NO_SHOW;
        }
        Party party = reservation.party();
        return party.deadline().equals(party.confirmBy()) ? Cause.NOT_CONFIRMED : Cause.NOT_APPROVED;
    }

    /** Whether the user is to blame for it. */
    private boolean counts(RuleContext context, Reservation reservation, Cause cause, Reservation over) {
        boolean isMissed = cause == Cause.STAYED_AWAY
                ? context.rules(reservation).isOn(BookingRule.LATE_RETURN_COUNTS)
                : over.status() == Reservation.Status.NO_SHOW && !isNobodysFault(context, reservation);
        return isMissed && !ProofRules.wereScreensOff(context, reservation);
    }

    /** Nobody could have come in time, for it was made too late. */
    private boolean isNobodysFault(RuleContext context, Reservation reservation) {
        return context.isFrom(Level.TWO) && policy.isLost(reservation, reservation.created());
    }
}
