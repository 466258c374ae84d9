package dlsms.engine.raft;

import java.util.Arrays;

/** Majority calculations (§5.2). Raft's safety rests on the fact that any two majorities overlap. */
final class Quorum {

    private Quorum() {}

    /** Returns whether {@code count} is a majority of {@code memberCount}. */
    static boolean isMajority(int count, int memberCount) {
        return count > memberCount / 2;
    }

    /**
     * Returns the greatest index that a majority has reached. {@code indexes} has one value for each member, and is
     * sorted in place.
     */
    static long majorityIndex(long[] indexes) {
        Arrays.sort(indexes);
        return indexes[(indexes.length - 1) / 2];
    }
}
