package dlsms.core.model.state;

import dlsms.core.model.value.SeatId;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/** The live reservations of each seat. Tracks which seats changed since the last {@link Timetable}. Not thread-safe. */
final class ReservationsBySeat {

    private final NumberMap<SeatEntry> seats = new NumberMap<>();
    private final TreeSet<SeatId> changedSeats = new TreeSet<>();
    private final QuarterHourIndex quarterHourIndex = new QuarterHourIndex(this::of);
    private final Optional<ReservationsBySeat> original;
    private Timetable timetable = Timetable.EMPTY;

    /** @param original for a {@link StateDraft}, where to find the seats that it hasn't changed */
    ReservationsBySeat(Optional<ReservationsBySeat> original) {
        this.original = original;
    }

    private static final class SeatEntry {
        private SeatReservations reservations = SeatReservations.NONE;
        private boolean isChanged; // avoids a lookup in the set of changed seats
    }

    SeatReservations of(SeatId seat) {
        Optional<SeatEntry> entry = find(seat);
        if (entry.isPresent()) {
            return entry.get().reservations;
        }
        return original.isPresent() ? original.get().of(seat) : SeatReservations.NONE;
    }

    /** @throws IllegalStateException if the reservation overlaps another one */
    void add(LiveReservation live) {
        SeatEntry seat = entryForUpdate(live.seat);
        seat.reservations = seat.reservations.with(live);
        quarterHourIndex.setReserved(live, true);
    }

    void remove(LiveReservation live) {
        SeatEntry seat = entryForUpdate(live.seat);
        seat.reservations = seat.reservations.without(live);
        quarterHourIndex.setReserved(live, false);
    }

    QuarterHourIndex quarterHourIndex() {
        return quarterHourIndex;
    }

    /** Records a change that affects the seat but not its reservations, such as an edit or a waitlist offer. */
    void markChanged(SeatId seat) {
        entryForUpdate(seat);
    }

    private SeatEntry entryForUpdate(SeatId id) {
        SeatEntry seat = find(id).orElseGet(() -> {
            var added = new SeatEntry();
            added.reservations = of(id);
            seats.add(id.value(), id.value(), added);
            return added;
        });
        if (!seat.isChanged) {
            seat.isChanged = true;
            changedSeats.add(id);
        }
        return seat;
    }

    private Optional<SeatEntry> find(SeatId id) {
        return seats.get(id.value(), id.value());
    }

    /**
     * Returns the current timetable. The cost is proportional to the changes since the last call.
     *
     * @param scheduleOf returns a seat's schedule, or empty if the seat doesn't exist
     */
    Timetable timetable(Function<SeatId, Optional<SeatSchedule>> scheduleOf) {
        if (original.isPresent()) {
            throw new IllegalStateException("a draft has no timetable");
        }
        if (!changedSeats.isEmpty()) {
            List<SeatSchedule> schedules = changedSeats.stream()
                    .flatMap(id -> scheduleOf.apply(id).stream())
                    .toList();
            timetable = timetable.with(schedules);
            changedSeats.forEach(id -> find(id).orElseThrow().isChanged = false);
            changedSeats.clear();
        }
        return timetable;
    }
}
