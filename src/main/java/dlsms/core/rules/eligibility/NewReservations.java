package dlsms.core.rules.eligibility;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.context.SeatRequest;
import java.util.Optional;

/** Builds the reservation that a request would create. */
public final class NewReservations {

    private NewReservations() {}

    /** Builds the reservation for a request, without checking it. */
    public static Reservation build(RuleContext context, SeatId id, SeatRequest request) {
        boolean needsNoCheckIn = context.state().rules().isSet(BookingRule.NO_CHECK_IN)
                && context.state()
                        .seat(id)
                        .filter(seat -> context.forSlot(request.slot())
                                .rules(seat, request.user())
                                .isEnabled(BookingRule.NO_CHECK_IN))
                        .isPresent();
        return new Reservation(
                new ReservationId(context.state().lastIds().reservation()
                        + 1
                        + request.uncommittedReservations().size()),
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
                needsNoCheckIn ? ReservationDetails.DEFAULT.withNoCheckIn(true) : ReservationDetails.DEFAULT);
    }
}
