package dlsms.core.rules.waitlist;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Cause;
import dlsms.core.model.Guest;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.WaitlistMark;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.core.rules.context.BookingPath;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.context.SeatRequest;
import dlsms.core.rules.eligibility.Eligibility;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects the entries that one decision skips for a free seat, and marks those that a suspension or a limit keeps from
 * it. Such a limit can end without a command, so the mark has the time at which a tick considers the entry again. A
 * user is told if the obstacle is a reservation of their own, because they can remove that.
 */
public final class SkippedEntries {

    /** A limit that allows only less than this of the free time is not worth waiting for. */
    private static final Duration USEFUL_TIME_MIN = Duration.ofMinutes(5);

    /** How many free periods a mark keeps. Those that end last are the most likely to outlast the limit. */
    private static final int MISSED_SLOTS_MAX = 16;

    private final RuleContext context;
    private final SortedMap<WaitlistId, SortedSet<FreeSeat>> freeSeatsByEntry = new TreeMap<>();

    private record FreeSeat(Seat seat, Slot slot) {

        /** One seat stands for its area, whose seats have the same rules. */
        static final Comparator<FreeSeat> BY_AREA_AND_TIME = Comparator.comparing(
                        (FreeSeat free) -> Scope.of(free.seat()))
                .thenComparing(FreeSeat::slot, Slot.ORDER);
    }

    public SkippedEntries(RuleContext context) {
        this.context = context;
    }

    /** Returns the users whose suspension, block or quotas the event may have changed, or whose meeting. */
    static Stream<UserId> usersWithNewLimits(RuleContext context, LibraryEvent.Changed changed) {
        if (!context.has(Behaviour.WAITLIST_TIMERS)) {
            return Stream.empty();
        }
        if (changed.before().orElse(null) instanceof Reservation before) {
            return before.party().guests().stream().filter(Guest::hasConfirmed).map(Guest::user);
        }
        return changed.cause() == Cause.USER_CHANGED
                        || changed.cause() == Cause.ACCOUNT_DATES_CONVERTED
                        || changed.cause() == Cause.NO_SHOW_FORGIVEN
                ? Stream.of(((User) changed.record()).id())
                : Stream.empty();
    }

    /** Returns a test with the same result that records the entries which fail it. */
    Predicate<WaitlistEntry> recording(Seat seat, Slot freeSlot, Predicate<WaitlistEntry> mayHaveSeat) {
        return entry -> {
            boolean isEligible = mayHaveSeat.test(entry);
            if (!isEligible && entry.accepts(seat)) {
                record(entry, seat, freeSlot);
            }
            return isEligible;
        };
    }

    void record(WaitlistEntry entry, Seat seat, Slot freeSlot) {
        freeSeatsByEntry
                .computeIfAbsent(entry.id(), _ -> new TreeSet<>(FreeSeat.BY_AREA_AND_TIME))
                .add(new FreeSeat(seat, entry.requestedPeriod().orElse(freeSlot)));
    }

    /**
     * Marks the skipped entries that still wait. Call it after all offers have been made.
     *
     * @return the events that were applied
     */
    public List<LibraryEvent> mark(Consumer<LibraryEvent> eventSink) {
        if (!context.has(Behaviour.WAITLIST_TIMERS)) {
            return List.of();
        }
        List<LibraryEvent> events = new ArrayList<>();
        freeSeatsByEntry.forEach((id, freeSeats) -> context.state()
                .waitlistEntry(id)
                .filter(entry -> entry.notified().isEmpty() && entry.isOpenAt(context.now()))
                .ifPresent(before -> {
                    WaitlistEntry after = before;
                    for (FreeSeat each : freeSeats) {
                        after = withMark(after, each);
                    }
                    if (!isTold(before) && freeSeats.stream().anyMatch(each -> hasOtherSeat(before, each))) {
                        events.add(LibraryEvent.Changed.updated(Cause.WAIT_HAS_SEAT, before, markedAsTold(after)));
                    } else if (!after.equals(before)) {
                        events.add(LibraryEvent.Changed.updated(Cause.WAITER_SKIPPED, before, after));
                    }
                }));
        events.forEach(eventSink);
        return events;
    }

    private boolean hasOtherSeat(WaitlistEntry entry, FreeSeat free) {
        return entry.requestedPeriod().isPresent()
                && OfferChecks.isRefusedForOwnSeat(context, free.seat(), entry, context.remainingSlot(free.slot()));
    }

    /** The mark keeps the user from being told again for each seat that becomes free. */
    private static WaitlistEntry markedAsTold(WaitlistEntry entry) {
        Slot period = entry.requestedPeriod().orElseThrow();
        Instant until = entry.skipped().map(WaitlistMark.Skipped::until).orElse(period.end());
        return entry.withMark(Optional.of(new WaitlistMark.Skipped(until, List.of(period), true)));
    }

    private static boolean isTold(WaitlistEntry entry) {
        return entry.skipped().filter(WaitlistMark.Skipped::isTold).isPresent();
    }

    /**
     * An entry without a period is marked even if its limit has no known end. Only the mark says which time it may be
     * offered if a command ends the limit.
     */
    private WaitlistEntry withMark(WaitlistEntry entry, FreeSeat free) {
        Optional<Outcome.Rejected> refusal = refusalAt(context.now(), entry, free);
        if (refusal.isEmpty()) {
            return entry;
        }
        Optional<WaitlistMark.Skipped> old = entry.skipped();
        Optional<Instant> until = Stream.of(
                        findEndOfLimit(entry, free, refusal.get()),
                        old.map(WaitlistMark.Skipped::until),
                        entry.requestedPeriod().isEmpty()
                                ? Optional.of(free.slot().end())
                                : Optional.<Instant>empty())
                .flatMap(Optional::stream)
                .min(Instant::compareTo);
        List<Slot> slots = Stream.concat(old.stream().flatMap(mark -> mark.slots().stream()), Stream.of(free.slot()))
                .distinct()
                .sorted(Comparator.comparing(Slot::end).reversed())
                .limit(MISSED_SLOTS_MAX)
                .sorted(Slot.ORDER)
                .toList();
        return entry.withMark(until.map(time -> new WaitlistMark.Skipped(time, slots, isTold(entry))));
    }

    /**
     * Returns when the user's limits will allow what is then left of the free time, unless the entry is due earlier
     * anyway. A quota allows it as soon as little enough is left, which a binary search finds for every kind of quota.
     * The time that the refusal states is tried in any case, because the state will have changed by then, as by a draw.
     */
    private Optional<Instant> findEndOfLimit(WaitlistEntry entry, FreeSeat free, Outcome.Rejected refusal) {
        Instant last = entry.lastMoment().orElse(free.slot().end());
        Instant due = entry.skipped().map(WaitlistMark.Skipped::until).orElse(last);
        Optional<Instant> stated =
                refusal.possibleFrom().filter(time -> time.isAfter(context.now()) && time.isBefore(last));
        Instant lateEnough = Collections.min(List.of(
                        last.minus(usefulTimeMin(entry, free)),
                        stated.orElse(due).minusNanos(1),
                        due.minusNanos(1)))
                .truncatedTo(ChronoUnit.MINUTES);
        if (!lateEnough.isAfter(context.now()) || !allows(lateEnough, entry, free)) {
            return stated;
        }
        Instant tooEarly = context.now().truncatedTo(ChronoUnit.MINUTES);
        while (ChronoUnit.MINUTES.between(tooEarly, lateEnough) > 1) {
            Instant middle = tooEarly.plus(ChronoUnit.MINUTES.between(tooEarly, lateEnough) / 2, ChronoUnit.MINUTES);
            if (allows(middle, entry, free)) {
                lateEnough = middle;
            } else {
                tooEarly = middle;
            }
        }
        return Optional.of(lateEnough);
    }

    private Duration usefulTimeMin(WaitlistEntry entry, FreeSeat free) {
        int minutes = context.forSlot(free.slot())
                .rules(free.seat(), entry.user())
                .value(BookingRule.MINUTES_MIN)
                .orElse(0);
        return Collections.max(List.of(USEFUL_TIME_MIN, Duration.ofMinutes(minutes)));
    }

    private boolean allows(Instant time, WaitlistEntry entry, FreeSeat free) {
        return refusalAt(time, entry, free).isEmpty();
    }

    private Optional<Outcome.Rejected> refusalAt(Instant time, WaitlistEntry entry, FreeSeat free) {
        RuleContext then = new RuleContext(context.state(), context.actor(), time).asUser(entry.user());
        Slot slot = OfferChecks.requiredSlot(then, free.seat(), entry, then.remainingSlot(free.slot()));
        return Eligibility.checkRules(then, free.seat(), new SeatRequest(BookingPath.OFFER, entry.user(), slot))
                .or(() -> entry.requestedPeriod().isPresent()
                        ? Eligibility.checkRules(
                                then, free.seat(), new SeatRequest(BookingPath.WAIT, entry.user(), slot))
                        : OfferRules.checkGroupAndAdvanceRules(then, free.seat(), slot.start()));
    }
}
