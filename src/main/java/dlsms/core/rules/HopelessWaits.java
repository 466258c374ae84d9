package dlsms.core.rules;

import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Cause;
import dlsms.core.seat.LoanRecord;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tells people on the waitlist when staff close what they wait for, or no longer allow it. They keep their place,
 * because it may open again. People who wait for seats that are gone for good are taken off the list.
 */
final class HopelessWaits {

    private final RuleContext context;
    private final Set<WaitlistId> couldWait = new TreeSet<>();
    private final Set<WaitlistId> couldHave = new TreeSet<>();

    private HopelessWaits(RuleContext context) {
        this.context = context;
    }

    /** Looks at the state before the events are applied. Below level 2 nobody was told. */
    static HopelessWaits before(RuleContext context, List<SeatEvent> events) {
        var waits = new HopelessWaits(context);
        if (context.isFrom(Level.TWO)
                && context.state().waitlistEntries() > 0
                && events.stream().anyMatch(HopelessWaits::mayClose)) {
            var look = new Look(context);
            for (WaitlistEntry entry : context.state().waitlist().all()) {
                if (look.isThere(entry)) {
                    waits.couldWait.add(entry.id());
                }
                if (entry.notified().isEmpty() && look.isPossible(entry)) {
                    waits.couldHave.add(entry.id());
                }
            }
        }
        return waits;
    }

    private static boolean mayClose(SeatEvent event) {
        return event.changed()
                .filter(changed -> switch (changed.record()) {
                    case Seat seat ->
                        changed.before()
                                .map(Seat.class::cast)
                                .filter(before -> mayClose(before, seat))
                                .isPresent();
                    case OpeningHours hours -> true;
                    case BookingRules rules -> true;
                    case Reservation reservation -> false;
                    case WaitlistEntry entry -> false;
                    case User user -> false;
                    case PlaceDetails details -> false;
                    case LoanRecord record -> false;
                })
                .isPresent();
    }

    // Staff who number seats or draw a plan change thousands.
    private static boolean mayClose(Seat before, Seat after) {
        return !Scope.of(before).equals(Scope.of(after))
                || !before.details().closings().equals(after.details().closings())
                || !before.details().lent().equals(after.details().lent())
                || before.details().retired() != after.details().retired();
    }

    /** What follows from the events, which have been applied. */
    List<SeatEvent> after() {
        if (couldWait.isEmpty()) {
            return List.of();
        }
        var look = new Look(context);
        var events = new ArrayList<SeatEvent>();
        for (WaitlistId id : couldWait) {
            context.state()
                    .waitlistEntry(id)
                    .filter(entry -> entry.notified().isEmpty())
                    .ifPresent(entry -> {
                        if (!look.isThere(entry)) {
                            events.add(SeatEvent.Changed.removed(Cause.WAIT_HOPELESS, entry));
                        } else if (couldHave.contains(id) && !look.isPossible(entry)) {
                            events.add(SeatEvent.Changed.updated(Cause.WAIT_HOPELESS, entry, entry));
                        }
                    });
        }
        return events;
    }

    /** Answers questions about one state. It reads the seats once for each place, however many people wait for it. */
    private static final class Look {

        private final RuleContext context;
        private final Map<String, Collection<List<Seat>>> areas = new TreeMap<>(); // by the place that is waited for
        private final Map<String, Boolean> possible = new TreeMap<>(); // by the place, the time and the kind of user

        Look(RuleContext context) {
            this.context = context;
        }

        /** Whether any such seat is still in use. */
        boolean isThere(WaitlistEntry entry) {
            return !areasOf(entry).isEmpty();
        }

        /** Whether such a seat is open then, and the rules ever let the user have it for that time. */
        boolean isPossible(WaitlistEntry entry) {
            Optional<Slot> wanted = entry.span()
                    .or(() -> entry.desired().map(moment -> new Slot(moment, moment.plus(1, ChronoUnit.MICROS))))
                    .filter(slot -> slot.end().isAfter(context.now())); // else time has ended it, not staff
            if (wanted.isEmpty()) {
                return true;
            }
            User user = context.state().user(entry.user()).orElseThrow();
            String key = placeOf(entry) + "\n" + wanted + user.role() + User.groupOf(Optional.of(user));
            Slot rest = context.rest(wanted.get());
            // Hours and rules are the same for all seats of an area, so one seat stands for them.
            return possible.computeIfAbsent(
                    key,
                    same -> areasOf(entry).stream()
                            .flatMap(
                                    seats -> seats.stream().filter(seat -> !isBlocked(seat, rest)).findFirst().stream())
                            .anyMatch(seat -> context.calendar(seat).isOpen(rest.start(), rest.end())
                                    && entry.span().stream().allMatch(span -> isAllowed(seat, user.id(), span))));
        }

        /** Returns the seats that the entry waits for and that are not retired, in one list for each area. */
        private Collection<List<Seat>> areasOf(WaitlistEntry entry) {
            return areas.computeIfAbsent(placeOf(entry), same -> {
                var byArea = new TreeMap<String, List<Seat>>();
                SpanOffers.seats(context.state(), entry)
                        .filter(seat -> !seat.details().retired())
                        .forEach(seat -> byArea.computeIfAbsent(seat.area(), area -> new ArrayList<>())
                                .add(seat));
                return byArea.values();
            });
        }

        private static String placeOf(WaitlistEntry entry) {
            return entry.seat() + "\n" + entry.branch() + "\n" + entry.area();
        }

        /** Maintenance doesn't count, because it may end at any time. */
        private static boolean isBlocked(Seat seat, Slot slot) {
            return seat.details().blocked().anyMatch(slot::overlaps);
        }

        private boolean isAllowed(Seat seat, UserId user, Slot span) {
            BookingRules binding = context.by(user).about(span).binding(seat, user);
            return BookingRuleChecks.refused(binding, context.state(), Scope.of(seat), span, context.now())
                    .isEmpty();
        }
    }
}
