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
final class LinearizabilitySearch {
    /** The limit of visited search states, about a gigabyte. A valid history needs only about one state per call. */
    static final int STATES_MAX = 5_000_000;

    private final List<Call> calls;
    private final SeatModel model;
    private final UnorderedCalls unordered;
    private final long[] callHashes;
    private final Set<SearchState> visited = new HashSet<>();
    private final Deque<Frame> order = new ArrayDeque<>();
    private long orderedHash;
    private int fewestLeft = Integer.MAX_VALUE;
    private List<Call> stuck = List.of();

    /** A visited search state: 64-bit hashes of the set of ordered calls and of the seat. Collisions are negligible. */
    private record SearchState(long orderedHash, long modelHash) {}

    private record Frame(int call, SeatModel.Step step, Iterator<Integer> others) {}

    /** The result of the search. */
    sealed interface Result {
        record Linearizable() implements Result {}

        /** @param stuck the candidates for the next call in the longest attempt, none of which was possible */
        record Violation(List<Call> stuck) implements Result {}

        /** The search gave up after {@link #STATES_MAX} states. */
        record Inconclusive() implements Result {}
    }

    private LinearizabilitySearch(List<Call> history, long horizon) {
        this.calls = history.stream()
                .filter(call -> call.result().isKnown() || call.operation().isWrite())
                .sorted(Comparator.comparingLong(Call::start))
                .toList();
        this.model = new SeatModel(horizon);
        this.unordered = new UnorderedCalls(calls);
        this.callHashes = new SplittableRandom(calls.size()).longs(calls.size()).toArray();
    }

    /**
     * @param history the calls of one seat, in any order
     * @param horizon see {@link SeatModel}
     */
    static Result of(List<Call> history, long horizon) {
        return new LinearizabilitySearch(history, horizon).run();
    }

    private Result run() {
        var candidates = candidates();
        while (unordered.remaining() > 0) {
            if (candidates.hasNext()) {
                int call = candidates.next();
                if (tryCall(call, candidates)) {
                    candidates = candidates();
                }
            } else if (order.isEmpty()) {
                return new Result.Violation(stuck);
            } else {
                candidates = backtrack();
            }
            if (visited.size() > STATES_MAX) {
                return new Result.Inconclusive();
            }
        }
        return new Result.Linearizable();
    }

    private Iterator<Integer> candidates() {
        var found = unordered.candidates();
        if (unordered.remaining() < fewestLeft) {
            fewestLeft = unordered.remaining();
            var now = new ArrayList<Call>();
            found.forEach(i -> now.add(calls.get(i)));
            stuck = now.stream().filter(call -> call.result().isKnown()).toList();
        }
        return found.iterator();
    }

    private boolean tryCall(int call, Iterator<Integer> others) {
        var step = model.apply(calls.get(call));
        if (step.isEmpty()) {
            return false;
        }
        if (!visited.add(new SearchState(orderedHash + callHashes[call], model.hash()))) {
            model.undo(step.get());
            return false;
        }
        orderedHash += callHashes[call];
        unordered.remove(call);
        order.push(new Frame(call, step.get(), others));
        return true;
    }

    private Iterator<Integer> backtrack() {
        var place = order.pop();
        unordered.restore(place.call());
        orderedHash -= callHashes[place.call()];
        model.undo(place.step());
        return place.others();
    }
}
