package dlsms.core.rules;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.SeatRequirements;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Ranks the seats that the system may choose for a user and their party. The ranking is used by requests for any seat,
 * the daily draw, waitlist offers, and replacements after a report or a closure. Accessible desks come last unless the
 * user asks for them, a room must fit the party, and a seat with an open report is left out.
 */
final class SeatChooser {

    private static final String ACCESSIBLE = SeatFeature.ACCESSIBLE.field();

    private SeatChooser() {}

    /**
     * Free seats that match the criteria.
     *
     * @param preference the index of the preference that they match
     */
    record Candidate(int preference, List<Seat> seats) {}

    /**
     * Tries candidates from best to worst, and returns the first result.
     *
     * @param adjacentSeats the number of adjacent seats
     * @param isUsable a further condition for each seat
     */
    static <T> Optional<T> firstResult(
            RuleContext context,
            SeatCriteria criteria,
            int adjacentSeats,
            Predicate<Seat> isUsable,
            Function<Candidate, Optional<T>> attempt) {
        boolean hasAccessible =
                !context.state().seatIndex().withFeature(ACCESSIBLE).isEmpty();
        for (boolean skipsAccessible : hasAccessible ? List.of(true, false) : List.of(false)) {
            for (int at = 0; at < criteria.preferences().size(); at++) {
                var search =
                        new SeatSearch(context, criteria, criteria.preferences().get(at), skipsAccessible, isUsable);
                for (var seats = search.inNextArea(adjacentSeats);
                        !seats.isEmpty();
                        seats = search.inNextArea(adjacentSeats)) {
                    Optional<T> result = attempt.apply(new Candidate(at, seats));
                    if (result.isPresent()) {
                        return result;
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<Seat> best(
            RuleContext context,
            UserId user,
            Slot slot,
            int people,
            SeatPreference preference,
            Predicate<Seat> isUsable) {
        var criteria = new SeatCriteria(user, slot, List.of(preference), new PartyRequest(people, List.of()));
        return firstResult(
                context,
                criteria,
                1,
                isUsable,
                candidate -> Optional.of(candidate.seats().getFirst()));
    }

    /**
     * Returns the nearest free seat of the same area with the same features, or else one with additional features. A
     * room that needs approval is never replaced, because the approval is valid only for that room.
     */
    static Optional<Seat> replacement(RuleContext context, Reservation from, Predicate<Seat> isUsable) {
        Seat own = context.seatOf(from);
        if (PartyRules.isEnabledOnAnyDay(context, from, BookingRule.APPROVAL_HOURS)) {
            return Optional.empty();
        }
        var equivalent = new SeatPreference(Optional.empty(), Scope.of(own), own.features(), Optional.of(own.id()));
        // If no party size was given, assume that the party needs the room's full capacity.
        int capacity = own.details().people();
        int people = from.party().people() > 1 ? Math.min(from.party().people(), capacity) : capacity;
        Predicate<Seat> isOther = isUsable.and(
                seat -> seat.area().equals(own.area()) && !seat.id().equals(own.id()));
        Slot remainder = context.remainder(from.slot());
        // Better-equipped seats come last, because other users may need their features.
        return best(
                        context,
                        from.user(),
                        remainder,
                        people,
                        equivalent,
                        isOther.and(seat -> own.features().containsAll(seat.features())))
                .or(() -> best(context, from.user(), remainder, people, equivalent, isOther));
    }

    /** Returns the best free seat for a waitlist entry. */
    static Optional<Seat> forWaitlistEntry(
            RuleContext context, WaitlistEntry entry, Slot slot, Predicate<Seat> isUsable) {
        var place = new SeatPreference(
                entry.seat(),
                new Scope(entry.branch(), entry.area()),
                entry.requirements().map(SeatRequirements::features).orElse(List.of()),
                Optional.empty());
        int people = entry.requirements().map(SeatRequirements::people).orElse(1);
        return best(context, entry.user(), slot, people, place, isUsable)
                .or(() -> best(context, entry.user(), slot, people, place.with(SeatFeature.GROUP_ROOM), isUsable));
    }

    /**
     * Returns whether a free seat may be offered to a waiting user. The party's size is known only if the entry has
     * requirements. Otherwise a room for several people is offered only to users who wait for that room or its area.
     */
    static boolean mayOffer(RuleContext context, Seat seat, WaitlistEntry entry, Slot slot) {
        if (!context.has(Behaviour.UNIFIED_SEAT_RANKING)) {
            return true;
        }
        boolean isNamed = entry.seat().isPresent() || !entry.area().isEmpty();
        int people = entry.requirements()
                .map(SeatRequirements::people)
                .orElse(isNamed ? seat.details().people() : 1);
        var request = new SeatRequest(BookingPath.OFFER, entry.user(), slot);
        return !seat.isReported(slot)
                && BookingAttempt.of(context.asUser(entry.user()), seat, request).days().stream()
                        .allMatch(day -> people >= peopleMin(day.rules()));
    }

    private static int peopleMin(BookingRules rules) {
        return Math.max(
                rules.value(BookingRule.PEOPLE_MIN).orElse(1),
                rules.value(BookingRule.CONFIRMATIONS_MIN).orElse(0) + 1);
    }

    static boolean requestsAccessible(SeatPreference preference) {
        return preference.features().contains(ACCESSIBLE);
    }

    static boolean requestsAccessible(WaitlistEntry entry) {
        return entry.requirements()
                .filter(needs -> needs.features().contains(ACCESSIBLE))
                .isPresent();
    }
}
