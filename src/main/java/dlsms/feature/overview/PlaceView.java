package dlsms.feature.overview;

import dlsms.core.hours.Calendar;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Scope;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.RuleBook;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.SortedMap;

/**
 * An area's opening hours and rules for one user group on one day. Immutable.
 *
 * @param ruleDay the day whose rules apply now
 * @param days the days from {@code ruleDay} on
 * @param otherAreaRules the rules of the branch's other areas, where different from {@code rules}
 */
record PlaceView(
        PlaceCatalogue catalogue,
        Scope area,
        Calendar calendar,
        LocalDate today,
        LocalDate ruleDay,
        RuleBook.EffectiveRules rules,
        DayRange days,
        List<BookingRules> otherAreaRules) {

    /** The number of days, today included, for which opening hours are given. */
    static final int DAYS_SHOWN = 14;

    /** Covers the day that the common limit of 14 days releases, and the next, on which a stay may end. */
    private static final int BOOKING_DAYS_SHOWN = 16;

    /** @param scope the area and the user group */
    static PlaceView of(LibraryState state, PlaceCatalogue catalogue, Scope scope, Instant now) {
        Calendar calendar = state.calendars().at(scope.of(""));
        LocalDate today = calendar.day(now);
        LocalDate ruleDay = state.rules().effectiveDay(scope, now);
        RuleBook.EffectiveRules rules = state.rules().resolve(scope, ruleDay);
        DayRange days = DayRange.of(state, scope, ruleDay, today.plusDays(BOOKING_DAYS_SHOWN - 1L), now);
        List<BookingRules> otherAreaRules = catalogue
                .areasOf(scope.branch())
                .map(other -> state.rules()
                        .resolve(
                                state.rules().scopeFor(other, scope.groups()),
                                state.rules().effectiveDay(other, now)))
                .filter(other -> !other.sources().equals(rules.sources()))
                .map(RuleBook.EffectiveRules::rules)
                .toList();
        return new PlaceView(catalogue, scope.of(""), calendar, today, ruleDay, rules, days, otherAreaRules);
    }

    /** Returns the rule changes after {@code ruleDay}, keyed by the day on which they take effect. */
    SortedMap<LocalDate, RuleBook.EffectiveRules> upcomingRules() {
        return days.rules().tailMap(ruleDay.plusDays(1));
    }

    /** Returns whether it is still the same day as when this view was created. */
    boolean isCurrent(LibraryState state, Instant now) {
        return today.equals(calendar.day(now)) && ruleDay.equals(state.rules().effectiveDay(area, now));
    }
}
