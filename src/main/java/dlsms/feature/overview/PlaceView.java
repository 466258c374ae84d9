package dlsms.feature.overview;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Scope;
import dlsms.core.seat.state.RuleBook;
import dlsms.core.seat.state.SeatState;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What all users of one group see of an area on one day. Immutable.
 *
 * @param ruleDay the day whose rules apply now
 * @param later the rules of the days, from today on, on which they change
 * @param otherAreas the rules of the branch's areas in which they differ from {@code rules}
 */
record PlaceView(
        PlaceCatalogue catalogue,
        Scope area,
        Calendar calendar,
        LocalDate today,
        LocalDate ruleDay,
        RuleBook.InEffect rules,
        SortedMap<LocalDate, RuleBook.InEffect> later,
        List<BookingRules> otherAreas) {

    /** The number of days, today included, for which opening hours and rules are given. */
    static final int DAYS = 14;

    /** @param scope the area and the user group */
    static PlaceView of(SeatState state, PlaceCatalogue catalogue, Scope scope, Instant now) {
        Calendar calendar = state.calendars().at(scope.of(""));
        LocalDate today = calendar.day(now);
        LocalDate ruleDay = state.rules().day(scope, now);
        RuleBook.InEffect rules = state.rules().asked(scope, ruleDay);
        var later = new TreeMap<LocalDate, RuleBook.InEffect>();
        RuleBook.InEffect before = rules;
        for (int days = 0; days < DAYS; days++) {
            RuleBook.InEffect then = state.rules().asked(scope, today.plusDays(days));
            if (!then.sources().equals(before.sources())) {
                later.put(today.plusDays(days), then);
            }
            before = then;
        }
        List<BookingRules> otherAreas = catalogue
                .areasOf(scope.branch())
                .map(other -> state.rules()
                        .asked(other.of(scope.group()), state.rules().day(other, now)))
                .filter(other -> !other.sources().equals(rules.sources()))
                .map(RuleBook.InEffect::rules)
                .toList();
        return new PlaceView(catalogue, scope.of(""), calendar, today, ruleDay, rules, later, otherAreas);
    }

    /** Returns whether the view is still of the current day. */
    boolean isCurrent(SeatState state, Instant now) {
        return today.equals(calendar.day(now)) && ruleDay.equals(state.rules().day(area, now));
    }
}
