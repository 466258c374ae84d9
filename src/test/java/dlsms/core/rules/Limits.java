package dlsms.core.rules;

import dlsms.core.model.Policy;
import java.time.Duration;

/** Policies with limits that are small enough for a test to reach. */
public final class Limits {

    private static final int UNLIMITED = 1_000_000;

    private Limits() {}

    public static Policy users(int max) {
        return of(max, UNLIMITED, UNLIMITED, UNLIMITED);
    }

    public static Policy seats(int max) {
        return of(UNLIMITED, max, UNLIMITED, UNLIMITED);
    }

    public static Policy liveReservations(int max) {
        return of(UNLIMITED, UNLIMITED, max, UNLIMITED);
    }

    /**
     * Returns a policy with a small waitlist.
     *
     * @param max the entries per user; the total limit is twice this number
     */
    public static Policy waitlist(int max) {
        return of(UNLIMITED, UNLIMITED, UNLIMITED, max);
    }

    static Policy duePerTick(int max) {
        return new Policy(
                Duration.ofHours(24),
                Duration.ofDays(366),
                Duration.ofMinutes(15),
                UNLIMITED,
                UNLIMITED,
                UNLIMITED,
                UNLIMITED,
                UNLIMITED,
                max,
                UNLIMITED,
                UNLIMITED,
                UNLIMITED);
    }

    /** Returns a policy with limits that random commands can reach. */
    public static Policy forProperties() {
        return new Policy(
                Duration.ofHours(24), Duration.ofDays(1), Duration.ofMinutes(15), 6, 6, 20, 9, 4, 3, UNLIMITED, 2, 9);
    }

    /** Returns a policy with high limits that evicts at most {@code max} reservations from memory per log entry. */
    public static Policy evicting(int max) {
        return evicting(Duration.ofHours(24), max);
    }

    /** Returns a policy that evicts completed reservations from memory after {@code kept}. */
    static Policy evictingAfter(Duration kept) {
        return evicting(kept, UNLIMITED);
    }

    private static Policy evicting(Duration kept, int max) {
        return new Policy(
                kept,
                Duration.ofDays(366),
                Duration.ofMinutes(15),
                UNLIMITED,
                UNLIMITED,
                UNLIMITED,
                UNLIMITED,
                UNLIMITED,
                UNLIMITED,
                max,
                2,
                9);
    }

    private static Policy of(int users, int seats, int liveReservations, int waitlistPerUser) {
        return new Policy(
                Duration.ofHours(24),
                Duration.ofDays(366),
                Duration.ofMinutes(15),
                users,
                seats,
                liveReservations,
                2 * waitlistPerUser,
                waitlistPerUser,
                2,
                2,
                2,
                9);
    }
}
