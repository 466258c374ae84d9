package dlsms.core.hours;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    /** Returns a copy in which some special days are set, and others removed. */
    public Hours withSpecialDays(Map<LocalDate, SpecialDay> days, Set<LocalDate> removedDates) {
        var newDays = new TreeMap<>(special);
        newDays.putAll(days);
        removedDates.forEach(newDays::remove);
        return new Hours(week, newDays);
    }

    /** Returns the regular opening times of a day, or empty if they are inherited from the enclosing scope. */
    Optional<List<OpenSpan>> regularSpans(LocalDate day) {
        return week.isEmpty() ? Optional.empty() : Optional.of(weeklySpans(day));
    }

    private List<OpenSpan> weeklySpans(LocalDate day) {
        return OpenSpan.sorted(week.getOrDefault(day.getDayOfWeek(), List.of()));
    }

    /** Returns the day's special opening hours, if it has any. */
    public Optional<SpecialDay> specialDay(LocalDate day) {
        return Optional.ofNullable(special.get(day));
    }

    /** Returns the times to which one of these special days limits the places within. */
    public DaySpans limitsOn(LocalDate day) {
        return new DaySpans(
                special.get(day).open(),
                specialDay(day.plusDays(1)).map(SpecialDay::open).orElse(List.of()));
    }

    /**
     * Returns what is left of these weekly hours on a special day of an enclosing place. Returns empty if that place is
     * open and they don't change, because its reason then says nothing about this place.
     */
    Optional<SpecialDay> shortenedBy(Hours enclosing, LocalDate day) {
        SpecialDay limit = enclosing.special.get(day);
        List<OpenSpan> regular = weeklySpans(day);
        List<OpenSpan> left = new DaySpans(regular, weeklySpans(day.plusDays(1))).intersect(enclosing.limitsOn(day));
        return left.equals(regular) && !limit.isClosed()
                ? Optional.empty()
                : Optional.of(new SpecialDay(left, limit.reason()));
    }
}
