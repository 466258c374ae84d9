package dlsms.core.model;

import java.time.Duration;
import java.time.LocalDate;
import java.time.MonthDay;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A period over which the library can limit how much a user reserves. Accounts store their usage per period. */
public enum QuotaPeriod {
    WEEK(BookingRule.WEEK_MINUTES_MAX, BookingRule.WEEK_RESERVATIONS_MAX, 7),
    MONTH(BookingRule.MONTH_MINUTES_MAX, BookingRule.MONTH_RESERVATIONS_MAX, 31),
    TERM(BookingRule.TERM_MINUTES_MAX, BookingRule.TERM_RESERVATIONS_MAX, 366);

    public static final List<QuotaPeriod> ALL = List.of(values());

    /** Caches the term that was looked up last. It needs no lock, because it is immutable and checked before use. */
    private static Term lastTerm;

    private record Term(String starts, RuleTerms.Days days) {}

    private final BookingRule minutesRule;
    private final BookingRule reservationsRule;
    private final int daysMax;

    QuotaPeriod(BookingRule minutesRule, BookingRule reservationsRule, int daysMax) {
        this.minutesRule = minutesRule;
        this.reservationsRule = reservationsRule;
        this.daysMax = daysMax;
    }

    /** Returns the rules that set a quota for a day or for any of these periods. */
    public static Stream<BookingRule> quotaRules() {
        return Stream.concat(
                Stream.of(BookingRule.DAY_MINUTES_MAX, BookingRule.DAY_RESERVATIONS_MAX),
                ALL.stream().flatMap(period -> Stream.of(period.minutesRule, period.reservationsRule)));
    }

    /**
     * Returns how long usage must be kept: one day more than the longest period that has a quota, and at least two
     * days.
     */
    public static Duration retentionFor(BookingRules rules) {
        int days = ALL.stream()
                .filter(period -> period.isLimitedBy(rules))
                .mapToInt(period -> period.daysMax)
                .max()
                .orElse(1);
        return Duration.ofDays(days + 1L);
    }

    public BookingRule minutesRule() {
        return minutesRule;
    }

    public BookingRule reservationsRule() {
        return reservationsRule;
    }

    public boolean isLimitedBy(BookingRules rules) {
        return rules.has(minutesRule) || rules.has(reservationsRule);
    }

    /** Returns the first and the last day of the period to which a day belongs. */
    public RuleTerms.Days daysContaining(LocalDate day, BookingRules rules) {
        return switch (this) {
            case WEEK -> {
                LocalDate first = day.with(TemporalAdjusters.previousOrSame(rules.firstWeekday()));
                yield new RuleTerms.Days(first, first.plusDays(6));
            }
            case MONTH -> new RuleTerms.Days(day.withDayOfMonth(1), day.withDayOfMonth(day.lengthOfMonth()));
            case TERM -> termContaining(day, rules);
        };
    }

    private static RuleTerms.Days termContaining(LocalDate day, BookingRules rules) {
        String text = rules.textValue(BookingRule.TERM_STARTS).orElse("01-01");
        Term term = lastTerm;
        if (term == null
                || !term.starts().equals(text)
                || day.isBefore(term.days().first())
                || day.isAfter(term.days().last())) {
            term = new Term(text, findTerm(day, text));
            lastTerm = term;
        }
        return term.days();
    }

    private static RuleTerms.Days findTerm(LocalDate day, String text) {
        var starts = new TreeSet<LocalDate>();
        for (String item : RuleTextFormat.splitItems(text)) {
            MonthDay start = RuleTextFormat.parseDayOfYear(item).orElseThrow();
            IntStream.rangeClosed(-1, 1).forEach(years -> starts.add(start.atYear(day.getYear() + years)));
        }
        return new RuleTerms.Days(starts.floor(day), starts.higher(day).minusDays(1));
    }
}
