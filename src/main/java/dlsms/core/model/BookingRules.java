package dlsms.core.model;

import dlsms.core.hours.Calendar;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The booking rules that staff have set for one scope. Rules that are not set are inherited from the enclosing scope.
 *
 * @param since when each rule got its value; a value in a record before release 0.3 has no such time
 */
public record BookingRules(
        int number,
        Scope scope,
        Map<BookingRule, Integer> values,
        RuleTerms terms,
        SortedMap<BookingRule, Instant> since)
        implements PlaceRecord {

    public static final BookingRules NONE = new BookingRules(0, Scope.ALL, new TreeMap<>());

    /** The values that apply if no scope sets the rule. They keep one person from taking every seat. */
    public static final BookingRules DEFAULTS = new BookingRules(0, Scope.ALL, defaultValues());

    public BookingRules {
        values = RuleTerms.orderedCopy(values);
        since = Collections.unmodifiableSortedMap(new TreeMap<>(since));
    }

    /** Creates rules that have only numeric values. */
    public BookingRules(int number, Scope scope, SortedMap<BookingRule, Integer> values) {
        this(number, scope, values, RuleTerms.NONE, new TreeMap<>());
    }

    private static SortedMap<BookingRule, Integer> defaultValues() {
        var values = new TreeMap<BookingRule, Integer>();
        values.put(BookingRule.SEATS_AT_A_TIME_MAX, 1);
        values.put(BookingRule.OPEN_RESERVATIONS_MAX, 100);
        values.put(BookingRule.LIMITS_FOR_DESK_STAFF, 1);
        return values;
    }

    /** Returns whether a numeric value is set for the rule. */
    public boolean has(BookingRule rule) {
        return values.get(rule) != null;
    }

    /** Returns the numeric value of the rule, which must be set. */
    public int get(BookingRule rule) {
        return values.get(rule);
    }

    /** Returns the value of an upper limit, or {@link Integer#MAX_VALUE} if it is not set. */
    public int upperLimit(BookingRule rule) {
        Integer value = values.get(rule);
        return value == null ? Integer.MAX_VALUE : value;
    }

    /** Returns the rule's numeric value, or empty if it is not set. */
    public Optional<Integer> value(BookingRule rule) {
        return Optional.ofNullable(values.get(rule));
    }

    /** Returns the rule's value, or empty if the rule is not set or is disabled by the value 0. */
    public Optional<Integer> positiveValue(BookingRule rule) {
        return value(rule).filter(number -> number > 0);
    }

    /** Returns the day on which weeks start, in quotas and in calendars. */
    public DayOfWeek firstWeekday() {
        return has(BookingRule.WEEK_START) ? DayOfWeek.of(get(BookingRule.WEEK_START)) : DayOfWeek.MONDAY;
    }

    public boolean isEnabled(BookingRule flag) {
        return positiveValue(flag).isPresent();
    }

    /**
     * Returns whether only walk-ins are possible. This is the case if {@link BookingRule#ONLY_FOR_NOW} forbids
     * reserving in advance while {@link BookingRule#RESERVE_BEFORE_MINUTES} requires it, so that no ordinary
     * reservation can satisfy both.
     */
    public boolean allowsOnlyWalkIns() {
        return isEnabled(BookingRule.ONLY_FOR_NOW) && isEnabled(BookingRule.RESERVE_BEFORE_MINUTES);
    }

    /** Returns the rule's string value, or empty if the rule is not set or is disabled by an empty string. */
    public Optional<String> textValue(BookingRule rule) {
        return Optional.ofNullable(terms.texts().get(rule)).filter(text -> !text.isEmpty());
    }

    /** Returns the items of a list-valued rule, or an empty list if it is not set. */
    public List<String> listValue(BookingRule rule) {
        return textValue(rule).map(RuleTextFormat::splitItems).orElse(List.of());
    }

    /** Returns the groups that these rules are for, admit or exclude. */
    public Stream<String> namedGroups() {
        return Stream.of(
                        scope.groups().names(),
                        listValue(BookingRule.GROUPS_ONLY),
                        listValue(BookingRule.GROUPS_EXCLUDED))
                .flatMap(List::stream);
    }

    /** Returns all rules that are set. */
    public Stream<BookingRule> rules() {
        return Stream.concat(values.keySet().stream(), terms.texts().keySet().stream());
    }

    /** Returns the rules that have another value in the other record, or that only one of the two sets. */
    public Stream<BookingRule> rulesThatDifferFrom(BookingRules other) {
        return Stream.concat(rules(), other.rules()).distinct().filter(rule -> !hasSameValue(rule, other));
    }

    private boolean hasSameValue(BookingRule rule, BookingRules other) {
        return value(rule).equals(other.value(rule))
                && Objects.equals(terms.texts().get(rule), other.terms.texts().get(rule));
    }

    public boolean isEmpty() {
        return values.isEmpty() && terms.texts().isEmpty();
    }

    /**
     * Returns a copy in which {@code since} holds the time of each rule's last change. A rule whose value differs from
     * {@code before} gets the time {@code now}. The other rules keep their recorded time.
     */
    public BookingRules withChangeTimes(Optional<BookingRules> before, Instant now) {
        var times = new TreeMap<BookingRule, Instant>();
        rules().forEach(rule -> before.filter(old -> hasSameValue(rule, old))
                .ifPresentOrElse(
                        old -> Optional.ofNullable(old.since.get(rule)).ifPresent(time -> times.put(rule, time)),
                        () -> times.put(rule, now)));
        return new BookingRules(number, scope, values, terms, times);
    }

    /** Returns these rules overridden by the others. A later one overrides an earlier one. */
    public BookingRules overriddenBy(List<BookingRules> others) {
        var allValues = new TreeMap<>(values);
        var allTexts = new TreeMap<>(terms.texts());
        for (BookingRules each : others) {
            allValues.putAll(each.values);
            allTexts.putAll(each.terms.texts());
        }
        return new BookingRules(number, scope, allValues, new RuleTerms(allTexts, Optional.empty(), ""), since);
    }

    /** Returns whether any rule makes a reservation need more than one person. */
    public boolean needsParty() {
        return value(BookingRule.PEOPLE_MIN).orElse(1) > 1 || isEnabled(BookingRule.CONFIRMATIONS_MIN);
    }

    /** Returns a copy without the rules that need more than one person. */
    public BookingRules withoutPartyMinimums() {
        var rest = new TreeMap<>(values);
        rest.remove(BookingRule.PEOPLE_MIN);
        rest.remove(BookingRule.CONFIRMATIONS_MIN);
        return new BookingRules(number, scope, rest, terms, since);
    }

    /** Returns when a day opens for reservations, or empty if {@link BookingRule#AHEAD_DAYS_MAX} is not set. */
    public Optional<Instant> releaseTime(Calendar calendar, LocalDate day) {
        return value(BookingRule.AHEAD_DAYS_MAX)
                .map(days -> calendar.zone()
                        .toInstant(
                                day.minusDays(days),
                                value(BookingRule.AHEAD_FROM).orElse(0)));
    }
}
