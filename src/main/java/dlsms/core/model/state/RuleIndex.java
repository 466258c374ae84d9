package dlsms.core.model.state;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Groups;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What {@link RuleBook} derives from its records. It is replaced when they change. Not thread-safe. */
final class RuleIndex {

    private static final Comparator<BookingRules> PRECEDENCE = Comparator.comparing((BookingRules each) ->
                    each.terms().days().map(RuleTerms.Days::first).orElse(LocalDate.MIN))
            .reversed()
            .thenComparing(each -> each.terms().days().map(RuleTerms.Days::last).orElse(LocalDate.MAX))
            .thenComparing(each -> each.terms().weekdays(), RuleIndex::compareWeekdays);

    private static final int CACHED_GROUPS_MAX = 4_096;

    final BookingRules defaults;
    final TreeSet<LocalDate> dateRangeBoundaries = new TreeSet<>(); // days on which rules begin or cease to apply
    final Set<BookingRule> rulesSetAnywhere = EnumSet.noneOf(BookingRule.class);
    final Set<BookingRule> rulesSetForBranchOrArea = EnumSet.noneOf(BookingRule.class);
    final Set<BookingRule> rulesSetForWeekdays = EnumSet.noneOf(BookingRule.class);
    final Set<Scope> placesWithRules = new TreeSet<>();
    final Set<String> namedGroups = new TreeSet<>();
    final boolean hasWeekdayRules;
    private final TreeMap<Scope, List<BookingRules>> byScope = new TreeMap<>();
    private final Map<Scope, List<BookingRules>> turnoverSourcesCache = new LinkedHashMap<>();
    private final Map<Groups, Groups> namedGroupsCache = new LinkedHashMap<>();

    RuleIndex(Collection<BookingRules> records, BookingRules defaults) {
        this.defaults = defaults;
        defaults.rules().forEach(rulesSetAnywhere::add);
        records.stream().sorted(PRECEDENCE).forEach(this::add);
        hasWeekdayRules =
                records.stream().anyMatch(each -> !each.terms().weekdays().isEmpty());
    }

    private void add(BookingRules rules) {
        byScope.computeIfAbsent(rules.scope(), _ -> new ArrayList<>()).add(rules);
        rules.terms()
                .days()
                .ifPresent(days -> dateRangeBoundaries.addAll(
                        List.of(days.first(), days.last().plusDays(1))));
        placesWithRules.add(new Scope(rules.scope().branch(), rules.scope().area()));
        rules.namedGroups().forEach(namedGroups::add);
        rules.rules().forEach(rulesSetAnywhere::add);
        if (!rules.terms().weekdays().isEmpty()) {
            rules.rules().forEach(rulesSetForWeekdays::add);
        }
        if (!rules.scope().branch().isEmpty()) {
            rules.rules().forEach(rulesSetForBranchOrArea::add);
        }
    }

    /** Orders sets of weekdays by size, and sets of equal size by the first day in which they differ. */
    private static int compareWeekdays(List<DayOfWeek> one, List<DayOfWeek> other) {
        if (one.isEmpty() || other.isEmpty()) {
            return Boolean.compare(one.isEmpty(), other.isEmpty());
        }
        return one.size() != other.size()
                ? Integer.compare(one.size(), other.size())
                : Arrays.compare(one.toArray(DayOfWeek[]::new), other.toArray(DayOfWeek[]::new));
    }

    /** Returns the records of exactly this scope, in order of precedence. */
    List<BookingRules> recordsOf(Scope scope) {
        return byScope.getOrDefault(scope, List.of());
    }

    /** Returns the records that set the turnover of an area, in order of precedence. */
    List<BookingRules> turnoverSources(Scope area) {
        return turnoverSourcesCache.computeIfAbsent(
                area,
                _ -> area.selfAndEnclosingScopes().stream()
                        .flatMap(place -> recordsOf(place).stream())
                        .filter(each -> each.has(BookingRule.TURNOVER_MINUTES))
                        .toList());
    }

    /** Returns the first of the groups, and those of the others that any rule names. */
    Groups namedOf(Groups groups) {
        if (!groups.hasSeveral()) {
            return groups;
        }
        if (namedGroupsCache.size() >= CACHED_GROUPS_MAX) {
            namedGroupsCache.clear();
        }
        return namedGroupsCache.computeIfAbsent(groups, _ -> groups.firstAnd(namedGroups::contains));
    }
}
