package dlsms.service;

import dlsms.core.seat.LoanLimits;
import dlsms.core.seat.RuleTerms;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Validates the period of a loan, whether it is made at the desk, allocated or imported. */
public final class LoanPeriods {

    private static final int LAST_YEAR = 9_000;

    private LoanPeriods() {}

    public static Optional<Failure> check(RuleTerms.Days days, int extensionDays) {
        long length = ChronoUnit.DAYS.between(days.first(), days.last()) + 1;
        return Inputs.unless(
                        days.first().getYear() >= 1970 && days.first().getYear() <= LAST_YEAR,
                        "first_day",
                        "first_day is a day of the years 1970 to " + LAST_YEAR)
                .or(() -> Inputs.unless(length >= 1, "last_day", "last_day must not be before first_day"))
                .or(() -> Inputs.unless(
                        length <= LoanLimits.LOAN_DAYS_MAX,
                        "last_day",
                        "a loan has at most " + LoanLimits.LOAN_DAYS_MAX + " days"))
                .or(() -> Inputs.between("extension_days", extensionDays, 0, LoanLimits.EXTENSION_DAYS_MAX));
    }
}
