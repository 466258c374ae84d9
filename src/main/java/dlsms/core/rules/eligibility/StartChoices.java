package dlsms.core.rules.eligibility;

import dlsms.core.hours.Calendar;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The starts that are worth offering in a part of one day. It doesn't say whether the rules accept them. Immutable.
 *
 * @param rules the rules of that day
 */
public record StartChoices(BookingRules rules, Calendar calendar, Slot period) {

    private static final int INTERVAL_MINUTES_MIN = 15;

    /** Returns the starts of fixed slots, or else start steps or quarter hours, at which the area is open, in order. */
    public List<Instant> starts() {
        int step = rules.value(BookingRule.START_STEP_MINUTES).orElse(1);
        int interval = Math.ceilDiv(INTERVAL_MINUTES_MIN, step) * step;
        return rules.textValue(BookingRule.SLOTS)
                .map(slots -> SlotRules.fixedSlots(slots, calendar, period.start()).stream()
                        .map(Slot::start))
                .orElseGet(() -> Stream.iterate(
                        calendar.nextStep(period.start(), interval),
                        period::contains,
                        start -> calendar.nextStep(start.plusSeconds(1), interval)))
                .filter(start -> period.contains(start) && calendar.isOpen(start, start.plusSeconds(1)))
                .distinct()
                .toList();
    }
}
