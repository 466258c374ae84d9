package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.state.LiveReservation;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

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

    /** More days than a valid slot can touch. */
    private static final int DAYS_MAX = 4;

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

    /** Returns the request for each opening day that it touches, with that day's rules and its part of the slot. */
    List<RuledRequest> days() {
        if (!context.state().rules().hasDays() || !context.has(Behaviour.RULES_OF_EACH_DAY)) {
            return List.of(this);
        }
        List<RuledRequest> days = new ArrayList<>();
        LocalDate day = calendar.openingDay(slot().start());
        for (Instant from = slot().start(); from.isBefore(slot().end()) && days.size() < DAYS_MAX; ) {
            day = day.plusDays(1);
            Slot part = slot().within(new Slot(from, calendar.beginOfOpeningDay(day)));
            if (part.end().isAfter(from)) {
                days.add(part.equals(slot()) ? this : of(context, seat, request.in(part)));
                from = part.end();
            }
        }
        return days.isEmpty() ? List.of(this) : days;
    }

    /** Returns the first refusal of a check that applies to each of the {@link #days}. */
    Optional<Outcome.Rejected> onEachDay(Function<RuledRequest, Optional<Outcome.Rejected>> check) {
        for (RuledRequest day : days()) {
            Optional<Outcome.Rejected> refused = check.apply(day);
            if (refused.isPresent()) {
                return refused;
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the request as the rules for slots and lengths see it: with the period that the user asked for (see
     * {@link SeatRequest#requested}), and with the rules of the day on which its stay began.
     */
    RuledRequest asRequested() {
        if (request.requested().isPresent()) {
            return of(context, seat, request.in(request.requested().get()));
        }
        if (request.startedStay(context).isEmpty() || !context.has(Behaviour.RULES_OF_EACH_DAY)) {
            return this;
        }
        RuleContext first = context.about(old().staySlot());
        return new RuledRequest(first, seat, request, first.binding(seat, user()), calendar, others);
    }

    /** Returns whether the daily, weekly, monthly and term quotas ignore the request. */
    boolean isUncounted() {
        return Exemptions.covers(context, seat, request, rules);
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
