package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.state.LiveReservation;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Limits the number of seats that a user holds at the same time, across all places. The strictest limit among these
 * seats applies, regardless of the order in which they are reserved.
 */
final class SeatsAtATime {

    private SeatsAtATime() {}

    /**
     * A seat that the user holds.
     *
     * @param max the limit that applies while the user holds this seat
     */
    private record Held(Slot slot, int max) {}

    /** Refuses a further seat in the slot if it would exceed a limit. */
    static Optional<Outcome.Rejected> refused(RuledRequest asked, Slot slot) {
        long from = Micros.of(slot.start());
        long until = Micros.of(slot.end());
        List<Held> held = new ArrayList<>();
        for (LiveReservation each : asked.others()) {
            if (each.overlaps(from, until) && each.status().isOpen() && each.end() > Micros.of(asked.now())) {
                Reservation then = each.reservation();
                held.add(new Held(then.slot(), max(asked.context().rules(then))));
            }
        }
        if (asked.context().has(Behaviour.RULES_BIND_GUESTS)
                && asked.context().state().rules().isSet(BookingRule.SEATS_AT_A_TIME_MAX)) {
            held.addAll(meetings(asked, slot));
        }
        if (held.isEmpty()) {
            return Optional.empty();
        }
        int max = max(asked.rules());
        // The number of seats held can rise only when a reservation starts.
        return Stream.concat(
                        Stream.of(slot.start()),
                        held.stream().map(each -> each.slot().start()))
                .filter(moment -> !moment.isBefore(slot.start()))
                .distinct()
                .sorted()
                .flatMap(moment -> refused(held, moment, max).stream())
                .findFirst();
    }

    /** Returns the other meetings in the slot that the user has confirmed as a guest. */
    private static List<Held> meetings(RuledRequest asked, Slot slot) {
        RuleContext context = asked.context();
        return GuestChecks.meetings(asked)
                .filter(room -> room.slot().overlaps(slot)
                        && room.slot().end().isAfter(asked.now())
                        && !asked.request().isSameStay(room))
                .map(room -> new Held(
                        room.slot(), max(context.about(room.slot()).rules(context.seatOf(room), asked.user()))))
                .toList();
    }

    private static Optional<Outcome.Rejected> refused(List<Held> held, Instant moment, int max) {
        List<Held> then =
                held.stream().filter(each -> each.slot().contains(moment)).toList();
        int least = then.stream().mapToInt(Held::max).reduce(max, Math::min);
        return then.size() < least
                ? Optional.empty()
                : Optional.of(Refusal.HAS_SEAT_THEN.rejected(then.getFirst().slot(), least));
    }

    private static int max(BookingRules rules) {
        return rules.limit(BookingRule.SEATS_AT_A_TIME_MAX);
    }
}
