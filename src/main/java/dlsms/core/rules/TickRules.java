package dlsms.core.rules;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Party;
import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.WaitlistEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Applies deadlines that have passed: releases the seats of no-shows, completes reservations that have ended, and
 * passes expired offers on to the next waiting user.
 */
final class TickRules {

    private final Policy policy;
    private final DeadlineExtensions deadlineExtensions;

    TickRules(Policy policy, DeadlineExtensions deadlineExtensions) {
        this.policy = policy;
        this.deadlineExtensions = deadlineExtensions;
    }

    /**
     * Processes due deadlines, up to {@link Policy#duePerTickMax}. If any remain, {@code LibraryState.nextDue} triggers
     * another tick.
     */
    Decision tick(RuleContext context) {
        List<LibraryEvent> events = new ArrayList<>();
        var partial = new PartialDecision();
        List<WaitlistEntry> expiredOffers =
                context.state().waitlist().expiredOffers(context.now(), policy.duePerTickMax());
        expiredOffers.forEach(entry -> events.addAll(expireOffer(context, entry, partial)));
        context.state()
                .dueReservations(context.now(), policy.duePerTickMax() - expiredOffers.size())
                .forEach(reservation -> events.addAll(
                        applyDueDeadlines(context, reservation, partial).events()));
        context.state()
                .waitlist()
                .expiredEntries(context.now(), policy.duePerTickMax())
                .forEach(entry -> events.add(LibraryEvent.Changed.removed(Cause.WAIT_EXPIRED, entry)));
        events.addAll(SeatProblemRules.expireReports(context, policy.duePerTickMax()));
        events.addAll(
                LoanTicks.runDueTasks(context, policy.duePerTickMax())); // only clusters from level 2 on have loans
        return new Decision(new Outcome.Done(), List.copyOf(events));
    }

    private List<LibraryEvent> expireOffer(RuleContext context, WaitlistEntry entry, PartialDecision partial) {
        return deadlineExtensions
                .extendDeadlines(context, entry)
                .map(extended ->
                        List.<LibraryEvent>of(LibraryEvent.Changed.updated(Cause.OFFER_EXTENDED, entry, extended)))
                .orElseGet(() -> OfferRules.expireOffer(context, entry, partial));
    }

    /** A reservation with its due deadlines applied, and the events that apply them to the state. */
    record UpToDateReservation(Reservation reservation, List<LibraryEvent> events) {

        /** Returns the decision with this record's events inserted before its own events. */
        Decision prependEventsTo(Decision decision) {
            return decision.precededBy(events);
        }
    }

    /**
     * Applies the due deadlines of one reservation, as a tick would. Commands call this first, so that their result
     * doesn't depend on whether a tick has already run.
     */
    UpToDateReservation applyDueDeadlines(RuleContext context, Reservation reservation) {
        return applyDueDeadlines(context, reservation, new PartialDecision());
    }

    private UpToDateReservation applyDueDeadlines(RuleContext context, Reservation before, PartialDecision partial) {
        List<LibraryEvent> events = new ArrayList<>();
        Optional<Reservation> autoCheckedIn = ProofRules.tryCheckInByGate(context, before, context.now())
                .or(() -> checkInAutomatically(context, before));
        Reservation current = autoCheckedIn.orElseGet(() -> deadlineExtensions.extendDeadlines(context, before));
        if (!current.equals(before)) {
            Cause changeCause = autoCheckedIn.isPresent() ? Cause.CHECKED_IN : Cause.DEADLINE_EXTENDED;
            events.add(LibraryEvent.Changed.updated(changeCause, before, current));
        }
        if (policy.nextDeadline(current).stream().allMatch(context.now()::isBefore)) {
            return new UpToDateReservation(current, events);
        }
        Cause cause = causeOfEnd(context, current);
        Reservation ended = cause == Cause.CHECK_IN_IMPOSSIBLE
                ? current.with(Status.CANCELLED)
                : current.applyDeadline(context.now());
        if (cause == Cause.STAYED_AWAY) {
            ended = Stays.markReleased(context, current, ended);
        }
        events.add(LibraryEvent.Changed.updated(cause, current, ended));
        if (NoShowRules.countsAsNoShow(context, current, cause)) {
            NoShowRules.recordNoShow(context, current, partial).ifPresent(events::add);
        }
        if (cause != Cause.COMPLETED) {
            events.addAll(OfferRules.offerFreedSeat(context, current, partial));
        }
        return new UpToDateReservation(ended, events);
    }

    /**
     * Automatically checks in a reservation that has started, if no check-in is required. This also applies if staff
     * removed the check-in requirement after the reservation was made.
     */
    private static Optional<Reservation> checkInAutomatically(RuleContext context, Reservation open) {
        boolean isStarted = open.status() == Status.CONFIRMED
                && !open.isPending()
                && !context.now().isBefore(open.slot().start());
        return isStarted && (open.details().noCheckIn() || context.rules(open).isEnabled(BookingRule.NO_CHECK_IN))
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
        return deadlineExtensions.lackedFullCheckInWindow(context, due) ? Cause.CHECK_IN_IMPOSSIBLE : Cause.NO_SHOW;
    }
}
