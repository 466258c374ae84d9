package dlsms.feature.reports;

import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationFigures;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Counts check-ins, late check-ins, no-shows and the use by group for a report. Confined to one thread. */
public final class Attendance {

    /** The maximum number of user groups that a report lists. */
    static final int GROUPS_MAX = 50;

    /** A group with fewer people than this is not listed, because its figures would describe individuals. */
    static final int GROUP_PEOPLE_MIN = 5;

    private static final int FREQUENT_NO_SHOWS_MIN = 3;
    private final Map<UserId, Counts> countsByUser = new HashMap<>();
    private final Map<String, Map<UserId, Counts>> membersByGroup = new TreeMap<>();
    private final Map<Integer, Long> freedSecondsByDeadline = new HashMap<>();
    private final Map<Integer, Long> lateCheckInsByDeadline = new HashMap<>();

    /** The numbers of used reservations and of no-shows, and the seat minutes in use. */
    public record Counts(int used, int noShows, long usedMinutes) {

        Counts plus(Counts other) {
            return new Counts(used + other.used, noShows + other.noShows, usedMinutes + other.usedMinutes);
        }
    }

    /** @param name the group's name; empty for the users who are in no listed group */
    public record Group(String name, Counts counts) {}

    /**
     * The effect that a different check-in deadline would have had.
     *
     * @param freed how long the seats of no-shows were held beyond that deadline
     * @param late the number of check-ins after that deadline
     */
    public record DeadlineEffect(Duration limit, Duration freed, int late) {}

    Attendance() {}

    /**
     * Adds a reservation to its user's counts. Old reservations of which only anonymous totals remain have no user and
     * are not counted.
     *
     * @param group the user's first group at the time of the reservation, so that the groups add up to the total
     */
    void add(Reservation reservation, String group) {
        if (reservation.isContinued()) {
            return;
        }
        switch (reservation.asCountedInReports().status()) {
            case CHECKED_IN, COMPLETED -> add(reservation.user(), group, new Counts(1, 0, 0));
            case NO_SHOW -> add(reservation.user(), group, new Counts(0, 1, 0));
            case CONFIRMED, CANCELLED -> {}
        }
    }

    void addUsedMinutes(UserId user, String group, long minutes) {
        add(user, group, new Counts(0, 0, minutes));
    }

    private void add(UserId user, String group, Counts counts) {
        countsByUser.merge(user, counts, Counts::plus);
        membersByGroup.computeIfAbsent(group, name -> new HashMap<>()).merge(user, counts, Counts::plus);
    }

    void addLateCheckIns(int deadlineMinutes, long checkIns) {
        lateCheckInsByDeadline.merge(deadlineMinutes, checkIns, Long::sum);
    }

    void addFreedSeconds(int deadlineMinutes, long seconds) {
        freedSecondsByDeadline.merge(deadlineMinutes, seconds, Long::sum);
    }

    public int people() {
        return (int) namedUserCounts().filter(each -> each.used() > 0).count();
    }

    public int noShowPeople() {
        return countWithNoShows(1);
    }

    public int frequentNoShowPeople() {
        return countWithNoShows(FREQUENT_NO_SHOWS_MIN);
    }

    private int countWithNoShows(int min) {
        return (int) namedUserCounts().filter(each -> each.noShows() >= min).count();
    }

    /** Returns the counts of each user. Omits anonymized history, which belongs to an unknown number of people. */
    private Stream<Counts> namedUserCounts() {
        return countsByUser.entrySet().stream()
                .filter(each -> !each.getKey().equals(Reservation.ANONYMOUS_USER))
                .map(Map.Entry::getValue);
    }

    /**
     * Returns the counts by user group, ordered by descending number of no-shows. Small groups are merged with the
     * users who have no group. If those are still too few, the next smallest group joins them, because subtracting the
     * listed groups from the total would reveal them.
     */
    List<Group> countsByGroup() {
        var listed = new TreeMap<>(membersByGroup);
        Map<UserId, Counts> others = new HashMap<>(listed.getOrDefault("", Map.of()));
        listed.put("", others);
        List<String> smallestFirst = listed.keySet().stream()
                .filter(name -> !name.isEmpty())
                .sorted(Comparator.comparingInt(name -> countPeople(listed.get(name))))
                .toList();
        for (String name : smallestFirst) {
            if (isSmall(listed.get(name)) || isSmall(others)) {
                listed.remove(name).forEach((user, counts) -> others.merge(user, counts, Counts::plus));
            }
        }
        return listed.entrySet().stream()
                .flatMap(
                        each -> each.getValue().values().stream()
                                .reduce(Counts::plus)
                                .map(sum -> new Group(each.getKey(), sum))
                                .stream())
                .sorted(Comparator.comparingInt(each -> -each.counts().noShows()))
                .limit(GROUPS_MAX)
                .toList();
    }

    private static boolean isSmall(Map<UserId, Counts> members) {
        return !members.isEmpty() && countPeople(members) < GROUP_PEOPLE_MIN;
    }

    /** Leaves out those whose only use is part of a stay that counts in another period. */
    private static int countPeople(Map<UserId, Counts> members) {
        return (int) members.values().stream()
                .filter(each -> each.used() + each.noShows() > 0)
                .count();
    }

    /** Returns the effect of each alternative check-in deadline, shortest deadline first. */
    public List<DeadlineEffect> trials() {
        return ReservationFigures.CHECK_IN_DEADLINE_MINUTES.stream()
                .map(limit -> new DeadlineEffect(
                        Duration.ofMinutes(limit),
                        Duration.ofSeconds(freedSecondsByDeadline.getOrDefault(limit, 0L)),
                        lateCheckInsByDeadline.getOrDefault(limit, 0L).intValue()))
                .toList();
    }
}
