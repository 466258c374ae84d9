package dlsms.core.seat;

import java.time.LocalDate;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The non-numeric parts of a scope's booking rules. All of them need level 2.
 *
 * @param texts the string-valued rules
 * @param days the days on which the rules apply; empty means all days
 * @param explanation an explanation for the affected users; may be empty
 */
public record RuleTerms(Map<BookingRule, String> texts, Optional<Days> days, String explanation) {

    public static final RuleTerms NONE = new RuleTerms(new TreeMap<>(), Optional.empty(), "");

    public RuleTerms {
        texts = inOrder(texts);
    }

    /** Returns an unmodifiable copy that iterates in declaration order and has constant-time lookup. */
    static <V> Map<BookingRule, V> inOrder(Map<BookingRule, V> values) {
        var copy = new EnumMap<BookingRule, V>(BookingRule.class);
        copy.putAll(values);
        return Collections.unmodifiableMap(copy);
    }

    /** An inclusive range of local days. */
    public record Days(LocalDate first, LocalDate last) {

        public boolean has(LocalDate day) {
            return !day.isBefore(first) && !day.isAfter(last);
        }
    }
}
