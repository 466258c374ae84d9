package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Charge;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.state.LiveReservation;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the rules that depend on local days: opening hours, days in advance, daily quotas and mealtimes. */
final class LocalDayRules {

    private static final long DAY_MICROS = Micros.ofMinutes(24 * 60);

    private LocalDayRules() {}

    /** Returns whether the user is checked in under a quota, so that cancelling doesn't refund the elapsed time. */
    static boolean countsUse(RuleContext context, Reservation reservation) {
        Reservation rest = reservation.in(context.rest(reservation.slot()));
        return reservation.status() == Reservation.Status.CHECKED_IN
                && (limitsUse(context.rules(reservation))
                        || context.has(Behaviour.RULES_OF_EACH_DAY) && limitsUse(context.rules(rest)));
    }

    /** Returns whether a rule takes past use into account. */
    static boolean limitsUse(BookingRules rules) {
        return limitsDays(rules) || PeriodRules.isLimited(rules) || rules.isOn(BookingRule.GAP_MINUTES);
    }

    static boolean limitsDays(BookingRules rules) {
        return rules.has(BookingRule.DAY_MINUTES_MAX) || rules.has(BookingRule.DAY_RESERVATIONS_MAX);
    }

    static Optional<Outcome.Rejected> closed(RuledRequest asked) {
        Calendar calendar = asked.calendar();
        Slot slot = asked.context().rest(asked.slot());
        Instant closes = calendar.openUntil(slot.start(), slot.end());
        return closes.isBefore(slot.end())
                ? Optional.of(Refusal.CLOSED.rejected(
                        new Slot(closes, calendar.nextOpening(closes).orElse(slot.end()))))
                : Optional.empty();
    }

    /**
     * Checks how many days in advance the request is made. From level 2 on the slot's last day counts, so users can't
     * reserve a day early by starting on the day before.
     */
    static Optional<Outcome.Rejected> tooEarlyToAsk(RuledRequest asked) {
        Instant last = asked.context().has(Behaviour.ADVANCE_LIMIT_BY_LAST_OPENING_DAY)
                ? asked.slot().end().minusNanos(1_000)
                : asked.slot().start();
        return tooEarlyToAsk(asked.context(), asked.rules(), asked.calendar(), last);
    }

    /**
     * Refuses a request for a day that is not yet open for reservations.
     *
     * @param moment any time on the requested day
     */
    static Optional<Outcome.Rejected> tooEarlyToAsk(
            RuleContext context, BookingRules rules, Calendar calendar, Instant moment) {
        if (!rules.has(BookingRule.AHEAD_DAYS_MAX)) {
            return Optional.empty();
        }
        int days = rules.get(BookingRule.AHEAD_DAYS_MAX);
        LocalDate day = context.has(Behaviour.ADVANCE_LIMIT_BY_LAST_OPENING_DAY)
                ? calendar.openingDay(moment)
                : calendar.day(moment);
        Instant opens = rules.release(calendar, day).orElseThrow();
        return context.now().isBefore(opens)
                ? Optional.of(Refusal.DAY_NOT_OPEN_YET.rejected(days).from(opens))
                : Optional.empty();
    }

    static Optional<Outcome.Rejected> tooMuchOfADay(RuledRequest asked) {
        if (!limitsDays(asked.rules()) || asked.isUncounted()) {
            return Optional.empty();
        }
        LocalDate date = asked.calendar().day(asked.slot().start());
        Instant begin = asked.calendar().begin(date);
        while (begin.isBefore(asked.slot().end())) {
            date = date.plusDays(1);
            var day = new Slot(begin, asked.calendar().begin(date));
            BookingRules rules =
                    begin.isAfter(asked.slot().start()) && asked.context().has(Behaviour.RULES_OF_EACH_DAY)
                            ? asked.context().about(day).binding(asked.seat(), asked.user())
                            : asked.rules();
            int minutesMax = rules.limit(BookingRule.DAY_MINUTES_MAX);
            int numberMax = rules.limit(BookingRule.DAY_RESERVATIONS_MAX);
            if (microsWanted(asked, day) > Micros.ofMinutes(minutesMax)) {
                return Optional.of(Refusal.DAY_TOO_LONG.rejected(minutesMax).from(day.end()));
            }
            int left = numberMax - chargedStays(asked, day);
            if (asked.others().size() >= left && !Stays.isInterrupted(asked) && count(asked, day) >= left) {
                return Optional.of(Refusal.DAY_HAS_ENOUGH.rejected(numberMax).from(day.end()));
            }
            begin = day.end();
        }
        return Optional.empty();
    }

    /**
     * Counts the user's other stays on the day. Below level 3 the parts of a stay are matched by the times of the
     * moves.
     */
    private static long count(RuledRequest asked, Slot day) {
        Stream<LiveReservation> then = asked.countedWith(BookingRule.DAY_RESERVATIONS_MAX).stream()
                .filter(each ->
                        each.overlaps(Micros.of(day.start()), Micros.of(day.end())) && counts(each, asked.now()));
        if (!asked.context().has(Behaviour.LINKED_STAYS)) {
            return then.filter(
                            each -> !asked.context().hasMovedOn(each.reservation(), BookingRule.DAY_RESERVATIONS_MAX))
                    .count();
        }
        int own = asked.request().instead().map(old -> old.stayId().value()).orElse(0);
        return then.mapToInt(LiveReservation::stayNumber)
                .filter(stay -> stay != own)
                .distinct()
                .filter(stay -> !isInterrupted(asked, stay))
                .count();
    }

    private static int chargedStays(RuledRequest asked, Slot day) {
        List<Charge> charges = ChargeRules.countedWith(asked, BookingRule.DAY_RESERVATIONS_MAX);
        return charges.isEmpty()
                ? 0
                : ChargeRules.stays(
                        asked, charges.stream().filter(each -> each.slot().overlaps(day)));
    }

    private static boolean isInterrupted(RuledRequest asked, int stay) {
        return asked.others().stream().anyMatch(each -> each.isInterrupted() && each.stayNumber() == stay);
    }

    private static long microsWanted(RuledRequest asked, Slot day) {
        long from = Micros.of(day.start());
        long until = Micros.of(day.end());
        long wanted = Math.max(0, Exemptions.countedSlot(asked).within(day).micros());
        for (LiveReservation each : asked.countedWith(BookingRule.DAY_MINUTES_MAX)) {
            if (each.overlaps(from, until) && counts(each, asked.now())) {
                wanted += Math.max(0, Math.min(each.end(), until) - Math.max(each.countedStart(), from));
            }
        }
        for (Charge each : ChargeRules.countedWith(asked, BookingRule.DAY_MINUTES_MAX)) {
            wanted += Math.max(0, each.slot().within(day).micros());
        }
        return wanted;
    }

    /**
     * Returns whether daily quotas count the reservation. A reservation that ended over a day ago never counts, because
     * it may have left the state.
     */
    static boolean counts(LiveReservation other, Instant now) {
        return !other.isUncounted() && other.end() > Micros.of(now) - DAY_MICROS;
    }

    /**
     * Returns the maximum length of a break that starts at the given moment, or empty if breaks are not allowed then.
     */
    static Optional<Duration> awayTime(RuleContext context, Reservation reservation, Instant moment) {
        BookingRules rules = context.rules(reservation);
        boolean isMealtime = rules.value(BookingRule.MEAL_AWAY_MINUTES).isPresent()
                && meals(context, reservation, moment).anyMatch(meal -> meal.contains(moment));
        return rules.value(isMealtime ? BookingRule.MEAL_AWAY_MINUTES : BookingRule.AWAY_MINUTES)
                .map(Duration::ofMinutes);
    }

    /** Returns the start of today's next mealtime break, or empty if there is none. */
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
        return calendar.zone().instant(day, minutes);
    }
}
