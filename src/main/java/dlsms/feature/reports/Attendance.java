package dlsms.feature.reports;

import dlsms.core.seat.Reservation;
import dlsms.core.seat.ReservationFigures;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Counts who came for their reservations and how late, and who stayed away. Confined to one thread. */
public final class Attendance {

    /** The number of groups that a report lists. */
    static final int GROUPS_MAX = 50;

    private static final int FREQUENT_NO_SHOWS_MIN = 3;
    private final Map<UserId, Counts> users = new HashMap<>();
    private final Map<Integer, Long> freedSeconds = new HashMap<>();
    private final Map<Integer, Long> late = new HashMap<>();

    /** The numbers of reservations for which somebody came and for which nobody came. */
    public record Counts(int used, int noShows) {

        Counts plus(Counts other) {
            return new Counts(used + other.used, noShows + other.noShows);
        }
    }

    /** @param name is empty for the users who have no group */
    public record Group(String name, Counts counts) {}

    /**
     * Describes the effect of another time to check in.
     *
     * @param freed how long the seats of no-shows were kept beyond the limit
     * @param late the number of check-ins after the limit
     */
    public record Trial(Duration limit, Duration freed, int late) {}

    Attendance() {}

    /** Counts the user of a reservation. The totals have no users. */
    void add(Reservation reservation) {
        switch (reservation.status()) {
            case CHECKED_IN, COMPLETED -> users.merge(reservation.user(), new Counts(1, 0), Counts::plus);
            case NO_SHOW -> users.merge(reservation.user(), new Counts(0, 1), Counts::plus);
            case CONFIRMED, CANCELLED -> {}
        }
    }

    void addLate(int limitMinutes, long checkIns) {
        late.merge(limitMinutes, checkIns, Long::sum);
    }

    void addFreed(int limitMinutes, long seconds) {
        freedSeconds.merge(limitMinutes, seconds, Long::sum);
    }

    public int people() {
        return (int) users.values().stream().filter(each -> each.used() > 0).count();
    }

    public int noShowPeople() {
        return withNoShows(1);
    }

    public int frequentNoShowPeople() {
        return withNoShows(FREQUENT_NO_SHOWS_MIN);
    }

    private int withNoShows(int min) {
        return (int)
                users.values().stream().filter(each -> each.noShows() >= min).count();
    }

    /** Returns the groups with the most no-shows first. */
    List<Group> groups(Function<UserId, String> groupOf) {
        Map<String, Counts> groups = new TreeMap<>();
        users.forEach((user, counts) -> groups.merge(groupOf.apply(user), counts, Counts::plus));
        return groups.entrySet().stream()
                .map(each -> new Group(each.getKey(), each.getValue()))
                .sorted(Comparator.comparingInt(each -> -each.counts().noShows()))
                .limit(GROUPS_MAX)
                .toList();
    }

    /** Returns the shortest limit first. */
    public List<Trial> trials() {
        return ReservationFigures.CHECK_IN_LIMITS.stream()
                .map(limit -> new Trial(
                        Duration.ofMinutes(limit),
                        Duration.ofSeconds(freedSeconds.getOrDefault(limit, 0L)),
                        late.getOrDefault(limit, 0L).intValue()))
                .toList();
    }
}
