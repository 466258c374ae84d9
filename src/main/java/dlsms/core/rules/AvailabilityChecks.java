package dlsms.core.rules;

import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.util.Optional;

/** The checks of a request that don't depend on booking rules: its time, the seat, and the system's capacity. */
final class AvailabilityChecks {

    private AvailabilityChecks() {}

    static Optional<Outcome.Rejected> checkTime(BookingAttempt attempt) {
        Policy policy = attempt.context().state().policy();
        return attempt.path() == BookingPath.EXTEND
                ? policy.checkLength(attempt.slot(), attempt.calendar(), attempt.now())
                : attempt.context().checkSlot(policy, attempt.seat(), attempt.slot());
    }

    /** Refuses a seat that is closed, lent, reserved, or held for another user. */
    static Optional<Outcome.Rejected> checkSeat(BookingAttempt attempt) {
        RuleContext context = attempt.context();
        Seat seat = attempt.seat();
        SeatRequest request = attempt.request();
        Slot slot = attempt.addedSlot();
        return checkSeatOpen(seat, slot)
                .or(() -> firstConflict(context, seat, request, slot).map(Refusal.SEAT_TAKEN::rejected))
                .or(() -> earlyOccupancy(context.state(), seat, slot, request.user())
                        .map(Refusal.SEAT_TAKEN::rejected))
                .or(() -> OfferRules.checkNotHeld(context, request.user(), seat, slot));
    }

    /** Returns the period in which another user's early check-in occupies the seat, if it overlaps the slot. */
    static Optional<Slot> earlyOccupancy(LibraryState state, Seat seat, Slot slot, UserId user) {
        for (Reservation early : state.checkedInEarly(seat.id())) {
            Slot used = early.earlyUse().orElseThrow();
            if (used.overlaps(slot) && !early.user().equals(user)) {
                return Optional.of(used.union(early.slot()));
            }
        }
        return Optional.empty();
    }

    /** Refuses a seat that is closed or lent. */
    static Optional<Outcome.Rejected> checkSeatOpen(Seat seat, Slot slot) {
        if (seat.maintenance()) {
            return Optional.of(Refusal.SEAT_IN_MAINTENANCE.rejected());
        }
        if (seat.isClosed(slot)) {
            Optional<Slot> lent = seat.lentPeriodIn(slot);
            Slot closed = lent.orElseGet(() -> seat.closureIn(slot).orElseThrow());
            Refusal refusal = lent.isPresent() ? Refusal.SEAT_LENT : Refusal.SEAT_CLOSED_THEN;
            return Optional.of(refusal.rejected(closed).retryableFrom(closed.end()));
        }
        return Optional.empty();
    }

    /** Returns the slot of the earliest conflicting reservation, including reservations made by the same command. */
    private static Optional<Slot> firstConflict(RuleContext context, Seat seat, SeatRequest request, Slot slot) {
        Optional<Reservation> found = context.state().overlapping(seat.id(), slot);
        if (found.isPresent() && request.replaces(found.get())) {
            var after = new Slot(found.get().slot().end(), slot.end());
            found = after.start().isBefore(after.end())
                    ? context.state().overlapping(seat.id(), after)
                    : Optional.empty();
        }
        Optional<Slot> first = found.map(Reservation::slot);
        for (Reservation made : request.uncommitted()) {
            boolean isEarlier =
                    first.isEmpty() || made.slot().start().isBefore(first.get().start());
            if (isEarlier && made.seat().equals(seat.id()) && made.slot().overlaps(slot)) {
                first = Optional.of(made.slot());
            }
        }
        return first;
    }

    static Optional<Outcome.Rejected> checkCapacity(BookingAttempt attempt) {
        LibraryState state = attempt.context().state();
        Policy policy = state.policy();
        int made = attempt.request().uncommitted().size();
        if (state.liveReservationCount() >= policy.liveReservationsMax() - made) {
            return Optional.of(Refusal.limitReached("liveReservationsMax", policy.liveReservationsMax()));
        }
        // Reservation numbers are never reused, so they can run out.
        if (state.lastIds().reservation() >= Integer.MAX_VALUE - made) {
            return Optional.of(Refusal.limitReached("reservationNumbersMax", Integer.MAX_VALUE));
        }
        return Optional.empty();
    }
}
