package dlsms.integration.sheet.calendar;

import biweekly.util.ByDay;
import biweekly.util.Frequency;
import biweekly.util.Recurrence;
import biweekly.util.com.google.ical.compat.javautil.DateIterator;
import dlsms.integration.sheet.limits.FileLimit;
import dlsms.integration.sheet.limits.ReadBudget;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TimeZone;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Expands the recurrence rules with bounded work. Calculates in UTC, where every day has 24 hours. */
final class RecurringDays {

    private static final TimeZone UTC = TimeZone.getTimeZone("UTC");

    /** The supported recurrence frequencies. All other frequencies are sub-daily and can't apply to all-day events. */
    private static final Set<Frequency> FREQUENCIES =
            Set.of(Frequency.DAILY, Frequency.WEEKLY, Frequency.MONTHLY, Frequency.YEARLY);

    /** The number of months that the biweekly library searches for the next occurrence before it gives up. */
    private static final int SEARCH_MONTHS_MAX = 1_200;

    private static final int MONTHS_PER_YEAR = 12;
    private static final int YEAR_WEEKS_MAX = 53;
    private static final int YEAR_DAYS_MAX = 366;
    private static final int MONTH_DAYS_MAX = 31;

    private final HolidayFile.Window window;
    private final ReadBudget budget;

    RecurringDays(HolidayFile.Window window, ReadBudget budget) {
        this.window = window;
        this.budget = budget;
    }

    /**
     * Passes each date on which a recurring event occurs to the consumer, up to the last day that is being imported.
     *
     * @throws DateTimeException if the rule has a value that is out of range
     */
    void expand(Recurrence originalRule, LocalDate firstDate, Consumer<LocalDate> consumer) {
        if (originalRule.getFrequency() == null || !FREQUENCIES.contains(originalRule.getFrequency())) {
            return;
        }
        Recurrence rule = toAllDayRule(originalRule);
        long stepsPerMonth = 1
                + Stream.of(
                                rule.getByDay(),
                                rule.getByMonthDay(),
                                rule.getByYearDay(),
                                rule.getByWeekNo(),
                                rule.getBySetPos())
                        .mapToLong(List::size)
                        .sum();
        // The final search may find no further occurrence, and its cost can't be measured afterwards. Therefore deduct
        // the cost of the longest possible search from the budget now.
        budget.consume(FileLimit.CALENDAR_STEPS, SEARCH_MONTHS_MAX * stepsPerMonth);
        DateIterator dates = rule.getDateIterator(toUtcMidnight(firstDate), UTC);
        LocalDate previousDate = firstDate;
        for (int count = 1; dates.hasNext(); count++) {
            LocalDate date = LocalDate.ofInstant(dates.next().toInstant(), ZoneOffset.UTC);
            if (date.isAfter(window.last())) {
                break; // some events repeat forever
            }
            FileLimit.RULE_OCCURRENCES.check(count);
            budget.consume(
                    FileLimit.CALENDAR_STEPS,
                    stepsPerMonth * (1 + Math.abs(ChronoUnit.MONTHS.between(previousDate, date))));
            consumer.accept(date);
            previousDate = date;
        }
    }

    /**
     * Validates a recurrence rule and removes its hours, minutes and seconds. With them, the rule could produce up to
     * 86,400 occurrences per day.
     */
    private Recurrence toAllDayRule(Recurrence originalRule) {
        FileLimit.RULE_INTERVAL.check(Objects.requireNonNullElse(originalRule.getInterval(), 1));
        requireInRange(
                originalRule.getByDay().stream()
                        .map(ByDay::getNum)
                        .filter(Objects::nonNull)
                        .toList(),
                -YEAR_WEEKS_MAX,
                YEAR_WEEKS_MAX);
        var rule = new Recurrence.Builder(originalRule.getFrequency())
                .interval(originalRule.getInterval())
                .count(originalRule.getCount())
                .workweekStarts(originalRule.getWorkweekStarts())
                .byMonth(requireInRange(originalRule.getByMonth(), 1, MONTHS_PER_YEAR))
                .byMonthDay(requireInRange(originalRule.getByMonthDay(), -MONTH_DAYS_MAX, MONTH_DAYS_MAX))
                .byYearDay(requireInRange(originalRule.getByYearDay(), -YEAR_DAYS_MAX, YEAR_DAYS_MAX))
                .byWeekNo(requireInRange(originalRule.getByWeekNo(), -YEAR_WEEKS_MAX, YEAR_WEEKS_MAX))
                .bySetPos(requireInRange(originalRule.getBySetPos(), -YEAR_DAYS_MAX, YEAR_DAYS_MAX));
        originalRule.getByDay().forEach(day -> rule.byDay(day.getNum(), day.getDay()));
        if (originalRule.getUntil() != null) {
            rule.until(toUtcMidnight(WholeDays.toDate(originalRule.getUntil(), window.zone())), true);
        }
        return rule.build();
    }

    private static List<Integer> requireInRange(List<Integer> values, int min, int max) {
        for (Integer value : values) {
            if (value == null || value < min || value > max) {
                throw new DateTimeException("a recurrence rule has " + value + ", expected " + min + " to " + max);
            }
        }
        return values;
    }

    private static Date toUtcMidnight(LocalDate date) {
        return Date.from(date.atStartOfDay(ZoneOffset.UTC).toInstant());
    }
}
