package dlsms.core.statemachine;

import dlsms.core.model.Reservation;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.core.rules.administration.ExpiredPersonalData;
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
 * Finds personal data older than {@code keep_names_days}, and creates the commands that delete it.
 *
 * <p>Reservations are searched in blocks of consecutive numbers. The earliest end time of each block is cached, so a
 * block is read only if it has new reservations or may have expired ones. The search doesn't assume that reservations
 * end in the order of their numbers, so imported or far-future reservations don't delay the deletion of others.
 *
 * <p>If a command fails, the caller must start a new search. Confined to one thread.
 */
public final class ExpiredDataSearch {

    private static final int IDS_PER_BLOCK = 256;
    /** The approximate number of reservations that are collected and sorted by end before they are deleted. */
    private static final int SORT_BATCH_MAX = 50_000;

    private final HistoryReader history;
    private final int batchSizeMax;
    /** For each block of reservation numbers, a lower bound on the remaining reservations' end times. */
    private final SortedMap<Integer, Instant> earliestEndByBlock = new TreeMap<>();

    private int lastSearchedNumber;

    public ExpiredDataSearch(LibraryMachine machine) {
        this.history = machine.history();
        this.batchSizeMax = machine.policy().droppedPerEntryMax();
    }

    /**
     * A snapshot of the state that a search needs.
     *
     * @param cutoff data from before this time has expired
     * @param lastReservationNumber the newest reservation's number
     */
    public record SearchInput(
            Instant now,
            Instant cutoff,
            Timetable timetable,
            int lastReservationNumber,
            List<WaitlistId> expiredEntryIds,
            List<UserId> users) {

        /** Takes the snapshot, or returns empty if names are kept forever. Must run on the main loop's thread. */
        public static Optional<SearchInput> of(LibraryState state, Instant now) {
            return ExpiredPersonalData.of(state, now)
                    .map(expired -> new SearchInput(
                            now,
                            expired.cutoff(),
                            state.timetable(),
                            state.lastIds().reservation(),
                            state.waitlist().all().stream()
                                    .filter(expired::isExpired)
                                    .map(WaitlistEntry::id)
                                    .toList(),
                            state.users().stream()
                                    .filter(user ->
                                            expired.withoutExpiredData(user).isPresent())
                                    .map(User::id)
                                    .toList()));
        }
    }

    /**
     * Passes the deletion commands to {@code commandSink}, which must block until each command is applied.
     *
     * @param waits the expired waiting times that are not in the totals yet, earliest first
     */
    public void run(
            SearchInput input,
            List<NameRetentionCommand.Wait> waits,
            Consumer<NameRetentionCommand.DropNames> commandSink) {
        // These first commands don't advance the cutoff. Advancing it allows the log and the outbox to be trimmed,
        // which must not happen until the waiting times have been added to the totals.
        Instant unchangedCutoff = Instant.EPOCH;
        dropReservations(
                input,
                ids -> commandSink.accept(
                        new NameRetentionCommand.DropNames(unchangedCutoff, ids, List.of(), List.of(), List.of())));
        batches(input.expiredEntryIds())
                .forEach(ids -> commandSink.accept(
                        new NameRetentionCommand.DropNames(unchangedCutoff, List.of(), ids, List.of(), List.of())));
        batches(input.users())
                .forEach(ids -> commandSink.accept(
                        new NameRetentionCommand.DropNames(unchangedCutoff, List.of(), List.of(), ids, List.of())));
        for (int from = 0; from + batchSizeMax < waits.size(); ) {
            Instant batchCutoff = waits.get(from + batchSizeMax).notifiedAt();
            List<NameRetentionCommand.Wait> batch = waits.subList(from, from + batchSizeMax);
            commandSink.accept(new NameRetentionCommand.DropNames(batchCutoff, List.of(), List.of(), List.of(), batch));
            long processedCount = batch.stream()
                    .filter(wait -> wait.notifiedAt().isBefore(batchCutoff))
                    .count();
            from += processedCount == 0 ? batchSizeMax : (int) processedCount;
        }
        // The last batch may overlap the previous batch. This is harmless, because the rules skip waiting times that
        // have already been counted.
        List<NameRetentionCommand.Wait> remainder =
                waits.subList(Math.max(0, waits.size() - batchSizeMax), waits.size());
        var finalCommand =
                new NameRetentionCommand.DropNames(input.cutoff(), List.of(), List.of(), List.of(), remainder);
        if (history.nameRetention().droppedBefore().isBefore(input.cutoff())) {
            commandSink.accept(finalCommand);
        }
        // Each command deletes only part of a long outbox, so repeat it until nothing old is left.
        while (history.storedHistory().hasEventsBefore(history.nameRetention().droppedBefore())) {
            commandSink.accept(finalCommand);
        }
    }

    private void dropReservations(SearchInput input, Consumer<List<ReservationId>> drop) {
        SortedMap<Integer, Instant> liveEnds = new TreeMap<>();
        List<Reservation> expired = new ArrayList<>();
        input.timetable()
                .seats()
                .forEach(seat -> seat.reservationsEndingAfter(Instant.MIN, Integer.MAX_VALUE)
                        .forEach(live -> {
                            // A reservation in memory may still be ended early, so the lower bound is its planned end
                            // or the current time, whichever is earlier.
                            liveEnds.merge(
                                    live.number() / IDS_PER_BLOCK,
                                    earlier(live.slot().end(), input.now()),
                                    ExpiredDataSearch::earlier);
                            if (ExpiredPersonalData.hasEndedBefore(input.cutoff(), live)) {
                                expired.add(live);
                            }
                        }));
        for (int block : blocksToSearch(input)) {
            earliestEndByBlock.remove(block);
            Optional.ofNullable(liveEnds.get(block)).ifPresent(end -> earliestEndByBlock.put(block, end));
            var firstId = new ReservationId(block * IDS_PER_BLOCK);
            for (Reservation past : history.storedHistory()
                    .pastBetween(firstId, new ReservationId(firstId.value() + IDS_PER_BLOCK - 1))) {
                if (ExpiredPersonalData.hasEndedBefore(input.cutoff(), past)) {
                    expired.add(past);
                } else {
                    earliestEndByBlock.merge(block, past.slot().end(), ExpiredDataSearch::earlier);
                }
            }
            if (expired.size() >= SORT_BATCH_MAX) {
                dropInEndOrder(expired, drop);
            }
        }
        dropInEndOrder(expired, drop);
    }

    private List<Integer> blocksToSearch(SearchInput input) {
        if (lastSearchedNumber < input.lastReservationNumber()) {
            IntStream.rangeClosed(
                            (lastSearchedNumber + 1) / IDS_PER_BLOCK, input.lastReservationNumber() / IDS_PER_BLOCK)
                    .forEach(block -> earliestEndByBlock.put(block, Instant.MIN));
            lastSearchedNumber = input.lastReservationNumber();
        }
        return earliestEndByBlock.entrySet().stream()
                .filter(block -> block.getValue().isBefore(input.cutoff()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private void dropInEndOrder(List<Reservation> expired, Consumer<List<ReservationId>> drop) {
        expired.sort(Comparator.comparing(each -> each.slot().end()));
        batches(expired.stream().map(Reservation::id).toList()).forEach(drop);
        expired.clear();
    }

    private <T> Stream<List<T>> batches(List<T> items) {
        return items.stream().gather(Gatherers.windowFixed(batchSizeMax));
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
