package dlsms.core.statemachine;

import dlsms.core.storage.AppliedState;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The hash of all events at some indexes, to be compared with those of other nodes. All nodes note it at the same
 * indexes, and each tells of its newest entry besides: in a quiet cluster that is the same one. The loop's thread
 * writes, any thread reads.
 */
final class HashMarks {

    static final int EVERY_ENTRIES = 4_096;

    /** The last 65,536 entries: 6 s of 11,000 a second, longer than a report counts. */
    private static final int KEPT = 16;

    private volatile SortedMap<Long, Long> marks = new TreeMap<>(); // never changed, only replaced

    /** To be told of each entry. */
    void applied(AppliedState state) {
        if (state.position().index() % EVERY_ENTRIES == 0) {
            SortedMap<Long, Long> next = with(state);
            if (next.size() > KEPT) {
                next.remove(next.firstKey());
            }
            marks = next;
        }
    }

    /** The state is another one from here on. */
    void forget() {
        marks = new TreeMap<>();
    }

    /** By index. @param newest the state now */
    SortedMap<Long, Long> with(AppliedState newest) {
        SortedMap<Long, Long> hashes = new TreeMap<>(marks);
        hashes.put(newest.position().index(), newest.eventsHash());
        return hashes;
    }
}
