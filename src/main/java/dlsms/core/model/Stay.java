package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.util.Optional;

/**
 * Describes how a reservation relates to its stay. A reservation is replaced by a new one when it is moved, when its
 * cancellation or check-out is undone, or when its released seat is restored. These reservations share one
 * {@link ReservationDetails.Origin} and form one stay, which limits and reports count only once.
 *
 * @param start when the stay began; present only if it began before this reservation's start
 * @param relinquishedAt when the reservation was cancelled or its user checked out
 * @param resumableUntil the originally planned end; present if the user may undo a cancellation or check-out
 * @param continued true if a later reservation continues the stay
 * @param lastArrival the user's latest known arrival, used to recognize outdated gate reports. It is set when the user
 *     returns from a break, when the user proves presence at a checked-in desk, and when a member first checks in to a
 *     room after an automatic check-in. There is one special case: a delayed gate report may check in a user who has
 *     already left again. The field then holds the time of the exit, so that any later entry counts as a return
 * @param releasedUntil the originally planned end; present if the seat was released because its user was away
 * @param lostUntil the originally planned end; present if the stay is interrupted only because the library has
 *     shortened it
 * @param undoableMove present if the user's own move created this reservation, and the user may undo that move
 */
public record Stay(
        Optional<Instant> start,
        Optional<Instant> relinquishedAt,
        Optional<Instant> resumableUntil,
        boolean continued,
        Optional<Instant> lastArrival,
        Optional<Instant> releasedUntil,
        Optional<Instant> lostUntil,
        Optional<UndoableMove> undoableMove) {

    /**
     * The reservation that a move has replaced.
     *
     * @param plannedEnd its end before the move, which ends a checked-in reservation early
     */
    public record UndoableMove(ReservationId from, Instant plannedEnd) {}

    /** The value for a stay that consists of a single reservation. */
    public static final Stay SINGLE_RESERVATION = new Stay(Optional.empty(), Optional.empty(), Optional.empty(), false);

    public Stay(
            Optional<Instant> start,
            Optional<Instant> relinquishedAt,
            Optional<Instant> resumableUntil,
            boolean continued) {
        this(start, relinquishedAt, resumableUntil, continued, Optional.empty(), Optional.empty());
    }

    public Stay(
            Optional<Instant> start,
            Optional<Instant> relinquishedAt,
            Optional<Instant> resumableUntil,
            boolean continued,
            Optional<Instant> lastArrival,
            Optional<Instant> releasedUntil) {
        this(
                start,
                relinquishedAt,
                resumableUntil,
                continued,
                lastArrival,
                releasedUntil,
                Optional.empty(),
                Optional.empty());
    }

    public Stay withLastArrival(Instant time) {
        return new Stay(
                start,
                relinquishedAt,
                resumableUntil,
                continued,
                Optional.of(time),
                releasedUntil,
                lostUntil,
                undoableMove);
    }

    public Stay withReleasedUntil(Optional<Instant> end) {
        return new Stay(start, relinquishedAt, resumableUntil, continued, lastArrival, end, lostUntil, undoableMove);
    }

    public Stay withLostUntil(Optional<Instant> end) {
        return new Stay(
                start, relinquishedAt, resumableUntil, continued, lastArrival, releasedUntil, end, undoableMove);
    }

    public Stay with(UndoableMove move) {
        return new Stay(
                start,
                relinquishedAt,
                resumableUntil,
                continued,
                lastArrival,
                releasedUntil,
                lostUntil,
                Optional.of(move));
    }

    void hashInto(StableHash hash) {
        hash.add("stay")
                .add(start.map(Micros::of).orElse(0L))
                .add(relinquishedAt.map(Micros::of).orElse(0L));
        hash.add(resumableUntil.map(Micros::of).orElse(0L)).add(continued);
        lastArrival.ifPresent(time -> hash.add("arrival").add(Micros.of(time)));
        releasedUntil.ifPresent(end -> hash.add("released").add(Micros.of(end)));
        lostUntil.ifPresent(end -> hash.add("lost").add(Micros.of(end)));
        undoableMove.ifPresent(
                move -> hash.add("moved from").add(move.from().value()).add(Micros.of(move.plannedEnd())));
    }
}
