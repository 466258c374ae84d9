package dlsms.core.rules;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Party;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatRequirements;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a waiting user could take a seat within their limits. The user's other offers count as reservations.
 * Below level 3 limits are ignored.
 */
final class OfferChecks {

    /**
     * For a waitlist entry without an end time, the minimum number of minutes that the user must be able to reserve. If
     * the rules set a longer minimum length, that length applies instead.
     */
    private static final int USABLE_MINUTES_MIN = 5;

    private OfferChecks() {}

    /**
     * Returns whether the user could reserve the seat, or else move an existing reservation to it. A user who would
     * have to move gets only one offer for the same time.
     *
     * @param freeSlot the time that would be offered
     */
    static boolean canAcceptOffer(
            RuleContext baseContext, Seat seat, WaitlistEntry entry, Slot freeSlot, PartialDecision partial) {
        if (!baseContext.has(Behaviour.OFFERS_RESPECT_LIMITS)) {
            return true;
        }
        RuleContext context = baseContext.asUser(entry.user());
        Slot requiredSlot = requiredSlot(context, seat, entry, freeSlot);
        if (!SeatChooser.mayOffer(context, seat, entry, requiredSlot)
                || AvailabilityChecks.findEarlyOccupancy(context.state(), seat, requiredSlot, entry.user())
                        .isPresent()) {
            return false;
        }
        List<Reservation> offeredReservations = otherOffersAsReservations(context, entry, partial);
        if (isWithinLimits(
                context,
                seat,
                new SeatRequest(BookingPath.OFFER, entry.user(), requiredSlot).withUncommitted(offeredReservations))) {
            return true;
        }
        if (context.has(Behaviour.UNIFIED_SEAT_RANKING) && !canBeTakenByMove(context.forSlot(freeSlot), seat, entry)) {
            return false;
        }
        return offeredReservations.stream().noneMatch(each -> each.slot().overlaps(requiredSlot))
                && ownReservationDuring(context, entry.user(), requiredSlot)
                        .filter(ownReservation -> isFreeForRemainder(context, seat, ownReservation, freeSlot))
                        .map(ownReservation -> SeatRequest.replacing(
                                BookingPath.OFFER,
                                ownReservation,
                                isUpcoming(context, ownReservation)
                                        ? requiredSlot.union(ownReservation.slot())
                                        : context.remainingSlot(ownReservation.slot())))
                        .filter(move -> isWithinLimits(context, seat, move.withUncommitted(offeredReservations)))
                        .filter(move -> !context.has(Behaviour.UNIFIED_SEAT_RANKING) || mayMove(context, seat, move))
                        .isPresent();
    }

    /**
     * Converts a request for an offered seat into a move of the user's existing reservation, if the user's limits don't
     * allow an additional reservation. The move never shortens the reservation. A reservation that has not started is
     * also extended to cover the requested time.
     */
    static Optional<LibraryCommand.Move> tryConvertToMove(RuleContext context, LibraryCommand.Reserve command) {
        if (!context.has(Behaviour.OFFERS_RESPECT_LIMITS)
                || context.state().offersOf(command.seat()).isEmpty()) {
            return Optional.empty();
        }
        Slot slot = command.slot();
        boolean isOffered = context.state().offersOf(command.seat()).stream()
                .anyMatch(entry -> entry.user().equals(command.user())
                        && entry.offer().orElseThrow().slot().overlaps(slot));
        var request = new SeatRequest(BookingPath.OFFER, command.user(), slot);
        Seat seat = context.state().seat(command.seat()).orElseThrow();
        if (!isOffered || !command.party().isAlone()) {
            return Optional.empty();
        }
        Optional<Reservation> existingReservation = ownReservationDuring(context, command.user(), slot);
        if (existingReservation.isEmpty()
                || context.checkSlot(context.state().policy(), seat, slot).isPresent()
                || isWithinLimits(context, seat, request)) {
            return Optional.empty();
        }
        Reservation ownReservation = existingReservation.get();
        Optional<Slot> widenedSlot =
                isUpcoming(context, ownReservation) ? Optional.of(slot.union(ownReservation.slot())) : Optional.empty();
        return Optional.of(new LibraryCommand.Move(ownReservation.id(), seat.id(), Optional.empty(), widenedSlot));
    }

    /**
     * Returns whether the rules allow moving the user's reservation to the offered seat. This needs a separate check,
     * because the moved reservation's period may differ from the waitlist entry's.
     */
    private static boolean mayMove(RuleContext context, Seat seat, SeatRequest offer) {
        Reservation ownReservation = offer.replaced().orElseThrow();
        boolean changesTime =
                isUpcoming(context, ownReservation) && !offer.slot().equals(ownReservation.slot());
        return isWithinLimits(
                        context,
                        seat,
                        SeatRequest.replacing(
                                changesTime ? BookingPath.RESCHEDULE : BookingPath.MOVE, ownReservation, offer.slot()))
                && PartyChecks.check(context, seat, offer, offer.party()).isEmpty()
                && (!changesTime
                        || DeadlineRules.checkCancelDeadline(context, ownReservation)
                                .isEmpty())
                && (ownReservation.status() != Reservation.Status.CHECKED_IN || !wouldBePending(context, seat, offer));
    }

    /**
     * Returns whether the moved reservation would need confirmations or approval. A checked-in stay must not become
     * pending.
     */
    private static boolean wouldBePending(RuleContext context, Seat seat, SeatRequest offer) {
        Reservation target = NewReservations.build(context, seat.id(), offer);
        Party party = offer.replaced().orElseThrow().party();
        return Parties.applyRulesOfNewSeat(context, target.with(target.details().with(party)), false)
                .party()
                .deadline()
                .isPresent();
    }

    private static boolean isWithinLimits(RuleContext context, Seat seat, SeatRequest request) {
        return Eligibility.checkRules(context, seat, request).isEmpty();
    }

    /** Returns the period that the user must be able to reserve for an offer of {@code freeSlot} to be useful. */
    static Slot requiredSlot(RuleContext context, Seat seat, WaitlistEntry entry, Slot freeSlot) {
        if (entry.requestedPeriod().isPresent()) {
            return freeSlot;
        }
        Instant start = entry.desired().filter(freeSlot.start()::isBefore).orElse(freeSlot.start());
        int minutes = context.forSlot(new Slot(start, start))
                .rules(seat, entry.user())
                .value(BookingRule.MINUTES_MIN)
                .orElse(0);
        return new Slot(start, start.plus(Duration.ofMinutes(Math.max(minutes, USABLE_MINUTES_MIN))));
    }

    /** Returns the reservations that the user would have after taking their other offers. */
    private static List<Reservation> otherOffersAsReservations(
            RuleContext context, WaitlistEntry entry, PartialDecision partial) {
        List<Reservation> reservations = new ArrayList<>();
        partial.offersTo(context.state(), entry.user())
                .filter(other -> !other.id().equals(entry.id()))
                .flatMap(other -> other.offer().stream())
                .filter(offer -> offer.slot().end().isAfter(context.now()))
                .forEach(offer -> reservations.add(NewReservations.build(
                        context,
                        offer.seat(),
                        new SeatRequest(BookingPath.OFFER, entry.user(), context.remainingSlot(offer.slot()))
                                .withUncommitted(reservations))));
        return reservations;
    }

    private static Optional<Reservation> ownReservationDuring(RuleContext context, UserId user, Slot slot) {
        return context.state().reservationsOf(user).stream()
                .filter(each -> each.status().isOpen()
                        && each.slot().overlaps(slot)
                        && each.slot().end().isAfter(context.now()))
                .findFirst();
    }

    /** Returns whether the reservation's time can still be changed. */
    private static boolean isUpcoming(RuleContext context, Reservation ownReservation) {
        return ownReservation.status() == Reservation.Status.CONFIRMED
                && ownReservation.slot().start().isAfter(context.now());
    }

    private static boolean isFreeForRemainder(
            RuleContext context, Seat seat, Reservation ownReservation, Slot freeSlot) {
        return context.remainingSlot(ownReservation.slot())
                .without(freeSlot)
                .allMatch(part -> !seat.isClosed(part)
                        && context.state().findOverlapping(seat.id(), part).isEmpty()
                        && (!context.has(Behaviour.DISPLACED_REQUESTS)
                                || AvailabilityChecks.checkNotHeld(context, ownReservation.user(), seat, part)
                                        .isEmpty()));
    }

    /**
     * Returns whether the user could take the seat through {@link #tryConvertToMove}. This requires that the seat's
     * rules enable offers and that the entry is for one person.
     */
    private static boolean canBeTakenByMove(RuleContext context, Seat seat, WaitlistEntry entry) {
        BookingRules rules = context.rules(seat, entry.user());
        boolean makesOffers = rules.isEnabled(BookingRule.HOLD_MINUTES) || rules.has(BookingRule.OFFER_MINUTES);
        return makesOffers && entry.requirements().map(SeatRequirements::people).orElse(1) == 1;
    }
}
