package dlsms.core.model.state;

import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationSummary;
import dlsms.core.model.SummaryConsumer;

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

    void forEachOverlapping(long start, long end, SummaryConsumer consumer) {
        for (int index = 0; index < flags.length; index++) {
            int at = index * LONGS;
            if (values[at] >= end || values[at + 1] <= start) {
                continue;
            }
            int id = (int) (values[at + 2] >> Integer.SIZE);
            int user = (int) values[at + 2];
            int series = (int) (values[at + 3] >> Integer.SIZE);
            Reservation.Status status = STATUSES[flags[index] & STATUS_MASK];
            boolean isContinued = (flags[index] & CONTINUED) != 0;
            if (consumer.inspect(id, user, series, status, isContinued, values[at], values[at + 1])) {
                boolean hasGuests = (flags[index] & HAS_GUESTS) != 0;
                consumer.accept(new ReservationSummary(
                        id,
                        user,
                        seat,
                        series,
                        (int) values[at + 3],
                        status,
                        isContinued,
                        hasGuests,
                        values[at],
                        values[at + 1]));
            }
        }
    }
}
