package dlsms.core.rules.eligibility;

import dlsms.core.hours.Calendar;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.QuotaPeriod;
import dlsms.core.model.Refusal;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;

/**
 * One day, week, month or term in the time zone of a seat, with the rules that limit its use.
 *
 * @param kind empty for a day
 */
record QuotaWindow(Optional<QuotaPeriod> kind, LocalDate firstDay, Slot time) {

    static QuotaWindow ofDay(Calendar calendar, LocalDate day) {
        return new QuotaWindow(Optional.empty(), day, timeOf(calendar, day, day));
    }

    /** Returns the week, month or term that contains a moment. */
    static QuotaWindow of(QuotaPeriod kind, Calendar calendar, BookingRules rules, Instant moment) {
        RuleTerms.Days days = kind.daysContaining(calendar.day(moment), rules);
        return new QuotaWindow(Optional.of(kind), days.first(), timeOf(calendar, days.first(), days.last()));
    }

    private static Slot timeOf(Calendar calendar, LocalDate first, LocalDate last) {
        return new Slot(calendar.startOfDay(first), calendar.startOfDay(last.plusDays(1)));
    }

    boolean isDay() {
        return kind.isEmpty();
    }

    BookingRule minutesRule() {
        return kind.map(QuotaPeriod::minutesRule).orElse(BookingRule.DAY_MINUTES_MAX);
    }

    BookingRule reservationsRule() {
        return kind.map(QuotaPeriod::reservationsRule).orElse(BookingRule.DAY_RESERVATIONS_MAX);
    }

    boolean isLimitedBy(BookingRules rules) {
        return rules.has(minutesRule()) || rules.has(reservationsRule());
    }

    Refusal tooManyMinutes() {
        return kind.map(period -> switch (period) {
                    case WEEK -> Refusal.WEEK_TOO_LONG;
                    case MONTH -> Refusal.MONTH_TOO_LONG;
                    case TERM -> Refusal.TERM_TOO_LONG;
                })
                .orElse(Refusal.DAY_TOO_LONG);
    }

    Refusal tooManyReservations() {
        return kind.map(period -> switch (period) {
                    case WEEK -> Refusal.WEEK_HAS_ENOUGH;
                    case MONTH -> Refusal.MONTH_HAS_ENOUGH;
                    case TERM -> Refusal.TERM_HAS_ENOUGH;
                })
                .orElse(Refusal.DAY_HAS_ENOUGH);
    }
}
