package dlsms.feature.reservations;

import dlsms.core.model.Picture;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Seat;
import dlsms.core.model.state.Neighbours;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The suitable seats of one area with the times at which they are free, best first. It proposes candidates, and doesn't
 * check the booking rules. It reads only immutable schedules, so it works outside the main loop. Immutable.
 */
final class FreeSeats {

    private final List<Entry> entries;
    private final int together;
    private final Picture.File plan;
    private final Optional<Neighbours> neighbours; // only for several seats together

    /**
     * The rules decide alike for the free seats of an area that are of one kind, so it is enough to try one.
     *
     * @param freedAt the end of a reservation since the wanted start, which shortens a new one
     */
    private record Kind(int people, Optional<Instant> freedAt) {}

    private record Entry(Seat seat, Kind kind, List<Slot> freePeriods) {

        boolean isFree(Slot period) {
            for (Slot free : freePeriods) {
                if (!free.start().isAfter(period.start()) && !free.end().isBefore(period.end())) {
                    return true;
                }
            }
            return false;
        }
    }

    /**
     * The conditions that a seat must meet, in any area.
     *
     * @param range the period outside which no seat counts as free
     */
    record Search(WantedSeats wanted, Predicate<Seat> isSuitable, Slot range, Instant now) {}

    private FreeSeats(List<Entry> entries, int together, Picture.File plan, Optional<Neighbours> neighbours) {
        this.entries = entries;
        this.together = together;
        this.plan = plan;
        this.neighbours = neighbours;
    }

    /**
     * @param area all seats of the area, ordered by id
     * @param centre the seat whose nearest seats come first. Without it, the smallest rooms do
     */
    static FreeSeats of(Search search, List<SeatSchedule> area, PlaceDetails details, Optional<Seat> centre) {
        Picture.File plan = details.picture().file();
        List<Entry> entries = area.stream()
                .filter(schedule -> search.isSuitable().test(schedule.seat()))
                .map(schedule -> entryOf(search, schedule))
                .filter(entry -> !entry.freePeriods().isEmpty())
                .sorted(bestFirst(centre, plan))
                .toList();
        int together = search.wanted().together();
        Optional<Neighbours> neighbours = together > 1 && entries.size() >= together
                ? Optional.of(
                        new Neighbours(area.stream().map(SeatSchedule::seat).toList(), details))
                : Optional.empty();
        return new FreeSeats(entries, together, plan, neighbours);
    }

    private static Entry entryOf(Search search, SeatSchedule schedule) {
        WantedSeats wanted = search.wanted();
        Seat seat = schedule.seat();
        List<Slot> free = schedule.freePeriodsFor(
                wanted.criteria().user(),
                search.range(),
                search.now(),
                each -> wanted.moved()
                        .filter(moved -> moved.id().equals(each.id()))
                        .isPresent());
        if (seat.hasOpenReport(search.range()) && !wanted.seat().equals(Optional.of(seat.id()))) {
            Slot reported = seat.details().report().orElseThrow().period();
            free = free.stream().flatMap(each -> each.without(reported)).toList();
        }
        Optional<Instant> freedAt = search.range().start().isBefore(search.now())
                ? schedule.reservationsDuring(new Slot(search.range().start(), search.now())).stream()
                        .map(each -> each.slot().end())
                        .filter(end -> !end.isAfter(search.now()))
                        .max(Comparator.naturalOrder())
                : Optional.empty();
        return new Entry(seat, new Kind(seat.details().people(), freedAt), free);
    }

    /** Accessible desks are kept for those who need one. */
    private static Comparator<Entry> bestFirst(Optional<Seat> centre, Picture.File plan) {
        return Comparator.<Entry, Boolean>comparing(entry -> entry.seat().isAccessible())
                .thenComparingDouble(entry -> centre.isPresent()
                        ? centre.get().distanceTo(entry.seat(), plan)
                        : entry.kind().people());
    }

    FreeSeats only(Predicate<Seat> isKept) {
        return new FreeSeats(
                entries.stream().filter(entry -> isKept.test(entry.seat())).toList(), together, plan, neighbours);
    }

    /** Returns the seats that are free for the whole period. */
    List<Seat> during(Slot period) {
        return entriesDuring(period).stream().map(Entry::seat).toList();
    }

    /** Returns the best candidates of each kind for a period, best first. */
    List<Alternative> candidates(Slot period, int perKind) {
        List<Entry> free = entriesDuring(period);
        Stream<List<Seat>> groups = together == 1
                ? firstOfEachKind(free, perKind).stream().map(List::of)
                : Stream.concat(Stream.of(free), byKind(free).stream())
                        .flatMap(pool -> adjacentGroups(pool, perKind).stream())
                        .distinct();
        return groups.map(seats -> Alternative.of(seats, period)).toList();
    }

    /** Returns the candidates for a period with a change of seats. The second seat is as near as possible. */
    List<Alternative> pairs(Slot period, Instant change) {
        var before = new Slot(period.start(), change);
        var after = new Slot(change, period.end());
        List<Alternative> pairs = new ArrayList<>();
        for (Seat first : firstOfEachKind(entriesDuring(before), 1)) {
            for (List<Entry> kind : byKind(entriesDuring(after))) {
                Seat second = kind.stream()
                        .min(bestFirst(Optional.of(first), plan))
                        .orElseThrow()
                        .seat();
                pairs.add(new Alternative(
                        List.of(new Alternative.Part(first, before), new Alternative.Part(second, after)),
                        Alternative.Condition.NONE));
            }
        }
        return pairs;
    }

    /** Counts the seats that are free for a period and of the same kind as a seat of an accepted candidate. */
    int countFreeOfSameKind(List<Alternative> accepted, Slot period) {
        List<SeatId> ids = accepted.stream()
                .flatMap(each -> each.parts().stream())
                .map(part -> part.seat().id())
                .toList();
        return byKind(entriesDuring(period)).stream()
                .filter(kind -> kind.stream()
                        .anyMatch(entry -> ids.contains(entry.seat().id())))
                .mapToInt(List::size)
                .sum();
    }

    private List<Entry> entriesDuring(Slot period) {
        return entries.stream().filter(entry -> entry.isFree(period)).toList();
    }

    private static Collection<List<Entry>> byKind(List<Entry> free) {
        return free.stream()
                .collect(Collectors.groupingBy(Entry::kind, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static List<Seat> firstOfEachKind(List<Entry> free, int count) {
        Map<Kind, Integer> counts = new LinkedHashMap<>();
        List<Seat> seats = new ArrayList<>();
        for (Entry entry : free) {
            if (counts.merge(entry.kind(), 1, Integer::sum) <= count) {
                seats.add(entry.seat());
            }
        }
        return seats;
    }

    /** Returns up to {@code count} groups of adjacent seats that have no seat in common. */
    private List<List<Seat>> adjacentGroups(List<Entry> pool, int count) {
        SequencedMap<SeatId, Seat> unvisited = new LinkedHashMap<>();
        pool.forEach(entry -> unvisited.put(entry.seat().id(), entry.seat()));
        List<List<Seat>> groups = new ArrayList<>();
        while (groups.size() < count && unvisited.size() >= together) {
            List<Seat> group =
                    new ArrayList<>(List.of(unvisited.pollFirstEntry().getValue()));
            for (int at = 0; at < group.size(); at++) {
                for (Seat next : neighbours.orElseThrow().of(group.get(at))) {
                    if (group.size() < together && unvisited.remove(next.id()) != null) {
                        group.add(next);
                    }
                }
            }
            if (group.size() == together) {
                groups.add(List.copyOf(group));
            }
        }
        return groups;
    }
}
