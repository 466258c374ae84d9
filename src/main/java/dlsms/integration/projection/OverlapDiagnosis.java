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
 * @param batchReservations the reservations that were being written
 */
record OverlapDiagnosis(long epoch, Optional<Long> rebuildEpoch, Collection<Reservation> batchReservations) {

    private static final String SELECT_OVERLAPPING = """
            SELECT id FROM projection.reservations
            WHERE epoch = :epoch AND seat_id = :seat AND id <> :id
                AND status IN ('CONFIRMED', 'CHECKED_IN', 'COMPLETED')
                AND tstzrange(starts_at, ends_at) && tstzrange(:start, :end)
            ORDER BY id LIMIT 1""";

    private static final int LISTED_IDS_MAX = 20;

    /** Describes the first reservation in the batch that overlaps another in the batch or an existing row. */
    String describe(Database database) {
        List<Reservation> occupyingReservations = batchReservations.stream()
                .filter(reservation -> reservation.status().occupiesSeat())
                .toList();
        try {
            return findWithinBatch(occupyingReservations)
                    .or(() -> occupyingReservations.stream()
                            .flatMap(reservation -> findStoredOverlap(database, reservation).stream()
                                    .map(otherId -> describePair(reservation, otherId.toString())))
                            .findFirst())
                    .orElseGet(this::describeCandidates);
        } catch (RuntimeException e) {
            return describeCandidates();
        }
    }

    // Finds an overlap within the list. Once it is sorted by seat and start, comparing neighbours is enough.
    private static Optional<String> findWithinBatch(List<Reservation> occupyingReservations) {
        List<Reservation> sortedReservations = occupyingReservations.stream()
                .sorted(Comparator.comparing(Reservation::seat)
                        .thenComparing(reservation -> reservation.slot().start()))
                .toList();
        for (int i = 1; i < sortedReservations.size(); i++) {
            Reservation first = sortedReservations.get(i - 1);
            Reservation second = sortedReservations.get(i);
            if (first.seat().equals(second.seat()) && first.slot().overlaps(second.slot())) {
                return Optional.of(describePair(first, second.id().toString()));
            }
        }
        return Optional.empty();
    }

    private static String describePair(Reservation first, String otherId) {
        return "reservations " + first.id() + " and " + otherId + " of seat " + first.seat();
    }

    private String describeCandidates() {
        String suffix = batchReservations.size() > LISTED_IDS_MAX
                ? " and " + (batchReservations.size() - LISTED_IDS_MAX) + " more"
                : "";
        return "among reservations "
                + batchReservations.stream()
                        .map(Reservation::id)
                        .limit(LISTED_IDS_MAX)
                        .toList() + suffix;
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
