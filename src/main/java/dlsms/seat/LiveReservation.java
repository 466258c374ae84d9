package dlsms.seat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A live {@link Reservation} in memory, less than half the size of the record; its times are microseconds. Immutable,
 * for other threads read it in a {@link Timetable}.
 */
final class LiveReservation {

    /** Stands for a moment that is absent. */
    private static final long NEVER = Long.MIN_VALUE;

    final int id;
    final UserId user;
    final SeatId seat;
    final long start;
    final long end;
    private final long created;
    private final long checkedIn;
    private final long checkInDeadline;
    private final Reservation.Status status;
    private final ReservationDetails details;

    /** The ids of user and seat are given apart, so that reservations can share these objects. */
    LiveReservation(Reservation reservation, UserId user, SeatId seat) {
        this.id = reservation.id().value();
        this.user = user;
        this.seat = seat;
        this.start = Micros.of(reservation.slot().start());
        this.end = Micros.of(reservation.slot().end());
        this.created = Micros.of(reservation.created());
        this.status = reservation.status();
        this.details = reservation.details().equals(ReservationDetails.USUAL)
                ? ReservationDetails.USUAL
                : reservation.details();
        this.checkedIn = reservation.checkedIn().map(Micros::of).orElse(NEVER);
        this.checkInDeadline = reservation.checkInDeadline().map(Micros::of).orElse(NEVER);
    }

    Reservation.Status status() {
        return status;
    }

    Party party() {
        return details.party();
    }

    boolean overlaps(long otherStart, long otherEnd) {
        return start < otherEnd && otherStart < end;
    }

    Reservation reservation() {
        var slot = new Slot(Micros.toInstant(start), Micros.toInstant(end));
        return new Reservation(
                new ReservationId(id),
                user,
                seat,
                slot,
                status,
                Micros.toInstant(created),
                optional(checkedIn),
                optional(checkInDeadline),
                details);
    }

    static List<Reservation> reservations(Collection<LiveReservation> all) {
        var reservations = new ArrayList<Reservation>(all.size());
        for (LiveReservation each : all) {
            reservations.add(each.reservation());
        }
        return Collections.unmodifiableList(reservations);
    }

    private static Optional<Instant> optional(long moment) {
        return moment == NEVER ? Optional.empty() : Optional.of(Micros.toInstant(moment));
    }

    /** When time alone changes it. */
    long due(long graceMicros) {
        if (status == Reservation.Status.CHECKED_IN) {
            return checkInDeadline == NEVER ? end : Math.min(checkInDeadline, end);
        }
        long released = checkInDeadline == NEVER ? start + graceMicros : checkInDeadline;
        Optional<Instant> pendingUntil = party().deadline();
        return pendingUntil.isEmpty() ? released : Math.min(released, Micros.of(pendingUntil.get()));
    }

    void hashInto(StableHash hash) {
        hash.add(id)
                .add(user.value())
                .add(seat.value())
                .add(start)
                .add(end)
                .add(created)
                .add(checkedIn);
        hash.add(status.name());
        // The first release has none and must come to the same hash.
        if (checkInDeadline != NEVER) {
            hash.add(checkInDeadline);
        }
        details.hashInto(hash);
    }
}
