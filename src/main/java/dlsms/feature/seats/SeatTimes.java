package dlsms.feature.seats;

import dlsms.core.model.Reservation;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.state.Turnover;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The next times at which a seat is taken, without revealing by whom.
 *
 * @param isHeld whether a reservation holds the seat now
 * @param freeUntil if the seat is available, when it is next taken; empty if never
 * @param taken the current and next periods in which it is taken, including their turnovers, ordered by start
 * @param moreTakenFrom the start of the first period omitted from {@code taken}; empty if none is omitted
 */
public record SeatTimes(
        boolean isHeld, Optional<Instant> freeUntil, List<TakenPeriod> taken, Optional<Instant> moreTakenFrom) {

    /** The maximum number of taken periods that are shown for a seat. */
    public static final int TAKEN_PERIODS_MAX = 8;

    /** The maximum number of turnovers that are shown in addition. Only many very short stays in a row reach it. */
    private static final int TURNOVERS_MAX = 32;

    /** The times of a seat that has no reservations. */
    static final SeatTimes NONE = new SeatTimes(false, Optional.empty(), List.of(), Optional.empty());

    /** A period in which the seat is not available to others. */
    public record TakenPeriod(Slot slot, Reason reason) {

        public static TakenPeriod of(Turnover turnover) {
            return new TakenPeriod(
                    turnover.slot(), turnover.isAfter() ? Reason.TURNOVER_AFTER : Reason.TURNOVER_BEFORE);
        }

        public static TakenPeriod of(Reservation reservation) {
            return new TakenPeriod(
                    reservation.slot(),
                    reservation.status() == Reservation.Status.CONFIRMED ? Reason.RESERVED : Reason.PRESENT);
        }
    }

    /** The reason why a seat is taken. */
    public enum Reason {
        RESERVED,
        /** The holder has checked in. */
        PRESENT,
        /** The seat is held for a user on the waitlist. */
        OFFERED,
        /** Staff have closed the seat. */
        CLOSED,
        /** The seat is on loan, or set aside for an allocation. */
        LENT,
        /** The seat is kept free before a reservation or hold. */
        TURNOVER_BEFORE,
        /** The seat is kept free after a reservation or hold. */
        TURNOVER_AFTER;

        public boolean isTurnover() {
            return this == TURNOVER_BEFORE || this == TURNOVER_AFTER;
        }

        public boolean isReservation() {
            return this == RESERVED || this == PRESENT;
        }
    }

    /** @param window the period to check; empty for the current time */
    static SeatTimes of(SeatSchedule seat, Instant now, Optional<Slot> window) {
        List<TakenPeriod> next = takenPeriodsAfter(seat, now, TAKEN_PERIODS_MAX + 1);
        Instant freeFrom = window.map(Slot::end).orElse(now);
        Optional<Instant> moreTakenFrom = next.size() > TAKEN_PERIODS_MAX
                ? Optional.of(next.getLast().slot().start())
                : Optional.empty();
        return new SeatTimes(
                next.stream()
                        .filter(each -> each.reason().isReservation())
                        .findFirst()
                        .filter(each -> !each.slot().start().isAfter(now))
                        .isPresent(),
                next.stream()
                        .map(each -> each.slot().start())
                        .filter(start -> !start.isBefore(freeFrom))
                        .findFirst()
                        .or(() -> nextTakenBeyondList(seat, freeFrom, next))
                        .map(start -> firstTurnoverStart(seat, new Slot(freeFrom, start))
                                .orElse(start)),
                withTurnovers(
                        next.stream().limit(TAKEN_PERIODS_MAX).toList(),
                        seat.turnoversDuring(new Slot(now, moreTakenFrom.orElse(Instant.MAX)))),
                moreTakenFrom);
    }

    private static Optional<Instant> firstTurnoverStart(SeatSchedule seat, Slot period) {
        return seat.turnoversDuring(period).stream()
                .map(each -> each.slot().start())
                .filter(period::contains)
                .findFirst();
    }

    private static List<TakenPeriod> withTurnovers(List<TakenPeriod> periods, List<Turnover> turnovers) {
        return turnovers.isEmpty()
                ? periods
                : Stream.concat(
                                periods.stream(),
                                turnovers.stream().limit(TURNOVERS_MAX).map(TakenPeriod::of))
                        .sorted(Comparator.comparing(each -> each.slot().start()))
                        .toList();
    }

    // Returns when the seat is next taken after freeFrom. Used when `next`, the list of upcoming taken periods, has no
    // such period. That list has a limited length, so it may not reach a window far in the future. Returns empty
    // without searching if the list is complete.
    private static Optional<Instant> nextTakenBeyondList(SeatSchedule seat, Instant freeFrom, List<TakenPeriod> next) {
        return next.size() <= TAKEN_PERIODS_MAX
                ? Optional.empty()
                : takenPeriodsAfter(seat, freeFrom, 1).stream()
                        .map(each -> each.slot().start())
                        .findFirst();
    }

    /** Returns the parts of a period in which the seat is not taken, in order. */
    static List<Slot> freeParts(SeatSchedule seat, Slot period) {
        return period.withoutAll(Stream.of(
                        seat.reservationsDuring(period).stream().map(TakenPeriod::of),
                        seat.turnoversDuring(period).stream().map(TakenPeriod::of),
                        blockedPeriods(seat))
                .flatMap(periods -> periods)
                .map(TakenPeriod::slot)
                .toList());
    }

    private static List<TakenPeriod> takenPeriodsAfter(SeatSchedule seat, Instant moment, int max) {
        return Stream.concat(
                        seat.reservationsEndingAfter(moment, max).stream().map(TakenPeriod::of), blockedPeriods(seat))
                .filter(each -> each.slot().end().isAfter(moment))
                .sorted(Comparator.comparing(each -> each.slot().start()))
                .limit(max)
                .toList();
    }

    /**
     * Returns the closure that was in effect or next to begin when this object was created. If all closures had ended
     * by then, returns the last closure.
     */
    Optional<SeatDetails.Closure> currentOrNextClosure(List<SeatDetails.Closure> closures) {
        for (SeatDetails.Closure each : closures) {
            boolean isOmitted = moreTakenFrom
                    .filter(from -> !from.isAfter(each.slot().start()))
                    .isPresent();
            if (isOmitted || taken.contains(new TakenPeriod(each.slot(), Reason.CLOSED))) {
                return Optional.of(each);
            }
        }
        return closures.isEmpty() ? Optional.empty() : Optional.of(closures.getLast());
    }

    /**
     * Returns the periods in which the seat is unavailable although it is not reserved: it is closed, lent, offered to
     * a user on the waitlist, or in use after an early check-in.
     */
    static Stream<TakenPeriod> blockedPeriods(SeatSchedule seat) {
        SeatDetails details = seat.seat().details();
        Stream<TakenPeriod> unreservable = Stream.concat(
                details.closings().stream().map(closing -> new TakenPeriod(closing.slot(), Reason.CLOSED)),
                details.lent().stream().map(slot -> new TakenPeriod(slot, Reason.LENT)));
        return Stream.concat(
                seat.heldPeriods().stream()
                        .map(slot -> new TakenPeriod(slot, isEarlyUse(seat, slot) ? Reason.PRESENT : Reason.OFFERED)),
                unreservable);
    }

    /** Returns whether the seat is occupied at the given time because of an early check-in. */
    static boolean isUsedEarly(SeatSchedule seat, Instant moment) {
        return seat.heldPeriods().stream().anyMatch(slot -> slot.contains(moment) && isEarlyUse(seat, slot));
    }

    private static boolean isEarlyUse(SeatSchedule seat, Slot heldPeriod) {
        return seat.reservationsEndingAfter(heldPeriod.end(), 1).stream()
                .anyMatch(next -> next.earlyCheckInPeriod().equals(Optional.of(heldPeriod)));
    }
}
