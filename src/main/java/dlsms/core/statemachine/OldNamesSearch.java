package dlsms.core.statemachine;

import dlsms.core.rules.OldFacts;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.NamesCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.state.Timetable;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds personal data older than {@code keep_names_days}, and creates the commands that delete it. Caches the earliest
 * end time per block of reservation numbers, so that only new or due blocks are read. Imported or far-future
 * reservations don't delay the deletion of other reservations. If a command fails, the caller must start a new search.
 * Confined to one thread.
 */
public final class OldNamesSearch {

    private static final int BLOCK_NUMBERS = 256;
    /** The approximate number of reservations that are collected and sorted by end before they are deleted. */
    private static final int SORTED_MAX = 50_000;

    private final History history;
    private final int perEntryMax;
    /** For each block of reservation numbers, a lower bound on the remaining reservations' end times. */
    private final SortedMap<Integer, Instant> earliestEnds = new TreeMap<>();

    private int searchedUpTo;

    public OldNamesSearch(SeatMachine machine) {
        this.history = machine.history();
        this.perEntryMax = machine.policy().droppedPerEntryMax();
    }

    /**
     * A snapshot of the state that a search needs.
     *
     * @param before data from before this time has expired
     * @param last the newest reservation's number
     */
    public record Moment(
            Instant now, Instant before, Timetable live, int last, List<WaitlistId> waitlist, List<UserId> users) {

        /** Takes the snapshot, or returns empty if names are kept forever. Must run on the main loop's thread. */
        public static Optional<Moment> of(SeatState state, Instant now) {
            return OldFacts.of(state, now)
                    .map(old -> new Moment(
                            now,
                            old.before(),
                            state.timetable(),
                            state.lastIds().reservation(),
                            state.waitlist().all().stream()
                                    .filter(old::isOld)
                                    .map(WaitlistEntry::id)
                                    .toList(),
                            state.users().stream()
                                    .filter(user -> old.forgetting(user).isPresent())
                                    .map(User::id)
                                    .toList()));
        }
    }

    /**
     * Passes the deletion commands to {@code apply}, which must block until each command is applied.
     *
     * @param waits the expired waiting times that are not in the totals yet, earliest first
     */
    public void run(Moment moment, List<NamesCommand.Wait> waits, Consumer<NamesCommand.DropNames> apply) {
        // The log and the outbox must not be trimmed until the waiting times are in the totals.
        Instant kept = Instant.EPOCH;
        dropReservations(
                moment, ids -> apply.accept(new NamesCommand.DropNames(kept, ids, List.of(), List.of(), List.of())));
        batches(moment.waitlist())
                .forEach(ids -> apply.accept(new NamesCommand.DropNames(kept, List.of(), ids, List.of(), List.of())));
        batches(moment.users())
                .forEach(ids -> apply.accept(new NamesCommand.DropNames(kept, List.of(), List.of(), ids, List.of())));
        for (int from = 0; from + perEntryMax < waits.size(); ) {
            Instant before = waits.get(from + perEntryMax).told();
            List<NamesCommand.Wait> batch = waits.subList(from, from + perEntryMax);
            apply.accept(new NamesCommand.DropNames(before, List.of(), List.of(), List.of(), batch));
            long counted =
                    batch.stream().filter(wait -> wait.told().isBefore(before)).count();
            from += counted == 0 ? perEntryMax : (int) counted;
        }
        // The rules skip any waiting times that have already been counted.
        List<NamesCommand.Wait> rest = waits.subList(Math.max(0, waits.size() - perEntryMax), waits.size());
        var last = new NamesCommand.DropNames(moment.before(), List.of(), List.of(), List.of(), rest);
        if (history.names().droppedBefore().isBefore(moment.before())) {
            apply.accept(last);
        }
        // Each command deletes only part of a long outbox, so repeat it until nothing old is left.
        while (history.stored().hasEventsBefore(history.names().droppedBefore())) {
            apply.accept(last);
        }
    }

    private void dropReservations(Moment moment, Consumer<List<ReservationId>> drop) {
        SortedMap<Integer, Instant> liveEnds = new TreeMap<>();
        List<Reservation> old = new ArrayList<>();
        moment.live()
                .seats()
                .forEach(seat -> seat.after(Instant.MIN, Integer.MAX_VALUE).forEach(live -> {
                    // A live reservation may still end early, but not before now.
                    liveEnds.merge(
                            live.number() / BLOCK_NUMBERS,
                            earlier(live.slot().end(), moment.now()),
                            OldNamesSearch::earlier);
                    if (OldFacts.isOverBefore(moment.before(), live)) {
                        old.add(live);
                    }
                }));
        for (int block : dueBlocks(moment)) {
            earliestEnds.remove(block);
            Optional.ofNullable(liveEnds.get(block)).ifPresent(end -> earliestEnds.put(block, end));
            var first = new ReservationId(block * BLOCK_NUMBERS);
            for (Reservation past :
                    history.stored().pastBetween(first, new ReservationId(first.value() + BLOCK_NUMBERS - 1))) {
                if (OldFacts.isOverBefore(moment.before(), past)) {
                    old.add(past);
                } else {
                    earliestEnds.merge(block, past.slot().end(), OldNamesSearch::earlier);
                }
            }
            if (old.size() >= SORTED_MAX) {
                dropByEnd(old, drop);
            }
        }
        dropByEnd(old, drop);
    }

    private List<Integer> dueBlocks(Moment moment) {
        if (searchedUpTo < moment.last()) {
            IntStream.rangeClosed((searchedUpTo + 1) / BLOCK_NUMBERS, moment.last() / BLOCK_NUMBERS)
                    .forEach(block -> earliestEnds.put(block, Instant.MIN));
            searchedUpTo = moment.last();
        }
        return earliestEnds.entrySet().stream()
                .filter(block -> block.getValue().isBefore(moment.before()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private void dropByEnd(List<Reservation> old, Consumer<List<ReservationId>> drop) {
        old.sort(Comparator.comparing(each -> each.slot().end()));
        batches(old.stream().map(Reservation::id).toList()).forEach(drop);
        old.clear();
    }

    private <T> Stream<List<T>> batches(List<T> all) {
        return all.stream().gather(Gatherers.windowFixed(perEntryMax));
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
