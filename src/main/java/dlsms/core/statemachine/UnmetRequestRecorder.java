package dlsms.core.statemachine;

import dlsms.core.hours.LocalDays;
import dlsms.core.model.Cause;
import dlsms.core.model.DayTotals;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.UnmetRequest;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Figure;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LibraryRules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Adds the waitlist entries whose period has ended without a seat to the daily totals. A lost draw counts through the
 * entry that it creates.
 *
 * <p>Only at the end of the period is it known that the user got no other seat. A withdrawn entry is gone by then, so
 * it never counts. Of a user's overlapping entries, the one that ends last counts.
 *
 * <p>An entry doesn't count if it ended in an outage that lasted until a day after its start.
 *
 * @param state the state after the log entry
 * @param recentHistory finds a user's newest past reservations. It must give the same result on every node
 */
public record UnmetRequestRecorder(
        LibraryState state, Function<Scope, LocalDays> daysOf, Function<UserId, List<Reservation>> recentHistory) {

    /** How many of a user's past reservations are searched for a seat that they got, but didn't come for. */
    public static final int RECENT_RESERVATIONS_MAX = 100;

    /** Returns the amounts that the events of one log entry add. */
    public List<DayTotals> totalsOf(List<LibraryEvent> events, Instant now) {
        Map<UserId, List<WaitlistEntry>> expiredByUser = new TreeMap<>();
        for (LibraryEvent event : events) {
            if (event instanceof LibraryEvent.Changed changed
                    && changed.cause() == Cause.WAIT_EXPIRED
                    && changed.record() instanceof WaitlistEntry entry
                    && entry.requestedPeriod().isPresent()) {
                expiredByUser
                        .computeIfAbsent(entry.user(), _ -> new ArrayList<>())
                        .add(entry);
            }
        }
        if (expiredByUser.isEmpty() || !state.has(Behaviour.UNMET_REQUESTS)) {
            return List.of();
        }
        var totals = new DayTotals.Accumulator();
        expiredByUser.forEach((user, expired) -> addUnmetEntries(user, expired, now, totals));
        return totals.toList();
    }

    private void addUnmetEntries(UserId user, List<WaitlistEntry> expired, Instant now, DayTotals.Accumulator totals) {
        // Another entry that remains will either count later, or has had an offer.
        Stream<WaitlistEntry> otherEntries = Stream.concat(
                state.waitlistOf(user).stream(),
                expired.stream().filter(entry -> entry.notified().isPresent()));
        List<Slot> excludedPeriods = new ArrayList<>(seatedPeriods(user));
        otherEntries.flatMap(entry -> entry.requestedPeriod().stream()).forEach(excludedPeriods::add);
        expired.sort(Comparator.comparing(WaitlistEntry::end, Comparator.comparing(end -> end.orElseThrow()))
                .reversed()
                .thenComparing(WaitlistEntry::id));
        for (WaitlistEntry entry : expired) {
            Slot period = entry.requestedPeriod().orElseThrow().from(entry.created());
            List<Scope> areas = openAreas(entry, period);
            // After a long outage, the state may no longer have the seat that the user had.
            boolean isRecent = period.start().plus(state.completedRetention()).isAfter(now);
            if (isRecent && !areas.isEmpty() && excludedPeriods.stream().noneMatch(period::overlaps)) {
                excludedPeriods.add(period);
                Scope place = areas.size() == 1 ? areas.getFirst() : new Scope(entry.branch(), "");
                UnmetRequest request = UnmetRequest.of(period, daysOf.apply(place));
                totals.tallyFor(place).add(request.day(), Figure.UNMET_REQUESTS, request.key(), 1);
            }
        }
    }

    /** Returns when the user had a seat, also as a guest, whether or not they came. */
    private List<Slot> seatedPeriods(UserId user) {
        return Stream.of(
                        state.reservationsOf(user).stream(),
                        state.parties().confirmedBy(user),
                        state.parties().attendedBy(user),
                        recentHistory.apply(user).stream().filter(past -> past.status() == Reservation.Status.NO_SHOW))
                .flatMap(Function.identity())
                .map(Reservation::slot)
                .toList();
    }

    /** Returns the areas that have a seat for the entry. More seats don't help an area that was closed. */
    private List<Scope> openAreas(WaitlistEntry entry, Slot period) {
        return LibraryRules.wantedAreas(state, entry).stream()
                .filter(area -> !LibraryRules.openParts(state.calendars().at(area), period)
                        .isEmpty())
                .toList();
    }
}
