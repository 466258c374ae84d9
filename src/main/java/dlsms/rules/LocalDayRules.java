package dlsms.rules;

import dlsms.hours.Calendar;
import dlsms.seat.BookingRule;
import dlsms.seat.BookingRules;
import dlsms.seat.Level;
import dlsms.seat.Outcome;
import dlsms.seat.Refusal;
import dlsms.seat.Reservation;
import dlsms.seat.Scope;
import dlsms.seat.Seat;
import dlsms.seat.SeatState;
import dlsms.seat.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Holds people to what depends on the days of the place where a seat stands: opening hours, how many days ahead they
 * may reserve, how much on one day. Staff are not bound.
 */
final class LocalDayRules {

    private static final Duration DAY = Duration.ofDays(1);

    private LocalDayRules() {}

    /** Why the user can't have the seat then. @param others {@link SeatRequest#others} */
    static Optional<Outcome.Rejected> refused(
            RuleContext context, Seat seat, SeatRequest request, List<Reservation> others) {
        if (context.actor().staff()) {
            return Optional.empty();
        }
        Calendar calendar = context.calendar(seat);
        BookingRules rules = context.binding(seat, request.user());
        Slot slot = request.slot();
        return closed(calendar, context.rest(slot))
                .or(() -> tooEarlyToAsk(context, rules, calendar, last(context, slot)))
                .or(() -> request.isUncounted(rules) ? Optional.empty() : tooMuch(context, seat, request, others));
    }

    private static Optional<Outcome.Rejected> tooMuch(
            RuleContext context, Seat seat, SeatRequest request, List<Reservation> others) {
        List<Reservation> known = known(context.now(), others);
        return tooMuchOfADay(context, seat, request, known)
                .or(() -> PeriodRules.refused(context, seat, request, others));
    }

    /** Whether somebody is there whose time counts towards a limit: no cancelling gives it back to them. */
    static boolean countsUse(RuleContext context, Reservation reservation) {
        if (reservation.status() != Reservation.Status.CHECKED_IN) {
            return false;
        }
        BookingRules rules = context.rules(reservation);
        return PeriodRules.isLimited(rules)
                || rules.value(BookingRule.DAY_MINUTES_MAX).isPresent()
                || rules.value(BookingRule.DAY_RESERVATIONS_MAX).isPresent();
    }

    /** What ended longer ago may have left the state, so it never counts. */
    private static List<Reservation> known(Instant now, List<Reservation> reservations) {
        Instant forgotten = now.minus(DAY);
        var known = new ArrayList<>(reservations);
        known.removeIf(
                each -> !each.slot().end().isAfter(forgotten) || each.details().uncounted());
        return known;
    }

    private static Optional<Outcome.Rejected> closed(Calendar calendar, Slot slot) {
        Instant closes = calendar.openUntil(slot.start(), slot.end());
        return closes.isBefore(slot.end())
                ? Optional.of(Refusal.CLOSED.rejected(
                        new Slot(closes, calendar.nextOpening(closes).orElse(slot.end()))))
                : Optional.empty();
    }

    /** Days from whose midnight the steps of starts are counted. Absent: below level 2 they were counted in UTC. */
    static Optional<Calendar> ofSteps(SeatState state, Scope place) {
        return state.level().compareTo(Level.TWO) >= 0
                ? Optional.of(state.calendars().at(place.of("")))
                : Optional.empty();
    }

    /** Nobody has a seat on a day that isn't open yet by beginning on the day before. Below level 2 they could. */
    private static Instant last(RuleContext context, Slot slot) {
        return context.isFrom(Level.TWO) ? slot.end().minus(1, ChronoUnit.MICROS) : slot.start();
    }

    /** @param moment of the day that must be open */
    static Optional<Outcome.Rejected> tooEarlyToAsk(
            RuleContext context, BookingRules rules, Calendar calendar, Instant moment) {
        return rules.value(BookingRule.AHEAD_DAYS_MAX).flatMap(days -> {
            LocalDate day = context.isFrom(Level.TWO) ? calendar.openingDay(moment) : calendar.day(moment);
            int minutes = rules.value(BookingRule.AHEAD_FROM).orElse(0);
            Instant opens = at(calendar, day.minusDays(days), minutes);
            return context.now().isBefore(opens)
                    ? Optional.of(Refusal.DAY_NOT_OPEN_YET.rejected(days).from(opens))
                    : Optional.empty();
        });
    }

    private static Optional<Outcome.Rejected> tooMuchOfADay(
            RuleContext context, Seat seat, SeatRequest request, List<Reservation> others) {
        BookingRules rules = context.binding(seat, request.user());
        Calendar calendar = context.calendar(seat);
        Slot slot = request.slot();
        Optional<Integer> minutesMax = rules.value(BookingRule.DAY_MINUTES_MAX);
        Optional<Integer> numberMax = rules.value(BookingRule.DAY_RESERVATIONS_MAX);
        if (minutesMax.isEmpty() && numberMax.isEmpty()) {
            return Optional.empty();
        }
        List<Reservation> ofMinutes = context.countedWith(BookingRule.DAY_MINUTES_MAX, seat, request.user(), others);
        List<Reservation> ofNumber =
                context.countedWith(BookingRule.DAY_RESERVATIONS_MAX, seat, request.user(), others);
        Optional<Outcome.Rejected> refused = Optional.empty();
        LocalDate date = calendar.day(slot.start());
        Instant begin = calendar.begin(date);
        while (refused.isEmpty() && begin.isBefore(slot.end())) {
            date = date.plusDays(1);
            var day = new Slot(begin, calendar.begin(date));
            refused = minutesMax
                    .filter(max -> wanted(day, slot, ofMinutes).compareTo(Duration.ofMinutes(max)) > 0)
                    .map(Refusal.DAY_TOO_LONG::rejected)
                    .or(() -> numberMax
                            .filter(max -> count(context, day, ofNumber) >= max)
                            .map(Refusal.DAY_HAS_ENOUGH::rejected))
                    .map(found -> found.from(day.end()));
            begin = day.end();
        }
        return refused;
    }

    private static int count(RuleContext context, Slot day, List<Reservation> others) {
        int count = 0;
        for (Reservation each : others) {
            if (day.overlaps(each.slot()) && !context.hasMovedOn(each, BookingRule.DAY_RESERVATIONS_MAX)) {
                count += 1;
            }
        }
        return count;
    }

    private static Duration wanted(Slot day, Slot slot, List<Reservation> others) {
        Duration wanted = within(day, slot);
        for (Reservation each : others) {
            wanted = wanted.plus(within(day, each.slot()));
        }
        return wanted;
    }

    private static Duration within(Slot day, Slot slot) {
        Instant from = slot.start().isAfter(day.start()) ? slot.start() : day.start();
        Instant until = slot.end().isBefore(day.end()) ? slot.end() : day.end();
        return from.isBefore(until) ? from.until(until) : Duration.ZERO;
    }

    /** How long the user may be away if they leave at that moment; empty: nobody may. */
    static Optional<Duration> awayTime(RuleContext context, Reservation reservation, Instant moment) {
        BookingRules rules = context.rules(reservation);
        return rules.value(BookingRule.MEAL_AWAY_MINUTES)
                .filter(minutes -> meals(context, reservation, moment).anyMatch(meal -> meal.contains(moment)))
                .or(() -> rules.value(BookingRule.AWAY_MINUTES))
                .map(Duration::ofMinutes);
    }

    /** When one may leave, where that is at meals only; absent: no longer today. */
    static Optional<Instant> mealBegins(RuleContext context, Reservation reservation) {
        Calendar calendar = context.calendar(context.seatOf(reservation));
        return context.rules(reservation).value(BookingRule.MEAL_AWAY_MINUTES).stream()
                .flatMap(any -> meals(context, reservation, context.now()))
                .map(Slot::start)
                .filter(context.now()::isBefore)
                .findFirst()
                .filter(start -> !start.isAfter(
                        calendar.begin(calendar.day(context.now()).plusDays(1))));
    }

    private static Stream<Slot> meals(RuleContext context, Reservation reservation, Instant moment) {
        BookingRules rules = context.rules(reservation);
        Calendar calendar = context.calendar(context.seatOf(reservation));
        LocalDate today = calendar.day(moment);
        return rules.text(BookingRule.MEALTIMES)
                .map(list -> SlotRules.around(list, calendar, moment).stream())
                .orElseGet(() -> Stream.of(new Slot(
                        at(calendar, today, rules.value(BookingRule.MEAL_FROM).orElse(0)),
                        at(
                                calendar,
                                today,
                                rules.value(BookingRule.MEAL_UNTIL).orElse(BookingRule.MEAL_UNTIL.max())))));
    }

    private static Instant at(Calendar calendar, LocalDate day, int minutes) {
        return calendar.zone().instant(day.atStartOfDay().plusMinutes(minutes));
    }
}
