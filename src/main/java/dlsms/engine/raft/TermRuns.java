package dlsms.engine.raft;

import java.util.ArrayList;
import java.util.List;

/**
 * The terms of all entries in the log, run-length encoded: for each term, the position of its first entry. If the log
 * has a base, the first run starts there.
 */
final class TermRuns {

    private final ArrayList<LogPosition> runStarts;

    /** @param runStarts the first position of each term, in order; positions at or before {@code base} are ignored */
    TermRuns(LogPosition base, List<LogPosition> runStarts) {
        this.runStarts = new ArrayList<>();
        compactTo(base);
        for (LogPosition start : runStarts) {
            if (start.index() > base.index()) {
                append(start);
            }
        }
    }

    /** Drops the runs before {@code base}, the log's new base. */
    void compactTo(LogPosition base) {
        runStarts.removeIf(start -> start.index() <= base.index());
        if (base.index() > 0) {
            runStarts.addFirst(base);
        }
    }

    /** Drops all runs and starts again at {@code base}. */
    void resetTo(LogPosition base) {
        runStarts.clear();
        compactTo(base);
    }

    /** Records that the log's last entry is now at {@code position}. */
    void append(LogPosition position) {
        if (runStarts.isEmpty() || runStarts.getLast().term() != position.term()) {
            runStarts.add(position);
        }
    }

    /** Drops the runs that start at or after {@code index}. */
    void truncateFrom(long index) {
        while (!runStarts.isEmpty() && runStarts.getLast().index() >= index) {
            runStarts.removeLast();
        }
    }

    /** Returns the start of the last run; NONE if the log is empty. */
    LogPosition lastRunStart() {
        return runStarts.isEmpty() ? LogPosition.NONE : runStarts.getLast();
    }

    /** Returns the term at {@code index}, which is the base or in the log; 0 before the base. */
    long termAt(long index) {
        int run = findRunIndex(index);
        return run < 0 ? 0 : runStarts.get(run).term();
    }

    /**
     * Returns the last position, not before the base, whose index is at most {@code index} and whose term is at most
     * {@code term}.
     */
    LogPosition lastAtMost(long index, long term) {
        long end = index;
        for (int run = findRunIndex(index); run >= 0; run--) {
            LogPosition start = runStarts.get(run);
            if (start.term() <= term) {
                return new LogPosition(start.term(), end);
            }
            end = start.index() - 1;
        }
        return LogPosition.NONE;
    }

    // Binary search for the last run that starts at or before the index; -1 if there is none.
    private int findRunIndex(long index) {
        int low = 0;
        int high = runStarts.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (runStarts.get(middle).index() <= index) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }
}
