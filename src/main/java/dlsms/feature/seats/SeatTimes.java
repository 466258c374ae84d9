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
 * When a seat is taken next. Whose it is then is nobody's business.
 *
 * @param held somebody has it now
 * @param until where the seat is available: somebody has it from then on; absent: nobody
 * @param taken by start, from now on
 * @param moreFrom the first start that is not in {@code taken}; absent: there is none
 */
public record SeatTimes(boolean held, Optional<Instant> until, List<Taken> taken, Optional<Instant> moreFrom) {

    /** The number of reservations that are shown for a seat. */
    public static final int TAKEN_MAX = 8;

    /** Nobody has ever reserved it. */
    static final SeatTimes NONE = new SeatTimes(false, Optional.empty(), List.of(), Optional.empty());

    /** When nobody else can have the seat. */
    public record Taken(Slot slot, Why why) {

        public static Taken of(Reservation reservation) {
            return new Taken(
                    reservation.slot(),
                    reservation.status() == Reservation.Status.CONFIRMED ? Why.RESERVED : Why.PRESENT);
        }
    }

    /** Why nobody else can have it. */
    public enum Why {
        RESERVED,
        /** The holder has checked in. */
        PRESENT,
        /** It is held for somebody who waits. */
        OFFERED,
        /** Staff have closed it. */
        CLOSED,
        /** It is on long loan, or set aside for an allocation. */
        LENT;

        public boolean isReservation() {
            return this == RESERVED || this == PRESENT;
        }
    }

    /** @param window absent: now */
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

    // Only a window that lies far ahead needs a look of its own.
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

    /** When nobody has reserved it, and nobody can. */
    static Stream<Taken> blocked(SeatSchedule seat) {
        SeatDetails details = seat.seat().details();
        Stream<Taken> unreservable = Stream.concat(
                details.closing().stream().map(closing -> new Taken(closing.slot(), Why.CLOSED)),
                details.lent().stream().map(slot -> new Taken(slot, Why.LENT)));
        return Stream.concat(seat.offered().stream().map(slot -> new Taken(slot, Why.OFFERED)), unreservable);
    }
}
