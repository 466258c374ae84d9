package dlsms.core.hours;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The opening hours that are set for a place.
 *
 * @param week opening times by weekday. If it is empty, the hours of the surrounding place apply; otherwise missing
 *     days are closed
 * @param special days with other opening times
 */
public record Hours(SortedMap<DayOfWeek, List<OpenSpan>> week, SortedMap<LocalDate, SpecialDay> special) {

    public static final Hours NONE = new Hours(new TreeMap<>(), new TreeMap<>());

    public Hours {
        week = Collections.unmodifiableSortedMap(new TreeMap<>(week));
        special = Collections.unmodifiableSortedMap(new TreeMap<>(special));
    }

    /** Whether nothing is set. */
    public boolean isEmpty() {
        return week.isEmpty() && special.isEmpty();
    }

    /** The weekly hours for a day. Empty if the surrounding place decides. */
    Optional<List<OpenSpan>> usually(LocalDate day) {
        return week.isEmpty() ? Optional.empty() : Optional.of(week.getOrDefault(day.getDayOfWeek(), List.of()));
    }

    /** Empty if the day is not special. */
    Optional<SpecialDay> special(LocalDate day) {
        return Optional.ofNullable(special.get(day));
    }
}
