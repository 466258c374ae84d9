package dlsms.core.rules;

import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Cause;
import dlsms.core.seat.DailyDrawRecord;
import dlsms.core.seat.LoanRecord;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.OwnTexts;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.value.Behaviour;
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
 * Notifies waiting users when staff close or disallow the seat or time that they wait for. The users keep their
 * waitlist position, because the change may be reversed. Entries for retired seats are removed.
 */
final class HopelessWaits {

    private final RuleContext context;
    private final Set<WaitlistId> couldWait = new TreeSet<>();
    private final Set<WaitlistId> couldHave = new TreeSet<>();

    private HopelessWaits(RuleContext context) {
        this.context = context;
    }

    /** Records which entries can be satisfied before the events are applied. Does nothing below level 2. */
    static HopelessWaits before(RuleContext context, List<SeatEvent> events) {
        var waits = new HopelessWaits(context);
        if (context.has(Behaviour.UNSATISFIABLE_WAIT_NOTICES)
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
                    case LoanRecord _, DailyDrawRecord _, OwnTexts _ -> false;
                })
                .isPresent();
    }

    /** Returns whether the change can affect availability. This skips bulk changes of labels and floor plans. */
    static boolean mayClose(Seat before, Seat after) {
        return !Scope.of(before).equals(Scope.of(after))
                || !before.details().closings().equals(after.details().closings())
                || !before.details().lent().equals(after.details().lent())
                || before.details().retired() != after.details().retired();
    }

    /** Returns the events for entries that can no longer be satisfied. Call it after the events have been applied. */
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

    /** Caches the answers for one state, so that each place's seats are read once, however many users wait for it. */
    private static final class Look {

        private final RuleContext context;
        private final Map<String, Collection<List<Seat>>> areas = new TreeMap<>(); // keyed by the entry's place
        private final Map<String, Boolean> possible = new TreeMap<>(); // keyed by place, time and kind of user

        Look(RuleContext context) {
            this.context = context;
        }

        /** Returns whether any seat that matches the entry is not retired. */
        boolean isThere(WaitlistEntry entry) {
            return !areasOf(entry).isEmpty();
        }

        /** Returns whether a matching seat is open at the requested time, and the rules allow the user that time. */
        boolean isPossible(WaitlistEntry entry) {
            Optional<Slot> wanted = entry.span()
                    .or(() -> entry.desired().map(moment -> new Slot(moment, moment.plus(1, ChronoUnit.MICROS))))
                    .filter(slot -> slot.end().isAfter(context.now())); // a time in the past is not caused by staff
            if (wanted.isEmpty()) {
                return true;
            }
            User user = context.state().user(entry.user()).orElseThrow();
            String key = placeOf(entry) + "\n" + wanted + user.role() + User.groupOf(Optional.of(user));
            Slot rest = context.rest(wanted.get());
            // Hours and rules are the same for all seats of an area, so checking one seat is enough.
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

        /**
         * Returns whether a closure or a loan overlaps the slot. Maintenance is ignored, because it may end at any
         * time.
         */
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
