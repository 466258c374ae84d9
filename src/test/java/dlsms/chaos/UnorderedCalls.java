package dlsms.chaos;

import java.util.ArrayList;
import java.util.List;

/**
 * The calls that the search has not ordered yet, sorted by start. Answered calls are in a linked list and must be put
 * back in reverse order of removal. The few unanswered calls are tracked with flags.
 */
final class UnorderedCalls {
    private final List<Call> calls;
    private final int[] next;
    private final int[] previous;
    private final List<Integer> unanswered = new ArrayList<>();
    private final boolean[] ordered;
    private int remaining;

    /** @param calls the calls, sorted by start */
    UnorderedCalls(List<Call> calls) {
        this.calls = calls;
        this.next = new int[calls.size() + 1];
        this.previous = new int[calls.size() + 1];
        this.ordered = new boolean[calls.size()];
        int last = head();
        for (int i = 0; i < calls.size(); i++) {
            if (calls.get(i).result().isKnown()) {
                link(last, i);
                last = i;
                remaining += 1;
            } else {
                unanswered.add(i);
            }
        }
        link(last, head());
    }

    private int head() {
        return calls.size();
    }

    private void link(int before, int after) {
        next[before] = after;
        previous[after] = before;
    }

    /** Returns the number of answered calls that are not ordered yet. */
    int remaining() {
        return remaining;
    }

    void remove(int call) {
        ordered[call] = true;
        if (calls.get(call).result().isKnown()) {
            link(previous[call], next[call]);
            remaining -= 1;
        }
    }

    void restore(int call) {
        ordered[call] = false;
        if (calls.get(call).result().isKnown()) {
            next[previous[call]] = call;
            previous[next[call]] = call;
            remaining += 1;
        }
    }

    /**
     * Returns the calls that may come next, because no remaining call ended before they began. They are sorted by log
     * index, which is usually the true order. Unanswered calls come last, because they may never have run.
     */
    List<Integer> candidates() {
        var found = new ArrayList<Integer>();
        long firstEnd = Long.MAX_VALUE;
        for (int i = next[head()]; i != head() && calls.get(i).start() <= firstEnd; i = next[i]) {
            found.add(i);
            firstEnd = Math.min(firstEnd, calls.get(i).end());
        }
        long latest = firstEnd;
        found.removeIf(i -> calls.get(i).start() > latest);
        found.sort((a, b) -> Long.compare(rank(calls.get(a)), rank(calls.get(b))));
        for (int i : unanswered) {
            if (!ordered[i] && calls.get(i).start() <= latest) {
                found.add(i);
            }
        }
        return found;
    }

    // Returns the sort key. A read at an index comes after the write with that index.
    private static long rank(Call call) {
        return call.index() == 0
                ? Long.MAX_VALUE
                : 2 * call.index() + (call.operation().isWrite() ? 0 : 1);
    }
}
