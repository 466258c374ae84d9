package dlsms.core.seat.state;

import dlsms.core.seat.Policy;
import dlsms.core.seat.Seat;
import dlsms.core.seat.User;
import dlsms.core.seat.value.Behaviour;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;

/**
 * The account and seat counts, and their limits.
 *
 * @param usersExpected the number of new accounts expected within {@link #AHEAD}
 * @param seatsReported the number of seats with an open report
 */
public record Capacity(int users, int usersExpected, int usersMax, int seats, int seatsMax, int seatsReported) {

    private static final Duration AHEAD = Duration.ofDays(60);
    private static final Duration YEAR = Duration.ofDays(365);

    /** Accounts created in this initial period count as the initial import and are excluded from growth estimates. */
    private static final Duration BEGINNING = Duration.ofDays(30);

    private static final int NEARLY_FULL_PERCENT = 90;

    /** Creates figures without reported seats. */
    public Capacity(int users, int usersExpected, int usersMax, int seats, int seatsMax) {
        this(users, usersExpected, usersMax, seats, seatsMax, 0);
    }

    /** Computes the capacity figures by scanning all accounts and seats. */
    public static Capacity of(SeatState state, Policy policy, Instant now) {
        return new Capacity(
                users(state),
                expected(state.users(), now),
                policy.usersMax(),
                seats(state),
                policy.seatsMax(),
                state.seatIndex().reported().size());
    }

    /** Counts the accounts for {@link Policy#usersMax}. Below level 2 erased ones count, too. */
    public static int users(SeatState state) {
        return state.users().size() - (countsAll(state) ? 0 : state.accounts().erased());
    }

    /** Counts the seats for {@link Policy#seatsMax}. Below level 2 retired ones count, too. */
    public static int seats(SeatState state) {
        return (int) state.seats().stream().filter(seat -> counts(state, seat)).count();
    }

    public static boolean counts(SeatState state, Seat seat) {
        return countsAll(state) || !seat.details().retired();
    }

    public static boolean hasRoomForSeat(SeatState state, Policy policy) {
        return state.seats().size() < policy.seatsMax() || seats(state) < policy.seatsMax();
    }

    private static boolean countsAll(SeatState state) {
        return !state.has(Behaviour.CAPACITY_COUNTS_ACTIVE_RECORDS);
    }

    /**
     * Estimates the number of new accounts as the larger of two counts: those created recently, and those created at
     * this time last year. The second matters because most students arrive when a term begins.
     */
    private static int expected(Collection<User> users, Instant now) {
        Instant begun =
                users.isEmpty() ? now : users.iterator().next().created().plus(BEGINNING);
        Instant recently = now.minus(AHEAD);
        Instant yearAgo = now.minus(YEAR);
        Instant yearAgoEnd = yearAgo.plus(AHEAD);
        int latest = 0;
        int lastYear = 0;
        for (User user : users) {
            Instant created = user.created();
            if (created.isAfter(begun)) {
                latest += created.isAfter(recently) ? 1 : 0;
                lastYear += created.isAfter(yearAgo) && created.isBefore(yearAgoEnd) ? 1 : 0;
            }
        }
        return Math.max(latest, lastYear);
    }

    public boolean areUsersNearlyFull() {
        return 100L * (users + usersExpected) >= (long) NEARLY_FULL_PERCENT * usersMax;
    }

    public boolean areSeatsNearlyFull() {
        return 100L * seats >= (long) NEARLY_FULL_PERCENT * seatsMax;
    }
}
