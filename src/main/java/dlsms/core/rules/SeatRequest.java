package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.state.LiveReservation;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.util.List;
import java.util.Optional;

/**
 * A user's request for a seat.
 *
 * @param instead the reservation that the request changes or replaces; for a guest, the host's reservation
 * @param made the user's reservations that are not in the state yet, because the same command made them; for a
 *     guest, the rooms that the same command has confirmed
 * @param requested the period that the user asked for, if a closure or an outage has left only {@code slot} of it.
 *     The rules for slots and lengths apply to this period
 */
record SeatRequest(
        BookingPath path,
        UserId user,
        Slot slot,
        Optional<Reservation> instead,
        List<Reservation> made,
        PartyWish party,
        Optional<Slot> requested) {

    SeatRequest(
            BookingPath path,
            UserId user,
            Slot slot,
            Optional<Reservation> instead,
            List<Reservation> made,
            PartyWish party) {
        this(path, user, slot, instead, made, party, Optional.empty());
    }

    SeatRequest(BookingPath path, UserId user, Slot slot) {
        this(path, user, slot, Optional.empty(), List.of(), PartyWish.ALONE);
    }

    /** Returns a request that replaces a reservation with one for this slot and the same people. */
    static SeatRequest insteadOf(BookingPath path, Reservation old, Slot slot) {
        return new SeatRequest(
                path, old.user(), slot, Optional.of(old), List.of(), old.party().wish());
    }

    SeatRequest with(PartyWish people) {
        return new SeatRequest(path, user, slot, instead, made, people, requested);
    }

    SeatRequest in(Slot other) {
        return new SeatRequest(path, user, other, instead, made, party, requested);
    }

    /** Returns a copy for a slot that may be only a part of the period that the user asked for. */
    SeatRequest partOf(Slot whole) {
        return new SeatRequest(
                path, user, slot, instead, made, party, whole.equals(slot) ? Optional.empty() : Optional.of(whole));
    }

    SeatRequest after(List<Reservation> earlier) {
        return new SeatRequest(path, user, slot, instead, List.copyOf(earlier), party, requested);
    }

    /** Returns the reservation that this request continues, if it has started. Always empty below level 3. */
    Optional<Reservation> startedStay(RuleContext context) {
        return instead.filter(old ->
                context.has(Behaviour.LINKED_STAYS) && !old.slot().start().isAfter(context.now()));
    }

    /** Returns whether the reservation belongs to the stay that the request continues. */
    boolean isSameStay(Reservation other) {
        return instead.isPresent() && instead.get().stayId().equals(other.stayId());
    }

    boolean replaces(Reservation reservation) {
        return instead.isPresent() && instead.get().id().equals(reservation.id());
    }

    /** Returns the user's other reservations, or none if no rule at this place counts them. */
    List<LiveReservation> others(RuleContext context, BookingRules rules) {
        if (!path.countsOtherReservations() || context.actor().staff()) {
            return List.of();
        }
        // From level 2 on, a limit at one of the user's other seats applies too.
        boolean isCounted = rules.has(BookingRule.OPEN_RESERVATIONS_MAX)
                || rules.has(BookingRule.SEATS_AT_A_TIME_MAX)
                || LocalDayRules.limitsUse(rules)
                || context.has(Behaviour.SEAT_LIMIT_OF_HELD_SEATS)
                        && context.state().rules().isSet(BookingRule.SEATS_AT_A_TIME_MAX);
        return isCounted ? others(context.state()) : List.of();
    }

    private List<LiveReservation> others(SeatState state) {
        List<LiveReservation> others = state.liveOf(user);
        for (Reservation each : path == BookingPath.GUEST ? List.<Reservation>of() : made) {
            others.add(LiveReservation.of(each));
        }
        // The time used before a check-out counts even if the check-out is undone.
        if (instead.isPresent() && instead.get().status().isOpen()) {
            others.removeIf(each -> each.is(instead.get().id()));
        }
        return others;
    }
}
