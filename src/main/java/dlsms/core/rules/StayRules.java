package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.Slot;
import java.util.List;
import java.util.Optional;

/** Rules for sitting down without a reservation, taking a break and checking out. */
final class StayRules {

    private final ReservationRules reservations;

    StayRules(ReservationRules reservations) {
        this.reservations = reservations;
    }

    /** Reserves a seat and checks in atomically. */
    Decision sitDown(RuleContext context, SeatCommand.SitDown command) {
        var slot = new Slot(context.now(), command.end());
        var request = new SeatRequest(BookingPath.SIT_DOWN, command.user(), slot);
        Decision reserved =
                reservations.reserve(context, new SeatCommand.Reserve(command.user(), command.seat(), slot), request);
        if (!(reserved.outcome() instanceof Outcome.Reserved(Reservation reservation))) {
            return reserved;
        }
        Optional<Proof> proof = ProofRules.proof(context, reservation, command.proof());
        Reservation there = reservation
                .with(reservation
                        .details()
                        .withUncounted(context.rules(reservation).isOn(BookingRule.SITTING_DOWN_IS_FREE)))
                .checkedInAt(context.now(), proof);
        return ProofRules.refused(context, reservation, proof)
                .map(Decision::of)
                .orElseGet(() -> new Decision(
                        new Outcome.Reserved(there),
                        ReservationRules.added(context, Cause.SAT_DOWN, List.of(there), new DoneSoFar())));
    }

    Decision stepAway(RuleContext context, SeatCommand.StepAway command) {
        var wrong = new ReservationRules.WrongStatus(Refusal.CANNOT_LEAVE, status -> status != Status.CHECKED_IN);
        return reservations.change(context, command.reservation(), wrong, found -> stepAway(context, found));
    }

    private static Decision stepAway(RuleContext context, Reservation reservation) {
        if (reservation.isAway()) {
            return Decision.of(new Outcome.Changed(reservation)); // a repeated request doesn't prolong the break
        }
        if (PartyPresence.staysInUse(context, reservation, reservation.user())) {
            return new Decision(
                    new Outcome.Changed(reservation),
                    PartyPresence.change(context, reservation, reservation.user(), false).stream()
                            .toList());
        }
        return LocalDayRules.awayTime(context, reservation, context.now())
                .map(time -> {
                    Reservation away = PartyPresence.with(context, reservation, reservation.user(), false)
                            .withGuestLeftLast(false)
                            .withCheckInDeadline(Optional.of(context.now().plus(time)));
                    return Decision.of(
                            new Outcome.Changed(away), SeatEvent.Changed.updated(Cause.WENT_AWAY, reservation, away));
                })
                .orElseGet(() ->
                        Decision.of(Refusal.NO_BREAKS.rejected().from(LocalDayRules.mealBegins(context, reservation))));
    }

    /** Checks out, which frees the remaining time. */
    Decision end(RuleContext context, SeatCommand.End command) {
        var wrong = new ReservationRules.WrongStatus(Refusal.CANNOT_END, status -> status != Status.CHECKED_IN);
        return reservations.change(context, command.reservation(), wrong, found -> {
            Reservation ended = Stays.givenBack(context, found, found.endedAt(context.now()));
            return ReservationRules.freeing(
                    context, new Outcome.Changed(ended), SeatEvent.Changed.updated(Cause.ENDED, found, ended), found);
        });
    }
}
