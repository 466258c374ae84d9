package dlsms.core.model.state;

import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationSummary;
import java.util.function.Consumer;

/**
 * The summaries of some reservations of one seat, at 33 bytes each. A search reads these arrays faster than the
 * reservations, which are scattered over the heap. Immutable.
 */
final class PackedSummaries {

    private static final Reservation.Status[] STATUSES = Reservation.Status.values();

    /** The start and the end, the id with the user, and the series with the source's hash. */
    private static final int LONGS = 4;

    private static final int STATUS_MASK = 0x0f;
    private static final int CONTINUED = 0x10;
    private static final int HAS_GUESTS = 0x20;

    private final int seat;
    private final long[] values;
    private final byte[] flags;

    /** @param reservations at least one */
    PackedSummaries(LiveReservation[] reservations) {
        seat = reservations[0].seat.value();
        values = new long[reservations.length * LONGS];
        flags = new byte[reservations.length];
        for (int index = 0; index < reservations.length; index++) {
            ReservationSummary summary = reservations[index].toSummary();
            int at = index * LONGS;
            values[at] = summary.startMicros();
            values[at + 1] = summary.endMicros();
            values[at + 2] = pair(summary.id(), summary.user());
            values[at + 3] = pair(summary.series(), summary.sourceHash());
            flags[index] = (byte) (summary.status().ordinal()
                    | (summary.isContinued() ? CONTINUED : 0)
                    | (summary.hasGuests() ? HAS_GUESTS : 0));
        }
    }

    private static long pair(int high, int low) {
        return (long) high << Integer.SIZE | Integer.toUnsignedLong(low);
    }

    void forEachOverlapping(long start, long end, Consumer<ReservationSummary> consumer) {
        for (int index = 0; index < flags.length; index++) {
            int at = index * LONGS;
            if (values[at] < end && start < values[at + 1]) {
                consumer.accept(new ReservationSummary(
                        (int) (values[at + 2] >> Integer.SIZE),
                        (int) values[at + 2],
                        seat,
                        (int) (values[at + 3] >> Integer.SIZE),
                        (int) values[at + 3],
                        STATUSES[flags[index] & STATUS_MASK],
                        (flags[index] & CONTINUED) != 0,
                        (flags[index] & HAS_GUESTS) != 0,
                        values[at],
                        values[at + 1]));
            }
        }
    }
}
