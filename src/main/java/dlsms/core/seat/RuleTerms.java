package dlsms.core.seat;

import java.time.LocalDate;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The parts of a place's rules that are no numbers. All of them need level 2.
 *
 * @param texts the rules whose values are texts
 * @param days absent: the rules apply on all days
 * @param explanation for the people whom the rules bind; empty: none
 */
public record RuleTerms(Map<BookingRule, String> texts, Optional<Days> days, String explanation) {

    public static final RuleTerms NONE = new RuleTerms(new TreeMap<>(), Optional.empty(), "");

    public RuleTerms {
        texts = inOrder(texts);
    }

    /** Returns a copy in the order of the rules, which finds a value in one step. */
    static <V> Map<BookingRule, V> inOrder(Map<BookingRule, V> values) {
        var copy = new EnumMap<BookingRule, V>(BookingRule.class);
        copy.putAll(values);
        return Collections.unmodifiableMap(copy);
    }

    /** Local days; both are included. */
    public record Days(LocalDate first, LocalDate last) {

        public boolean has(LocalDate day) {
            return !day.isBefore(first) && !day.isAfter(last);
        }
    }
}
