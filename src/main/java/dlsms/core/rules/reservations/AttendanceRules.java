package dlsms.core.rules.reservations;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.BookingPath;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.context.SeatRequest;
import dlsms.core.rules.context.Stays;
import dlsms.core.rules.eligibility.LocalDayRules;
import dlsms.core.rules.presence.BreakDeadlines;
import dlsms.core.rules.presence.CarriedCheckIns;
import dlsms.core.rules.presence.PartyPresence;
import dlsms.core.rules.presence.ProofRules;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Rules for sitting down without a reservation, taking a break and checking out. */
public final class AttendanceRules {

    private final ReservationRules reservationRules;

    public AttendanceRules(ReservationRules reservationRules) {
        this.reservationRules = reservationRules;
    }

    /** Reserves a seat and checks in atomically. */
    public Decision sitDown(RuleContext context, LibraryCommand.SitDown command) {
        var slot = new Slot(context.now(), command.end());
        var request = new SeatRequest(BookingPath.SIT_DOWN, command.user(), slot);
        Decision reserveDecision = reservationRules.reserve(
                context, new LibraryCommand.Reserve(command.user(), command.seat(), slot), request);
        if (!(reserveDecision.outcome() instanceof Outcome.Reserved(Reservation reservation))) {
            return reserveDecision;
        }
        Optional<Proof> proof = ProofRules.strongestProof(context, reservation, command.proof());
        Reservation checkedIn = reservation
                .with(reservation
                        .details()
                        .withUncounted(context.rules(reservation).isEnabled(BookingRule.SITTING_DOWN_IS_FREE)))
                .checkedInAt(context.now(), proof);
        return ProofRules.check(context, reservation, proof)
                .map(Decision::of)
                .orElseGet(() -> new Decision(
                        new Outcome.Reserved(checkedIn),
                        ReservationRules.creationEvents(context, Cause.SAT_DOWN, List.of(checkedIn))));
    }

    public Decision startBreak(RuleContext context, LibraryCommand.StepAway command) {
        var statusCheck = new ReservationRules.StatusCheck(Refusal.CANNOT_LEAVE, status -> status != Status.CHECKED_IN);
        return reservationRules.checkAndChange(
                context, command.reservation(), statusCheck, found -> startBreak(context, found));
    }

    private static Decision startBreak(RuleContext context, Reservation reservation) {
        if (reservation.isAway()) {
            return Decision.of(new Outcome.Changed(reservation)); // a repeated request doesn't prolong the break
        }
        if (PartyPresence.staysInUse(context, reservation, reservation.user())) {
            return new Decision(
                    new Outcome.Changed(reservation),
                    PartyPresence.updatePresence(reservation, reservation.user(), false).stream()
                            .toList());
        }
        return LocalDayRules.breakLength(context, reservation, context.now())
                .map(breakLength -> {
                    Instant returnBy = BreakDeadlines.returnBy(
                            context, reservation, context.now().plus(breakLength));
                    Reservation awayReservation = PartyPresence.withPresence(
                                    CarriedCheckIns.afterOwnBreak(context, reservation), reservation.user(), false)
                            .withGuestLeftLast(false)
                            .withCheckInDeadline(Optional.of(returnBy));
                    return Decision.of(
                            new Outcome.Changed(awayReservation),
                            LibraryEvent.Changed.updated(Cause.WENT_AWAY, reservation, awayReservation));
                })
                .orElseGet(() -> Decision.of(Refusal.NO_BREAKS
                        .rejected()
                        .retryableFrom(LocalDayRules.nextMealtimeStart(context, reservation))));
    }

    /** Checks out, which frees the remaining time. */
    public Decision checkOut(RuleContext context, LibraryCommand.End command) {
        var statusCheck = new ReservationRules.StatusCheck(Refusal.CANNOT_END, status -> status != Status.CHECKED_IN);
        return reservationRules.checkAndChange(context, command.reservation(), statusCheck, found -> {
            Reservation endedReservation = Stays.markRelinquished(context, found, found.endedAt(context.now()));
            return Decision.of(
                    new Outcome.Changed(endedReservation),
                    LibraryEvent.Changed.updated(Cause.ENDED, found, endedReservation));
        });
    }
}
