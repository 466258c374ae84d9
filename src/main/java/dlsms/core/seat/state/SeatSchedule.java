package dlsms.core.seat.state;

import dlsms.core.seat.Holding;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** A seat, its live reservations and for whom it is held, as they were at one moment. Immutable: any thread. */
public final class SeatSchedule {

    private final Seat seat;
    private final SeatReservations reservations;
    private final List<Slot> offered;
    private final List<Slot> blocked; // though nobody has reserved it

    SeatSchedule(Seat seat, SeatReservations reservations, List<Slot> offered) {
        this.seat = seat;
        this.reservations = reservations;
        this.offered = offered;
        this.blocked = seat.details().closing().isEmpty()
                        && seat.details().lent().isEmpty()
                ? offered
                : Stream.concat(offered.stream(), seat.details().blocked()).toList();
    }

    public Seat seat() {
        return seat;
    }

    /** Whether nobody can have it for the whole slot: it is reserved, closed, or offered to somebody who waits. */
    public boolean isTaken(Slot slot) {
        return blocked.stream().anyMatch(slot::overlaps)
                || reservations
                        .overlapping(Micros.of(slot.start()), Micros.of(slot.end()))
                        .isPresent();
    }

    /** When nobody has reserved it, but it is held for somebody who waits. */
    public List<Slot> offered() {
        return offered;
    }

    /** Whether it is closed at that moment, or offered to somebody who waits. */
    public boolean isBlocked(Instant moment) {
        return blocked.stream().anyMatch(slot -> slot.contains(moment));
    }

    /** Reservations that end after {@code moment}, by start, at most {@code max}. */
    public List<Reservation> after(Instant moment, int max) {
        return reservations.after(Micros.of(moment), max);
    }

    /** The first moment from the slot's start on at which the seat is free for as long as the slot lasts. */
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

    /** The holder of the seat at {@code moment}, and the time around it in which that is the same as of now. */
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
