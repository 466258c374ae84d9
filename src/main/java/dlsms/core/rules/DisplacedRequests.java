package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.model.Actor;
import dlsms.core.model.Cause;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.LocalPeriod;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.WaitlistId;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Updates the draw entries and waitlist entries affected by a change of seats, opening hours or time zones, from level
 * 4 on. Like a reservation in {@link Displacement}, each entry is shortened to the part that is still open, and its
 * user is notified.
 */
public final class DisplacedRequests {

    private final RuleContext context;
    // The part of each entry that can still be reserved, by entry number.
    private final SortedMap<Integer, Optional<Slot>> drawEntries = new TreeMap<>();
    private final SortedMap<WaitlistId, Optional<Slot>> waitlistEntries = new TreeMap<>();
    // Stopped entries that would resume at a different local time.
    private final List<DrawEntry> entriesToRemove = new ArrayList<>();
    private final Calendars oldCalendars;

    private DisplacedRequests(RuleContext context) {
        this.context = context;
        this.oldCalendars = context.state().calendars();
    }

    /** Finds the requests that events will affect. Call it before they are applied. */
    public static DisplacedRequests of(LibraryState state, Instant now, List<LibraryEvent> events) {
        var requests = new DisplacedRequests(new RuleContext(state, Actor.SYSTEM, now));
        if (state.has(Behaviour.DISPLACED_REQUESTS) && (state.draws().size() > 0 || state.waitlistSize() > 0)) {
            requests.find(events);
        }
        return requests;
    }

    public int drawEntryCount() {
        return drawEntries.size();
    }

    public int waitlistEntryCount() {
        return waitlistEntries.size();
    }

    public List<Integer> drawEntryNumbers() {
        return List.copyOf(drawEntries.keySet());
    }

    public List<WaitlistId> waitlistEntryIds() {
        return List.copyOf(waitlistEntries.keySet());
    }

    private void find(List<LibraryEvent> events) {
        Calendars calendars = oldCalendars;
        Map<SeatId, Seat> seats = new TreeMap<>();
        for (LibraryEvent event : events) {
            if (event instanceof LibraryEvent.Changed changed) {
                if (changed.record() instanceof OpeningHours hours && changed.cause() == Cause.OPENING_HOURS_SET) {
                    calendars = changed.after().isPresent() ? calendars.with(hours) : calendars.without(hours.number());
                } else if (changed.record() instanceof Seat seat
                        && changed.before().orElse(seat) instanceof Seat before
                        && UnsatisfiableWaitlistEntries.mayAffectAvailability(before, seat)) {
                    seats.put(seat.id(), seat);
                } else if (changed.before().orElse(null) instanceof DrawEntry stopped
                        && !stopped.isActive()
                        && changed.after().orElse(null) instanceof DrawEntry resumed
                        && resumed.isActive()) {
                    applyMissedClosures(resumed);
                }
            }
        }
        if (calendars != oldCalendars || !seats.isEmpty()) {
            var before = new OpenTimes(context);
            var after = new OpenTimes(context, calendars, seats);
            context.state().draws().entries().forEach(entry -> compare(entry, before, after));
            context.state().waitlist().all().forEach(entry -> compare(entry, before, after));
        }
    }

    /** Applies the closures that were made while an entry was stopped. */
    private void applyMissedClosures(DrawEntry resumed) {
        Slot slot = resumed.criteria().slot();
        Optional<Slot> possible = new OpenTimes(context).longestPart(resumed.criteria(), slot);
        if (!possible.equals(Optional.of(context.remainder(slot)))) {
            drawEntries.put(resumed.number(), possible);
        }
    }

    private void compare(DrawEntry entry, OpenTimes before, OpenTimes after) {
        Slot requested = entry.requestedSlot(before.calendar(entry.area()).zone());
        Optional<Slot> possible = after.longestPart(entry.criteria(), requested);
        Calendar old = before.calendar(entry.area());
        Calendar next = after.calendar(entry.area());
        Slot shown = context.remainder(entry.criteria().slot());
        // An entry can be created while its seats are closed, so new opening hours may affect it even if its reservable
        // part stays the same.
        boolean hasZoneChanged = Displacement.changesLocalTimes(old, next, requested);
        boolean isChanged = !possible.equals(before.longestPart(entry.criteria(), requested))
                || !possible.equals(Optional.of(shown))
                        && !OpeningHoursRules.openParts(old, shown).equals(OpeningHoursRules.openParts(next, shown))
                || hasZoneChanged;
        if (isChanged && entry.isActive()) {
            drawEntries.put(entry.number(), possible);
        } else if (hasZoneChanged) {
            entriesToRemove.add(entry);
        }
    }

    private void compare(WaitlistEntry entry, OpenTimes before, OpenTimes after) {
        Optional<Slot> wanted = entry.span().filter(span -> span.end().isAfter(context.now()));
        if (wanted.isEmpty() || entry.notified().isPresent() && entry.offer().isEmpty()) {
            return;
        }
        BitSet seats = SpanOffers.seatNumbers(context.state(), entry);
        if (entry.seat().isEmpty()) {
            entry.requirements()
                    .ifPresent(needs ->
                            seats.and(context.state().seatIndex().in(new Scope(entry.branch(), entry.area()), needs)));
        }
        Optional<Slot> possible = after.longestPart(seats, entry.user(), wanted.get());
        long lost = before.longestPart(seats, entry.user(), wanted.get())
                        .map(Slot::lengthMicros)
                        .orElse(0L)
                - possible.map(Slot::lengthMicros).orElse(0L);
        Scope place = entry.seat()
                .flatMap(context.state()::seat)
                .map(Scope::of)
                .orElse(new Scope(entry.branch(), entry.area()));
        if (lost > 0 || Displacement.changesLocalTimes(before.calendar(place), after.calendar(place), wanted.get())) {
            waitlistEntries.put(entry.id(), possible);
        }
    }

    /**
     * Changes the affected requests. Call it after the events have been applied.
     *
     * @param eventSink applies an event to the state
     * @return the events that were applied
     */
    List<LibraryEvent> apply(Consumer<LibraryEvent> eventSink) {
        if (drawEntries.isEmpty() && waitlistEntries.isEmpty() && entriesToRemove.isEmpty()) {
            return List.of();
        }
        List<LibraryEvent> applied = new ArrayList<>();
        Consumer<LibraryEvent> apply = eventSink.andThen(applied::add);
        entriesToRemove.forEach(entry -> apply.accept(LibraryEvent.Changed.removed(Cause.DRAW_LEFT, entry)));
        var open = new OpenTimes(context);
        drawEntries.forEach((number, possible) -> context.state()
                .draws()
                .entry(number)
                .ifPresent(entry -> displace(entry, possible, open).forEach(apply)));
        waitlistEntries.forEach((id, possible) -> {
            context.state()
                    .waitlistEntry(id)
                    .flatMap(entry -> possible.flatMap(part -> shorten(entry, part)))
                    .ifPresent(apply);
            context.state().waitlistEntry(id).flatMap(this::removeDuplicate).ifPresent(apply);
        });
        return applied;
    }

    /** Removes the newer of two entries that have become identical, because the older one has the better position. */
    private Optional<LibraryEvent> removeDuplicate(WaitlistEntry entry) {
        return context.state().waitlistOf(entry.user()).stream()
                .filter(other -> other.notified().isEmpty() && other.isSameRequest(entry))
                .sorted(Comparator.comparing(WaitlistEntry::id))
                .skip(1)
                .findFirst()
                .map(newer -> LibraryEvent.Changed.removed(Cause.WAITLIST_LEFT, newer));
    }

    private List<LibraryEvent> displace(DrawEntry entry, Optional<Slot> possible, OpenTimes open) {
        Calendar calendar = open.calendar(entry.area());
        Slot requested = entry.requestedSlot(oldCalendars.at(entry.area()).zone());
        boolean hasZoneChanged = Displacement.changesLocalTimes(oldCalendars.at(entry.area()), calendar, requested);
        LocalPeriod times =
                hasZoneChanged ? LocalPeriod.of(requested, calendar.zone()) : entry.requestedTimes(calendar.zone());
        DrawEntry changed = entry.withPeriod(possible.orElse(entry.criteria().slot()), times, calendar.zone());
        LocalDate day = DailyDraw.dayOf(calendar, possible.orElse(requested));
        if (context.state()
                .draws()
                .drawTime(entry.area(), day)
                .filter(context.now()::isBefore)
                .isPresent()) {
            changed = changed.forDraw(changed.criteria(), changed.area(), day);
        } else if (hasZoneChanged) {
            changed = changed.forDraw(changed.criteria(), changed.area(), DailyDraw.dayOf(calendar, requested));
        }
        if (possible.isPresent()) {
            return List.of(LibraryEvent.Changed.updated(Cause.DRAW_CHANGED, entry, changed));
        }
        if (entry.weekdays().isEmpty()) {
            return List.of(LibraryEvent.Changed.removed(Cause.DRAW_SKIPPED, entry));
        }
        return RepeatingDrawEntries.skip(context, entry, changed, open);
    }

    /**
     * Shortens a waitlist entry to the part that is still open. If the user may not wait for that part, the entry is
     * left unchanged, and {@link UnsatisfiableWaitlistEntries} notifies the user.
     */
    private Optional<LibraryEvent> shorten(WaitlistEntry entry, Slot part) {
        Slot span = entry.span().orElseThrow();
        if (part.equals(context.remainder(span))) {
            return Optional.of(LibraryEvent.Changed.updated(Cause.WAIT_CHANGED, entry, entry));
        }
        WaitlistEntry shorter = entry.withPeriod(part);
        return entry.notified().isEmpty()
                        && WaitlistRules.checkSpan(context, shorter, part).isEmpty()
                ? Optional.of(LibraryEvent.Changed.updated(Cause.WAIT_CHANGED, entry, shorter))
                : Optional.empty();
    }
}
