package dlsms.core.rules.eligibility;

import dlsms.core.hours.Calendar;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The ends that are worth offering for a period that begins or is continued at some time. It doesn't say whether the
 * rules accept them. Immutable.
 *
 * @param after the start of the period, or the present end
 */
public record EndChoices(BookingRules rules, Calendar calendar, Instant start, Instant after, Instant now) {

    private static final int INTERVAL_MINUTES_MIN = 15;
    private static final Duration RANGE = Duration.ofHours(24);

    /** Returns the ends of fixed slots, or else length steps or quarter hours, in order. */
    public List<Instant> regular() {
        Instant last = after.plus(RANGE);
        if (rules.textValue(BookingRule.SLOTS).orElse(null) instanceof String slots) {
            return SlotRules.fixedSlots(slots, calendar, after).stream()
                    .map(Slot::end)
                    .filter(end -> end.isAfter(after) && !end.isAfter(last))
                    .distinct()
                    .sorted()
                    .toList();
        }
        int minutes = Math.ceilDiv(INTERVAL_MINUTES_MIN, step()) * step();
        boolean isByClock = countsFromMidnight();
        UnaryOperator<Instant> next = end ->
                isByClock ? calendar.nextStep(end.plusSeconds(1), minutes) : end.plus(Duration.ofMinutes(minutes));
        Instant first = next.apply(isByClock ? after : after.minus(minutesPastStep(), ChronoUnit.MINUTES));
        return Stream.iterate(first, end -> !end.isAfter(last), next).toList();
    }

    /**
     * A stay that has begun may end on a step of the clock. A walk-in should, because steps from the present minute
     * would be wrong in the next one.
     */
    private boolean countsFromMidnight() {
        return step() == 1 || !start.isAfter(now) && (after.equals(start) || minutesPastStep() > 0);
    }

    private long minutesPastStep() {
        return new Slot(start, after).truncatedToMinutes().length().toMinutes() % step();
    }

    /** Returns the minutes between two regular ends, latest first, because a limit can be reached at any minute. */
    public List<Instant> between(Instant earlier, Instant later) {
        if (rules.textValue(BookingRule.SLOTS).isPresent()) {
            return List.of();
        }
        Instant first = earlier.truncatedTo(ChronoUnit.MINUTES).plus(1, ChronoUnit.MINUTES);
        return Stream.iterate(first, later::isAfter, end -> end.plus(1, ChronoUnit.MINUTES))
                .toList()
                .reversed();
    }

    private int step() {
        return rules.value(BookingRule.LENGTH_STEP_MINUTES).orElse(1);
    }
}
