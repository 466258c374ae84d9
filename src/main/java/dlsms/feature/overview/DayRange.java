package dlsms.feature.overview;

import dlsms.core.hours.Calendar;
import dlsms.core.model.BookingDay;
import dlsms.core.model.Scope;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.RuleBook;
import dlsms.core.rules.LibraryRules;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Consecutive days of an area, for one user group. Immutable.
 *
 * @param days costly where there are many slots, so call it once, and not on the main loop
 * @param rules the rules of the first day, and of each day on which they change
 */
record DayRange(
        String timeZone,
        Instant startOfToday,
        Supplier<List<BookingDay>> days,
        SortedMap<LocalDate, RuleBook.EffectiveRules> rules) {

    /** @param scope the area and the user group */
    static DayRange of(LibraryState state, Scope scope, LocalDate first, LocalDate last, Instant now) {
        var changes = new TreeMap<LocalDate, RuleBook.EffectiveRules>();
        first.datesUntil(last.plusDays(1)).forEach(day -> {
            RuleBook.EffectiveRules rules = state.rules().resolve(scope, day);
            if (changes.isEmpty() || !changes.lastEntry().getValue().sources().equals(rules.sources())) {
                changes.put(day, rules);
            }
        });
        Calendar calendar = state.calendars().at(scope.of(""));
        return new DayRange(
                calendar.zone().zone(),
                calendar.startOfDay(calendar.day(now)),
                LibraryRules.bookingDays(state, scope, first, last),
                Collections.unmodifiableSortedMap(changes));
    }
}
