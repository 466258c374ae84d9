package dlsms.service;

import dlsms.seat.UserId;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Counts who came for their reservations and how late, and who stayed away. Confined to one thread. */
public final class Attendance {

    /** The number of groups that a report lists. */
    static final int GROUPS_MAX = 50;

    private static final int FREQUENT_NO_SHOWS_MIN = 3;
    private static final List<Duration> LIMITS = IntStream.of(5, 10, 15, 20, 30, 45, 60)
            .mapToObj(Duration::ofMinutes)
            .toList();

    private final Map<UserId, Counts> users = new HashMap<>();
    private final long[] freedSeconds = new long[LIMITS.size()];
    private final int[] late = new int[LIMITS.size()];

    /** The numbers of reservations for which somebody came and for which nobody came. */
    public record Counts(int used, int noShows) {

        Counts plus(Counts other) {
            return new Counts(used + other.used, noShows + other.noShows);
        }
    }

    /** @param name is empty for the users who have no group */
    public record Group(String name, Counts counts) {}

    /**
     * What a time to check in would have changed.
     *
     * @param freed how long the seats of no-shows were kept beyond the limit
     * @param late the number of check-ins after the limit
     */
    public record Trial(Duration limit, Duration freed, int late) {}

    Attendance() {}

    /** @param delay how long the seat had been kept when the user checked in */
    void came(UserId user, Duration delay) {
        users.merge(user, new Counts(1, 0), Counts::plus);
        for (int at = 0; at < late.length; at++) {
            late[at] += delay.compareTo(LIMITS.get(at)) > 0 ? 1 : 0;
        }
    }

    /** @param kept how long the seat was kept until it was released */
    void stayedAway(UserId user, Duration kept) {
        users.merge(user, new Counts(0, 1), Counts::plus);
        for (int at = 0; at < freedSeconds.length; at++) {
            freedSeconds[at] += Math.max(0, kept.minus(LIMITS.get(at)).toSeconds());
        }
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
        return IntStream.range(0, LIMITS.size())
                .mapToObj(at -> new Trial(LIMITS.get(at), Duration.ofSeconds(freedSeconds[at]), late[at]))
                .toList();
    }
}
