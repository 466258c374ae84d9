package dlsms.core.model.state;

import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatOccupancy;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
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
                        .findOverlapping(Micros.of(slot.start()), Micros.of(slot.end()))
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
    public List<Reservation> reservationsEndingAfter(Instant moment, int max) {
        return reservations.overlapping(Micros.of(moment), Long.MAX_VALUE, max, _ -> true);
    }

    /** Returns the reservations that overlap the period, ordered by start. */
    public List<Reservation> reservationsDuring(Slot period) {
        return reservations.overlapping(
                Micros.of(period.start()), Micros.of(period.end()), Integer.MAX_VALUE, _ -> true);
    }

    /** Filters by slot first, which is much cheaper than building each reservation. */
    public List<Reservation> reservationsDuring(Slot period, Predicate<Slot> filter) {
        return reservations.overlapping(
                Micros.of(period.start()),
                Micros.of(period.end()),
                Integer.MAX_VALUE,
                live -> filter.test(live.slot()));
    }

    /** Returns the earliest time, from the slot's start on, at which the seat is free for the slot's length. */
    public Instant nextFree(Slot requestedSlot) {
        long length = Micros.of(requestedSlot.end()) - Micros.of(requestedSlot.start());
        Instant free = Micros.toInstant(reservations.nextFreeTime(Micros.of(requestedSlot.start()), length));
        var candidate = new Slot(free, free.plus(requestedSlot.length()));
        return unavailablePeriods.stream()
                .filter(candidate::overlaps)
                .findFirst()
                .map(slot -> nextFree(new Slot(slot.end(), slot.end().plus(requestedSlot.length()))))
                .orElse(free);
    }

    /**
     * Returns the seat's holder at {@code moment}, and the interval in which the seat's availability doesn't change.
     */
    public SeatOccupancy occupancyAt(Instant moment) {
        SeatOccupancy occupancy = reservations.occupancyAt(Micros.of(moment));
        Slot stablePeriod = occupancy.period();
        for (Slot slot : unavailablePeriods) {
            stablePeriod = slot.contains(moment)
                    ? slot.intersection(stablePeriod)
                    : slot.start().isAfter(moment)
                            ? new Slot(stablePeriod.start(), slot.start()).intersection(stablePeriod)
                            : new Slot(slot.end(), stablePeriod.end()).intersection(stablePeriod);
        }
        return new SeatOccupancy(occupancy.reservation(), stablePeriod);
    }
}
