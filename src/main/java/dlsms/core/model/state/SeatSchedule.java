package dlsms.core.model.state;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatOccupancy;
import dlsms.core.model.SummaryConsumer;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A snapshot of one seat with its live reservations and waitlist holds. Immutable and thread-safe. */
public final class SeatSchedule {

    /** No turnover reaches further than this from its reservation. */
    public static final Duration TURNOVER_REACH = Duration.ofMinutes(BookingRule.TURNOVER_MINUTES.max() + 1);

    private final Seat seat;
    private final SeatReservations reservations;
    private final List<Slot> heldPeriods;
    private final List<Turnover.Use> holds; // for users on the waitlist
    private final TurnoverRule turnoverRule;
    private final List<Slot> unavailablePeriods; // times in which the seat is held, closed or lent

    SeatSchedule(
            Seat seat,
            SeatReservations reservations,
            List<Slot> heldPeriods,
            List<Turnover.Use> holds,
            TurnoverRule turnoverRule) {
        this.seat = seat;
        this.reservations = reservations;
        this.heldPeriods = heldPeriods;
        this.holds = holds;
        this.turnoverRule = turnoverRule;
        this.unavailablePeriods =
                seat.details().closings().isEmpty() && seat.details().lent().isEmpty()
                        ? heldPeriods
                        : Stream.concat(heldPeriods.stream(), seat.details().unavailablePeriods())
                                .toList();
    }

    public Seat seat() {
        return seat;
    }

    /** Returns whether the seat is reserved, closed, lent, held or in a turnover during any part of the slot. */
    public boolean isTaken(Slot slot) {
        return isInUse(slot) || !turnoversDuring(slot).isEmpty();
    }

    /** Like {@link #isTaken}, but ignores turnovers. */
    public boolean isInUse(Slot slot) {
        return !unavailablePeriods.isEmpty() && unavailablePeriods.stream().anyMatch(slot::overlaps)
                || reservations
                        .findOverlapping(Micros.of(slot.start()), Micros.of(slot.end()))
                        .isPresent();
    }

    /** Returns the turnovers that overlap the period, ordered by start. */
    public List<Turnover> turnoversDuring(Slot period) {
        if (!turnoverRule.isSet()) {
            return List.of();
        }
        long reach = turnoverRule.reachMicros();
        // Micros.of clamps a period without a start or an end to the range of a long.
        long from = Math.max(Micros.of(period.start()), Long.MIN_VALUE + reach) - reach;
        long until = Math.min(Micros.of(period.end()), Long.MAX_VALUE - reach) + reach;
        List<Turnover> turnovers = new ArrayList<>(); // no streams, because lists ask this for thousands of seats
        for (Reservation each : reservations.overlapping(from, until, Integer.MAX_VALUE, _ -> true)) {
            turnoverRule.addOverlapping(Turnover.Use.of(each), period, turnovers);
        }
        for (Turnover.Use hold : holds) {
            turnoverRule.addOverlapping(hold, period, turnovers);
        }
        turnovers.sort(Turnover.ORDER);
        return turnovers;
    }

    /** Returns the turnovers that keep the user out of a part of the period, ordered by start. */
    public List<Turnover> turnoversExcluding(UserId user, Slot period) {
        List<Turnover> turnovers = new ArrayList<>(turnoversDuring(period));
        turnovers.removeIf(each -> !each.excludes(user));
        return turnovers;
    }

    /**
     * Returns the parts of a period in which the seat is free for a user, in order. Turnovers in the past and
     * reservations that are over don't count, because a new reservation starts after them.
     *
     * @param isGivenUp selects the reservations that the user would give up
     */
    public List<Slot> freePeriodsFor(UserId user, Slot period, Instant now, Predicate<Reservation> isGivenUp) {
        if (seat.maintenance()) {
            return List.of();
        }
        Slot remainder = period.from(now);
        List<Slot> taken = new ArrayList<>(unavailablePeriods);
        for (Turnover.Use hold : holds) {
            if (hold.user().equals(user)) {
                taken.remove(hold.slot());
            }
        }
        for (Reservation each : reservationsDuring(remainder)) {
            if (!isGivenUp.test(each)) {
                taken.add(each.slot());
            }
        }
        turnoversExcluding(user, remainder).forEach(each -> taken.add(each.slot()));
        return period.withoutAll(taken);
    }

    /** Returns the times for which the seat is held: for users on the waitlist, or after an early check-in. */
    public List<Slot> heldPeriods() {
        return heldPeriods;
    }

    /** Returns whether the seat is closed, lent, held for the waitlist or in a turnover at that moment. */
    public boolean isUnavailable(Instant moment) {
        return unavailablePeriods.stream().anyMatch(slot -> slot.contains(moment))
                || !turnoversDuring(new Slot(moment, moment.plusNanos(1))).isEmpty();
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

    /** Returns the reservations of some users that end after {@code moment}, ordered by start. */
    public List<Reservation> reservationsOf(Predicate<UserId> isWanted, Instant moment) {
        return reservations.overlapping(
                Micros.of(moment), Long.MAX_VALUE, Integer.MAX_VALUE, live -> isWanted.test(live.user));
    }

    public List<Reservation> reservationsStartingIn(Slot period) {
        long from = Micros.of(period.start());
        return reservations.overlapping(from, Micros.of(period.end()), Integer.MAX_VALUE, live -> live.start >= from);
    }

    /** Returns the reservations that overlap any of the periods, ordered by start. */
    public List<Reservation> reservationsDuring(Periods periods) {
        return reservations.overlapping(
                periods.firstMicros(), periods.lastMicros(), Integer.MAX_VALUE, periods::overlap);
    }

    /** Passes the summaries of the reservations that overlap the period to the consumer, ordered by start. */
    public void summarize(Slot period, SummaryConsumer consumer) {
        reservations.summarize(Micros.of(period.start()), Micros.of(period.end()), consumer);
    }

    /** Returns the earliest time, from the slot's start on, at which the user could have the seat for its length. */
    public Instant nextFreeFor(UserId user, Slot requestedSlot) {
        Instant start = nextFree(requestedSlot);
        while (true) {
            List<Turnover> turnovers = turnoversExcluding(user, new Slot(start, start.plus(requestedSlot.length())));
            if (turnovers.isEmpty()) {
                return start;
            }
            Instant end = turnovers.getLast().slot().end();
            start = nextFree(new Slot(end, end.plus(requestedSlot.length())));
        }
    }

    /** Like {@link #nextFreeFor}, but ignores turnovers. */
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
        List<Slot> periods = unavailablePeriods;
        if (turnoverRule.isSet()) {
            stablePeriod =
                    stablePeriod.intersection(new Slot(moment.minus(TURNOVER_REACH), moment.plus(TURNOVER_REACH)));
            periods = new ArrayList<>(unavailablePeriods);
            for (Turnover each : turnoversDuring(stablePeriod)) {
                periods.add(each.slot());
            }
        }
        for (Slot slot : periods) {
            stablePeriod = slot.contains(moment)
                    ? slot.intersection(stablePeriod)
                    : slot.start().isAfter(moment)
                            ? new Slot(stablePeriod.start(), slot.start()).intersection(stablePeriod)
                            : new Slot(slot.end(), stablePeriod.end()).intersection(stablePeriod);
        }
        return new SeatOccupancy(occupancy.reservation(), stablePeriod);
    }
}
