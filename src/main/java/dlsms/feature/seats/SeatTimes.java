package dlsms.feature.seats;

import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.state.SeatSchedule;
import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The next times at which a seat is taken, without revealing by whom.
 *
 * @param held whether a reservation holds the seat now
 * @param until if the seat is available, when it is next taken; empty if never
 * @param taken the current and next periods in which it is taken, ordered by start
 * @param moreFrom the start of the first period omitted from {@code taken}; empty if none is omitted
 */
public record SeatTimes(boolean held, Optional<Instant> until, List<Taken> taken, Optional<Instant> moreFrom) {

    /** The maximum number of taken periods that are shown for a seat. */
    public static final int TAKEN_MAX = 8;

    /** The times of a seat that has no reservations. */
    static final SeatTimes NONE = new SeatTimes(false, Optional.empty(), List.of(), Optional.empty());

    /** A period in which the seat is not available to others. */
    public record Taken(Slot slot, Why why) {

        public static Taken of(Reservation reservation) {
            return new Taken(
                    reservation.slot(),
                    reservation.status() == Reservation.Status.CONFIRMED ? Why.RESERVED : Why.PRESENT);
        }
    }

    /** The reason why a seat is taken. */
    public enum Why {
        RESERVED,
        /** The holder has checked in. */
        PRESENT,
        /** The seat is held for a user on the waitlist. */
        OFFERED,
        /** Staff have closed the seat. */
        CLOSED,
        /** The seat is on loan, or set aside for an allocation. */
        LENT;

        public boolean isReservation() {
            return this == RESERVED || this == PRESENT;
        }
    }

    /** @param window the period to check; empty for the current time */
    static SeatTimes of(SeatSchedule seat, Instant now, Optional<Slot> window) {
        List<Taken> next = after(seat, now, TAKEN_MAX + 1);
        Instant free = window.map(Slot::end).orElse(now);
        return new SeatTimes(
                next.stream()
                        .filter(each -> each.why().isReservation())
                        .findFirst()
                        .filter(each -> !each.slot().start().isAfter(now))
                        .isPresent(),
                next.stream()
                        .map(each -> each.slot().start())
                        .filter(start -> !start.isBefore(free))
                        .findFirst()
                        .or(() -> later(seat, free, next)),
                next.stream().limit(TAKEN_MAX).toList(),
                next.size() > TAKEN_MAX ? Optional.of(next.getLast().slot().start()) : Optional.empty());
    }

    // Searches beyond the listed periods, which is needed only for a window far in the future.
    private static Optional<Instant> later(SeatSchedule seat, Instant free, List<Taken> next) {
        return next.size() <= TAKEN_MAX
                ? Optional.empty()
                : after(seat, free, 1).stream().map(each -> each.slot().start()).findFirst();
    }

    private static List<Taken> after(SeatSchedule seat, Instant moment, int max) {
        return Stream.concat(seat.after(moment, max).stream().map(Taken::of), blocked(seat))
                .filter(each -> each.slot().end().isAfter(moment))
                .sorted(Comparator.comparing(each -> each.slot().start()))
                .limit(max)
                .toList();
    }

    /** Returns the first of the seat's closures that was not over when these times were computed, or else the last. */
    Optional<SeatDetails.Closing> currentOrNext(List<SeatDetails.Closing> closures) {
        for (SeatDetails.Closing each : closures) {
            boolean isOmitted =
                    moreFrom.filter(from -> !from.isAfter(each.slot().start())).isPresent();
            if (isOmitted || taken.contains(new Taken(each.slot(), Why.CLOSED))) {
                return Optional.of(each);
            }
        }
        return closures.isEmpty() ? Optional.empty() : Optional.of(closures.getLast());
    }

    /** Returns the periods in which the seat is unavailable outside its reservations. */
    static Stream<Taken> blocked(SeatSchedule seat) {
        SeatDetails details = seat.seat().details();
        Stream<Taken> unreservable = Stream.concat(
                details.closings().stream().map(closing -> new Taken(closing.slot(), Why.CLOSED)),
                details.lent().stream().map(slot -> new Taken(slot, Why.LENT)));
        return Stream.concat(
                seat.offered().stream()
                        .map(slot -> new Taken(slot, isEarlyUse(seat, slot) ? Why.PRESENT : Why.OFFERED)),
                unreservable);
    }

    /** Returns whether a user who has checked in before the start of their reservation has the seat at that moment. */
    static boolean isUsedEarly(SeatSchedule seat, Instant moment) {
        return seat.offered().stream().anyMatch(slot -> slot.contains(moment) && isEarlyUse(seat, slot));
    }

    private static boolean isEarlyUse(SeatSchedule seat, Slot held) {
        return seat.after(held.end(), 1).stream()
                .anyMatch(next -> next.earlyUse().equals(Optional.of(held)));
    }
}
