package dlsms.core.model.state;

import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatOccupancy;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** A snapshot of one seat with its live reservations and waitlist holds. Immutable and thread-safe. */
public final class SeatSchedule {

    private final Seat seat;
    private final SeatReservations reservations;
    private final List<Slot> heldPeriods;
    private final List<Slot> unavailablePeriods; // times in which the seat is held, closed or lent

    SeatSchedule(Seat seat, SeatReservations reservations, List<Slot> heldPeriods) {
        this.seat = seat;
        this.reservations = reservations;
        this.heldPeriods = heldPeriods;
        this.unavailablePeriods =
                seat.details().closings().isEmpty() && seat.details().lent().isEmpty()
                        ? heldPeriods
                        : Stream.concat(heldPeriods.stream(), seat.details().unavailablePeriods())
                                .toList();
    }

    public Seat seat() {
        return seat;
    }

    /** Returns whether the seat is reserved, closed, lent or held during any part of the slot. */
    public boolean isTaken(Slot slot) {
        return unavailablePeriods.stream().anyMatch(slot::overlaps)
                || reservations
                        .overlapping(Micros.of(slot.start()), Micros.of(slot.end()))
                        .isPresent();
    }

    /** Returns the times for which the seat is held: for users on the waitlist, or after an early check-in. */
    public List<Slot> heldPeriods() {
        return heldPeriods;
    }

    /** Returns whether the seat is closed, lent or held for the waitlist at that moment. */
    public boolean isUnavailable(Instant moment) {
        return unavailablePeriods.stream().anyMatch(slot -> slot.contains(moment));
    }

    /** Returns at most {@code max} reservations that end after {@code moment}, ordered by start. */
    public List<Reservation> endingAfter(Instant moment, int max) {
        return reservations.endingAfter(Micros.of(moment), max);
    }

    /** Returns the earliest time, from the slot's start on, at which the seat is free for the slot's length. */
    public Instant nextFree(Slot wanted) {
        long length = Micros.of(wanted.end()) - Micros.of(wanted.start());
        Instant free = Micros.toInstant(reservations.nextFree(Micros.of(wanted.start()), length));
        var found = new Slot(free, free.plus(wanted.length()));
        return unavailablePeriods.stream()
                .filter(found::overlaps)
                .findFirst()
                .map(slot -> nextFree(new Slot(slot.end(), slot.end().plus(wanted.length()))))
                .orElse(free);
    }

    /**
     * Returns the seat's holder at {@code moment}, and the interval in which the seat's availability doesn't change.
     */
    public SeatOccupancy occupancyAt(Instant moment) {
        SeatOccupancy occupancy = reservations.occupancyAt(Micros.of(moment));
        Slot unchanged = occupancy.period();
        for (Slot slot : unavailablePeriods) {
            unchanged = slot.contains(moment)
                    ? slot.intersection(unchanged)
                    : slot.start().isAfter(moment)
                            ? new Slot(unchanged.start(), slot.start()).intersection(unchanged)
                            : new Slot(slot.end(), unchanged.end()).intersection(unchanged);
        }
        return new SeatOccupancy(occupancy.reservation(), unchanged);
    }
}
