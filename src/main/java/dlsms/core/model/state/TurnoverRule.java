package dlsms.core.model.state;

import dlsms.core.hours.Calendar;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.value.Slot;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;

/** The values of {@link BookingRule#TURNOVER_MINUTES} for one area. Unlike {@link RuleBook}, it is immutable. */
public final class TurnoverRule {

    static final TurnoverRule NONE = new TurnoverRule(List.of(), Calendar.ALWAYS_OPEN);

    private final List<BookingRules> sources;
    private final Calendar calendar;

    /** @param sources the records that set the rule, in order of precedence */
    TurnoverRule(List<BookingRules> sources, Calendar calendar) {
        this.sources = sources;
        this.calendar = calendar;
    }

    public boolean isSet() {
        return !sources.isEmpty();
    }

    /** Returns the slot with its turnovers. */
    public Slot pad(Slot slot) {
        return Turnover.pad(slot, minutesFor(slot));
    }

    /** Returns the turnovers before and after a use, if it has any. */
    public Stream<Turnover> around(Turnover.Use use) {
        int minutes = minutesFor(use.slot());
        return minutes == 0
                ? Stream.empty()
                : Stream.of(new Turnover(use, minutes, false), new Turnover(use, minutes, true));
    }

    /** A use follows the rules of the day on which it starts. */
    private int minutesFor(Slot slot) {
        if (sources.isEmpty()) {
            return 0;
        }
        LocalDate day = calendar.openingDay(slot.start());
        for (BookingRules each : sources) {
            if (each.terms().appliesOn(day)) {
                return each.get(BookingRule.TURNOVER_MINUTES);
            }
        }
        return 0;
    }
}
