package dlsms.core.statemachine;

import dlsms.core.storage.AppliedState;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records the rolling event hash at fixed log indexes, for comparison with other nodes. Each node also reports the hash
 * at its newest entry, which is the same entry on all nodes of an idle cluster. Written by the main loop's thread, and
 * readable by any thread.
 */
final class HashMarks {

    static final int EVERY_ENTRIES = 4_096;

    /**
     * The number of hashes kept. They cover 65,536 entries (6 s at 11,000 per second), which exceeds a report's
     * lifetime.
     */
    private static final int KEPT = 16;

    private volatile SortedMap<Long, Long> marks = new TreeMap<>(); // copy-on-write

    /** Must be called after each applied entry. */
    void applied(AppliedState state) {
        if (state.position().index() % EVERY_ENTRIES == 0) {
            SortedMap<Long, Long> next = with(state);
            if (next.size() > KEPT) {
                next.remove(next.firstKey());
            }
            marks = next;
        }
    }

    /** Discards all hashes, because the state has been replaced. */
    void forget() {
        marks = new TreeMap<>();
    }

    /**
     * Returns the recorded hashes and the current one, by log index.
     *
     * @param newest the current state
     */
    SortedMap<Long, Long> with(AppliedState newest) {
        SortedMap<Long, Long> hashes = new TreeMap<>(marks);
        hashes.put(newest.position().index(), newest.eventsHash());
        return hashes;
    }
}
