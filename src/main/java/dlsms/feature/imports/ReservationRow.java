package dlsms.feature.imports;

import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.Seat;
import dlsms.core.seat.command.ImportReservations.Extras;
import dlsms.core.seat.command.ImportReservations.Row;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * A valid row of a reservations table. Times are in {@link Micros}, because objects would triple its size.
 *
 * @param row the spreadsheet's row number; 0 in an export
 * @param person names the user; empty for nameless history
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

    private static final long NEVER = Long.MIN_VALUE;

    static ReservationRow of(
            int row, Row wanted, String person, Seat seat, ZoneId zone, boolean hasCreated, boolean hasPartySize) {
        Extras shared = wanted.extras().equals(Extras.NONE) ? Extras.NONE : wanted.extras();
        return new ReservationRow(
                row,
                wanted.user(),
                person,
                wanted.sourceId(),
                seat,
                zone,
                wanted.status(),
                Micros.of(wanted.slot().start()),
                Micros.of(wanted.slot().end()),
                Micros.of(wanted.created()),
                hasCreated,
                wanted.checkedIn().map(Micros::of).orElse(NEVER),
                shared,
                hasPartySize);
    }

    String id() {
        return sourceId.orElse("");
    }

    boolean isNameless() {
        return user.equals(Reservation.NAMELESS);
    }

    Slot slot() {
        return new Slot(Micros.toInstant(start), Micros.toInstant(end));
    }

    Row wanted() {
        Optional<Instant> came = checkedIn == NEVER ? Optional.empty() : Optional.of(Micros.toInstant(checkedIn));
        return new Row(user, seat.id(), slot(), status, Micros.toInstant(created), came, sourceId, extras);
    }

    ReservationRow withPeople(int people) {
        var changed = new Extras(people, extras.continued(), extras.released(), extras.proof());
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
                changed,
                hasPartySize);
    }

    String title() {
        return (person.isEmpty() ? "no name" : person) + " at " + new SeatTable().title(seat);
    }

    String details() {
        return text(slot(), status)
                + (hasCreated ? ", created " + text(Micros.toInstant(created)) : "")
                + (checkedIn == NEVER ? "" : ", checked in " + text(Micros.toInstant(checkedIn)))
                + extras.proof().map(proof -> ", proof " + proof.field()).orElse("")
                + extras.released().map(time -> ", released " + text(time)).orElse("")
                + (extras.continued() ? ", continued" : "")
                + (extras.people() > 1 ? ", " + extras.people() + " people" : "")
                + (id().isEmpty() ? "" : ", source id " + id());
    }

    private String text(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS)
                .atZone(zone)
                .toLocalDateTime()
                .toString()
                .replace('T', ' ');
    }

    String text(Slot slot, Status how) {
        return text(slot) + ", " + ReservationColumns.word(how);
    }

    /** Formats a period in the seat's local time. */
    String text(Slot slot) {
        return text(slot.start()) + " to " + text(slot.end());
    }
}
