package dlsms.core.rules.eligibility;

import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.context.BookingAttempt;
import dlsms.core.rules.context.BookingPath;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.context.SeatRequest;
import java.util.Optional;

/** The checks of a request that don't depend on booking rules: its time, the seat, and the system's capacity. */
public final class AvailabilityChecks {

    private AvailabilityChecks() {}

    static Optional<Outcome.Rejected> checkTime(BookingAttempt attempt) {
        Policy policy = attempt.context().state().policy();
        return attempt.path() == BookingPath.EXTEND
                ? policy.checkLength(attempt.slot(), attempt.calendar(), attempt.now())
                : attempt.context().checkSlot(attempt.seat(), attempt.slot());
    }

    /** Refuses a seat that is closed, lent, reserved, held for another user, or in a turnover. */
    static Optional<Outcome.Rejected> checkSeat(BookingAttempt attempt) {
        // An extension meets the next user's turnover before their reservation.
        return checkSeatOpen(attempt.seat(), attempt.addedSlot())
                .or(() -> attempt.path() == BookingPath.EXTEND
                        ? TurnoverChecks.check(attempt).or(() -> checkNotTaken(attempt))
                        : checkNotTaken(attempt).or(() -> TurnoverChecks.check(attempt)));
    }

    private static Optional<Outcome.Rejected> checkNotTaken(BookingAttempt attempt) {
        RuleContext context = attempt.context();
        Seat seat = attempt.seat();
        Slot slot = attempt.addedSlot();
        return findFirstConflict(context, seat, attempt.request(), slot)
                .or(() -> findEarlyOccupancy(context.state(), seat, slot, attempt.user()))
                .map(Refusal.SEAT_TAKEN::rejected)
                .or(() -> checkNotHeld(context, attempt.user(), seat, slot));
    }

    /** Returns the period in which another user's early check-in occupies the seat, if it overlaps the slot. */
    public static Optional<Slot> findEarlyOccupancy(LibraryState state, Seat seat, Slot slot, UserId user) {
        for (Reservation earlyCheckIn : state.earlyCheckInsOf(seat.id())) {
            Slot earlyUse = earlyCheckIn.earlyCheckInPeriod().orElseThrow();
            if (earlyUse.overlaps(slot) && !earlyCheckIn.user().equals(user)) {
                return Optional.of(earlyUse.union(earlyCheckIn.slot()));
            }
        }
        return Optional.empty();
    }

    /** Refuses a seat that is closed or lent. */
    public static Optional<Outcome.Rejected> checkSeatOpen(Seat seat, Slot slot) {
        if (seat.isClosed(slot)) {
            if (seat.isClosedIndefinitelyBefore(slot.end())) {
                return Optional.of(Refusal.SEAT_IN_MAINTENANCE.rejected());
            }
            Optional<Slot> lentPeriod = seat.lentPeriodIn(slot);
            Slot closedPeriod = lentPeriod.orElseGet(() -> seat.closureIn(slot).orElseThrow());
            Refusal refusal = lentPeriod.isPresent() ? Refusal.SEAT_LENT : Refusal.SEAT_CLOSED_THEN;
            return Optional.of(refusal.rejected(closedPeriod).retryableFrom(closedPeriod.end()));
        }
        return Optional.empty();
    }

    /** Refuses a seat that is held for another user. */
    public static Optional<Outcome.Rejected> checkNotHeld(RuleContext context, UserId user, Seat seat, Slot slot) {
        return context.actor().isStaff() || context.state().offersOf(seat.id()).isEmpty()
                ? Optional.empty()
                : context.state()
                        .heldOffers(seat.id(), slot)
                        .filter(entry -> !entry.user().equals(user))
                        .flatMap(entry -> entry.offer().stream())
                        .min((one, other) ->
                                one.slot().start().compareTo(other.slot().start()))
                        .map(offer -> Refusal.OFFERED.rejected(offer.slot()).retryableFrom(offer.until()));
    }

    /** Returns the slot of the earliest conflicting reservation, including reservations made by the same command. */
    private static Optional<Slot> findFirstConflict(RuleContext context, Seat seat, SeatRequest request, Slot slot) {
        Optional<Reservation> conflict = context.state().findOverlapping(seat.id(), slot);
        if (conflict.isPresent() && request.replaces(conflict.get())) {
            var remainingSlot = new Slot(conflict.get().slot().end(), slot.end());
            conflict = remainingSlot.start().isBefore(remainingSlot.end())
                    ? context.state().findOverlapping(seat.id(), remainingSlot)
                    : Optional.empty();
        }
        Optional<Slot> earliestConflict = conflict.map(Reservation::slot);
        for (Reservation uncommitted : request.uncommittedReservations()) {
            boolean isEarlier = earliestConflict.isEmpty()
                    || uncommitted
                            .slot()
                            .start()
                            .isBefore(earliestConflict.get().start());
            if (isEarlier
                    && uncommitted.seat().equals(seat.id())
                    && uncommitted.slot().overlaps(slot)) {
                earliestConflict = Optional.of(uncommitted.slot());
            }
        }
        return earliestConflict;
    }

    static Optional<Outcome.Rejected> checkDataLimits(BookingAttempt attempt) {
        LibraryState state = attempt.context().state();
        Policy policy = state.policy();
        int uncommitted = attempt.request().uncommittedReservations().size();
        if (state.liveReservationCount() >= policy.liveReservationsMax() - uncommitted) {
            return Optional.of(Refusal.limitReached("liveReservationsMax", policy.liveReservationsMax()));
        }
        // Reservation numbers are never reused, so they can run out.
        if (state.lastIds().reservation() >= Integer.MAX_VALUE - uncommitted) {
            return Optional.of(Refusal.limitReached("reservationNumbersMax", Integer.MAX_VALUE));
        }
        return Optional.empty();
    }
}
