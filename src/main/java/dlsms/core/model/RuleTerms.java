package dlsms.core.model;

import dlsms.core.hours.Calendar;
import dlsms.core.model.value.Slot;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The non-numeric parts of a scope's booking rules.
 *
 * @param texts the string-valued rules
 * @param days the days on which the rules apply; empty means all days
 * @param weekdays the days of the week on which the rules apply, in order; empty means all seven
 * @param explanation an explanation for the affected users; may be empty
 */
public record RuleTerms(
        Map<BookingRule, String> texts, Optional<Days> days, List<DayOfWeek> weekdays, String explanation) {

    public static final RuleTerms NONE = new RuleTerms(new TreeMap<>(), Optional.empty(), "");

    public RuleTerms {
        texts = orderedCopy(texts);
        List<DayOfWeek> distinct = weekdays.stream().distinct().sorted().toList();
        weekdays = distinct.size() == DayOfWeek.values().length ? List.of() : distinct;
    }

    /** Creates terms that apply on every day of the week. */
    public RuleTerms(Map<BookingRule, String> texts, Optional<Days> days, String explanation) {
        this(texts, days, List.of(), explanation);
    }

    /** Returns whether the rules apply on this day. */
    public boolean appliesOn(LocalDate day) {
        return appliesOn(day, day.getDayOfWeek());
    }

    /** Returns whether the dates include {@code day}, and the weekdays include {@code weekday}. */
    public boolean appliesOn(LocalDate day, DayOfWeek weekday) {
        return (days.isEmpty() || days.get().contains(day)) && (weekdays.isEmpty() || weekdays.contains(weekday));
    }

    /**
     * Returns whether these terms and {@code other} apply on the same dates and weekdays. A scope has one set of rules
     * for each combination of dates and weekdays.
     */
    public boolean hasSameDays(RuleTerms other) {
        return days.equals(other.days) && weekdays.equals(other.weekdays);
    }

    /** Returns an unmodifiable copy that iterates in declaration order and has constant-time lookup. */
    static <V> Map<BookingRule, V> orderedCopy(Map<BookingRule, V> values) {
        var copy = new EnumMap<BookingRule, V>(BookingRule.class);
        copy.putAll(values);
        return Collections.unmodifiableMap(copy);
    }

    /** An inclusive range of local days. */
    public record Days(LocalDate first, LocalDate last) {

        public boolean contains(LocalDate day) {
            return !day.isBefore(first) && !day.isAfter(last);
        }

        public Slot toSlot(Calendar calendar) {
            return new Slot(calendar.startOfDay(first), calendar.startOfDay(last.plusDays(1)));
        }
    }
}
