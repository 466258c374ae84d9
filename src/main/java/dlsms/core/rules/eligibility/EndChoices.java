package dlsms.core.rules.eligibility;

import dlsms.core.hours.Calendar;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/**
 * The ends that are worth offering for a period that begins or is continued at some time. It doesn't say whether the
 * rules accept them. Immutable.
 *
 * @param after the start of the period, or the present end
 */
public record EndChoices(BookingRules rules, Calendar calendar, Instant after) {

    private static final int INTERVAL_MINUTES_MIN = 15;
    private static final Duration RANGE = Duration.ofHours(24);

    /** Returns the ends of fixed slots, or else length steps or quarter hours, in order. */
    public List<Instant> coarse() {
        Instant last = after.plus(RANGE);
        if (rules.textValue(BookingRule.SLOTS).orElse(null) instanceof String slots) {
            return SlotRules.fixedSlots(slots, calendar, after).stream()
                    .map(Slot::end)
                    .filter(end -> end.isAfter(after) && !end.isAfter(last))
                    .distinct()
                    .sorted()
                    .toList();
        }
        Duration interval = Duration.ofMinutes((long) Math.ceilDiv(INTERVAL_MINUTES_MIN, step()) * step());
        Instant first =
                step() > 1 ? after.plus(interval) : calendar.nextStep(after.plusSeconds(1), INTERVAL_MINUTES_MIN);
        return Stream.iterate(first, end -> !end.isAfter(last), end -> end.plus(interval))
                .toList();
    }

    /** Returns the minutes between two coarse ends, latest first, because a limit can be reached at any minute. */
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
