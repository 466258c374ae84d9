package dlsms.core.seat.state;

import dlsms.core.seat.Holding;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** A snapshot of one seat with its live reservations and waitlist holds. Immutable and thread-safe. */
public final class SeatSchedule {

    private final Seat seat;
    private final SeatReservations reservations;
    private final List<Slot> offered;
    private final List<Slot> blocked; // times in which the seat is held, closed or lent

    SeatSchedule(Seat seat, SeatReservations reservations, List<Slot> offered) {
        this.seat = seat;
        this.reservations = reservations;
        this.offered = offered;
        this.blocked = seat.details().closings().isEmpty()
                        && seat.details().lent().isEmpty()
                ? offered
                : Stream.concat(offered.stream(), seat.details().blocked()).toList();
    }

    public Seat seat() {
        return seat;
    }

    /** Returns whether the seat is reserved, closed, lent or held during any part of the slot. */
    public boolean isTaken(Slot slot) {
        return blocked.stream().anyMatch(slot::overlaps)
                || reservations
                        .overlapping(Micros.of(slot.start()), Micros.of(slot.end()))
                        .isPresent();
    }

    /** Returns the times for which the seat is held: for users on the waitlist, or after an early check-in. */
    public List<Slot> offered() {
        return offered;
    }

    /** Returns whether the seat is closed, lent or held for the waitlist at that moment. */
    public boolean isBlocked(Instant moment) {
        return blocked.stream().anyMatch(slot -> slot.contains(moment));
    }

    /** Returns at most {@code max} reservations that end after {@code moment}, ordered by start. */
    public List<Reservation> after(Instant moment, int max) {
        return reservations.after(Micros.of(moment), max);
    }

    /** Returns the earliest time, from the slot's start on, at which the seat is free for the slot's length. */
    public Instant nextFree(Slot wanted) {
        long length = Micros.of(wanted.end()) - Micros.of(wanted.start());
        Instant free = Micros.toInstant(reservations.nextFree(Micros.of(wanted.start()), length));
        var found = new Slot(free, free.plus(wanted.length()));
        return blocked.stream()
                .filter(found::overlaps)
                .findFirst()
                .map(slot -> nextFree(new Slot(slot.end(), slot.end().plus(wanted.length()))))
                .orElse(free);
    }

    /**
     * Returns the seat's holder at {@code moment}, and the interval in which the seat's availability doesn't change.
     */
    public Holding held(Instant moment) {
        Holding holding = reservations.held(Micros.of(moment));
        Slot unchanged = holding.unchanged();
        for (Slot slot : blocked) {
            unchanged = slot.contains(moment)
                    ? slot.within(unchanged)
                    : slot.start().isAfter(moment)
                            ? new Slot(unchanged.start(), slot.start()).within(unchanged)
                            : new Slot(slot.end(), unchanged.end()).within(unchanged);
        }
        return new Holding(holding.by(), unchanged);
    }
}
