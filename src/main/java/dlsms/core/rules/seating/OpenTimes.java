package dlsms.core.rules.seating;

import dlsms.core.hours.Calendar;
import dlsms.core.model.Groups;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.User;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.context.OpeningPeriods;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.eligibility.BookingRuleChecks;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the part of a requested period in which a matching seat is open. Caches its results for one state. */
public final class OpenTimes {

    private final RuleContext context;
    private final Calendars calendars;
    private final Map<SeatId, Seat> changedSeats;
    private final Map<Query, Optional<Slot>> cache = new LinkedHashMap<>();

    private final Map<BitSet, Collection<List<Seat>>> areaCache = new LinkedHashMap<>();

    private record Query(BitSet seats, Groups groups, Slot slot) {}

    public OpenTimes(RuleContext context) {
        this(context, context.state().calendars(), Collections.emptyMap());
    }

    /** Creates an instance that uses the given opening hours and seats instead of the current ones. */
    public OpenTimes(RuleContext context, Calendars calendars, Map<SeatId, Seat> changedSeats) {
        this.context = context;
        this.calendars = calendars;
        this.changedSeats = changedSeats;
    }

    public Calendar calendar(Scope place) {
        return calendars.at(place);
    }

    /**
     * Returns the {@linkplain #longestOpenPart longest open part} of a slot among the seats that match the criteria.
     */
    public Optional<Slot> longestOpenPart(SeatCriteria criteria, Slot slot) {
        var seats = new BitSet();
        criteria.preferences()
                .forEach(each -> seats.or(SeatPreferences.matchingSeats(context.state(), criteria, each)));
        return longestOpenPart(seats, criteria.user(), slot);
    }

    /**
     * Returns the longest future part of the slot in which one of the seats is open to the user. Returns empty if that
     * part is too short to be useful. Maintenance is ignored, because it may end at any time.
     */
    public Optional<Slot> longestOpenPart(BitSet seats, UserId user, Slot slot) {
        var query = new Query(seats, User.groupsOf(context.state().user(user)), slot);
        return slot.end().isAfter(context.now())
                ? cache.computeIfAbsent(query, same -> findLongestPart(seats, user, slot))
                : Optional.empty();
    }

    private Optional<Slot> findLongestPart(BitSet seats, UserId user, Slot slot) {
        Slot remainder = context.remainingSlot(slot);
        Optional<Slot> best = Optional.empty();
        for (List<Seat> area : areaCache.computeIfAbsent(seats, this::groupByArea)) {
            List<Slot> hours = openHours(area.getFirst(), user, remainder);
            for (Seat seat : hours.isEmpty() ? List.<Seat>of() : area) {
                for (Slot part : Displacement.availableParts(seat, hours)) {
                    if (part.equals(remainder)) {
                        return Optional.of(remainder);
                    }
                    if (part.length().compareTo(Displacement.USABLE_DURATION_MIN) >= 0
                            && best.stream().allMatch(longest -> part.lengthMicros() > longest.lengthMicros())) {
                        best = Optional.of(part);
                    }
                }
            }
        }
        return best;
    }

    /**
     * Groups the seats that are not retired by area. If an area has a seat without closures or loans, only that seat is
     * kept, because no other seat there can be open for longer.
     */
    private Collection<List<Seat>> groupByArea(BitSet seatNumbers) {
        Map<Scope, List<Seat>> byArea = new TreeMap<>();
        context.state()
                .seatIndex()
                .seats(seatNumbers)
                .map(seat -> changedSeats.getOrDefault(seat.id(), seat))
                .filter(seat -> !seat.details().retired())
                .forEach(seat -> byArea.computeIfAbsent(Scope.of(seat), area -> new ArrayList<>())
                        .add(seat));
        byArea.replaceAll((area, seats) -> seats.stream()
                .filter(seat -> seat.details().closings().isEmpty()
                        && seat.details().lent().isEmpty())
                .findFirst()
                .map(List::of)
                .orElse(seats));
        return byArea.values();
    }

    private List<Slot> openHours(Seat seat, UserId user, Slot slot) {
        boolean isAdmitted = BookingRuleChecks.checkGroup(context.forSlot(slot).rules(seat, user))
                .isEmpty();
        return isAdmitted ? OpeningPeriods.openParts(calendars.at(seat), slot) : List.of();
    }
}
