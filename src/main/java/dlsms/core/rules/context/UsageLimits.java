package dlsms.core.rules.context;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.QuotaPeriod;

/** Tells which kinds of limit on past use a set of booking rules has. */
public final class UsageLimits {

    private UsageLimits() {}

    /** Returns whether a rule takes past use into account. */
    public static boolean hasUsageLimit(BookingRules rules) {
        return hasDailyQuota(rules) || hasPeriodQuota(rules) || rules.isEnabled(BookingRule.GAP_MINUTES);
    }

    public static boolean hasDailyQuota(BookingRules rules) {
        return rules.has(BookingRule.DAY_MINUTES_MAX) || rules.has(BookingRule.DAY_RESERVATIONS_MAX);
    }

    public static boolean hasPeriodQuota(BookingRules rules) {
        return QuotaPeriod.WEEK.isLimitedBy(rules)
                || QuotaPeriod.MONTH.isLimitedBy(rules)
                || QuotaPeriod.TERM.isLimitedBy(rules);
    }
}
