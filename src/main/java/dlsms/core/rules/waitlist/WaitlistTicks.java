package dlsms.core.rules.waitlist;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.WaitlistMark;
import dlsms.core.model.value.Behaviour;
import dlsms.core.rules.context.RuleContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Expires waitlist entries, and clears their marks when these are due. The offers follow from the events. */
public final class WaitlistTicks {

    private static final Duration DRAW_WAIT = Duration.ofSeconds(10);

    private WaitlistTicks() {}

    /** Returns the events for the entries that are due. */
    public static List<LibraryEvent> runDueTimers(RuleContext context, int max) {
        if (!context.has(Behaviour.WAITLIST_TIMERS)) {
            return context.state().waitlist().expiredEntries(context.now(), max).stream()
                    .map(WaitlistTicks::expire)
                    .toList();
        }
        return context.state().waitlist().dueEntries(context.now(), max).stream()
                .map(entry -> hasExpired(context, entry) ? expire(entry) : actOnMark(context, entry))
                .toList();
    }

    private static boolean hasExpired(RuleContext context, WaitlistEntry entry) {
        return entry.expiryTime().filter(time -> !time.isAfter(context.now())).isPresent();
    }

    private static LibraryEvent expire(WaitlistEntry entry) {
        return entry.end().isPresent()
                ? LibraryEvent.Changed.removed(Cause.WAIT_EXPIRED, entry)
                : LibraryEvent.Changed.updated(
                        Cause.WAIT_EXPIRED, entry, entry.withMark(Optional.of(new WaitlistMark.Expired())));
    }

    private static LibraryEvent actOnMark(RuleContext context, WaitlistEntry entry) {
        if (entry.turn().isEmpty()) {
            return resume(context, entry);
        }
        WaitlistMark.Turn turn = OfferDeadlines.turnAwaitingMessage(context, entry);
        return turn.until().isAfter(context.now())
                ? LibraryEvent.Changed.updated(Cause.MESSAGE_DELAYED, entry, entry.withMark(Optional.of(turn)))
                : endTurn(entry);
    }

    /** A due draw comes first, because the entry may be for the day that it opens. */
    private static LibraryEvent resume(RuleContext context, WaitlistEntry entry) {
        if (!context.state().draws().isDue(context.now())) {
            return LibraryEvent.Changed.updated(Cause.WAIT_RESUMED, entry, entry.withMark(Optional.empty()));
        }
        WaitlistMark.Skipped due = entry.skipped().orElseThrow();
        var later = new WaitlistMark.Skipped(context.now().plus(DRAW_WAIT), due.slots(), due.isTold());
        return LibraryEvent.Changed.updated(Cause.WAITER_SKIPPED, entry, entry.withMark(Optional.of(later)));
    }

    static LibraryEvent endTurn(WaitlistEntry entry) {
        return LibraryEvent.Changed.updated(Cause.TURN_ENDED, entry, entry.withMark(Optional.empty()));
    }
}
