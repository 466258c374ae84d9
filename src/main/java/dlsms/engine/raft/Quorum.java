package dlsms.engine.raft;

import java.util.Arrays;

/** Majorities of the members (§5.2). Any two majorities share a member; all safety depends on that. */
final class Quorum {

    private Quorum() {}

    /** Returns whether {@code count} is a majority of {@code members}. */
    static boolean reached(int count, int members) {
        return count > members / 2;
    }

    /**
     * Returns the greatest index that a majority has reached. {@code indexes} has one value for each member, and is
     * sorted in place.
     */
    static long agreedIndex(long[] indexes) {
        Arrays.sort(indexes);
        return indexes[(indexes.length - 1) / 2];
    }
}
