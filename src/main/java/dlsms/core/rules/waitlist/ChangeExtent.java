package dlsms.core.rules.waitlist;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.CustomTexts;
import dlsms.core.model.DailyDrawRecord;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.LoanRecord;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.RuleContext;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The places and times in which a decision may change what can be reserved. Waitlist entries outside it need not be
 * checked again, which keeps a local change fast while thousands of users wait.
 */
public final class ChangeExtent {
    private static final Slot ALL_TIME = new Slot(Instant.MIN, Instant.MAX);

    /** The rules that apply only after a seat has been offered or reserved, and so don't affect eligibility. */
    private static final Set<BookingRule> LATER_RULES = EnumSet.of(
            BookingRule.OFFER_MINUTES,
            BookingRule.CANCEL_BEFORE_MINUTES,
            BookingRule.CHECK_IN_EARLY_MINUTES,
            BookingRule.CHECK_IN_LATE_MINUTES,
            BookingRule.NO_CHECK_IN,
            BookingRule.PRESENCE,
            BookingRule.PRESENCE_ON_RETURN,
            BookingRule.NETWORKS,
            BookingRule.AWAY_MINUTES,
            BookingRule.MEAL_AWAY_MINUTES,
            BookingRule.MEAL_FROM,
            BookingRule.MEAL_UNTIL,
            BookingRule.MEALTIMES);

    private final RuleContext context;
    private final Map<Scope, Slot> periodByPlace = new TreeMap<>();

    /** @param events the decision's events, which have not been applied yet */
    public ChangeExtent(RuleContext context, List<LibraryEvent> events) {
        this.context = context;
        events.forEach(event -> event.recordChange().ifPresent(this::add));
    }

    private void add(LibraryEvent.Changed changed) {
        switch (changed.record()) {
            case Seat seat -> {
                Seat before = (Seat) changed.before().orElse(seat);
                if (isMovedOrRetired(before, seat) || mayAffectMatching(before, seat)) {
                    add(Scope.of(before), ALL_TIME);
                    add(Scope.of(seat), ALL_TIME);
                } else if (mayAffectAvailability(before, seat)) {
                    add(Scope.of(seat), periodOfChangedClosures(before, seat));
                }
            }
            case OpeningHours hours -> add(hours.scope(), FreedTime.periodOfChangedHours(context, changed));
            // A quota for one place changes what the quotas of other places count.
            case BookingRules _ -> {
                if (mayAffectEligibility(changed)) {
                    add(Scope.ALL, ALL_TIME);
                }
            }
            case Reservation _,
                    WaitlistEntry _,
                    User _,
                    PlaceDetails _,
                    LoanRecord _,
                    DailyDrawRecord _,
                    CustomTexts _ -> {}
        }
    }

    private void add(Scope place, Slot period) {
        periodByPlace.merge(place, period, Slot::union);
    }

    /** Returns whether a change of booking rules can admit or refuse a waitlist entry or a draw entry. */
    public static boolean mayAffectEligibility(LibraryEvent.Changed changed) {
        // Adding or removing a record can change which days and areas are checked separately.
        return !(changed.before().orElse(null) instanceof BookingRules before)
                || !(changed.after().orElse(null) instanceof BookingRules after)
                || !before.rulesThatDifferFrom(after).allMatch(LATER_RULES::contains);
    }

    /**
     * Returns whether a change to a seat can affect its availability. Returns false for changes of labels and floor
     * plans, so that bulk edits of these don't cause waitlist checks.
     */
    public static boolean mayAffectAvailability(Seat before, Seat after) {
        return isMovedOrRetired(before, after)
                || !before.details().closings().equals(after.details().closings())
                || !before.details().lent().equals(after.details().lent());
    }

    private static boolean isMovedOrRetired(Seat before, Seat after) {
        return !Scope.of(before).equals(Scope.of(after))
                || before.details().retired() != after.details().retired();
    }

    /** Returns a period that covers all times at which the seat is closed or lent either before or after, only. */
    private static Slot periodOfChangedClosures(Seat before, Seat after) {
        if (before.maintenance() != after.maintenance()) {
            return ALL_TIME;
        }
        List<Slot> earlier = before.details().unavailablePeriods().toList();
        List<Slot> later = after.details().unavailablePeriods().toList();
        return Stream.concat(
                        earlier.stream().flatMap(period -> period.withoutAll(later).stream()),
                        later.stream().flatMap(period -> period.withoutAll(earlier).stream()))
                .reduce(Slot::union)
                .orElse(ALL_TIME);
    }

    private boolean mayAffectMatching(Seat before, Seat after) {
        return context.has(Behaviour.REQUEST_NOTICES)
                && (after.maintenance() && !before.maintenance()
                        || after.isRoom() != before.isRoom()
                        || after.offersLessThan(before));
    }

    /** Returns the waitlist entries that the change may affect. */
    public Stream<WaitlistEntry> waitlistEntries() {
        return periodByPlace.isEmpty()
                ? Stream.empty()
                : context.state().waitlist().all().stream().filter(this::includes);
    }

    /** Returns the current area of the entry's seat, or else the place that the entry names. */
    public static Scope placeOf(LibraryState state, WaitlistEntry entry) {
        return entry.seat().flatMap(state::seat).map(Scope::of).orElse(new Scope(entry.branch(), entry.area()));
    }

    private boolean includes(WaitlistEntry entry) {
        Scope place = placeOf(context.state(), entry);
        Slot period = entry.requestedPeriod().orElse(ALL_TIME);
        for (Map.Entry<Scope, Slot> each : periodByPlace.entrySet()) {
            if (period.overlaps(each.getValue()) && (each.getKey().encloses(place) || place.encloses(each.getKey()))) {
                return true;
            }
        }
        return false;
    }
}
