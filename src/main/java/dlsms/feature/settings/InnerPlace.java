package dlsms.feature.settings;

import dlsms.core.hours.Hours;
import dlsms.core.hours.OpenSpan;
import dlsms.core.model.Scope;
import dlsms.core.model.command.SpecialDays;
import dlsms.core.model.state.Calendars;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a change of special days does to a place within that has hours of its own.
 *
 * @param dates the dates, grouped by their hours
 */
public record InnerPlace(Scope scope, Map<DayChange, List<LocalDate>> dates) {

    /** The opening periods of a day before and after the change, which may be the same. */
    public record DayChange(List<OpenSpan> before, List<OpenSpan> after) {

        public boolean isUnchanged() {
            return before.equals(after);
        }
    }

    /** @param days its place must be resolved */
    public static List<InnerPlace> of(SpecialDays days, Calendars before, Calendars after) {
        SortedSet<LocalDate> dates = days.dates();
        return before.placesWithin(days.scope()).stream()
                .filter(place -> hasOwnHours(before.ownHours(place), dates))
                .map(place -> of(place, dates, before, after))
                .toList();
    }

    private static boolean hasOwnHours(Hours own, SortedSet<LocalDate> dates) {
        return dates.stream()
                .anyMatch(date -> !own.week().isEmpty() || own.specialDay(date).isPresent());
    }

    private static InnerPlace of(Scope place, SortedSet<LocalDate> dates, Calendars before, Calendars after) {
        var candidates = new TreeSet<>(dates);
        dates.forEach(date -> candidates.add(date.minusDays(1))); // its hours may run past midnight
        var datesByChange = new LinkedHashMap<DayChange, List<LocalDate>>();
        for (LocalDate date : candidates) {
            var change = new DayChange(
                    before.at(place).openSpans(date), after.at(place).openSpans(date));
            if (dates.contains(date) || !change.isUnchanged()) {
                datesByChange.computeIfAbsent(change, _ -> new ArrayList<>()).add(date);
            }
        }
        return new InnerPlace(place, datesByChange);
    }

    public boolean isUnchanged() {
        return dates.keySet().stream().allMatch(DayChange::isUnchanged);
    }
}
