package dlsms.chaos;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A linearizability checker for one seat. It searches for an order of the calls that explains every answer and respects
 * real time (Wing and Gong's algorithm, with Lowe's caching of visited states).
 */
final class Search {
    /** The limit of visited search states, about a gigabyte. A valid history needs only about one state per call. */
    static final int SITUATIONS_MAX = 5_000_000;

    private final List<Call> calls;
    private final SeatModel model;
    private final Undone undone;
    private final long[] marks;
    private final Set<Situation> seen = new HashSet<>();
    private final Deque<Frame> order = new ArrayDeque<>();
    private long taken;
    private int fewestLeft = Integer.MAX_VALUE;
    private List<Call> stuck = List.of();

    /** A visited search state: 64-bit hashes of the set of ordered calls and of the seat. Collisions are negligible. */
    private record Situation(long taken, long state) {}

    private record Frame(int call, SeatModel.Step step, Iterator<Integer> others) {}

    /** The result of the search. */
    sealed interface Result {
        record Fits() implements Result {}

        /** @param stuck the candidates for the next call in the longest attempt, none of which was possible */
        record Wrong(List<Call> stuck) implements Result {}

        /** The search gave up after {@link #SITUATIONS_MAX} states. */
        record TooHard() implements Result {}
    }

    private Search(List<Call> history, long horizon) {
        this.calls = history.stream()
                .filter(call -> call.told().isKnown() || call.ask().writes())
                .sorted(Comparator.comparingLong(Call::start))
                .toList();
        this.model = new SeatModel(horizon);
        this.undone = new Undone(calls);
        this.marks = new SplittableRandom(calls.size()).longs(calls.size()).toArray();
    }

    /**
     * @param history the calls of one seat, in any order
     * @param horizon see {@link SeatModel}
     */
    static Result of(List<Call> history, long horizon) {
        return new Search(history, horizon).run();
    }

    private Result run() {
        var candidates = candidates();
        while (undone.left() > 0) {
            if (candidates.hasNext()) {
                int call = candidates.next();
                if (goOn(call, candidates)) {
                    candidates = candidates();
                }
            } else if (order.isEmpty()) {
                return new Result.Wrong(stuck);
            } else {
                candidates = goBack();
            }
            if (seen.size() > SITUATIONS_MAX) {
                return new Result.TooHard();
            }
        }
        return new Result.Fits();
    }

    private Iterator<Integer> candidates() {
        var found = undone.candidates();
        if (undone.left() < fewestLeft) {
            fewestLeft = undone.left();
            var now = new ArrayList<Call>();
            found.forEach(i -> now.add(calls.get(i)));
            stuck = now.stream().filter(call -> call.told().isKnown()).toList();
        }
        return found.iterator();
    }

    private boolean goOn(int call, Iterator<Integer> others) {
        var step = model.take(calls.get(call));
        if (step.isEmpty()) {
            return false;
        }
        if (!seen.add(new Situation(taken + marks[call], model.hash()))) {
            model.undo(step.get());
            return false;
        }
        taken += marks[call];
        undone.take(call);
        order.push(new Frame(call, step.get(), others));
        return true;
    }

    private Iterator<Integer> goBack() {
        var place = order.pop();
        undone.putBack(place.call());
        taken -= marks[place.call()];
        model.undo(place.step());
        return place.others();
    }
}
