package dlsms.core.rules;

import dlsms.core.seat.Cause;
import dlsms.core.seat.Guest;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Party;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Undoes a cancellation or a check-out. The user gets back what they had and no more, including the old check-in
 * deadline. The seat and the limits are checked again, because other reservations may have been made since.
 */
final class UndoRules {

    private final Policy policy;
    private final ReservationRules reservations;

    UndoRules(Policy policy, ReservationRules reservations) {
        this.policy = policy;
        this.reservations = reservations;
    }

    Decision undo(RuleContext context, SeatCommand.Undo command) {
        var wrong = new ReservationRules.WrongStatus(Refusal.CANNOT_UNDO, status -> false);
        return reservations.change(context, command.reservation(), wrong, old -> {
            Optional<Instant> end = old.details().stay().resumableUntil().filter(context.now()::isBefore);
            return end.isPresent() && canFollow(context, old)
                    ? resume(context, old, context.rest(old.until(end.get()).slot()), command.proof())
                    : Decision.of(Refusal.CANNOT_UNDO.rejected());
        });
    }

    /**
     * Returns whether a new reservation can follow the old one. A completed reservation must still be in memory, from
     * which it is removed early on a 25-hour day. It also must not end in the future, which can happen after the time
     * was set back.
     */
    static boolean canFollow(RuleContext context, Reservation old) {
        return !old.status().blocks()
                || context.state().reservation(old.id()).isPresent()
                        && !old.slot().end().isAfter(context.now());
    }

    private Decision resume(RuleContext context, Reservation old, Slot rest, Optional<Proof> shown) {
        var request = SeatRequest.insteadOf(BookingPath.UNDO, old, rest);
        Reservation made = Stays.continuing(context, old, ReservationRules.reservation(context, old.seat(), request));
        made = made.with(made.details().with(withoutErasedGuests(context, old.party())));
        if (context.has(Behaviour.CONTINUATION_CHECKS) && old.checkedIn().isEmpty()) {
            made = PartyRules.recounted(context, made);
        }
        Optional<Proof> proof = ProofRules.proof(context, made, shown);
        Reservation resumed = old.checkedIn().isPresent()
                ? PartyPresence.with(
                        context, made.checkedInAt(context.now(), proof.or(old.details()::proof)), old.user(), true)
                : made.withCheckInDeadline(policy.releasedAt(old.confirmed()));
        if (!policy.dueAt(resumed).orElseThrow().isAfter(context.now())) {
            return Decision.of(Refusal.CANNOT_UNDO.rejected());
        }
        return ReservationRules.refused(
                        context, old.seat(), request.with(resumed.party().wish()))
                .or(() -> old.checkedIn().flatMap(any -> ProofRules.refused(context, resumed, proof)))
                .map(Decision::of)
                .orElseGet(() -> resumed(context, old, resumed));
    }

    /** Returns the party without erased guests. Erasure itself removes a guest only from open reservations. */
    private static Party withoutErasedGuests(RuleContext context, Party party) {
        Party remaining = party;
        for (Guest guest : party.guests()) {
            if (context.state().accounts().orErased(guest.user()).isErased()) {
                remaining = remaining.without(guest.user());
            }
        }
        return remaining;
    }

    private static Decision resumed(RuleContext context, Reservation old, Reservation resumed) {
        List<SeatEvent> events = new ArrayList<>();
        events.add(SeatEvent.Changed.updated(Cause.UNDONE, old, Stays.undone(context, old)));
        events.addAll(ReservationRules.added(context, Cause.UNDONE, List.of(resumed), new DoneSoFar()));
        NoShowRules.cancellationUndone(context, old).ifPresent(events::add);
        return new Decision(new Outcome.Changed(resumed), List.copyOf(events));
    }
}
