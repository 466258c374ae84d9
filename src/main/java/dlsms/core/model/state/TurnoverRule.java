package dlsms.core.model.state;

import dlsms.core.hours.Calendar;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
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

    /** Returns how far a turnover can reach from its use, on any day. */
    long reachMicros() {
        int minutes = 0;
        for (BookingRules each : sources) {
            minutes = Math.max(minutes, each.get(BookingRule.TURNOVER_MINUTES));
        }
        return Micros.ofMinutes(minutes + 1);
    }

    /** Returns the slot with its turnovers. */
    public Slot pad(Slot slot) {
        return Turnover.pad(slot, minutesFor(slot));
    }

    /** Returns the turnovers before and after a use, if it has any. */
    public Stream<Turnover> around(Turnover.Use use) {
        List<Turnover> turnovers = new ArrayList<>();
        addOverlapping(use, new Slot(Instant.MIN, Instant.MAX), turnovers);
        return turnovers.stream();
    }

    /** Adds the turnovers of a use that overlap the period. */
    void addOverlapping(Turnover.Use use, Slot period, List<Turnover> turnovers) {
        int minutes = minutesFor(use.slot());
        if (minutes == 0) {
            return;
        }
        for (Turnover each : List.of(new Turnover(use, minutes, false), new Turnover(use, minutes, true))) {
            if (each.slot().overlaps(period)) {
                turnovers.add(each);
            }
        }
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
