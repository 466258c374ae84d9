package dlsms.core.hours;

import java.util.ArrayList;
import java.util.List;

/** The opening periods of a day, and those of the next day, which may continue them past midnight. */
public record DaySpans(List<OpenSpan> day, List<OpenSpan> nextDay) {

    /** Returns the periods of the day in which both are open. For example, all day and 07:00-02:00 give 07:00-02:00. */
    public List<OpenSpan> intersect(DaySpans other) {
        List<OpenSpan> shared = new ArrayList<>();
        for (OpenSpan first : day) {
            for (OpenSpan second : other.day) {
                int from = Math.max(first.from(), second.from());
                int bothOpenUntil = Math.min(openUntil(first), other.openUntil(second));
                int until = Math.min(bothOpenUntil, Math.max(first.until(), second.until()));
                if (from < until) {
                    shared.add(new OpenSpan(from, until));
                }
            }
        }
        return OpenSpan.sorted(shared);
    }

    private int openUntil(OpenSpan span) {
        return nextDay.stream()
                .filter(next -> next.from() + ClockTime.MINUTES_PER_DAY <= span.until())
                .mapToInt(next -> next.until() + ClockTime.MINUTES_PER_DAY)
                .reduce(span.until(), Math::max);
    }
}
