package dlsms.core.model.state;

import dlsms.core.model.SeatRequirements;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.WaitlistId;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The waitlist entries for one seat, area or branch that have not been notified. The lowest id is the oldest. */
final class WaitQueue {

    /**
     * An upper bound on the length of a reservation. It exceeds 24 hours because a day has 25 hours when daylight
     * saving time ends.
     */
    private static final Duration PERIOD_LENGTH_MAX = Duration.ofDays(2);

    private final TreeSet<WaitlistId> entryIds = new TreeSet<>();
    private final TreeSet<WaitlistId> displacedIds = new TreeSet<>();
    private final TreeSet<WaitlistId> forAnyTime = new TreeSet<>();
    private final TreeMap<Instant, TreeSet<WaitlistId>> byTime = new TreeMap<>();
    private final TreeMap<Slot, Map<Group, TreeSet<WaitlistId>>> byPeriod = new TreeMap<>(Slot.ORDER);

    /** Entries for one period that accept the same seats, and are served in the order of their ids. */
    private record Group(Optional<SeatRequirements> requirements, boolean isDisplaced) {
        Group(WaitlistEntry entry) {
            this(entry.requirements(), entry.isDisplaced());
        }
    }

    void add(WaitlistEntry entry) {
        entryIds.add(entry.id());
        if (entry.isDisplaced()) {
            displacedIds.add(entry.id());
        }
        entry.requestedPeriod()
                .map(span -> byPeriod.computeIfAbsent(span, key -> new LinkedHashMap<>())
                        .computeIfAbsent(new Group(entry), key -> new TreeSet<>()))
                .or(() -> entry.desired().map(desired -> byTime.computeIfAbsent(desired, time -> new TreeSet<>())))
                .orElse(forAnyTime)
                .add(entry.id());
    }

    void remove(WaitlistEntry entry) {
        entryIds.remove(entry.id());
        displacedIds.remove(entry.id());
        forAnyTime.remove(entry.id());
        entry.desired().ifPresent(desired -> remove(byTime, desired, entry.id()));
        entry.requestedPeriod()
                .ifPresent(span -> byPeriod.computeIfPresent(span, (same, groups) -> {
                    remove(groups, new Group(entry), entry.id());
                    return groups.isEmpty() ? null : groups;
                }));
    }

    private static <K> void remove(Map<K, TreeSet<WaitlistId>> waiting, K key, WaitlistId id) {
        waiting.computeIfPresent(key, (same, ids) -> {
            ids.remove(id);
            return ids.isEmpty() ? null : ids;
        });
    }

    boolean isEmpty() {
        return entryIds.isEmpty();
    }

    Optional<WaitlistId> oldest() {
        return entryIds.stream().findFirst();
    }

    /**
     * Returns the entry's position in the queue, from 1.
     *
     * <p>For an entry from a draw or a request for any seat (one with {@link WaitlistEntry#requirements}), only older
     * entries for overlapping periods count. Hundreds of such entries are added for each day, and those for other
     * periods don't compete with this one.
     *
     * @param max the position at which counting stops
     */
    int position(WaitlistEntry entry, int max) {
        List<TreeSet<WaitlistId>> competing = entry.requirements().isPresent()
                ? findOverlapping(entry.requestedPeriod().orElseThrow(), any -> true)
                : List.of(entryIds);
        int position = 1;
        for (TreeSet<WaitlistId> ids : competing) {
            position += countAhead(entry, ids, max - position);
        }
        return position;
    }

    /** Displaced entries come first. */
    private int countAhead(WaitlistEntry entry, TreeSet<WaitlistId> ids, int max) {
        int count = 0;
        if (!entry.isDisplaced()) {
            for (var older = ids.headSet(entry.id()).iterator(); count < max && older.hasNext(); older.next()) {
                count += 1;
            }
        }
        var displaced = entry.isDisplaced() ? displacedIds.headSet(entry.id()) : displacedIds.tailSet(entry.id());
        for (var each = displaced.iterator(); count < max && each.hasNext(); ) {
            count += ids.contains(each.next()) ? 1 : 0;
        }
        return count;
    }

    /**
     * Returns the entries whose requested period overlaps {@code freedSlot}, by period and {@link Group}.
     *
     * @param isFree tests whether the seat is available for a whole period; called once per period
     */
    List<TreeSet<WaitlistId>> findOverlapping(Slot freedSlot, Predicate<Slot> isFree) {
        var earliest = new Slot(freedSlot.start().minus(PERIOD_LENGTH_MAX), Instant.MIN);
        return byPeriod.subMap(earliest, new Slot(freedSlot.end(), Instant.MIN)).entrySet().stream()
                .filter(each -> each.getKey().overlaps(freedSlot) && isFree.test(each.getKey()))
                .flatMap(each -> each.getValue().values().stream())
                .toList();
    }

    /**
     * Returns the oldest entry that is for any time, or for a moment within {@code freedSlot}.
     *
     * @param isEligible selects the eligible entries
     */
    Optional<WaitlistId> oldestMatching(Slot freedSlot, Predicate<WaitlistId> isEligible) {
        Stream<TreeSet<WaitlistId>> inPeriod =
                byTime.subMap(freedSlot.start(), true, freedSlot.end(), false).values().stream();
        return Stream.concat(Stream.of(forAnyTime), inPeriod)
                .flatMap(ids -> ids.stream().filter(isEligible).limit(1))
                .min(WaitlistId::compareTo);
    }
}
