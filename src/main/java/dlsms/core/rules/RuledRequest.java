package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.state.LiveReservation;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * A request for a seat together with the data that its checks share. Every node runs these checks for every
 * reservation, so the common case uses loops instead of streams.
 *
 * @param rules the rules that bind the actor
 * @param others see {@link SeatRequest#others}
 */
record RuledRequest(
        RuleContext context,
        Seat seat,
        SeatRequest request,
        BookingRules rules,
        Calendar calendar,
        List<LiveReservation> others) {

    static RuledRequest of(RuleContext asked, Seat seat, SeatRequest request) {
        RuleContext context = asked.about(request.slot());
        BookingRules rules = context.binding(seat, request.user());
        return new RuledRequest(context, seat, request, rules, context.calendar(seat), request.others(context, rules));
    }

    /** Returns the user's other reservations that count towards a limit at the seat. */
    List<LiveReservation> countedWith(BookingRule limit) {
        return context.countedWith(limit, seat, user(), others);
    }

    /** Returns a copy in which some of the user's other reservations don't count. */
    RuledRequest without(Set<ReservationId> ignored) {
        List<LiveReservation> rest = others.stream()
                .filter(each -> !ignored.contains(each.reservation().id()))
                .toList();
        return new RuledRequest(context, seat, request, rules, calendar, rest);
    }

    BookingPath path() {
        return request.path();
    }

    /** Returns the reservation that the request changes or replaces. */
    Reservation old() {
        return request.instead().orElseThrow();
    }

    /** Returns the time that the request adds: only the new part for an extension, otherwise the whole slot. */
    Slot added() {
        return path() == BookingPath.EXTEND ? new Slot(old().slot().end(), slot().end()) : slot();
    }

    UserId user() {
        return request.user();
    }

    Slot slot() {
        return request.slot();
    }

    Instant now() {
        return context.now();
    }
}
