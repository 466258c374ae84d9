package dlsms.core.model.state;

import dlsms.core.model.value.SeatId;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/** The live reservations of each seat. Tracks which seats changed since the last {@link Timetable}. Not thread-safe. */
final class ReservationsBySeat {

    private final NumberMap<SeatEntry> seats = new NumberMap<>();
    private final TreeSet<SeatId> changed = new TreeSet<>();
    private final QuarterHourIndex quarters = new QuarterHourIndex(this::of);
    private Timetable timetable = Timetable.EMPTY;

    private static final class SeatEntry {
        private SeatReservations reservations = SeatReservations.NONE;
        private boolean isChanged; // avoids a lookup in the set of changed seats
    }

    SeatReservations of(SeatId seat) {
        Optional<SeatEntry> found = find(seat);
        return found.isPresent() ? found.get().reservations : SeatReservations.NONE;
    }

    /** @throws IllegalStateException if the reservation overlaps another one */
    void add(LiveReservation live) {
        SeatEntry seat = entryForUpdate(live.seat);
        seat.reservations = seat.reservations.with(live);
        quarters.set(live, true);
    }

    void remove(LiveReservation live) {
        SeatEntry seat = entryForUpdate(live.seat);
        seat.reservations = seat.reservations.without(live);
        quarters.set(live, false);
    }

    QuarterHourIndex quarters() {
        return quarters;
    }

    /** Records that the seat itself is new or has changed. */
    void changed(SeatId seat) {
        entryForUpdate(seat);
    }

    private SeatEntry entryForUpdate(SeatId id) {
        SeatEntry seat = find(id).orElseGet(() -> {
            var added = new SeatEntry();
            seats.add(id.value(), id.value(), added);
            return added;
        });
        if (!seat.isChanged) {
            seat.isChanged = true;
            changed.add(id);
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
        if (!changed.isEmpty()) {
            List<SeatSchedule> schedules = changed.stream()
                    .flatMap(id -> scheduleOf.apply(id).stream())
                    .toList();
            timetable = timetable.with(schedules);
            changed.forEach(id -> find(id).orElseThrow().isChanged = false);
            changed.clear();
        }
        return timetable;
    }
}
