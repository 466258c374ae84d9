package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Seat;
import dlsms.core.seat.state.LiveReservation;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A request for a seat with what its checks need, which is looked up once for all of them. Every node runs these
 * checks for every reservation, so their usual path uses loops instead of streams.
 *
 * @param rules those that bind who asks
 * @param others {@link SeatRequest#others}
 */
record RuledRequest(
        RuleContext context,
        Seat seat,
        SeatRequest request,
        BookingRules rules,
        Calendar calendar,
        List<LiveReservation> others) {

    private interface Check {
        Optional<Outcome.Rejected> refused(RuledRequest asked);
    }

    private static final Check[] OF_LOCAL_DAYS = {
        LocalDayRules::closed, LocalDayRules::tooEarlyToAsk, LocalDayRules::tooMuchOfADay, PeriodRules::refused
    };

    /** The first refusal is the answer, so all nodes must keep this order. */
    private static final Check[] ALL = {
        asked -> UserRules.refused(asked.context, asked.user()),
        asked -> BookingRuleChecks.wrongGroup(asked.rules),
        asked -> DeadlineRules.tooLateToAsk(asked.rules, asked.request, asked.now()),
        SlotRules::refused,
        BookingRuleChecks::wrongTime,
        asked -> DeadlineRules.tooEarlyToAsk(asked.rules, asked.slot().start(), asked.now()),
        asked -> BookingRuleChecks.hasSeatThen(asked, asked.slot()),
        BookingRuleChecks::tooMany,
        RuledRequest::refusedByLocalDays
    };

    static RuledRequest of(RuleContext context, Seat seat, SeatRequest request) {
        BookingRules rules = context.binding(seat, request.user());
        return new RuledRequest(context, seat, request, rules, context.calendar(seat), request.others(context, rules));
    }

    /** The request of somebody who has no other reservation. */
    static RuledRequest alone(RuleContext context, Seat seat, SeatRequest request) {
        BookingRules rules = context.binding(seat, request.user());
        return new RuledRequest(context, seat, request, rules, context.calendar(seat), List.of());
    }

    /** Why the library's own rules don't let the user have the seat then. Staff are not bound. */
    Optional<Outcome.Rejected> refused() {
        return first(ALL);
    }

    /** The same, by opening hours and the limits of days, weeks, months and terms only. */
    Optional<Outcome.Rejected> refusedByLocalDays() {
        return first(OF_LOCAL_DAYS);
    }

    private Optional<Outcome.Rejected> first(Check[] checks) {
        if (context.actor().staff()) {
            return Optional.empty();
        }
        for (Check check : checks) {
            Optional<Outcome.Rejected> refused = check.refused(this);
            if (refused.isPresent()) {
                return refused;
            }
        }
        return Optional.empty();
    }

    /** The other reservations that count towards a limit at the seat. */
    List<LiveReservation> countedWith(BookingRule limit) {
        return context.countedWith(limit, seat, user(), others);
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
