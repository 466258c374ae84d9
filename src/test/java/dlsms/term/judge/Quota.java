package dlsms.term.judge;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.QuotaPeriod;
import dlsms.core.model.Refusal;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** The quotas that a library can set, each with the refusal that enforces it. */
enum Quota {
    DAY_MINUTES(BookingRule.DAY_MINUTES_MAX, Refusal.DAY_TOO_LONG),
    DAY_RESERVATIONS(BookingRule.DAY_RESERVATIONS_MAX, Refusal.DAY_HAS_ENOUGH),
    WEEK_MINUTES(BookingRule.WEEK_MINUTES_MAX, Refusal.WEEK_TOO_LONG),
    WEEK_RESERVATIONS(BookingRule.WEEK_RESERVATIONS_MAX, Refusal.WEEK_HAS_ENOUGH),
    MONTH_MINUTES(BookingRule.MONTH_MINUTES_MAX, Refusal.MONTH_TOO_LONG),
    MONTH_RESERVATIONS(BookingRule.MONTH_RESERVATIONS_MAX, Refusal.MONTH_HAS_ENOUGH),
    TERM_MINUTES(BookingRule.TERM_MINUTES_MAX, Refusal.TERM_TOO_LONG),
    TERM_RESERVATIONS(BookingRule.TERM_RESERVATIONS_MAX, Refusal.TERM_HAS_ENOUGH);

    static final List<Quota> ALL = List.of(values());

    final BookingRule rule;
    final Refusal refusal;

    /** Empty for a day. */
    final Optional<QuotaPeriod> period;

    final boolean limitsTime;

    Quota(BookingRule rule, Refusal refusal) {
        this.rule = rule;
        this.refusal = refusal;
        period = QuotaPeriod.ALL.stream()
                .filter(each -> each.minutesRule() == rule || each.reservationsRule() == rule)
                .findFirst();
        limitsTime = rule == period.map(QuotaPeriod::minutesRule).orElse(BookingRule.DAY_MINUTES_MAX);
    }

    RuleTerms.Days daysContaining(LocalDate day, BookingRules settings) {
        return period.map(each -> each.daysContaining(day, settings)).orElse(new RuleTerms.Days(day, day));
    }

    /** Returns a moment in each day, week, month or term towards which the slot counts. */
    List<Instant> momentsOf(Slot slot) {
        return period.isPresent()
                ? List.of(slot.start())
                : List.of(slot.start(), slot.end().minusMillis(1));
    }
}
