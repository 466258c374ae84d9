package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatFeature;
import dlsms.core.seat.SeatNeeds;
import dlsms.core.seat.SeatPreference;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Ranks the seats that the system may choose for a user and their party: for a request for any seat, the daily draw,
 * offers, and replacements after a report or a closure. Accessible desks come last unless the user asks for them, a
 * room must fit the party, and a seat with an open report is left out.
 */
final class SeatChooser {

    private static final String ACCESSIBLE = SeatFeature.ACCESSIBLE.field();

    private SeatChooser() {}

    /**
     * Free seats that match a wish.
     *
     * @param preference the index of the preference that they match
     */
    record Candidate(int preference, List<Seat> seats) {}

    /**
     * Tries candidates from best to worst, and returns the first result.
     *
     * @param together the number of adjacent seats
     * @param isUsable a further condition for each seat
     */
    static <T> Optional<T> first(
            RuleContext context,
            SeatWish wish,
            int together,
            Predicate<Seat> isUsable,
            Function<Candidate, Optional<T>> attempt) {
        boolean hasAccessible = !context.state().seatIndex().with(ACCESSIBLE).isEmpty();
        for (boolean sparesAccessible : hasAccessible ? List.of(true, false) : List.of(false)) {
            for (int at = 0; at < wish.preferences().size(); at++) {
                var search = new SeatSearch(context, wish, wish.preferences().get(at), sparesAccessible, isUsable);
                for (var seats = search.inNextArea(together); !seats.isEmpty(); seats = search.inNextArea(together)) {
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
        var wish = new SeatWish(user, slot, List.of(preference), new PartyWish(people, List.of()));
        return first(
                context,
                wish,
                1,
                isUsable,
                candidate -> Optional.of(candidate.seats().getFirst()));
    }

    /**
     * Returns the nearest free seat of the same area with the same features, or else one with more. Users get no other
     * room where rooms need approval, because an approval is for one room.
     */
    static Optional<Seat> replacement(RuleContext context, Reservation from, Predicate<Seat> isUsable) {
        Seat own = context.seatOf(from);
        if (PartyRules.isOnAnyDay(context, from, BookingRule.APPROVAL_HOURS)) {
            return Optional.empty();
        }
        var alike = new SeatPreference(Optional.empty(), Scope.of(own), own.features(), Optional.of(own.id()));
        // Without a stated party size, the room's capacity is all that is known of the need.
        int capacity = own.details().people();
        int people = from.party().people() > 1 ? Math.min(from.party().people(), capacity) : capacity;
        Predicate<Seat> isOther = isUsable.and(
                seat -> seat.area().equals(own.area()) && !seat.id().equals(own.id()));
        Slot rest = context.rest(from.slot());
        // Better-equipped seats come last, because other users may need their features.
        return best(
                        context,
                        from.user(),
                        rest,
                        people,
                        alike,
                        isOther.and(seat -> own.features().containsAll(seat.features())))
                .or(() -> best(context, from.user(), rest, people, alike, isOther));
    }

    /** Returns the best free seat for a waitlist entry. */
    static Optional<Seat> forWaiting(RuleContext context, WaitlistEntry entry, Slot slot, Predicate<Seat> isUsable) {
        var place = new SeatPreference(
                entry.seat(),
                new Scope(entry.branch(), entry.area()),
                entry.needs().map(SeatNeeds::features).orElse(List.of()),
                Optional.empty());
        int people = entry.needs().map(SeatNeeds::people).orElse(1);
        return best(context, entry.user(), slot, people, place, isUsable)
                .or(() -> best(context, entry.user(), slot, people, place.with(SeatFeature.GROUP_ROOM), isUsable));
    }

    /**
     * Returns whether a free seat may be offered to a waiting user. The party's size is known only for an entry with
     * needs. Without them, users get a room for several people only if they wait for it or for its area.
     */
    static boolean mayOffer(RuleContext context, Seat seat, WaitlistEntry entry, Slot slot) {
        if (!context.has(Behaviour.ONE_SEAT_CHOOSER)) {
            return true;
        }
        boolean isNamed = entry.seat().isPresent() || !entry.area().isEmpty();
        int people = entry.needs()
                .map(SeatNeeds::people)
                .orElse(isNamed ? seat.details().people() : 1);
        var request = new SeatRequest(BookingPath.OFFER, entry.user(), slot);
        return !seat.isReported(slot)
                && RuledRequest.of(context.by(entry.user()), seat, request).days().stream()
                        .allMatch(day -> people >= peopleMin(day.rules()));
    }

    private static int peopleMin(BookingRules rules) {
        return Math.max(
                rules.value(BookingRule.PEOPLE_MIN).orElse(1),
                rules.value(BookingRule.CONFIRMATIONS_MIN).orElse(0) + 1);
    }

    static boolean asksForAccessible(SeatPreference preference) {
        return preference.features().contains(ACCESSIBLE);
    }

    static boolean asksForAccessible(WaitlistEntry entry) {
        return entry.needs()
                .filter(needs -> needs.features().contains(ACCESSIBLE))
                .isPresent();
    }
}
