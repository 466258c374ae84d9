package dlsms.chaos;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Checks the log indexes in the answers across all seats: no two writes share an index, and a call never sees an older
 * state than a call that ended before it began.
 */
final class IndexOrder {
    private IndexOrder() {}

    /** Returns one line for each call that is out of order. */
    static List<String> violations(List<Call> history) {
        var found = new ArrayList<String>();
        var entries = new HashMap<Long, Call>();
        var answered = new PriorityQueue<>(Comparator.comparingLong(Call::end));
        long newest = 0;
        for (var call : indexed(history)) {
            while (!answered.isEmpty() && answered.peek().precedes(call)) {
                newest = Math.max(newest, answered.poll().index());
            }
            answered.add(call);
            boolean writes = call.operation().isWrite();
            if (call.index() < newest || writes && call.index() == newest) {
                found.add("began after an answer at index " + newest + ": " + call.format(0));
            }
            if (writes && entries.put(call.index(), call) != null) {
                found.add("another write has the same entry: " + call.format(0));
            }
        }
        return found;
    }

    private static List<Call> indexed(List<Call> history) {
        return history.stream()
                .filter(call -> call.index() > 0)
                .sorted(Comparator.comparingLong(Call::start))
                .toList();
    }
}
