package dlsms.core.rules;

import dlsms.core.seat.Policy;
import java.time.Duration;

/** Policies with limits that are small enough for a test to reach. */
public final class Limits {

    private static final int MANY = 1_000_000;

    private Limits() {}

    static Policy users(int max) {
        return of(max, MANY, MANY, MANY);
    }

    static Policy seats(int max) {
        return of(MANY, max, MANY, MANY);
    }

    static Policy liveReservations(int max) {
        return of(MANY, MANY, max, MANY);
    }

    /**
     * Returns a policy with a small waitlist.
     *
     * @param max the entries per user; the total limit is twice this number
     */
    static Policy waitlist(int max) {
        return of(MANY, MANY, MANY, max);
    }

    static Policy duePerTick(int max) {
        return new Policy(
                Duration.ofHours(24),
                Duration.ofDays(366),
                Duration.ofMinutes(15),
                MANY,
                MANY,
                MANY,
                MANY,
                MANY,
                max,
                MANY,
                MANY,
                MANY);
    }

    /** Returns a policy with limits that random commands can reach. */
    static Policy forProperties() {
        return new Policy(
                Duration.ofHours(24), Duration.ofDays(1), Duration.ofMinutes(15), 6, 6, 20, 9, 4, 3, MANY, 2, 9);
    }

    /** Returns a policy with high limits that evicts at most {@code max} reservations from memory per log entry. */
    public static Policy forgetting(int max) {
        return forgetting(Duration.ofHours(24), max);
    }

    /** Returns a policy that evicts completed reservations from memory after {@code kept}. */
    static Policy forgettingAfter(Duration kept) {
        return forgetting(kept, MANY);
    }

    private static Policy forgetting(Duration kept, int max) {
        return new Policy(
                kept, Duration.ofDays(366), Duration.ofMinutes(15), MANY, MANY, MANY, MANY, MANY, MANY, max, 2, 9);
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
