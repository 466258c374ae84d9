package dlsms.core.seat.state;

import dlsms.core.seat.Holding;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.value.Micros;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The live reservations of one seat, by start. They never overlap one another, so their order by start is their order
 * by end, and a look-up needs one neighbour.
 *
 * <p>They are stored in runs: small sorted arrays. A change returns a new instance that shares all runs except one or
 * two with the old one.
 */
final class SeatReservations {

    static final SeatReservations NONE = new SeatReservations(new Run[0], new long[0]);

    /** The most reservations in a run. Copying so few costs less than a look-up. */
    private static final int RUN_MAX = 32;

    /** Each run holds at least one reservation. */
    private final Run[] runs;

    /** The first start of each run, so that a search reads only this array. */
    private final long[] firstStarts;

    private SeatReservations(Run[] runs, long[] firstStarts) {
        this.runs = runs;
        this.firstStarts = firstStarts;
    }

    /** The starts lie side by side: a search reads these, and not each reservation. */
    private record Run(long[] starts, LiveReservation[] reservations) {

        int size() {
            return starts.length;
        }

        /** The place of the last one that begins at that moment or before; -1: none does. */
        int floor(long micros) {
            int found = Arrays.binarySearch(starts, micros);
            return found >= 0 ? found : -found - 2;
        }

        Run part(int from, int to) {
            return new Run(Arrays.copyOfRange(starts, from, to), Arrays.copyOfRange(reservations, from, to));
        }

        Run with(int place, LiveReservation live) {
            var more = new Run(Arrays.copyOf(starts, size() + 1), Arrays.copyOf(reservations, size() + 1));
            for (int at = size(); at > place; at--) {
                more.starts[at] = starts[at - 1];
                more.reservations[at] = reservations[at - 1];
            }
            more.starts[place] = live.start;
            more.reservations[place] = live;
            return more;
        }

        Run without(int place) {
            Run less = part(0, size() - 1);
            for (int at = place; at < less.size(); at++) {
                less.starts[at] = starts[at + 1];
                less.reservations[at] = reservations[at + 1];
            }
            return less;
        }
    }

    boolean isEmpty() {
        return runs.length == 0;
    }

    /** Returns a copy with this reservation. @throws IllegalStateException if it overlaps another */
    SeatReservations with(LiveReservation live) {
        if (isEmpty()) {
            long[] starts = {live.start};
            return new SeatReservations(new Run[] {new Run(starts, new LiveReservation[] {live})}, starts);
        }
        int at = runOf(live.start);
        int before = runs[at].floor(live.start);
        Optional<LiveReservation> next = firstAfter(at, before, live.start);
        if (next.isPresent() && next.get().start < live.end) {
            throw new IllegalStateException("reservation " + live.id + " of seat " + live.seat + " overlaps another");
        }
        Run run = runs[at].with(before + 1, live);
        if (run.size() <= RUN_MAX) {
            return replaced(at, run);
        }
        // Most new reservations begin after all others. Then the full run stays as it is.
        int half = at == runs.length - 1 && live.start == run.starts()[RUN_MAX] ? RUN_MAX : RUN_MAX / 2;
        return replaced(at, run.part(0, half), run.part(half, run.size()));
    }

    /** Returns a copy without this reservation. @throws IllegalStateException if it is not here */
    SeatReservations without(LiveReservation live) {
        int at = isEmpty() ? 0 : runOf(live.start);
        int place = isEmpty() ? -1 : runs[at].floor(live.start);
        if (place < 0 || runs[at].reservations()[place] != live) {
            throw new IllegalStateException("reservation " + live.id + " is none of seat " + live.seat);
        }
        return runs[at].size() == 1 ? replaced(at) : replaced(at, runs[at].without(place));
    }

    private SeatReservations replaced(int at, Run... by) {
        Run[] all = Arrays.copyOf(runs, runs.length - 1 + by.length);
        if (by.length == 1 && by[0].starts()[0] == firstStarts[at]) {
            all[at] = by[0];
            return new SeatReservations(all, firstStarts);
        }
        long[] firsts = Arrays.copyOf(firstStarts, all.length);
        for (int i = 0; i < by.length; i++) {
            all[at + i] = by[i];
            firsts[at + i] = by[i].starts()[0];
        }
        for (int i = at + 1; i < runs.length; i++) {
            all[i - 1 + by.length] = runs[i];
            firsts[i - 1 + by.length] = firstStarts[i];
        }
        return new SeatReservations(all, firsts);
    }

    /** The earliest one that shares a moment with the interval. */
    Optional<LiveReservation> overlapping(long start, long end) {
        return firstAfter(start).filter(first -> first.start < end);
    }

    /** The holder of the seat at that moment, and the time around it in which that is the same. */
    Holding held(long micros) {
        Optional<LiveReservation> before = floor(micros);
        Optional<LiveReservation> holder = before.filter(live -> live.end > micros);
        if (holder.isPresent()) {
            Reservation by = holder.get().reservation();
            return new Holding(Optional.of(by), by.slot());
        }
        return Holding.free(
                before.map(live -> Micros.toInstant(live.end)),
                higher(micros).map(live -> Micros.toInstant(live.start)));
    }

    /** Those that end after that moment, by start, at most {@code max}. */
    List<Reservation> after(long micros, int max) {
        var found = new ArrayList<Reservation>();
        Optional<LiveReservation> next = firstAfter(micros);
        while (next.isPresent() && found.size() < max) {
            found.add(next.get().reservation());
            next = higher(next.get().start);
        }
        return found;
    }

    /** The first moment from that one on after which nobody has the seat for so long. */
    long nextFree(long micros, long length) {
        long from = micros;
        Optional<LiveReservation> next = firstAfter(micros);
        while (next.isPresent() && next.get().start < from + length) {
            from = next.get().end;
            next = higher(next.get().start);
        }
        return from;
    }

    private Optional<LiveReservation> firstAfter(long micros) {
        if (isEmpty()) {
            return Optional.empty();
        }
        int at = runOf(micros);
        return firstAfter(at, runs[at].floor(micros), micros);
    }

    /** Returns the first reservation that ends after that moment. {@code place} is the moment's floor in the run. */
    private Optional<LiveReservation> firstAfter(int at, int place, long micros) {
        return from(at, place >= 0 && runs[at].reservations()[place].end > micros ? place : place + 1);
    }

    /** The last one that begins at that moment or before. */
    private Optional<LiveReservation> floor(long micros) {
        if (isEmpty()) {
            return Optional.empty();
        }
        Run run = runs[runOf(micros)];
        int place = run.floor(micros);
        return place < 0 ? Optional.empty() : Optional.of(run.reservations()[place]);
    }

    /** The first one that begins after that moment. */
    private Optional<LiveReservation> higher(long micros) {
        if (isEmpty()) {
            return Optional.empty();
        }
        int at = runOf(micros);
        return from(at, runs[at].floor(micros) + 1);
    }

    /** Returns the reservation at that place of a run, or the first one of the next run if the place is its end. */
    private Optional<LiveReservation> from(int at, int place) {
        if (place < runs[at].size()) {
            return Optional.of(runs[at].reservations()[place]);
        }
        return at + 1 == runs.length
                ? Optional.empty()
                : Optional.of(runs[at + 1].reservations()[0]);
    }

    /** The last run that begins at that moment or before, or the first one. */
    private int runOf(long micros) {
        int found = Arrays.binarySearch(firstStarts, micros);
        return found >= 0 ? found : Math.max(0, -found - 2);
    }
}
