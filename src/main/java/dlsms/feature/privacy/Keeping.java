package dlsms.feature.privacy;

import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.state.UnusedAccounts;

/**
 * The settings that say how long data about people are kept. In each of them, 0 means forever.
 *
 * @param retentionDays from the end of a reservation until it is deleted
 * @param namesDays from the end of a reservation until only totals remain of it
 * @param unusedMonths from the last use of an account until its end is announced
 */
public record Keeping(int retentionDays, int namesDays, int unusedMonths) {

    public static Keeping of(SeatState state) {
        return new Keeping(
                state.retention().days(),
                state.retention().names().days(),
                UnusedAccounts.of(state).map(UnusedAccounts::months).orElse(0));
    }
}
