package dlsms.core.rules.eligibility;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.context.BookingPath;
import dlsms.core.rules.context.Interruptions;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.context.SeatRequest;
import dlsms.core.rules.context.Stays;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the reservation that a request would create, or that continues a stay at another seat. */
public final class NewReservations {

    private NewReservations() {}

    /** Builds the reservation for a request, without checking it. */
    public static Reservation build(RuleContext context, SeatId id, SeatRequest request) {
        return build(context, id, request, request.uncommittedReservations().size());
    }

    /** @param uncommittedCount the number of reservations that the same command has already made */
    public static Reservation build(RuleContext context, SeatId id, SeatRequest request, int uncommittedCount) {
        boolean needsNoCheckIn = context.state().rules().isSet(BookingRule.NO_CHECK_IN)
                && context.state()
                        .seat(id)
                        .filter(seat -> context.forSlot(request.slot())
                                .rules(seat, request.user())
                                .isEnabled(BookingRule.NO_CHECK_IN))
                        .isPresent();
        ReservationDetails details =
                needsNoCheckIn ? ReservationDetails.DEFAULT.withNoCheckIn(true) : ReservationDetails.DEFAULT;
        return new Reservation(
                new ReservationId(context.state().lastIds().reservation() + 1 + uncommittedCount),
                request.user(),
                id,
                request.slot(),
                Status.CONFIRMED,
                context.now(),
                Optional.empty(),
                context.state()
                        .seat(id)
                        .flatMap(seat -> BookingRuleChecks.checkInDeadline(
                                context.forSlot(request.slot()), seat, request.user(), request.slot())),
                withStaffInput(context, request, details)
                        .plusRequestedFeatures(requestedFeatures(context, id, request)));
    }

    /** Records that staff reserve for the user, and why. A move takes both from the reservation that it replaces. */
    private static ReservationDetails withStaffInput(
            RuleContext context, SeatRequest request, ReservationDetails details) {
        boolean startsStay = request.path() == BookingPath.RESERVE || request.path() == BookingPath.SIT_DOWN;
        if (!startsStay || !context.actor().isStaff() || !context.has(Behaviour.RESERVATION_PURPOSE)) {
            return details;
        }
        return details.withPurpose(context.actor().reason().strip())
                .withReservedByStaff(!context.actor().user().equals(request.user()));
    }

    /** Returns the features of the request, and those of the waitlist entries whose offers it accepts. */
    private static List<SeatFeature> requestedFeatures(RuleContext context, SeatId seat, SeatRequest request) {
        if (!context.has(Behaviour.REPLACEMENT_SEATS)) {
            return List.of();
        }
        List<String> ids = new ArrayList<>(request.features());
        for (WaitlistEntry entry : context.state().offersOf(seat)) {
            if (entry.user().equals(request.user())
                    && entry.offer().orElseThrow().slot().overlaps(request.slot())) {
                entry.requirements().ifPresent(wanted -> ids.addAll(wanted.features()));
            }
        }
        return ids.isEmpty() ? List.of() : SeatFeature.allOf(ids);
    }

    /** Returns the reservation at the new seat. It is checked in if the old one was. */
    public static Reservation continueAtNewSeat(RuleContext context, Reservation from, Reservation newReservation) {
        Reservation target = from.status() == Status.CHECKED_IN
                ? newReservation.checkedInAt(context.now())
                : newReservation.withCheckInDeadline(checkInDeadline(context, from, newReservation));
        Reservation continuation = Interruptions.afterMove(
                context,
                from,
                QuotaExemptions.carryOverExemption(context, from, Stays.asContinuation(context, from, target)));
        return isStillAway(context, from) ? carryOverBreak(from, continuation) : continuation;
    }

    private static boolean isStillAway(RuleContext context, Reservation from) {
        return from.isAway() && !context.actor().user().equals(from.user());
    }

    /** Carries a break, or a report that the seat is empty, over to the new seat. */
    private static Reservation carryOverBreak(Reservation from, Reservation target) {
        ReservationDetails details =
                from.details().emptyReport().map(target.details()::with).orElse(target.details());
        return target.withCheckInDeadline(from.checkInDeadline()).with(details);
    }

    /**
     * Returns the check-in deadline after a move. Users get no more time to check in than they had, and no more than
     * the new seat allows. A user who is moved by staff gets a new check-in window, unless a break has left them more.
     */
    private static Optional<Instant> checkInDeadline(
            RuleContext context, Reservation from, Reservation newReservation) {
        if (from.slot().start().isAfter(context.now())) {
            return newReservation.checkInDeadline();
        }
        return context.actor().isStaff()
                ? laterDeadline(context, from, newReservation)
                : Stream.of(from, newReservation)
                        .flatMap(each -> context.state().policy().seatReleaseTime(each).stream())
                        .min(Comparator.naturalOrder());
    }

    private static Optional<Instant> laterDeadline(RuleContext context, Reservation from, Reservation newReservation) {
        if (!context.has(Behaviour.FAIR_DEADLINES)) {
            return newReservation.checkInDeadline();
        }
        Optional<Instant> usual = context.state().policy().seatReleaseTime(newReservation);
        return from.checkInDeadline()
                .filter(old -> usual.filter(old::isAfter).isPresent())
                .or(newReservation::checkInDeadline);
    }
}
