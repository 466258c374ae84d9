package dlsms.core.model.state;

import dlsms.core.model.Reservation;
import dlsms.core.model.SeatOccupancy;
import dlsms.core.model.SummaryConsumer;
import dlsms.core.model.value.Micros;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The live reservations of one seat, sorted by start. They never overlap, so they are also sorted by end, and a lookup
 * needs to check only one neighbour.
 *
 * <p>They are stored in runs, which are small sorted arrays. A change returns a new instance that shares all but one or
 * two runs with the old instance.
 */
final class SeatReservations {

    static final SeatReservations NONE = new SeatReservations(new Run[0], new long[0]);

    /** The maximum size of a run. Copying this many reservations costs less than a lookup. */
    private static final int RUN_SIZE_MAX = 32;

    /** Each run holds at least one reservation. */
    private final Run[] runs;

    /** The start time of each run's first reservation, so that a search reads only this array. */
    private final long[] runStartMicros;

    private SeatReservations(Run[] runs, long[] runStartMicros) {
        this.runs = runs;
        this.runStartMicros = runStartMicros;
    }

    /** A sorted array of reservations. Start times are kept in a separate array for memory locality. */
    private static final class Run {

        final long[] starts;
        final LiveReservation[] reservations;

        /** Null until a search needs it. It needs no lock, because all threads compute equal, immutable values. */
        private PackedSummaries summaries;

        Run(long[] starts, LiveReservation[] reservations) {
            this.starts = starts;
            this.reservations = reservations;
        }

        PackedSummaries summaries() {
            PackedSummaries known = summaries;
            if (known == null) {
                known = new PackedSummaries(reservations);
                summaries = known;
            }
            return known;
        }

        int size() {
            return starts.length;
        }

        /** Returns the index of the last reservation that starts at or before the moment, or -1 if there is none. */
        int floor(long micros) {
            int found = Arrays.binarySearch(starts, micros);
            return found >= 0 ? found : -found - 2;
        }

        Run slice(int from, int to) {
            return new Run(Arrays.copyOfRange(starts, from, to), Arrays.copyOfRange(reservations, from, to));
        }

        Run with(int index, LiveReservation live) {
            var more = new Run(Arrays.copyOf(starts, size() + 1), Arrays.copyOf(reservations, size() + 1));
            for (int at = size(); at > index; at--) {
                more.starts[at] = starts[at - 1];
                more.reservations[at] = reservations[at - 1];
            }
            more.starts[index] = live.start;
            more.reservations[index] = live;
            return more;
        }

        Run without(int index) {
            Run result = slice(0, size() - 1);
            for (int at = index; at < result.size(); at++) {
                result.starts[at] = starts[at + 1];
                result.reservations[at] = reservations[at + 1];
            }
            return result;
        }
    }

    boolean isEmpty() {
        return runs.length == 0;
    }

    /**
     * Returns a copy with this reservation.
     *
     * @throws IllegalStateException if it overlaps another
     */
    SeatReservations with(LiveReservation live) {
        if (isEmpty()) {
            long[] starts = {live.start};
            return new SeatReservations(new Run[] {new Run(starts, new LiveReservation[] {live})}, starts);
        }
        int runIndex = runIndexOf(live.start);
        int before = runs[runIndex].floor(live.start);
        Optional<LiveReservation> next = firstEndingAfter(runIndex, before, live.start);
        if (next.isPresent() && next.get().start < live.end) {
            throw new IllegalStateException("reservation " + live.id + " of seat " + live.seat + " overlaps another");
        }
        Run run = runs[runIndex].with(before + 1, live);
        if (run.size() <= RUN_SIZE_MAX) {
            return withRunReplaced(runIndex, run);
        }
        // Most new reservations start after all others. For such a reservation, begin a new run instead of splitting
        // the full run in half.
        int splitIndex =
                runIndex == runs.length - 1 && live.start == run.starts[RUN_SIZE_MAX] ? RUN_SIZE_MAX : RUN_SIZE_MAX / 2;
        return withRunReplaced(runIndex, run.slice(0, splitIndex), run.slice(splitIndex, run.size()));
    }

    /**
     * Returns a copy without this reservation.
     *
     * @throws IllegalStateException if the seat doesn't have the reservation
     */
    SeatReservations without(LiveReservation live) {
        int runIndex = isEmpty() ? 0 : runIndexOf(live.start);
        int index = isEmpty() ? -1 : runs[runIndex].floor(live.start);
        if (index < 0 || runs[runIndex].reservations[index] != live) {
            throw new IllegalStateException("reservation " + live.id + " is none of seat " + live.seat);
        }
        return runs[runIndex].size() == 1
                ? withRunReplaced(runIndex)
                : withRunReplaced(runIndex, runs[runIndex].without(index));
    }

    private SeatReservations withRunReplaced(int runIndex, Run... replacement) {
        Run[] newRuns = Arrays.copyOf(runs, runs.length - 1 + replacement.length);
        if (replacement.length == 1 && replacement[0].starts[0] == runStartMicros[runIndex]) {
            newRuns[runIndex] = replacement[0];
            return new SeatReservations(newRuns, runStartMicros);
        }
        long[] newFirstStarts = Arrays.copyOf(runStartMicros, newRuns.length);
        for (int i = 0; i < replacement.length; i++) {
            newRuns[runIndex + i] = replacement[i];
            newFirstStarts[runIndex + i] = replacement[i].starts[0];
        }
        for (int i = runIndex + 1; i < runs.length; i++) {
            newRuns[i - 1 + replacement.length] = runs[i];
            newFirstStarts[i - 1 + replacement.length] = runStartMicros[i];
        }
        return new SeatReservations(newRuns, newFirstStarts);
    }

    /** Returns the earliest reservation that overlaps the interval. */
    Optional<LiveReservation> findOverlapping(long start, long end) {
        return firstEndingAfter(start).filter(first -> first.start < end);
    }

    /** Returns who holds the seat at the time {@code micros}, and the interval in which the holder stays the same. */
    SeatOccupancy occupancyAt(long micros) {
        Optional<LiveReservation> before = floor(micros);
        Optional<LiveReservation> holder = before.filter(live -> live.end > micros);
        if (holder.isPresent()) {
            Reservation replacement = holder.get().toReservation();
            return new SeatOccupancy(Optional.of(replacement), replacement.slot());
        }
        return SeatOccupancy.free(
                before.map(live -> Micros.toInstant(live.end)),
                higher(micros).map(live -> Micros.toInstant(live.start)));
    }

    /** Returns at most {@code max} reservations that overlap the interval and pass the filter, ordered by start. */
    List<Reservation> overlapping(long start, long end, int max, Predicate<LiveReservation> filter) {
        var found = new ArrayList<Reservation>();
        for (int run = runIndexOf(start); run < runs.length && runStartMicros[run] < end; run++) {
            LiveReservation[] lives = runs[run].reservations;
            for (int at = Math.max(0, runs[run].floor(start)); at < lives.length && lives[at].start < end; at++) {
                if (found.size() == max) {
                    return found;
                }
                if (lives[at].end > start && filter.test(lives[at])) {
                    found.add(lives[at].toReservation());
                }
            }
        }
        return found;
    }

    /** Passes the summaries of the reservations that overlap the interval to the consumer, ordered by start. */
    void summarize(long start, long end, SummaryConsumer consumer) {
        for (int run = runIndexOf(start); run < runs.length && runStartMicros[run] < end; run++) {
            runs[run].summaries().forEachOverlapping(start, end, consumer);
        }
    }

    /** Returns the earliest time, from {@code micros} on, at which the seat is free for {@code length} microseconds. */
    long nextFreeTime(long micros, long length) {
        long from = micros;
        Optional<LiveReservation> next = firstEndingAfter(micros);
        while (next.isPresent() && next.get().start < from + length) {
            from = next.get().end;
            next = higher(next.get().start);
        }
        return from;
    }

    private Optional<LiveReservation> firstEndingAfter(long micros) {
        if (isEmpty()) {
            return Optional.empty();
        }
        int runIndex = runIndexOf(micros);
        return firstEndingAfter(runIndex, runs[runIndex].floor(micros), micros);
    }

    /**
     * Returns the first reservation that ends after the time {@code micros}.
     *
     * @param index the result of calling {@link Run#floor} with {@code micros} on the run at {@code runIndex}
     */
    private Optional<LiveReservation> firstEndingAfter(int runIndex, int index, long micros) {
        return getOrNext(runIndex, index >= 0 && runs[runIndex].reservations[index].end > micros ? index : index + 1);
    }

    /** Returns the last reservation that starts at or before the moment. */
    private Optional<LiveReservation> floor(long micros) {
        if (isEmpty()) {
            return Optional.empty();
        }
        Run run = runs[runIndexOf(micros)];
        int index = run.floor(micros);
        return index < 0 ? Optional.empty() : Optional.of(run.reservations[index]);
    }

    /** Returns the first reservation that starts after the moment. */
    private Optional<LiveReservation> higher(long micros) {
        if (isEmpty()) {
            return Optional.empty();
        }
        int runIndex = runIndexOf(micros);
        return getOrNext(runIndex, runs[runIndex].floor(micros) + 1);
    }

    /**
     * Returns the reservation at this index in a run or, if the index is past the end, the next run's first
     * reservation.
     */
    private Optional<LiveReservation> getOrNext(int runIndex, int index) {
        if (index < runs[runIndex].size()) {
            return Optional.of(runs[runIndex].reservations[index]);
        }
        return runIndex + 1 == runs.length ? Optional.empty() : Optional.of(runs[runIndex + 1].reservations[0]);
    }

    /** Returns the index of the last run that starts at or before the moment, or 0 if there is none. */
    private int runIndexOf(long micros) {
        int found = Arrays.binarySearch(runStartMicros, micros);
        return found >= 0 ? found : Math.max(0, -found - 2);
    }
}
