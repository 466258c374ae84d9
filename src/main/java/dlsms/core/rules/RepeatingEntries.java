package dlsms.core.rules;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.seat.Cause;
import dlsms.core.seat.DrawEntry;
import dlsms.core.seat.LocalPeriod;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Moves a repeating draw entry to its next possible day, at the same local time, or ends it. */
final class RepeatingEntries {

    /** The number of days that a repeating entry can skip, such as holidays. */
    private static final int SKIPPED_DAYS_MAX = 28;

    private final RuleContext context;
    private final OpenTimes open;
    private final ZoneOffsets zone;
    private final List<SeatEvent> events = new ArrayList<>();
    private DrawEntry stored;

    private RepeatingEntries(RuleContext context, DrawEntry stored, OpenTimes open) {
        this.context = context;
        this.open = open;
        this.zone = open.calendar(stored.area()).zone();
        this.stored = stored;
    }

    /**
     * Returns the events for an entry that has been drawn.
     *
     * @param served the entry with the wish that it keeps
     */
    static List<SeatEvent> repeat(RuleContext context, DrawEntry stored, DrawEntry served, OpenTimes open) {
        return new RepeatingEntries(context, stored, open).moveOn(served);
    }

    /** Returns the events for an entry whose day has become impossible before its draw. */
    static List<SeatEvent> skip(RuleContext context, DrawEntry stored, DrawEntry skipped, OpenTimes open) {
        var entries = new RepeatingEntries(context, stored, open);
        entries.update(Cause.DRAW_SKIPPED, skipped);
        return entries.moveOn(skipped);
    }

    /** Days for which the user has another entry are passed over. The user hears of the first impossible day. */
    private List<SeatEvent> moveOn(DrawEntry last) {
        Optional<Instant> accountEnd =
                context.state().user(last.user()).flatMap(user -> user.life().ends());
        LocalDate lastDay = DrawEntryRules.dayOf(context, last);
        boolean tellsChanges = context.has(Behaviour.DISPLACED_REQUESTS);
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
            Optional<DrawEntry> next = placed(last, times)
                    .filter(entry -> DrawEntryRules.dayOf(context, entry).equals(day));
            if (next.isPresent()) {
                update(
                        next.get().wish().slot().equals(requested) ? Cause.DRAW_ENTERED : Cause.DRAW_CHANGED,
                        next.get());
                return events;
            }
            if (tellsChanges && events.isEmpty()) {
                update(Cause.DRAW_SKIPPED, last.during(requested, times, zone));
            }
        }
        return end(Cause.DRAW_STOPPED);
    }

    /** Returns the entry in the draw for these times. From level 4 on, it is cut to the part that is open. */
    private Optional<DrawEntry> placed(DrawEntry last, LocalPeriod times) {
        Optional<DrawEntry> draft = context.has(Behaviour.DISPLACED_REQUESTS)
                ? open.longestPart(last.wish(), times.in(zone)).map(part -> last.during(part, times, zone))
                : Optional.of(last.in(last.wish().in(times.in(zone)), last.area(), last.day()));
        return draft.flatMap(
                entry -> DrawEntryRules.placed(context, entry, entry.wish()) instanceof Outcome.Changed(DrawEntry next)
                        ? Optional.of(next)
                        : Optional.empty());
    }

    private void update(Cause cause, DrawEntry next) {
        events.add(SeatEvent.Changed.updated(cause, stored, next));
        stored = next;
    }

    private List<SeatEvent> end(Cause cause) {
        events.add(SeatEvent.Changed.removed(cause, stored));
        return events;
    }
}
