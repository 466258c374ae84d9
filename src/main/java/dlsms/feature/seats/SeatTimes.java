package dlsms.feature.seats;

import dlsms.core.model.Reservation;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.state.Turnover;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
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

    private static final Comparator<TakenPeriod> BY_START =
            (one, other) -> one.slot().start().compareTo(other.slot().start());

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

    /**
     * Runs for each seat of a list, so it uses loops instead of streams.
     *
     * @param window the period to check; empty for the current time
     * @param sharedPeriods the periods of the list's other seats. Many are equal, and would take most of its memory
     */
    static SeatTimes of(
            SeatSchedule seat, Instant now, Optional<Slot> window, Map<TakenPeriod, TakenPeriod> sharedPeriods) {
        List<TakenPeriod> taken = takenPeriodsAfter(seat, now, TAKEN_PERIODS_MAX + 1);
        boolean isHeld = isHeld(taken, now);
        Instant freeFrom = window.map(Slot::end).orElse(now);
        Optional<Instant> freeUntil = nextTaken(seat, freeFrom, taken)
                .map(start ->
                        firstTurnoverStart(seat, new Slot(freeFrom, start)).orElse(start));
        Optional<Instant> moreTakenFrom = taken.size() > TAKEN_PERIODS_MAX
                ? Optional.of(taken.removeLast().slot().start())
                : Optional.empty();
        List<Turnover> turnovers = seat.turnoversDuring(new Slot(now, moreTakenFrom.orElse(Instant.MAX)));
        for (Turnover each : turnovers.subList(0, Math.min(turnovers.size(), TURNOVERS_MAX))) {
            taken.add(TakenPeriod.of(each));
        }
        taken.sort(BY_START);
        taken.replaceAll(each -> sharedPeriods.computeIfAbsent(each, Function.identity()));
        return new SeatTimes(isHeld, freeUntil, List.copyOf(taken), moreTakenFrom);
    }

    private static boolean isHeld(List<TakenPeriod> next, Instant now) {
        for (TakenPeriod each : next) {
            if (each.reason().isReservation()) {
                return !each.slot().start().isAfter(now);
            }
        }
        return false;
    }

    /** @param next the upcoming periods. Their number is limited, so they may not reach a window far in the future */
    private static Optional<Instant> nextTaken(SeatSchedule seat, Instant freeFrom, List<TakenPeriod> next) {
        for (TakenPeriod each : next) {
            if (!each.slot().start().isBefore(freeFrom)) {
                return Optional.of(each.slot().start());
            }
        }
        List<TakenPeriod> later = next.size() <= TAKEN_PERIODS_MAX ? List.of() : takenPeriodsAfter(seat, freeFrom, 1);
        return later.isEmpty()
                ? Optional.empty()
                : Optional.of(later.getFirst().slot().start());
    }

    private static Optional<Instant> firstTurnoverStart(SeatSchedule seat, Slot period) {
        for (Turnover each : seat.turnoversDuring(period)) {
            if (period.contains(each.slot().start())) {
                return Optional.of(each.slot().start());
            }
        }
        return Optional.empty();
    }

    /** Returns the parts of a period in which the seat is not taken, in order. */
    static List<Slot> freeParts(SeatSchedule seat, Slot period) {
        return period.withoutAll(Stream.of(
                        seat.reservationsDuring(period).stream().map(TakenPeriod::of),
                        seat.turnoversDuring(period).stream().map(TakenPeriod::of),
                        blockedPeriods(seat).stream())
                .flatMap(periods -> periods)
                .map(TakenPeriod::slot)
                .toList());
    }

    /** Returns at most {@code max} periods that end after the moment, ordered by start, in a mutable list. */
    private static List<TakenPeriod> takenPeriodsAfter(SeatSchedule seat, Instant moment, int max) {
        List<TakenPeriod> periods = new ArrayList<>();
        for (Reservation each : seat.reservationsEndingAfter(moment, max)) {
            periods.add(TakenPeriod.of(each));
        }
        periods.addAll(blockedPeriods(seat));
        periods.removeIf(each -> !each.slot().end().isAfter(moment));
        periods.sort(BY_START);
        periods.subList(Math.min(max, periods.size()), periods.size()).clear();
        return periods;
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
    static List<TakenPeriod> blockedPeriods(SeatSchedule seat) {
        List<TakenPeriod> periods = new ArrayList<>();
        for (Slot slot : seat.heldPeriods()) {
            periods.add(new TakenPeriod(slot, isEarlyUse(seat, slot) ? Reason.PRESENT : Reason.OFFERED));
        }
        SeatDetails details = seat.seat().details();
        details.closings().forEach(closing -> periods.add(new TakenPeriod(closing.slot(), Reason.CLOSED)));
        details.lent().forEach(slot -> periods.add(new TakenPeriod(slot, Reason.LENT)));
        return periods;
    }

    /** Returns whether the seat is occupied at the given time because of an early check-in. */
    static boolean isUsedEarly(SeatSchedule seat, Instant moment) {
        return !seat.heldPeriods().isEmpty()
                && seat.heldPeriods().stream().anyMatch(slot -> slot.contains(moment) && isEarlyUse(seat, slot));
    }

    private static boolean isEarlyUse(SeatSchedule seat, Slot heldPeriod) {
        return seat.reservationsEndingAfter(heldPeriod.end(), 1).stream()
                .anyMatch(next -> next.earlyCheckInPeriod().equals(Optional.of(heldPeriod)));
    }
}
