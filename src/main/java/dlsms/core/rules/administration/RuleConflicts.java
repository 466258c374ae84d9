package dlsms.core.rules.administration;

import dlsms.core.hours.OpenSpan;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.RuleTextFormat;
import dlsms.core.model.Scope;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.RuleBook;
import dlsms.core.rules.eligibility.BookingRuleChecks;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds booking rules that together allow no reservation. Opening hours are not considered, and neither are the few
 * reservations that could still be made across midnight or for the rest of a running slot.
 */
public final class RuleConflicts {

    private static final int CONFLICTS_MAX = 20;
    private static final int MINUTES_PER_DAY = 1_440;

    private static final List<BookingRule> LENGTH_LIMITS = List.of(
            BookingRule.TERM_MINUTES_MAX,
            BookingRule.MONTH_MINUTES_MAX,
            BookingRule.WEEK_MINUTES_MAX,
            BookingRule.DAY_MINUTES_MAX,
            BookingRule.OPEN_MINUTES_MAX,
            BookingRule.MINUTES_MAX);

    /**
     * Rules that contradict each other.
     *
     * @param scope the scope that the rules have in common
     * @param day the first day on which they apply together; empty if none of them is limited to certain days
     */
    public record Conflict(List<BookingRule> rules, Scope scope, Optional<LocalDate> day) {}

    private RuleConflicts() {}

    /**
     * Returns the conflicts among the effective rules, wherever a changed record applies from now on.
     *
     * @param state a state to which the changes have been applied
     */
    public static List<Conflict> find(LibraryState state, List<BookingRules> changes, Instant now) {
        Map<List<BookingRules>, Conflict> bySources = new LinkedHashMap<>();
        Map<List<Object>, List<BookingRule>> conflictsByValues = new LinkedHashMap<>();
        for (Scope scope : withDistinctRules(state.rules(), changes, affectedScopes(state, changes), now)) {
            for (LocalDate day : affectedDays(state.rules(), changes, scope, now)) {
                RuleBook.EffectiveRules effective = state.rules().resolve(scope, day);
                List<BookingRule> rules = conflictsByValues.computeIfAbsent(
                        List.of(effective.rules().values(), effective.rules().terms(), scope.groups()),
                        _ -> conflictingRules(effective.rules()));
                if (!rules.isEmpty() && bySources.size() < CONFLICTS_MAX) {
                    List<BookingRules> sources =
                            rules.stream().map(effective.sources()::get).toList();
                    bySources.putIfAbsent(sources, describe(rules, sources, scope, day));
                }
            }
        }
        return List.copyOf(bySources.values());
    }

    /** Returns each area that a change covers, for everybody and for each group that has rules. */
    private static SortedSet<Scope> affectedScopes(LibraryState state, List<BookingRules> changes) {
        SortedSet<Scope> areas = new TreeSet<>();
        state.seats().stream().filter(seat -> !seat.details().retired()).forEach(seat -> areas.add(Scope.of(seat)));
        SortedSet<String> groups = new TreeSet<>(List.of(""));
        Stream.concat(state.rules().all().stream(), changes.stream()).forEach(each -> {
            groups.add(each.scope().group());
            each.textValue(BookingRule.GROUPS_ONLY)
                    .map(RuleTextFormat::splitItems)
                    .ifPresent(groups::addAll);
        });
        SortedSet<Scope> scopes = new TreeSet<>();
        for (BookingRules change : changes) {
            List<Scope> covered =
                    areas.stream().filter(change.scope()::encloses).toList();
            for (Scope place : covered.isEmpty() ? List.of(change.scope()) : covered) {
                groups.forEach(group -> scopes.add(place.of(group)));
            }
        }
        return scopes;
    }

    /** Keeps the first of the scopes that have the same records, as most areas do. */
    private static List<Scope> withDistinctRules(
            RuleBook book, List<BookingRules> changes, SortedSet<Scope> scopes, Instant now) {
        SortedSet<Scope> withRecords = new TreeSet<>();
        Stream.concat(book.all().stream(), changes.stream()).forEach(each -> withRecords.add(each.scope()));
        Set<List<Object>> seen = new LinkedHashSet<>();
        return scopes.stream()
                .filter(scope -> seen.add(List.of(
                        scope.selfAndEnclosingScopes().stream()
                                .filter(withRecords::contains)
                                .toList(),
                        scope.groups(),
                        book.effectiveDay(scope, now))))
                .toList();
    }

    /** Returns the days on which a change applies, out of the first week of each period with the same rules. */
    private static List<LocalDate> affectedDays(RuleBook book, List<BookingRules> changes, Scope scope, Instant now) {
        List<Scope> enclosing = scope.selfAndEnclosingScopes();
        LocalDate today = book.effectiveDay(scope, now);
        Stream<LocalDate> laterStarts = Stream.concat(book.all().stream(), changes.stream())
                .filter(each -> enclosing.contains(each.scope()))
                .flatMap(each -> each.terms().days().stream())
                .flatMap(days -> Stream.of(days.first(), days.last().plusDays(1)))
                .filter(today::isBefore);
        return Stream.concat(Stream.of(today), laterStarts)
                .flatMap(start -> start.datesUntil(start.plusWeeks(1)))
                .distinct()
                .sorted()
                .filter(day -> changes.stream()
                        .anyMatch(each ->
                                enclosing.contains(each.scope()) && each.terms().appliesOn(day)))
                .toList();
    }

    private static Conflict describe(List<BookingRule> rules, List<BookingRules> sources, Scope scope, LocalDate day) {
        Scope common = scope.selfAndEnclosingScopes().reversed().stream()
                .filter(each ->
                        sources.stream().map(BookingRules::scope).allMatch(each.selfAndEnclosingScopes()::contains))
                .findFirst()
                .orElseThrow();
        boolean isEveryDay = sources.stream().allMatch(each -> each.terms().hasSameDays(RuleTerms.NONE));
        return new Conflict(rules, common, isEveryDay ? Optional.empty() : Optional.of(day));
    }

    private static List<BookingRule> conflictingRules(BookingRules rules) {
        if (BookingRuleChecks.checkGroup(rules).isPresent()) {
            return groupConflict(rules); // the other rules don't matter to a group that is not admitted
        }
        List<BookingRule> conflict = lengthConflict(rules);
        return conflict.isEmpty() ? leadTimeConflict(rules) : conflict;
    }

    private static List<BookingRule> groupConflict(BookingRules rules) {
        String excluded = rules.textValue(BookingRule.GROUPS_EXCLUDED).orElse("");
        boolean admitsNobody = rules.textValue(BookingRule.GROUPS_ONLY).stream()
                .map(RuleTextFormat::splitItems)
                .anyMatch(groups -> groups.stream().allMatch(group -> RuleTextFormat.hasItem(excluded, group)));
        return admitsNobody ? List.of(BookingRule.GROUPS_ONLY, BookingRule.GROUPS_EXCLUDED) : List.of();
    }

    /** Returns rules that together allow no length, leaving out each rule that the conflict doesn't need. */
    private static List<BookingRule> lengthConflict(BookingRules rules) {
        List<BookingRule> involved = new ArrayList<>(List.of(BookingRule.SLOTS, BookingRule.MINUTES_MIN));
        if (!rules.isEnabled(BookingRule.ONLY_FOR_NOW)) {
            involved.addAll(0, List.of(BookingRule.START_STEP_MINUTES, BookingRule.LENGTH_STEP_MINUTES));
        }
        boolean hasNoQuota = rules.allowsOnlyWalkIns() && rules.isEnabled(BookingRule.SITTING_DOWN_IS_FREE);
        involved.addAll(hasNoQuota ? List.of(BookingRule.OPEN_MINUTES_MAX, BookingRule.MINUTES_MAX) : LENGTH_LIMITS);
        if (allowsSomeLength(rules, involved)) {
            return List.of();
        }
        for (BookingRule each : List.copyOf(involved)) {
            involved.remove(each);
            if (allowsSomeLength(rules, involved)) {
                involved.add(each);
            }
        }
        return involved.stream().sorted().toList();
    }

    private static boolean allowsSomeLength(BookingRules rules, List<BookingRule> applied) {
        Function<BookingRule, Optional<Integer>> value =
                rule -> applied.contains(rule) ? rules.positiveValue(rule) : Optional.empty();
        int min = value.apply(BookingRule.MINUTES_MIN).orElse(1);
        int max = LENGTH_LIMITS.stream()
                .flatMap(rule -> value.apply(rule).stream())
                .reduce(MINUTES_PER_DAY, Math::min);
        int step = value.apply(BookingRule.LENGTH_STEP_MINUTES).orElse(1);
        Optional<String> slots = rules.textValue(BookingRule.SLOTS);
        if (slots.isEmpty() || !applied.contains(BookingRule.SLOTS)) {
            return Math.ceilDiv(min, step) * step <= max;
        }
        // Where every reservation starts at once, it takes whatever is left of its slots.
        return slotLengths(
                        slots.get(), value.apply(BookingRule.START_STEP_MINUTES).orElse(1))
                .stream()
                .map(length -> rules.isEnabled(BookingRule.ONLY_FOR_NOW) ? Math.min(length, max) : length)
                .anyMatch(length -> length >= min && length <= max && length % step == 0);
    }

    /** Returns the minutes of each run of consecutive slots that starts on a step. A run may pass midnight. */
    private static BitSet slotLengths(String text, int startStep) {
        List<OpenSpan> slots = OpenSpan.sorted(RuleTextFormat.splitItems(text).stream()
                .flatMap(item -> RuleTextFormat.parseSpan(item).stream())
                .toList());
        var lengths = new BitSet();
        slots.stream().filter(first -> first.from() % startStep == 0).forEach(first -> {
            var ends = new BitSet();
            ends.set(first.until());
            for (int midnight : List.of(0, MINUTES_PER_DAY)) {
                for (OpenSpan next : slots) {
                    if (ends.get(midnight + next.from())) {
                        ends.set(midnight + next.until());
                    }
                }
            }
            ends.stream().forEach(end -> lengths.set(end - first.from()));
        });
        return lengths;
    }

    /** Returns rules under which it is always either too early or too late to reserve. */
    private static List<BookingRule> leadTimeConflict(BookingRules rules) {
        if (rules.allowsOnlyWalkIns()) { // this is intended, unless walk-ins are refused too
            return rules.isEnabled(BookingRule.RESERVATION_NEEDED)
                    ? List.of(
                            BookingRule.RESERVE_BEFORE_MINUTES,
                            BookingRule.ONLY_FOR_NOW,
                            BookingRule.RESERVATION_NEEDED)
                    : List.of();
        }
        int minutes = rules.value(BookingRule.RESERVE_BEFORE_MINUTES).orElse(0);
        int days = rules.value(BookingRule.RESERVE_BEFORE_DAYS).orElse(0);
        Optional<Integer> hoursAhead = rules.value(BookingRule.AHEAD_HOURS_MAX);
        Optional<Integer> daysAhead = rules.value(BookingRule.AHEAD_DAYS_MAX);
        if (days > 0 && rules.isEnabled(BookingRule.ONLY_FOR_NOW)) {
            return List.of(BookingRule.ONLY_FOR_NOW, BookingRule.RESERVE_BEFORE_DAYS);
        } else if (hoursAhead.filter(max -> minutes >= max * 60).isPresent()) {
            return List.of(BookingRule.AHEAD_HOURS_MAX, BookingRule.RESERVE_BEFORE_MINUTES);
        } else if (hoursAhead.filter(max -> (days - 1) * 24 >= max).isPresent()) {
            return List.of(BookingRule.AHEAD_HOURS_MAX, BookingRule.RESERVE_BEFORE_DAYS);
        } else if (daysAhead
                .filter(max -> minutes >= (max + 1) * MINUTES_PER_DAY)
                .isPresent()) {
            return List.of(BookingRule.AHEAD_DAYS_MAX, BookingRule.RESERVE_BEFORE_MINUTES);
        } else if (daysAhead.filter(max -> days > max).isPresent()) {
            return List.of(BookingRule.AHEAD_DAYS_MAX, BookingRule.RESERVE_BEFORE_DAYS);
        }
        return List.of();
    }
}
