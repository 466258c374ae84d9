package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Party;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.WaitlistEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies the passage of time: releases unused seats, completes used ones, and passes expired offers on. */
final class TickRules {

    private final Policy policy;
    private final FairDeadlines deadlines;

    TickRules(Policy policy, FairDeadlines deadlines) {
        this.policy = policy;
        this.deadlines = deadlines;
    }

    /**
     * Processes what is due, up to {@link Policy#duePerTickMax}. If more is due, {@code SeatState.nextDue} triggers
     * another tick.
     */
    Decision tick(RuleContext context) {
        List<SeatEvent> events = new ArrayList<>();
        var done = new DoneSoFar();
        List<WaitlistEntry> offers = context.state().waitlist().offersOver(context.now(), policy.duePerTickMax());
        offers.forEach(told -> events.addAll(expire(context, told, done)));
        context.state()
                .due(context.now(), policy.duePerTickMax() - offers.size())
                .forEach(reservation ->
                        events.addAll(catchUp(context, reservation, done).events()));
        context.state()
                .waitlist()
                .expired(context.now(), policy.duePerTickMax())
                .forEach(entry -> events.add(SeatEvent.Changed.removed(Cause.WAIT_EXPIRED, entry)));
        events.addAll(SeatProblemRules.expired(context, policy.duePerTickMax()));
        events.addAll(LoanTicks.due(context, policy.duePerTickMax())); // only clusters from level 2 on have loans
        return new Decision(new Outcome.Done(), List.copyOf(events));
    }

    private List<SeatEvent> expire(RuleContext context, WaitlistEntry told, DoneSoFar done) {
        return deadlines
                .extended(context, told)
                .map(extended -> List.<SeatEvent>of(SeatEvent.Changed.updated(Cause.OFFER_EXTENDED, told, extended)))
                .orElseGet(() -> OfferRules.offerOver(context, told, done));
    }

    /** A reservation with its due deadlines applied, and the events that apply them to the state. */
    record Current(Reservation reservation, List<SeatEvent> events) {

        /** Returns the decision with this record's events inserted before its own events. */
        Decision then(Decision decision) {
            return decision.after(events);
        }
    }

    /**
     * Applies the due deadlines of one reservation, as a tick would. Commands call this first, so that their result
     * doesn't depend on whether a tick has already run.
     */
    Current catchUp(RuleContext context, Reservation reservation) {
        return catchUp(context, reservation, new DoneSoFar());
    }

    private Current catchUp(RuleContext context, Reservation before, DoneSoFar done) {
        List<SeatEvent> events = new ArrayList<>();
        Optional<Reservation> arrived =
                ProofRules.checkedInByGate(context, before, context.now()).or(() -> withoutCheckIn(context, before));
        Reservation current = arrived.orElseGet(() -> deadlines.extended(context, before));
        if (!current.equals(before)) {
            Cause change = arrived.isPresent() ? Cause.CHECKED_IN : Cause.DEADLINE_EXTENDED;
            events.add(SeatEvent.Changed.updated(change, before, current));
        }
        if (policy.dueAt(current).stream().allMatch(context.now()::isBefore)) {
            return new Current(current, events);
        }
        Cause cause = causeOfEnd(context, current);
        Reservation over =
                cause == Cause.CHECK_IN_IMPOSSIBLE ? current.with(Status.CANCELLED) : current.overAt(context.now());
        if (cause == Cause.STAYED_AWAY) {
            over = Stays.released(context, current, over);
        }
        events.add(SeatEvent.Changed.updated(cause, current, over));
        if (NoShowRules.isUsersFault(context, current, cause)) {
            NoShowRules.missed(context, current, done).ifPresent(events::add);
        }
        if (cause != Cause.COMPLETED) {
            events.addAll(OfferRules.seatFreed(context, current, done));
        }
        return new Current(over, events);
    }

    /**
     * Automatically checks in a started reservation that requires no check-in, even if that rule was set after the
     * reservation was made.
     */
    private static Optional<Reservation> withoutCheckIn(RuleContext context, Reservation open) {
        boolean isStarted = open.status() == Status.CONFIRMED
                && !open.isPending()
                && !context.now().isBefore(open.slot().start());
        return isStarted && (open.details().noCheckIn() || context.rules(open).isOn(BookingRule.NO_CHECK_IN))
                ? Optional.of(open.with(open.details().withNoCheckIn(true))
                        .checkedInAt(context.notAfterNow(open.usableFrom())))
                : Optional.empty();
    }

    private Cause causeOfEnd(RuleContext context, Reservation due) {
        if (due.status() == Status.CHECKED_IN) {
            return context.now().isBefore(due.slot().end()) ? Cause.STAYED_AWAY : Cause.COMPLETED;
        }
        if (due.isPending()) {
            Party party = due.party();
            return party.deadline().equals(party.confirmBy()) ? Cause.NOT_CONFIRMED : Cause.NOT_APPROVED;
        }
        return deadlines.wasCutShort(context, due) ? Cause.CHECK_IN_IMPOSSIBLE : Cause.NO_SHOW;
    }
}
