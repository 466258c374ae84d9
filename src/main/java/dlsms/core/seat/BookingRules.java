package dlsms.core.seat;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What staff have set for one place. What is not set there is as in the wider one.
 *
 * @param since when each rule got its value; it isn't known of values that were set below level 2
 */
public record BookingRules(
        int number,
        Scope scope,
        Map<BookingRule, Integer> values,
        RuleTerms terms,
        SortedMap<BookingRule, Instant> since)
        implements PlaceRecord {

    /** Nothing is set. */
    public static final BookingRules NONE = new BookingRules(0, Scope.ALL, new TreeMap<>());

    public BookingRules {
        values = RuleTerms.inOrder(values);
        since = Collections.unmodifiableSortedMap(new TreeMap<>(since));
    }

    /** Creates rules that have only numbers. */
    public BookingRules(int number, Scope scope, SortedMap<BookingRule, Integer> values) {
        this(number, scope, values, RuleTerms.NONE, new TreeMap<>());
    }

    /** Whether a number is set for the rule. */
    public boolean has(BookingRule rule) {
        return values.get(rule) != null;
    }

    /** The number of a rule that is set. */
    public int get(BookingRule rule) {
        return values.get(rule);
    }

    /** The number of an upper limit. If it is not set, nothing reaches the result. */
    public int limit(BookingRule rule) {
        Integer value = values.get(rule);
        return value == null ? Integer.MAX_VALUE : value;
    }

    /** Empty: it is not set. */
    public Optional<Integer> value(BookingRule rule) {
        return Optional.ofNullable(values.get(rule));
    }

    /** The value of a rule that 0 switches off; empty if it is off. */
    public Optional<Integer> positive(BookingRule rule) {
        return value(rule).filter(number -> number > 0);
    }

    public boolean isOn(BookingRule flag) {
        return positive(flag).isPresent();
    }

    /** Empty: it is not set, or an empty text switches it off. */
    public Optional<String> text(BookingRule rule) {
        return Optional.ofNullable(terms.texts().get(rule)).filter(text -> !text.isEmpty());
    }

    /** The items of a list; none if it is not set. */
    public List<String> list(BookingRule rule) {
        return text(rule).map(RuleText::items).orElse(List.of());
    }

    /** All rules that are set. */
    public Stream<BookingRule> rules() {
        return Stream.concat(values.keySet().stream(), terms.texts().keySet().stream());
    }

    public boolean isEmpty() {
        return values.isEmpty() && terms.texts().isEmpty();
    }

    /** Returns a copy in which each rule has the time since which it has had its value. */
    public BookingRules replacing(Optional<BookingRules> before, Instant now) {
        var times = new TreeMap<BookingRule, Instant>();
        rules().forEach(rule -> before.filter(old -> old.value(rule).equals(value(rule))
                        && Objects.equals(
                                old.terms.texts().get(rule), terms.texts().get(rule)))
                .ifPresentOrElse(
                        old -> Optional.ofNullable(old.since.get(rule)).ifPresent(time -> times.put(rule, time)),
                        () -> times.put(rule, now)));
        return new BookingRules(number, scope, values, terms, times);
    }

    /** Returns these rules with the nearer ones in their place. */
    public BookingRules with(BookingRules nearer) {
        var allValues = new TreeMap<>(values);
        allValues.putAll(nearer.values);
        var allTexts = new TreeMap<>(terms.texts());
        allTexts.putAll(nearer.terms.texts());
        return new BookingRules(number, scope, allValues, new RuleTerms(allTexts, Optional.empty(), ""), since);
    }
}
