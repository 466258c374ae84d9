package dlsms.core.model;

/** How much is left of a user's daily, weekly, monthly or term quota of time. */
public record TimeQuota(BookingRule rule, int minutesMax, int minutesLeft) {}
