package dlsms.engine.node;

import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.Ready;
import java.util.ArrayList;
import java.util.List;

/**
 * The committed entries that a follower has not applied yet. While new entries keep arriving, a follower applies them
 * once per tick, which saves one disk write per batch. This doesn't delay writes, which the leader answers; only reads
 * depend on a follower's state. Confined to the main loop's thread.
 */
final class DelayedEntries {

    private List<LogEntry> delayed = new ArrayList<>();

    /**
     * Returns the entries to apply in this turn.
     *
     * @param mayDelay whether applying may be deferred: this node is a follower, no read is waiting, and no tick is due
     */
    List<LogEntry> takeDue(Ready ready, boolean mayDelay) {
        if (ready.snapshotToInstall().isPresent()) {
            clear(); // the snapshot already includes the delayed entries
        }
        // A follower that is catching up receives already committed entries, and applies them immediately.
        boolean moreIsComing = !ready.entries().isEmpty()
                && (ready.committed().isEmpty()
                        || ready.committed().getLast().index()
                                < ready.entries().getFirst().index());
        if (mayDelay && moreIsComing) {
            delayed.addAll(ready.committed());
            return List.of();
        }
        if (delayed.isEmpty()) {
            return ready.committed();
        }
        List<LogEntry> due = delayed;
        due.addAll(ready.committed());
        clear();
        return due;
    }

    /** Drops the entries, because the state was replaced. Raft hands them out again if they are still needed. */
    void clear() {
        delayed = new ArrayList<>();
    }
}
