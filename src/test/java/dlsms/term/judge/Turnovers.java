package dlsms.term.judge;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Offer;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The judge's own account of the time that {@code turnover_minutes} keeps free. */
final class Turnovers {

    private static final Duration REACH = Duration.ofHours(5);

    private final Observations observations;

    Turnovers(Observations observations) {
        this.observations = observations;
    }

    /** Returns whether the rest of the slot is too close to another user's reservation. */
    boolean isNearReservation(UserId user, SeatId seat, Slot slot) {
        return isNearReservation(user, seat, slot, Map.of());
    }

    /** @param earlierSlots the periods that some reservations had when the slot was given */
    boolean isNearReservation(UserId user, SeatId seat, Slot slot, Map<ReservationId, Slot> earlierSlots) {
        return isNear(
                seat,
                slot,
                othersReservations(user, seat, slot).map(each -> earlierSlots.getOrDefault(each.id(), each.slot())));
    }

    /** Returns whether the rest of the slot is too close to a period that another user has reserved or is held for. */
    boolean excludes(UserId user, SeatId seat, Slot slot) {
        Stream<Slot> held = observations.state.offersOf(seat).stream()
                .filter(entry -> !entry.user().equals(user))
                .flatMap(entry -> entry.offer().stream())
                .filter(Offer::held)
                .map(Offer::slot);
        return isNear(
                seat, slot, Stream.concat(othersReservations(user, seat, slot).map(Reservation::slot), held));
    }

    /** Returns the part of the slot after the turnovers of the reservations that are over. */
    Slot afterFinished(UserId user, SeatId seat, Slot slot) {
        return othersReservations(user, seat, slot)
                .map(Reservation::slot)
                .filter(other -> !other.end().isAfter(observations.now()))
                .map(other -> around(seat, other).end())
                .max(Instant::compareTo)
                .map(slot::from)
                .orElse(slot);
    }

    /** Returns a period of use with its turnovers, which end on full minutes. */
    Slot around(SeatId seat, Slot use) {
        LocalDate day = observations.calendar(seat).openingDay(use.start());
        int minutes = observations
                .state
                .rules()
                .at(Scope.of(observations.seat(seat)), day)
                .value(BookingRule.TURNOVER_MINUTES)
                .orElse(0);
        if (minutes == 0) {
            return use;
        }
        Slot whole = use.truncatedToMinutes();
        return new Slot(
                whole.start().minus(minutes, ChronoUnit.MINUTES),
                whole.end().plus(minutes + (whole.end().equals(use.end()) ? 0 : 1), ChronoUnit.MINUTES));
    }

    private boolean isNear(SeatId seat, Slot slot, Stream<Slot> uses) {
        Slot rest = slot.from(observations.now());
        return rest.length().isPositive()
                && uses.flatMap(use -> around(seat, use).without(use)).anyMatch(rest::overlaps);
    }

    private Stream<Reservation> othersReservations(UserId user, SeatId seat, Slot slot) {
        if (!observations.state.rules().isSet(BookingRule.TURNOVER_MINUTES)) {
            return Stream.empty();
        }
        List<Reservation> near = observations
                .state
                .schedule(seat)
                .orElseThrow()
                .reservationsDuring(
                        new Slot(slot.start().minus(REACH), slot.end().plus(REACH)));
        return near.stream().filter(each -> !each.user().equals(user));
    }
}
