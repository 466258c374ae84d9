package dlsms.core.rules.seating;

import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Seat;
import dlsms.core.model.value.ReservationId;
import dlsms.core.rules.context.BookingPath;
import dlsms.core.rules.context.Interruptions;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.context.SeatRequest;
import dlsms.core.rules.eligibility.NewReservations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes the reservations that replace those which one change displaces. */
final class Relocations {

    private final RuleContext context;
    private final ReplacementSeats seats;
    private final Map<ReservationId, Reservation> replacements = new LinkedHashMap<>();

    private Relocations(RuleContext context, ReplacementSeats seats) {
        this.context = context;
        this.seats = seats;
    }

    /** Returns the new reservations by the ids of the old ones. */
    static Map<ReservationId, Reservation> of(RuleContext context, ReplacementSeats seats, List<SeatNeed> needs) {
        var relocations = new Relocations(context, seats);
        // Somebody who needs a feature gives up a window before a seat with that feature goes to somebody who doesn't.
        for (SeatNeed.Priority priority : SeatNeed.Priority.values()) {
            relocations.serve(
                    needs.stream().filter(need -> need.priority() == priority).toList());
        }
        return relocations.replacements;
    }

    /** Gives out the seats that have all features first, and then those that lack only comforts. */
    private void serve(List<SeatNeed> needs) {
        relocateInOrder(needs.stream());
        relocateInOrder(needs.stream()
                .filter(need -> !replacements.containsKey(need.reservation().id()))
                .flatMap(need -> need.relaxed().stream()));
    }

    private void relocateInOrder(Stream<SeatNeed> needs) {
        List<SeatNeed> together = new ArrayList<>();
        for (SeatNeed need : needs.sorted(SeatNeed::compare).toList()) {
            if (!together.isEmpty() && !sitTogether(together.getFirst(), need)) {
                relocate(together);
                together.clear();
            }
            together.add(need);
        }
        if (!together.isEmpty()) {
            relocate(together);
        }
    }

    private static boolean sitTogether(SeatNeed one, SeatNeed other) {
        return one.reservation().user().equals(other.reservation().user())
                && one.slot().equals(other.slot())
                && one.seat().branch().equals(other.seat().branch());
    }

    private void relocate(List<SeatNeed> together) {
        List<Seat> adjacent = seats.findAdjacent(together);
        for (int i = 0; i < together.size(); i++) {
            SeatNeed need = together.get(i);
            Optional<Seat> seat = adjacent.isEmpty() ? seats.find(need) : Optional.of(adjacent.get(i));
            if (seat.isPresent()) {
                Reservation replacement = Interruptions.afterRelocation(reserve(need, seat.get()));
                replacements.put(need.reservation().id(), replacement);
                seats.assign(replacement);
            }
        }
    }

    private Reservation reserve(SeatNeed need, Seat seat) {
        Reservation from = need.reservation();
        var request = new SeatRequest(BookingPath.RELOCATE, from.user(), need.slot());
        Reservation made = NewReservations.build(context, seat.id(), request, replacements.size());
        if (need.slot().equals(context.remainingSlot(from.slot()))) {
            Reservation target = NewReservations.continueAtNewSeat(context, from, made);
            // A user who is on a break returns to the new seat, with the same deadline.
            return from.isAway() ? target.withCheckInDeadline(from.checkInDeadline()) : target;
        }
        // The old reservation goes on until this one begins, so this one is a stay of its own.
        ReservationDetails old = from.details();
        return made.with(made.details()
                .with(old.party().withPresentMembers(List.of()))
                .withRoomAnswer(old.roomAnswer())
                .withPurpose(old.purpose())
                .withReservedByStaff(old.reservedByStaff())
                .plusRequestedFeatures(old.requestedFeatures())
                .withUncounted(old.uncounted())
                .withCountedFrom(old.countedFrom()));
    }
}
