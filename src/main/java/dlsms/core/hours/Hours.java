package dlsms.core.hours;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The opening hours that are set for the library, a branch or an area.
 *
 * @param week the opening times by weekday. If empty, the hours of the enclosing scope apply; otherwise missing days
 *     are closed
 * @param special the days with different opening times
 */
public record Hours(SortedMap<DayOfWeek, List<OpenSpan>> week, SortedMap<LocalDate, SpecialDay> special) {

    public static final Hours NONE = new Hours(new TreeMap<>(), new TreeMap<>());

    public Hours {
        week = Collections.unmodifiableSortedMap(new TreeMap<>(week));
        special = Collections.unmodifiableSortedMap(new TreeMap<>(special));
    }

    public boolean isEmpty() {
        return week.isEmpty() && special.isEmpty();
    }

    /** Returns the regular opening times of a day, or empty if they are inherited from the enclosing scope. */
    Optional<List<OpenSpan>> regularSpans(LocalDate day) {
        return week.isEmpty() ? Optional.empty() : Optional.of(week.getOrDefault(day.getDayOfWeek(), List.of()));
    }

    /** Returns the day's special opening hours, if it has any. */
    Optional<SpecialDay> specialDay(LocalDate day) {
        return Optional.ofNullable(special.get(day));
    }
}
