package dlsms.feature.imports.reservations;

import dlsms.core.model.ImportSource;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.command.ImportReservations.Row;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Slot;

/**
 * An existing reservation in compact form, because an import may keep as many in memory as its file has rows.
 *
 * @param id the booking's id in the other system, or an empty string
 * @param wasOpen whether the reservation was imported while it was current or upcoming
 */
record StoredReservation(
        int number,
        int user,
        int seat,
        long start,
        long end,
        Status status,
        int people,
        String id,
        boolean wasOpen,
        boolean isReplaceable) {

    /** @param row the reservation as the imported table would describe it */
    static StoredReservation of(Reservation existing, Row row) {
        return new StoredReservation(
                existing.number(),
                row.user().value(),
                row.seat().value(),
                Micros.of(row.slot().start()),
                Micros.of(row.slot().end()),
                row.status(),
                row.extras().people(),
                row.sourceId().orElse(""),
                existing.details().source().flatMap(ImportSource::originalEnd).isPresent(),
                ImportSource.isReplaceable(existing));
    }

    Slot slot() {
        return new Slot(Micros.toInstant(start), Micros.toInstant(end));
    }

    boolean hasSameUser(ReservationRow entry) {
        return user == entry.user().value();
    }

    boolean hasSameNamedUser(ReservationRow entry) {
        return hasSameUser(entry) && !entry.isAnonymous();
    }

    /**
     * Returns whether this reservation and the row have the same outcome: both are cancelled, both are no-shows, or
     * both occupy the seat.
     */
    boolean hasSameOutcome(ReservationRow entry) {
        return status == entry.status() || collidesWith(entry);
    }

    boolean hasDifferentSourceId(ReservationRow entry) {
        return !id.isEmpty() && !entry.id().isEmpty() && !id.equals(entry.id());
    }

    boolean collidesWith(ReservationRow entry) {
        return status.occupiesSeat() && entry.status().occupiesSeat() && start < entry.end() && entry.start() < end;
    }
}
