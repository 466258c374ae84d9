package dlsms.core.rules.reservations;

import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Cause;
import dlsms.core.model.NextStep;
import dlsms.core.model.NextStep.Consequence;
import dlsms.core.model.NextStep.Kind;
import dlsms.core.model.Party;
import dlsms.core.model.Policy;
import dlsms.core.model.PresenceRequirement;
import dlsms.core.model.Reservation;
import dlsms.core.model.state.LibraryState;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.eligibility.BookingRuleChecks;
import dlsms.core.rules.penalties.NoShowRules;
import dlsms.core.rules.presence.CarriedBreaks;
import dlsms.core.rules.presence.CarriedCheckIns;
import dlsms.core.rules.presence.DeadlineExtensions;
import dlsms.core.rules.presence.ProofRules;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides what the holder of a reservation must do next. It asks the rules that {@link DueDeadlines} will apply, at the
 * times at which they will be applied, so the answer depends on the state but not on the clock.
 *
 * <p>A gate that checks somebody in, and a room that stays in use for the party's next reservation, are not predicted.
 * The step is then a check-in, which succeeds in both cases. Screens that are off may be back at any time, so the step
 * names the code and the penalty as if they were on.
 *
 * <p>The step is never stored, so users are told of a change only where its cause is known, such as other rules, a gate
 * or an outage.
 */
public final class NextSteps {

    private final LibraryState state;
    private final Policy policy;
    private final DeadlineExtensions extensions;

    private NextSteps(LibraryState state) {
        this.state = state;
        this.policy = state.policy();
        this.extensions = new DeadlineExtensions(policy);
    }

    /** @param reservation need not be in the state, as after a dry run */
    public static NextStep of(LibraryState state, Reservation reservation) {
        if (reservation.isAway()) {
            return new NextSteps(state).returnFromBreak(reservation);
        }
        return reservation.status() == Reservation.Status.CONFIRMED
                ? new NextSteps(state).beforeCheckIn(reservation)
                : NextStep.NOTHING;
    }

    private NextStep beforeCheckIn(Reservation stored) {
        RuleContext atStart = at(stored.usableFrom());
        Reservation reservation =
                CarriedBreaks.expected(atStart, stored).orElseGet(() -> extensions.extendDeadlines(atStart, stored));
        if (reservation.isAway()) {
            return returnFromBreak(reservation);
        }
        if (DueDeadlines.needsNoCheckIn(atStart, stored)) {
            return NextStep.AUTOMATIC;
        }
        if (reservation.isPending()) {
            return awaitOthers(reservation);
        }
        RuleContext atDeadline = at(policy.seatReleaseTime(reservation).orElseThrow());
        PresenceRequirement proof = PresenceRequirement.of(atStart.rules(reservation));
        return new NextStep(
                proof == PresenceRequirement.NONE && CarriedCheckIns.isExpected(atStart, reservation)
                        ? Kind.CARRIED_OVER
                        : Kind.CHECK_IN,
                Optional.of(BookingRuleChecks.earliestCheckIn(atStart, reservation)),
                Optional.of(notAfterEnd(atDeadline.now(), reservation)),
                consequence(atDeadline, reservation),
                proof);
    }

    private NextStep awaitOthers(Reservation room) {
        Party party = room.party();
        Instant deadline = party.deadline().orElseThrow();
        return NextStep.of(
                party.deadline().equals(party.confirmBy()) ? Kind.AWAIT_GUESTS : Kind.AWAIT_APPROVAL,
                Optional.of(notAfterEnd(policy.partyDeadline(room, deadline), room)),
                Consequence.CANCELLED);
    }

    private NextStep returnFromBreak(Reservation stored) {
        Optional<Reservation> next =
                CarriedBreaks.expectedAfter(at(stored.slot().end()), stored);
        if (next.isPresent()) {
            return returnFromBreak(next.get());
        }
        Reservation away = extensions.extendDeadlines(at(stored.usableFrom()), stored);
        RuleContext atDeadline = at(policy.seatReleaseTime(away).orElseThrow());
        return new NextStep(
                Kind.RETURN,
                Optional.empty(),
                Optional.of(atDeadline.now()),
                consequence(atDeadline, away),
                ProofRules.returnNeedsProof(atDeadline, away)
                        ? PresenceRequirement.of(atDeadline.rules(away))
                        : PresenceRequirement.NONE);
    }

    private Consequence consequence(RuleContext atDeadline, Reservation missed) {
        Cause cause = new DueDeadlines(policy, extensions).causeOfEnd(atDeadline, missed);
        return Consequence.of(
                atDeadline.now().isBefore(missed.slot().end()),
                atDeadline.rules(missed).has(BookingRule.NO_SHOWS_MAX)
                        && NoShowRules.mayCountAsNoShow(atDeadline, missed, cause));
    }

    private RuleContext at(Instant moment) {
        return new RuleContext(state, Actor.SYSTEM, moment);
    }

    private static Instant notAfterEnd(Instant moment, Reservation reservation) {
        return moment.isBefore(reservation.slot().end())
                ? moment
                : reservation.slot().end();
    }
}
