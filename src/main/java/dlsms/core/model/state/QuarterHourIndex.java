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
 * Records which seats are reserved at each full quarter of an hour, in bit sets, so that a search can skip 64 seats at
 * a time. The index is a cache: only the days that were searched recently are indexed. Not thread-safe.
 */
final class QuarterHourIndex {

    private static final long QUARTER_MICROS = Micros.ofMinutes(15);
    private static final int QUARTERS_PER_DAY = 96;
    private static final long DAY_MICROS = QUARTERS_PER_DAY * QUARTER_MICROS;

    /** The maximum number of indexed days. Each takes 240 kB with 20,000 seats. */
    private static final int DAYS_MAX = 16;

    /** The seat numbers for each quarter, by UTC day, least recently searched first. */
    private final SequencedMap<Long, BitSet[]> days = new LinkedHashMap<>();

    private final Function<SeatId, SeatReservations> reservations;

    QuarterHourIndex(Function<SeatId, SeatReservations> reservations) {
        this.reservations = reservations;
    }

    /** Records a new or a removed reservation. A seat's reservations never overlap, so each bit has one owner. */
    void set(LiveReservation live, boolean isReserved) {
        if (days.isEmpty()) {
            return;
        }
        for (long quarter = Math.ceilDiv(live.start, QUARTER_MICROS); quarter * QUARTER_MICROS < live.end; quarter++) {
            BitSet[] day = days.get(Math.floorDiv(quarter, QUARTERS_PER_DAY));
            if (day != null) {
                day[Math.floorMod(quarter, QUARTERS_PER_DAY)].set(live.seat.value(), isReserved);
            }
        }
    }

    /** Removes the seats that are reserved at a full quarter of an hour within the slot's first 24 hours. */
    void removeReserved(BitSet seats, Slot slot, int lastSeat) {
        long start = Micros.of(slot.start());
        long end = Math.min(Micros.of(slot.end()), start + DAY_MICROS);
        BitSet[] day = null;
        for (long quarter = Math.ceilDiv(start, QUARTER_MICROS);
                quarter * QUARTER_MICROS < end && !seats.isEmpty();
                quarter++) {
            int ofDay = Math.floorMod(quarter, QUARTERS_PER_DAY);
            if (day == null || ofDay == 0) {
                day = day(Math.floorDiv(quarter, QUARTERS_PER_DAY), lastSeat);
            }
            seats.andNot(day[ofDay]);
        }
    }

    private BitSet[] day(long number, int lastSeat) {
        BitSet[] known = days.get(number);
        if (known != null) {
            return days.putLast(number, known);
        }
        if (days.size() == DAYS_MAX) {
            days.pollFirstEntry();
        }
        days.put(number, Stream.generate(BitSet::new).limit(QUARTERS_PER_DAY).toArray(BitSet[]::new));
        long end = (number + 1) * DAY_MICROS;
        for (int seat = 1; seat <= lastSeat; seat++) {
            SeatReservations all = reservations.apply(new SeatId(seat));
            for (var next = all.overlapping(end - DAY_MICROS, end);
                    next.isPresent();
                    next = all.overlapping(next.get().end, end)) {
                set(next.get(), true);
            }
        }
        return days.get(number);
    }
}
