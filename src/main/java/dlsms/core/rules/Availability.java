package dlsms.core.rules;

import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.util.Optional;

/** The checks of a request that don't depend on booking rules: its time, the seat, and the system's capacity. */
final class Availability {

    private Availability() {}

    static Optional<Outcome.Rejected> invalidTime(RuledRequest asked) {
        Policy policy = asked.context().state().policy();
        return asked.path() == BookingPath.EXTEND
                ? policy.refusesLength(asked.slot(), asked.calendar(), asked.now())
                : asked.context().refuses(policy, asked.seat(), asked.slot());
    }

    /** Refuses a seat that is closed, lent, reserved, or held for another user. */
    static Optional<Outcome.Rejected> seatRefused(RuledRequest asked) {
        RuleContext context = asked.context();
        Seat seat = asked.seat();
        SeatRequest request = asked.request();
        Slot slot = asked.added();
        return closed(seat, slot)
                .or(() -> firstTaken(context, seat, request, slot).map(Refusal.SEAT_TAKEN::rejected))
                .or(() -> usedEarly(context.state(), seat, slot, request.user()).map(Refusal.SEAT_TAKEN::rejected))
                .or(() -> OfferRules.refused(context, request.user(), seat, slot));
    }

    /** Returns the time of another user's stay that occupies the seat during the slot after an early check-in. */
    static Optional<Slot> usedEarly(SeatState state, Seat seat, Slot slot, UserId user) {
        for (Reservation early : state.checkedInEarly(seat.id())) {
            Slot used = early.earlyUse().orElseThrow();
            if (used.overlaps(slot) && !early.user().equals(user)) {
                return Optional.of(used.around(early.slot()));
            }
        }
        return Optional.empty();
    }

    /** Refuses a seat that is closed or lent. */
    static Optional<Outcome.Rejected> closed(Seat seat, Slot slot) {
        if (seat.maintenance()) {
            return Optional.of(Refusal.SEAT_IN_MAINTENANCE.rejected());
        }
        if (seat.isClosed(slot)) {
            Optional<Slot> lent = seat.lentIn(slot);
            Slot closed = lent.orElseGet(() -> seat.closureIn(slot).orElseThrow());
            Refusal why = lent.isPresent() ? Refusal.SEAT_LENT : Refusal.SEAT_CLOSED_THEN;
            return Optional.of(why.rejected(closed).from(closed.end()));
        }
        return Optional.empty();
    }

    /** Returns the slot of the earliest conflicting reservation, including reservations made by the same command. */
    private static Optional<Slot> firstTaken(RuleContext context, Seat seat, SeatRequest request, Slot slot) {
        Optional<Reservation> found = context.state().overlapping(seat.id(), slot);
        if (found.isPresent() && request.replaces(found.get())) {
            var after = new Slot(found.get().slot().end(), slot.end());
            found = after.start().isBefore(after.end())
                    ? context.state().overlapping(seat.id(), after)
                    : Optional.empty();
        }
        Optional<Slot> first = found.map(Reservation::slot);
        for (Reservation made : request.made()) {
            boolean isEarlier =
                    first.isEmpty() || made.slot().start().isBefore(first.get().start());
            if (isEarlier && made.seat().equals(seat.id()) && made.slot().overlaps(slot)) {
                first = Optional.of(made.slot());
            }
        }
        return first;
    }

    static Optional<Outcome.Rejected> full(RuledRequest asked) {
        SeatState state = asked.context().state();
        Policy policy = state.policy();
        int made = asked.request().made().size();
        if (state.liveReservations() >= policy.liveReservationsMax() - made) {
            return Optional.of(Refusal.limitReached("liveReservationsMax", policy.liveReservationsMax()));
        }
        // Reservation numbers are never reused, so they can run out.
        if (state.lastIds().reservation() >= Integer.MAX_VALUE - made) {
            return Optional.of(Refusal.limitReached("reservationNumbersMax", Integer.MAX_VALUE));
        }
        return Optional.empty();
    }
}
