package dlsms.core.statemachine;

import dlsms.core.storage.AppliedState;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records the rolling event hash at fixed log indexes, for comparison with other nodes. Each node also reports the hash
 * at its newest entry, which is the same entry on all nodes of an idle cluster. Written by the main loop's thread, and
 * readable by any thread.
 */
final class HashCheckpoints {

    static final int INTERVAL_ENTRIES = 4_096;

    /**
     * The number of hashes kept. They cover 65,536 log entries, or 6 s at 11,000 entries per second. Other nodes'
     * reports expire sooner than that, so a valid report can still be compared with these hashes.
     */
    private static final int CHECKPOINTS_MAX = 16;

    private volatile SortedMap<Long, Long> checkpoints = new TreeMap<>(); // copy-on-write

    /** Must be called after each applied entry. */
    void onApplied(AppliedState state) {
        if (state.position().index() % INTERVAL_ENTRIES == 0) {
            SortedMap<Long, Long> newCheckpoints = hashesWithCurrent(state);
            if (newCheckpoints.size() > CHECKPOINTS_MAX) {
                newCheckpoints.remove(newCheckpoints.firstKey());
            }
            checkpoints = newCheckpoints;
        }
    }

    /** Discards all hashes, because the state has been replaced. */
    void clear() {
        checkpoints = new TreeMap<>();
    }

    /**
     * Returns the recorded hashes and the current one, by log index.
     *
     * @param currentState the current state
     */
    SortedMap<Long, Long> hashesWithCurrent(AppliedState currentState) {
        SortedMap<Long, Long> hashes = new TreeMap<>(checkpoints);
        hashes.put(currentState.position().index(), currentState.eventsHash());
        return hashes;
    }
}
