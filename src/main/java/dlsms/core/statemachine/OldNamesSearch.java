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
 * Finds what is older than {@code keep_names_days}, and makes the commands that drop it. It remembers the earliest end
 * in each block of reservation numbers, so it reads only blocks that are new or due. An early booking or an imported
 * reservation delays nothing. If a command fails, the caller begins with a new search. Confined to one thread.
 */
public final class OldNamesSearch {

    private static final int BLOCK_NUMBERS = 256;
    /** The search sorts about this many reservations by their end before it drops them. */
    private static final int SORTED_MAX = 50_000;

    private final History history;
    private final int perEntryMax;
    /** No reservation of a block that is still kept ends before this. */
    private final SortedMap<Integer, Instant> earliestEnds = new TreeMap<>();

    private int searchedUpTo;

    public OldNamesSearch(SeatMachine machine) {
        this.history = machine.history();
        this.perEntryMax = machine.policy().droppedPerEntryMax();
    }

    /**
     * Holds the part of the state that a search needs.
     *
     * @param before what is earlier is old
     * @param last the newest reservation's number
     */
    public record Moment(
            Instant now, Instant before, Timetable live, int last, List<WaitlistId> waitlist, List<UserId> users) {

        /** Is absent if names are kept for ever. It runs on the main loop's thread. */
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
     * Passes the commands to {@code apply}, which returns when the command is applied.
     *
     * @param waits those that are old and not counted yet, the earliest first
     */
    public void run(Moment moment, List<NamesCommand.Wait> waits, Consumer<NamesCommand.DropNames> apply) {
        // Log and outbox stay as they are until the waits are counted.
        Instant kept = Instant.EPOCH;
        dropReservations(
                moment, ids -> apply.accept(new NamesCommand.DropNames(kept, ids, List.of(), List.of(), List.of())));
        pieces(moment.waitlist())
                .forEach(ids -> apply.accept(new NamesCommand.DropNames(kept, List.of(), ids, List.of(), List.of())));
        pieces(moment.users())
                .forEach(ids -> apply.accept(new NamesCommand.DropNames(kept, List.of(), List.of(), ids, List.of())));
        for (int from = 0; from + perEntryMax < waits.size(); ) {
            Instant before = waits.get(from + perEntryMax).told();
            List<NamesCommand.Wait> piece = waits.subList(from, from + perEntryMax);
            apply.accept(new NamesCommand.DropNames(before, List.of(), List.of(), List.of(), piece));
            long counted =
                    piece.stream().filter(wait -> wait.told().isBefore(before)).count();
            from += counted == 0 ? perEntryMax : (int) counted;
        }
        // The rules leave out the waits that are counted by now.
        List<NamesCommand.Wait> rest = waits.subList(Math.max(0, waits.size() - perEntryMax), waits.size());
        var last = new NamesCommand.DropNames(moment.before(), List.of(), List.of(), List.of(), rest);
        if (history.names().droppedBefore().isBefore(moment.before())) {
            apply.accept(last);
        }
        // Each entry deletes only a part of a long outbox.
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
        pieces(old.stream().map(Reservation::id).toList()).forEach(drop);
        old.clear();
    }

    private <T> Stream<List<T>> pieces(List<T> all) {
        return all.stream().gather(Gatherers.windowFixed(perEntryMax));
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
