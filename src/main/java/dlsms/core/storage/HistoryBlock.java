package dlsms.core.storage;

import dlsms.core.model.HistoryQuery;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationSummary;
import dlsms.core.model.SummaryConsumer;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** The summaries of the past reservations with {@link #IDS} consecutive ids, at 33 bytes for each id. Thread-safe. */
final class HistoryBlock {

    static final int IDS = 1_000;

    private static final Reservation.Status[] STATUSES = Reservation.Status.values();

    private final int firstId;
    private final BitSet present = new BitSet(IDS);
    private final BitSet deleted = new BitSet();
    private final BitSet continued = new BitSet();
    private final BitSet withGuests = new BitSet();
    private final int[] users = new int[IDS];
    private final int[] seats = new int[IDS];
    private final int[] series = new int[IDS];
    private final int[] sourceHashes = new int[IDS];
    private final byte[] statuses = new byte[IDS];
    private final long[] startMicros = new long[IDS];
    private final long[] endMicros = new long[IDS];

    /** A guest and a position for each invitation that a reservation has had. Most blocks have few. */
    private int[] invitations = {};

    // These bounds never shrink.
    private long earliestStartMicros = Long.MAX_VALUE;
    private long latestEndMicros = Long.MIN_VALUE;
    private Instant firstNumberedAt = Instant.MAX;

    HistoryBlock(int number) {
        this.firstId = number * IDS;
    }

    synchronized void put(Reservation reservation) {
        var summary = ReservationSummary.of(reservation);
        int at = summary.id() - firstId;
        present.set(at);
        continued.set(at, summary.isContinued());
        withGuests.set(at, summary.hasGuests());
        users[at] = summary.user();
        seats[at] = summary.seat();
        series[at] = summary.series();
        sourceHashes[at] = summary.sourceHash();
        statuses[at] = (byte) summary.status().ordinal();
        startMicros[at] = summary.startMicros();
        endMicros[at] = summary.endMicros();
        earliestStartMicros = Math.min(earliestStartMicros, summary.startMicros());
        latestEndMicros = Math.max(latestEndMicros, summary.endMicros());
        reservation.party().distinctGuests().forEach(guest -> {
            invitations = Arrays.copyOf(invitations, invitations.length + 2);
            invitations[invitations.length - 2] = guest.user().value();
            invitations[invitations.length - 1] = at;
        });
        if (reservation.wasNumberedBefore(firstNumberedAt)) {
            firstNumberedAt = reservation.created();
        }
    }

    /** Adds a reservation that was read from the disk, unless a write has changed or deleted it meanwhile. */
    synchronized void putIfUnknown(Reservation reservation) {
        int at = reservation.number() - firstId;
        if (!present.get(at) && !deleted.get(at)) {
            put(reservation);
        }
    }

    synchronized void delete(ReservationId id) {
        present.clear(id.value() - firstId);
        deleted.set(id.value() - firstId);
    }

    /**
     * Returns the reservations that match the query and pass the consumer's inspection, ordered by id.
     *
     * @param seatNumbers the query's seats
     */
    synchronized List<ReservationSummary> find(HistoryQuery query, BitSet seatNumbers, SummaryConsumer consumer) {
        long from = Micros.of(query.period().start());
        long until = Micros.of(query.period().end());
        if (earliestStartMicros >= until || latestEndMicros <= from) {
            return List.of();
        }
        var found = new ArrayList<ReservationSummary>();
        int last = Math.min(IDS - 1, query.newestId() - firstId);
        for (int at = 0; at <= last; at++) {
            if (startMicros[at] < until
                    && from < endMicros[at]
                    && present.get(at)
                    && seatNumbers.get(seats[at])
                    && consumer.inspect(
                            firstId + at,
                            users[at],
                            series[at],
                            STATUSES[statuses[at]],
                            continued.get(at),
                            startMicros[at],
                            endMicros[at])) {
                found.add(new ReservationSummary(
                        firstId + at,
                        users[at],
                        seats[at],
                        series[at],
                        sourceHashes[at],
                        STATUSES[statuses[at]],
                        continued.get(at),
                        withGuests.get(at),
                        startMicros[at],
                        endMicros[at]));
            }
        }
        return found;
    }

    /** Returns the ids of the reservations to which the user may have been invited. */
    synchronized List<ReservationId> findInvitations(UserId guest) {
        var found = new ArrayList<ReservationId>();
        for (int pair = 0; pair < invitations.length; pair += 2) {
            if (invitations[pair] == guest.value()) {
                found.add(new ReservationId(firstId + invitations[pair + 1]));
            }
        }
        return found;
    }

    synchronized boolean startsBefore(Instant moment) {
        return earliestStartMicros < Micros.of(moment);
    }

    synchronized boolean wasNumberedBefore(Instant moment) {
        return firstNumberedAt.isBefore(moment);
    }

    synchronized int size() {
        return present.cardinality();
    }
}
