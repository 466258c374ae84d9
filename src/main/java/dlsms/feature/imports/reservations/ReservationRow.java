package dlsms.feature.imports.reservations;

import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.Seat;
import dlsms.core.model.command.ImportReservations.Extras;
import dlsms.core.model.command.ImportReservations.Row;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.feature.imports.table.SeatColumns;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * A valid row of a reservations table. Times are in {@link Micros}, because objects would triple its size.
 *
 * @param row the spreadsheet's row number; 0 in an export
 * @param person identifies the user in reports; empty for an anonymous past reservation
 * @param sourceId see {@link Row#sourceId}
 * @param hasCreated false if the file doesn't say when the reservation was made
 * @param hasPartySize false if the file doesn't give the number of people
 */
record ReservationRow(
        int row,
        UserId user,
        String person,
        Optional<String> sourceId,
        Seat seat,
        ZoneId zone,
        Status status,
        long start,
        long end,
        long created,
        boolean hasCreated,
        long checkedIn,
        Extras extras,
        boolean hasPartySize) {

    private static final long NOT_CHECKED_IN = Long.MIN_VALUE;

    static ReservationRow of(
            int row, Row commandRow, String person, Seat seat, ZoneId zone, boolean hasCreated, boolean hasPartySize) {
        Extras sharedExtras = commandRow.extras().equals(Extras.NONE) ? Extras.NONE : commandRow.extras();
        return new ReservationRow(
                row,
                commandRow.user(),
                person,
                commandRow.sourceId(),
                seat,
                zone,
                commandRow.status(),
                Micros.of(commandRow.slot().start()),
                Micros.of(commandRow.slot().end()),
                Micros.of(commandRow.created()),
                hasCreated,
                commandRow.checkedIn().map(Micros::of).orElse(NOT_CHECKED_IN),
                sharedExtras,
                hasPartySize);
    }

    String id() {
        return sourceId.orElse("");
    }

    boolean isAnonymous() {
        return user.equals(Reservation.ANONYMOUS_USER);
    }

    Slot slot() {
        return new Slot(Micros.toInstant(start), Micros.toInstant(end));
    }

    Row toCommandRow() {
        Optional<Instant> checkInTime =
                checkedIn == NOT_CHECKED_IN ? Optional.empty() : Optional.of(Micros.toInstant(checkedIn));
        return new Row(user, seat.id(), slot(), status, Micros.toInstant(created), checkInTime, sourceId, extras);
    }

    ReservationRow withPartySize(int partySize) {
        var newExtras = new Extras(partySize, extras.continued(), extras.released(), extras.proof());
        return new ReservationRow(
                row,
                user,
                person,
                sourceId,
                seat,
                zone,
                status,
                start,
                end,
                created,
                hasCreated,
                checkedIn,
                newExtras,
                hasPartySize);
    }

    String title(PlaceDirectory places) {
        return (person.isEmpty() ? "no name" : person) + " at " + SeatColumns.title(seat, places);
    }

    String details() {
        return format(slot(), status)
                + (hasCreated ? ", created " + format(Micros.toInstant(created)) : "")
                + (checkedIn == NOT_CHECKED_IN ? "" : ", checked in " + format(Micros.toInstant(checkedIn)))
                + extras.proof().map(proof -> ", proof " + proof.apiName()).orElse("")
                + extras.released().map(time -> ", released " + format(time)).orElse("")
                + (extras.continued() ? ", continued" : "")
                + (extras.people() > 1 ? ", " + extras.people() + " people" : "")
                + (id().isEmpty() ? "" : ", source id " + id());
    }

    private String format(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS)
                .atZone(zone)
                .toLocalDateTime()
                .toString()
                .replace('T', ' ');
    }

    String format(Slot slot, Status rowStatus) {
        return format(slot) + ", " + ReservationColumns.cellText(rowStatus);
    }

    /** Formats a period in the seat's local time. */
    String format(Slot slot) {
        return format(slot.start()) + " to " + format(slot.end());
    }
}
