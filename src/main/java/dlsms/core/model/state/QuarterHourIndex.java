package dlsms.core.model.state;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Records which seats are reserved at each quarter-hour mark (10:00, 10:15 and so on). It uses bit sets, so that a
 * search can skip 64 seats at a time. The index is a cache: only the days that were searched recently are indexed. Not
 * thread-safe.
 */
final class QuarterHourIndex {

    private static final long MICROS_PER_QUARTER_HOUR = Micros.ofMinutes(15);
    private static final int QUARTERS_PER_DAY = 96;
    private static final long DAY_MICROS = QUARTERS_PER_DAY * MICROS_PER_QUARTER_HOUR;

    /** The maximum number of indexed days. Each takes 240 kB with 20,000 seats. */
    private static final int INDEXED_DAYS_MAX = 16;

    /**
     * Maps each UTC day to one set of reserved seat numbers per quarter-hour mark. The least recently searched day
     * comes first.
     */
    private final SequencedMap<Long, BitSet[]> reservedSeatsByDay = new LinkedHashMap<>();

    private final Function<SeatId, SeatReservations> reservations;

    QuarterHourIndex(Function<SeatId, SeatReservations> reservations) {
        this.reservations = reservations;
    }

    /**
     * Sets the bits of a new reservation, or clears the bits of a removed one. Clearing is safe because a seat's
     * reservations never overlap, so no two of them share a bit.
     */
    void setReserved(LiveReservation live, boolean isReserved) {
        if (reservedSeatsByDay.isEmpty()) {
            return;
        }
        for (long quarter = Math.ceilDiv(live.start, MICROS_PER_QUARTER_HOUR);
                quarter * MICROS_PER_QUARTER_HOUR < live.end;
                quarter++) {
            BitSet[] day = reservedSeatsByDay.get(Math.floorDiv(quarter, QUARTERS_PER_DAY));
            if (day != null) {
                day[Math.floorMod(quarter, QUARTERS_PER_DAY)].set(live.seat.value(), isReserved);
            }
        }
    }

    /**
     * Removes from {@code seats} every seat that is reserved at any quarter-hour mark in the slot. Only the slot's
     * first 24 hours are checked.
     */
    void removeReserved(BitSet seats, Slot slot, int lastSeatId) {
        long start = Micros.of(slot.start());
        long end = Math.min(Micros.of(slot.end()), start + DAY_MICROS);
        BitSet[] day = null;
        for (long quarter = Math.ceilDiv(start, MICROS_PER_QUARTER_HOUR);
                quarter * MICROS_PER_QUARTER_HOUR < end && !seats.isEmpty();
                quarter++) {
            int quarterOfDay = Math.floorMod(quarter, QUARTERS_PER_DAY);
            if (day == null || quarterOfDay == 0) {
                day = loadDay(Math.floorDiv(quarter, QUARTERS_PER_DAY), lastSeatId);
            }
            seats.andNot(day[quarterOfDay]);
        }
    }

    private BitSet[] loadDay(long epochDay, int lastSeatId) {
        BitSet[] cachedDay = reservedSeatsByDay.get(epochDay);
        if (cachedDay != null) {
            return reservedSeatsByDay.putLast(epochDay, cachedDay);
        }
        if (reservedSeatsByDay.size() == INDEXED_DAYS_MAX) {
            reservedSeatsByDay.pollFirstEntry();
        }
        reservedSeatsByDay.put(
                epochDay, Stream.generate(BitSet::new).limit(QUARTERS_PER_DAY).toArray(BitSet[]::new));
        long end = (epochDay + 1) * DAY_MICROS;
        for (int seat = 1; seat <= lastSeatId; seat++) {
            SeatReservations all = reservations.apply(new SeatId(seat));
            for (var next = all.findOverlapping(end - DAY_MICROS, end);
                    next.isPresent();
                    next = all.findOverlapping(next.get().end, end)) {
                setReserved(next.get(), true);
            }
        }
        return reservedSeatsByDay.get(epochDay);
    }
}
