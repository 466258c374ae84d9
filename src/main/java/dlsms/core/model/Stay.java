package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.util.Optional;

/**
 * Describes how a reservation relates to its stay. Moving, undoing and restoring a seat each replace a reservation with
 * a new one. Reservations with the same {@link ReservationDetails.Origin} form one stay, which limits and reports count
 * once. Needs level 3.
 *
 * @param start when the stay began, if that was before this reservation
 * @param relinquishedAt when the reservation was cancelled or its user checked out
 * @param resumableUntil the planned end, if the user cancelled or checked out and may undo that
 * @param continued true if a later reservation continues the stay
 * @param lastArrival the latest return from a break, the first real check-in after an automatic one, or an exit that
 *     precedes a check-in by a delayed gate report; needs level 4
 * @param releasedUntil the planned end, if the seat was released because its user was away; needs level 4
 */
public record Stay(
        Optional<Instant> start,
        Optional<Instant> relinquishedAt,
        Optional<Instant> resumableUntil,
        boolean continued,
        Optional<Instant> lastArrival,
        Optional<Instant> releasedUntil) {

    /** The value for a stay that consists of a single reservation. */
    public static final Stay SINGLE_RESERVATION = new Stay(Optional.empty(), Optional.empty(), Optional.empty(), false);

    public Stay(
            Optional<Instant> start,
            Optional<Instant> relinquishedAt,
            Optional<Instant> resumableUntil,
            boolean continued) {
        this(start, relinquishedAt, resumableUntil, continued, Optional.empty(), Optional.empty());
    }

    public Stay withLastArrival(Instant time) {
        return new Stay(start, relinquishedAt, resumableUntil, continued, Optional.of(time), releasedUntil);
    }

    public Stay withReleasedUntil(Optional<Instant> end) {
        return new Stay(start, relinquishedAt, resumableUntil, continued, lastArrival, end);
    }

    void hashInto(StableHash hash) {
        hash.add("stay")
                .add(start.map(Micros::of).orElse(0L))
                .add(relinquishedAt.map(Micros::of).orElse(0L));
        hash.add(resumableUntil.map(Micros::of).orElse(0L)).add(continued);
        lastArrival.ifPresent(time -> hash.add("arrival").add(Micros.of(time)));
        releasedUntil.ifPresent(end -> hash.add("released").add(Micros.of(end)));
    }
}
