package dlsms.engine.node;

import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.Ready;
import java.util.ArrayList;
import java.util.List;

/**
 * The committed entries that a follower has not applied yet. While new entries keep arriving, a follower applies
 * entries only once per tick, which saves one disk write per batch. Clients' writes are not delayed, because the leader
 * answers them from its own state. Only reads depend on a follower's state. Confined to the main loop's thread.
 */
final class DelayedEntries {

    private List<LogEntry> entries = new ArrayList<>();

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
        boolean expectsMoreCommits = !ready.entries().isEmpty()
                && (ready.committed().isEmpty()
                        || ready.committed().getLast().index()
                                < ready.entries().getFirst().index());
        if (mayDelay && expectsMoreCommits) {
            entries.addAll(ready.committed());
            return List.of();
        }
        if (entries.isEmpty()) {
            return ready.committed();
        }
        List<LogEntry> dueEntries = entries;
        dueEntries.addAll(ready.committed());
        clear();
        return dueEntries;
    }

    /**
     * Drops the delayed entries. Called when the state has been replaced. Raft returns the entries again if they still
     * need to be applied.
     */
    void clear() {
        entries = new ArrayList<>();
    }
}
