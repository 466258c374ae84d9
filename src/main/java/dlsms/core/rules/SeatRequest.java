package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.state.LiveReservation;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.util.List;
import java.util.Optional;

/**
 * Somebody wants to have a seat.
 *
 * @param instead of this reservation of theirs, which goes or changes by it
 * @param made for them by the same command before: the state doesn't know these yet
 * @param sitsDown the user sits down without a reservation, or changes an uncounted one that began so
 */
record SeatRequest(UserId user, Slot slot, Optional<Reservation> instead, List<Reservation> made, boolean sitsDown) {

    SeatRequest(UserId user, Slot slot) {
        this(user, slot, Optional.empty(), List.of());
    }

    SeatRequest(UserId user, Slot slot, Optional<Reservation> instead, List<Reservation> made) {
        this(user, slot, instead, made, false);
    }

    /** Asks for a slot in place of a reservation. */
    static SeatRequest insteadOf(Reservation old, Slot slot) {
        return new SeatRequest(
                old.user(), slot, Optional.of(old), List.of(), old.details().uncounted());
    }

    /** Returns the reservation whose stay has started and is continued by this request, from level 3 on. */
    Optional<Reservation> startedStay(RuleContext context) {
        return instead.filter(
                old -> context.isFrom(Level.THREE) && !old.slot().start().isAfter(context.now()));
    }

    boolean replaces(Reservation reservation) {
        return instead.isPresent() && instead.get().id().equals(reservation.id());
    }

    /** Whether the limits for a day, a week, a month and a term leave it out. */
    boolean isUncounted(BookingRules rules) {
        return sitsDown && rules.isOn(BookingRule.SITTING_DOWN_IS_FREE);
    }

    /** The user's other reservations, if a rule at this place counts them. */
    List<LiveReservation> others(RuleContext context, BookingRules rules) {
        // From level 2 on the seats that they have elsewhere may have such a limit, too.
        boolean isCounted = rules.has(BookingRule.OPEN_RESERVATIONS_MAX)
                || rules.has(BookingRule.SEATS_AT_A_TIME_MAX)
                || LocalDayRules.limitsUse(rules)
                || context.isFrom(Level.TWO) && context.state().rules().isSet(BookingRule.SEATS_AT_A_TIME_MAX);
        return isCounted ? others(context.state()) : List.of();
    }

    private List<LiveReservation> others(SeatState state) {
        List<LiveReservation> others = state.liveOf(user);
        for (Reservation each : made) {
            others.add(LiveReservation.of(each));
        }
        // The time used before a check-out counts even if the check-out is undone.
        if (instead.isPresent() && instead.get().status().isOpen()) {
            others.removeIf(each -> each.is(instead.get().id()));
        }
        return others;
    }
}
