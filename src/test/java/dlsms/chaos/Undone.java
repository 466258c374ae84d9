package dlsms.chaos;

import java.util.ArrayList;
import java.util.List;

/**
 * The calls that the search has not ordered yet, sorted by start. Answered calls are in a linked list and must be put
 * back in reverse order of removal. The few unanswered calls are tracked with flags.
 */
final class Undone {
    private final List<Call> calls;
    private final int[] next;
    private final int[] previous;
    private final List<Integer> unanswered = new ArrayList<>();
    private final boolean[] done;
    private int left;

    /** @param calls the calls, sorted by start */
    Undone(List<Call> calls) {
        this.calls = calls;
        this.next = new int[calls.size() + 1];
        this.previous = new int[calls.size() + 1];
        this.done = new boolean[calls.size()];
        int last = head();
        for (int i = 0; i < calls.size(); i++) {
            if (calls.get(i).told().isKnown()) {
                link(last, i);
                last = i;
                left += 1;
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
    int left() {
        return left;
    }

    void take(int call) {
        done[call] = true;
        if (calls.get(call).told().isKnown()) {
            link(previous[call], next[call]);
            left -= 1;
        }
    }

    void putBack(int call) {
        done[call] = false;
        if (calls.get(call).told().isKnown()) {
            next[previous[call]] = call;
            previous[next[call]] = call;
            left += 1;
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
            if (!done[i] && calls.get(i).start() <= latest) {
                found.add(i);
            }
        }
        return found;
    }

    // Returns the sort key. A read at an index comes after the write with that index.
    private static long rank(Call call) {
        return call.index() == 0
                ? Long.MAX_VALUE
                : 2 * call.index() + (call.ask().writes() ? 0 : 1);
    }
}
