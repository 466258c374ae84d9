package dlsms.core.rules;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Cause;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.LocalPeriod;
import dlsms.core.model.Outcome;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Moves a repeating draw entry to its next possible day, at the same local time, or ends it. */
final class RepeatingDrawEntries {

    /** The number of days that a repeating entry can skip, such as holidays. */
    private static final int SKIPPED_DAYS_MAX = 28;

    private final RuleContext context;
    private final OpenTimes openTimes;
    private final ZoneOffsets zone;
    private final List<LibraryEvent> events = new ArrayList<>();
    private DrawEntry stored;

    private RepeatingDrawEntries(RuleContext context, DrawEntry stored, OpenTimes openTimes) {
        this.context = context;
        this.openTimes = openTimes;
        this.zone = openTimes.calendar(stored.area()).zone();
        this.stored = stored;
    }

    /**
     * Returns the events for an entry that has been drawn.
     *
     * @param served the entry with the criteria to use for later days
     */
    static List<LibraryEvent> repeat(RuleContext context, DrawEntry stored, DrawEntry served, OpenTimes openTimes) {
        return new RepeatingDrawEntries(context, stored, openTimes).advance(served);
    }

    /** Returns the events for an entry whose day became unavailable before its draw. */
    static List<LibraryEvent> skip(RuleContext context, DrawEntry stored, DrawEntry skipped, OpenTimes openTimes) {
        var entries = new RepeatingDrawEntries(context, stored, openTimes);
        entries.update(Cause.DRAW_SKIPPED, skipped);
        return entries.advance(skipped);
    }

    /**
     * Moves the entry to its next available day, skipping days for which the user has another entry. The user is
     * notified of the first unavailable day.
     */
    private List<LibraryEvent> advance(DrawEntry last) {
        Optional<Instant> accountEnd = context.state()
                .user(last.user())
                .flatMap(user -> user.lifecycle().expiresAt());
        LocalDate lastDay = DrawEntryRules.dayOf(context, last);
        boolean notifiesChanges = context.has(Behaviour.DISPLACED_REQUESTS);
        for (int days = 1; days <= SKIPPED_DAYS_MAX; days++) {
            LocalDate day = lastDay.plusDays(days);
            Optional<DrawEntry> other =
                    DrawEntryRules.entryOn(context, last.user(), day).filter(each -> each.number() != last.number());
            if (other.filter(each -> each.isActive() && each.weekdays().containsAll(last.weekdays()))
                    .isPresent()) {
                return end(Cause.DRAW_LEFT); // the other entry takes over
            }
            LocalPeriod times = last.requestedTimes(zone).plusDays(days);
            Slot requested = times.in(zone);
            if (day.isAfter(last.lastDay())
                    || accountEnd.filter(requested.end()::isAfter).isPresent()) {
                break;
            }
            if (other.isPresent() || !last.weekdays().contains(day.getDayOfWeek())) {
                continue;
            }
            Optional<DrawEntry> next = assignToDraw(last, times)
                    .filter(entry -> DrawEntryRules.dayOf(context, entry).equals(day));
            if (next.isPresent()) {
                update(
                        next.get().criteria().slot().equals(requested) ? Cause.DRAW_ENTERED : Cause.DRAW_CHANGED,
                        next.get());
                return events;
            }
            if (notifiesChanges && events.isEmpty()) {
                update(Cause.DRAW_SKIPPED, last.withPeriod(requested, times, zone));
            }
        }
        return end(Cause.DRAW_STOPPED);
    }

    /**
     * Assigns the entry to the draw for these times. From level 4 on, its period is shortened to the part that is open.
     */
    private Optional<DrawEntry> assignToDraw(DrawEntry last, LocalPeriod times) {
        Optional<DrawEntry> draft = context.has(Behaviour.DISPLACED_REQUESTS)
                ? openTimes.longestPart(last.criteria(), times.in(zone)).map(part -> last.withPeriod(part, times, zone))
                : Optional.of(last.forDraw(last.criteria().withSlot(times.in(zone)), last.area(), last.day()));
        return draft.flatMap(entry ->
                DrawEntryRules.assignToDraw(context, entry, entry.criteria()) instanceof Outcome.Changed(DrawEntry next)
                        ? Optional.of(next)
                        : Optional.empty());
    }

    private void update(Cause cause, DrawEntry next) {
        events.add(LibraryEvent.Changed.updated(cause, stored, next));
        stored = next;
    }

    private List<LibraryEvent> end(Cause cause) {
        events.add(LibraryEvent.Changed.removed(cause, stored));
        return events;
    }
}
