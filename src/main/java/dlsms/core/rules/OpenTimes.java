package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.User;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the part of a requested period in which a matching seat is open. Caches its results for one state. */
final class OpenTimes {

    private final RuleContext context;
    private final Calendars calendars;
    private final Map<SeatId, Seat> changedSeats;
    private final Map<Question, Optional<Slot>> answers = new LinkedHashMap<>();

    private record Question(BitSet seats, String group, Slot slot) {}

    OpenTimes(RuleContext context) {
        this(context, context.state().calendars(), Collections.emptyMap());
    }

    /** Answers for the state as it will be with other opening hours and seats. */
    OpenTimes(RuleContext context, Calendars calendars, Map<SeatId, Seat> changedSeats) {
        this.context = context;
        this.calendars = calendars;
        this.changedSeats = changedSeats;
    }

    Calendar calendar(Scope place) {
        return calendars.at(place);
    }

    /** Returns the {@linkplain #longestPart longest open part} of a slot among the seats that a wish accepts. */
    Optional<Slot> longestPart(SeatWish wish, Slot slot) {
        var seats = new BitSet();
        wish.preferences().forEach(each -> seats.or(Preferences.seats(context.state(), wish, each)));
        return longestPart(seats, wish.user(), slot);
    }

    /**
     * Returns the longest remaining part of the slot in which one of the seats is open to the user, unless it is too
     * short to be useful. Maintenance is ignored, because it may end at any time.
     */
    Optional<Slot> longestPart(BitSet seats, UserId user, Slot slot) {
        var question = new Question(seats, User.groupOf(context.state().user(user)), slot);
        return slot.end().isAfter(context.now())
                ? answers.computeIfAbsent(question, same -> search(seats, user, slot))
                : Optional.empty();
    }

    private Optional<Slot> search(BitSet seats, UserId user, Slot slot) {
        Slot rest = context.rest(slot);
        Map<Scope, List<Slot>> byArea = new TreeMap<>();
        Optional<Slot> best = Optional.empty();
        for (int number = seats.nextSetBit(0); number >= 0; number = seats.nextSetBit(number + 1)) {
            Seat seat = changedSeats.getOrDefault(
                    new SeatId(number), context.state().seatIndex().seat(number));
            List<Slot> hours = seat.details().retired()
                    ? List.of()
                    : byArea.computeIfAbsent(Scope.of(seat), area -> openHours(seat, user, rest));
            for (Slot part : Displacement.unblockedParts(seat, hours)) {
                if (part.equals(rest)) {
                    return Optional.of(rest);
                }
                if (part.length().compareTo(Displacement.USABLE_MIN) >= 0
                        && best.stream().allMatch(known -> part.micros() > known.micros())) {
                    best = Optional.of(part);
                }
            }
        }
        return best;
    }

    private List<Slot> openHours(Seat seat, UserId user, Slot slot) {
        boolean isAdmitted = BookingRuleChecks.wrongGroup(context.about(slot).rules(seat, user))
                .isEmpty();
        return isAdmitted ? OpeningRules.openParts(calendars.at(seat), slot) : List.of();
    }
}
