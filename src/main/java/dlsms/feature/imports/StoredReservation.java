package dlsms.feature.imports;

import dlsms.core.seat.ImportSource;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.value.Slot;
import dlsms.feature.imports.ReservationTable.Entry;
import java.time.Instant;
import java.util.Optional;

/**
 * An existing reservation in compact form, because an import may replace as many as it has rows.
 *
 * @param id the booking's id in the other system, or an empty string
 * @param wasOpen whether it was imported before its end
 */
record StoredReservation(
        int number,
        int user,
        int seat,
        long start,
        long end,
        Status status,
        String id,
        boolean wasOpen,
        boolean isReplaceable) {

    static StoredReservation of(Reservation known) {
        Optional<ImportSource> source = known.details().source();
        return new StoredReservation(
                known.number(),
                known.user().value(),
                known.seat().value(),
                known.slot().start().getEpochSecond(),
                known.slot().end().plusNanos(999_999_999).getEpochSecond(),
                known.status(),
                source.map(ImportSource::id).orElse(""),
                source.flatMap(ImportSource::openUntil).isPresent(),
                ImportSource.isReplaceable(known));
    }

    Slot slot() {
        return new Slot(Instant.ofEpochSecond(start), Instant.ofEpochSecond(end));
    }

    boolean hasUserOf(Entry entry) {
        return user == entry.user().value();
    }

    boolean hasOtherIdThan(Entry entry) {
        return !id.isEmpty() && !entry.id().isEmpty() && !id.equals(entry.id());
    }

    boolean collides(Entry entry) {
        return status.blocks() && entry.status().blocks() && start < entry.end() && entry.start() < end;
    }
}
