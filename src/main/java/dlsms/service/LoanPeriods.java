package dlsms.service;

import dlsms.core.model.LoanLimits;
import dlsms.core.model.RuleTerms;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Validates the period of a loan, whether it is made at the desk, allocated or imported. */
public final class LoanPeriods {

    private static final int YEAR_MAX = 9_000;

    private LoanPeriods() {}

    public static Optional<Failure> check(RuleTerms.Days days, int extensionDays) {
        long dayCount = ChronoUnit.DAYS.between(days.first(), days.last()) + 1;
        return Inputs.require(
                        days.first().getYear() >= 1970 && days.first().getYear() <= YEAR_MAX,
                        "first_day",
                        "first_day is a day of the years 1970 to " + YEAR_MAX)
                .or(() -> Inputs.require(dayCount >= 1, "last_day", "last_day must not be before first_day"))
                .or(() -> Inputs.require(
                        dayCount <= LoanLimits.LOAN_DAYS_MAX,
                        "last_day",
                        "a loan has at most " + LoanLimits.LOAN_DAYS_MAX + " days"))
                .or(() -> Inputs.between("extension_days", extensionDays, 0, LoanLimits.EXTENSION_DAYS_MAX));
    }
}
