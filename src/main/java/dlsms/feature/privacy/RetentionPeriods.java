package dlsms.feature.privacy;

import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.UnusedAccountExpiry;

/**
 * The retention periods of personal data. In each of them, 0 means forever.
 *
 * @param retentionDays the days from the end of a reservation until it is deleted
 * @param namesDays the days from the end of a reservation until only anonymous totals remain
 * @param unusedMonths the months from the last use of an account until its owner is warned that it will expire
 */
public record RetentionPeriods(int retentionDays, int namesDays, int unusedMonths) {

    public static RetentionPeriods of(LibraryState state) {
        return new RetentionPeriods(
                state.retention().days(),
                state.retention().names().days(),
                UnusedAccountExpiry.of(state).map(UnusedAccountExpiry::months).orElse(0));
    }
}
