package dlsms.core.model.state;

import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatRequirements;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds seats by place, features and reservations without visiting each seat. A set of seats is a {@link BitSet} of
 * their numbers, and the caller owns every set that is returned. Not thread-safe.
 */
public final class SeatIndex {

    private static final int CACHED_SLOTS_MAX = 256;

    private final LibraryState state;
    private final QuarterHourIndex quarters;
    private final NavigableMap<Scope, BitSet> byPlace = new TreeMap<>(); // areas and whole branches
    private final Map<String, BitSet> byFeature = new TreeMap<>();
    private final BitSet shared = new BitSet(); // seats for more than one person
    private final BitSet retired = new BitSet();
    private final BitSet possiblyClosed = new BitSet(); // seats in maintenance, or with a closure or a loan
    private final BitSet reported = new BitSet();
    private final Map<Slot, BitSet> closedBySlot = new TreeMap<>(Slot.ORDER); // a cache
    private final Map<Scope, Neighbours> neighbours = new TreeMap<>(); // a cache

    private Optional<Instant> nextReportEnd = Optional.empty(); // a cache

    SeatIndex(LibraryState state, QuarterHourIndex quarters) {
        this.state = state;
        this.quarters = quarters;
    }

    /** @param before the seat before the change, or empty if it is new */
    void put(Optional<Seat> before, Seat seat) {
        before.ifPresent(old -> set(old, false));
        set(seat, true);
    }

    private void set(Seat seat, boolean isPresent) {
        for (Scope place : List.of(Scope.of(seat), new Scope(seat.branch(), ""))) {
            byPlace.computeIfAbsent(place, any -> new BitSet()).set(seat.number(), isPresent);
            byPlace.remove(place, new BitSet());
        }
        seat.features()
                .forEach(name ->
                        byFeature.computeIfAbsent(name, any -> new BitSet()).set(seat.number(), isPresent));
        shared.set(seat.number(), seat.details().people() > 1);
        retired.set(seat.number(), seat.details().retired());
        reported.set(seat.number(), seat.details().report().isPresent());
        possiblyClosed.set(
                seat.number(),
                seat.maintenance()
                        || seat.details().unavailablePeriods().findAny().isPresent());
        closedBySlot.clear();
        nextReportEnd = Optional.empty();
        invalidateNeighbours(Scope.of(seat));
    }

    void invalidateNeighbours(Scope area) {
        neighbours.remove(area);
    }

    public Seat seat(int number) {
        return state.seat(new SeatId(number)).orElseThrow();
    }

    /** Returns the seats of a set, ordered by id. */
    public Stream<Seat> seats(BitSet numbers) {
        return numbers.stream().mapToObj(this::seat);
    }

    /** Returns a set with only this seat. */
    public static BitSet singleton(SeatId seat) {
        var one = new BitSet();
        one.set(seat.value());
        return one;
    }

    /** Returns the seats of a branch or an area, including retired ones. */
    public BitSet in(Scope place) {
        return copy(byPlace.get(place));
    }

    /** Returns the seats of a branch or an area that meet the requirements and are not retired. */
    public BitSet in(Scope place, SeatRequirements required) {
        BitSet found = in(place);
        found.andNot(retired);
        required.features().forEach(name -> found.and(withFeature(name)));
        if (!required.acceptsRooms()) {
            found.andNot(withFeature(SeatFeature.GROUP_ROOM.field()));
        }
        if (required.people() > 1) {
            found.and(shared);
            seats(copy(found)).filter(room -> !required.areMetBy(room)).forEach(room -> found.clear(room.number()));
        }
        return found;
    }

    /** Returns the seats that have an open report, ordered by id. */
    public List<Seat> reported() {
        return reported.isEmpty() ? List.of() : seats(reported).toList();
    }

    /** Returns when the next seat report expires. */
    Optional<Instant> nextReportEnd() {
        if (nextReportEnd.isEmpty() && !reported.isEmpty()) {
            nextReportEnd = seats(reported)
                    .map(seat -> seat.details().report().orElseThrow().period().end())
                    .min(Instant::compareTo);
        }
        return nextReportEnd;
    }

    public BitSet withFeature(String feature) {
        return copy(byFeature.get(feature));
    }

    /** Returns the seats in the same area as this seat. The seats without an area count as one area. */
    public BitSet areaOf(Seat seat) {
        BitSet found = in(Scope.of(seat));
        if (seat.area().isEmpty()) {
            byPlace.tailMap(Scope.of(seat), false).entrySet().stream()
                    .takeWhile(area -> area.getKey().branch().equals(seat.branch()))
                    .forEach(area -> found.andNot(area.getValue()));
        }
        return found;
    }

    /** Lazily returns the set's first seat in each area, ordered by id. An area's seats share their hours and rules. */
    public Stream<Seat> firstOfEachArea(BitSet numbers) {
        BitSet remaining = copy(numbers);
        return IntStream.iterate(remaining.nextSetBit(0), number -> number >= 0, number -> {
                    remaining.andNot(areaOf(seat(number)));
                    return remaining.nextSetBit(number);
                })
                .mapToObj(this::seat);
    }

    /**
     * Returns the set without most of the seats that are reserved or closed during the slot. The caller must still
     * check each remaining seat.
     */
    public BitSet possiblyFree(BitSet numbers, Slot slot) {
        BitSet remaining = copy(numbers);
        if (remaining.cardinality() > 1) {
            quarters.removeReserved(remaining, slot, state.lastIds().seat());
            if (remaining.intersects(possiblyClosed)) {
                remaining.andNot(closedDuring(slot));
            }
        }
        return remaining;
    }

    private BitSet closedDuring(Slot slot) {
        if (closedBySlot.size() == CACHED_SLOTS_MAX) {
            closedBySlot.clear();
        }
        return closedBySlot.computeIfAbsent(
                slot,
                any -> seats(possiblyClosed)
                        .filter(seat -> seat.isClosed(slot))
                        .mapToInt(Seat::number)
                        .collect(BitSet::new, BitSet::set, BitSet::or));
    }

    /** Returns the seat's neighbours, as defined by {@link Neighbours}. */
    public List<Seat> neighboursOf(Seat seat) {
        return neighbours
                .computeIfAbsent(
                        Scope.of(seat),
                        area -> new Neighbours(
                                seats(areaOf(seat))
                                        .filter(each -> !each.details().retired())
                                        .toList(),
                                state.places().detailsOf(area)))
                .of(seat);
    }

    private static BitSet copy(BitSet numbers) {
        return numbers == null ? new BitSet() : (BitSet) numbers.clone();
    }
}
