package dlsms.integration.projection;

import dlsms.core.model.Reservation;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Identifies the overlapping reservations after PostgreSQL reports an exclusion constraint violation.
 *
 * @param epoch the existing rows' epoch
 * @param rebuildEpoch the epoch being rebuilt, or empty if no rebuild was running
 * @param written the reservations that were being written
 */
record OverlapDiagnosis(long epoch, Optional<Long> rebuildEpoch, Collection<Reservation> written) {

    private static final String SELECT_OVERLAPPING = """
            SELECT id FROM projection.reservations
            WHERE epoch = :epoch AND seat_id = :seat AND id <> :id
                AND status IN ('CONFIRMED', 'CHECKED_IN', 'COMPLETED')
                AND tstzrange(starts_at, ends_at) && tstzrange(:start, :end)
            ORDER BY id LIMIT 1""";

    private static final int LISTED_IDS_MAX = 20;

    /** Describes the first reservation in the batch that overlaps another in the batch or an existing row. */
    String describe(Database database) {
        List<Reservation> blocking = written.stream()
                .filter(reservation -> reservation.status().occupiesSeat())
                .toList();
        try {
            return findWithinBatch(blocking)
                    .or(() -> blocking.stream()
                            .flatMap(reservation -> findStoredOverlap(database, reservation).stream()
                                    .map(other -> describePair(reservation, other.toString())))
                            .findFirst())
                    .orElseGet(this::describeCandidates);
        } catch (RuntimeException e) {
            return describeCandidates();
        }
    }

    // Finds an overlap within the list. Once it is sorted by seat and start, comparing neighbours is enough.
    private static Optional<String> findWithinBatch(List<Reservation> blocking) {
        List<Reservation> ordered = blocking.stream()
                .sorted(Comparator.comparing(Reservation::seat)
                        .thenComparing(reservation -> reservation.slot().start()))
                .toList();
        for (int i = 1; i < ordered.size(); i++) {
            Reservation one = ordered.get(i - 1);
            Reservation two = ordered.get(i);
            if (one.seat().equals(two.seat()) && one.slot().overlaps(two.slot())) {
                return Optional.of(describePair(one, two.id().toString()));
            }
        }
        return Optional.empty();
    }

    private static String describePair(Reservation one, String other) {
        return "reservations " + one.id() + " and " + other + " of seat " + one.seat();
    }

    private String describeCandidates() {
        String more = written.size() > LISTED_IDS_MAX ? " and " + (written.size() - LISTED_IDS_MAX) + " more" : "";
        return "among reservations "
                + written.stream().map(Reservation::id).limit(LISTED_IDS_MAX).toList() + more;
    }

    private Optional<Integer> findStoredOverlap(Database database, Reservation reservation) {
        return database.inTransaction(handle -> handle.createQuery(SELECT_OVERLAPPING)
                .bind("epoch", epoch)
                .bind("seat", reservation.seat().value())
                .bind("id", reservation.id().value())
                .bind("start", SqlValues.toTimestamp(reservation.slot().start()))
                .bind("end", SqlValues.toTimestamp(reservation.slot().end()))
                .mapTo(Integer.class)
                .findOne());
    }
}
