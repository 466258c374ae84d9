package dlsms.engine.node;

/**
 * Counters for operators: the work that a node has done since startup, and its waiting requests.
 *
 * @param turns turns of the loop
 * @param inputs inputs of these turns
 * @param writes turns that wrote to the log; each is one sync
 * @param entriesWritten entries written to the log
 * @param entriesApplied entries applied to the state
 * @param messagesDropped messages dropped because the inbox was full
 * @param proposalsWaiting proposals without an answer yet
 * @param readsWaiting reads without an answer yet
 * @param messagesSent Raft messages sent to other nodes
 */
public record NodeCounters(
        long turns,
        long inputs,
        long writes,
        long entriesWritten,
        long entriesApplied,
        long messagesDropped,
        int proposalsWaiting,
        int readsWaiting,
        Maintenance maintenance,
        long messagesSent) {

    /** Creates counters without sent messages. */
    public NodeCounters(
            long turns,
            long inputs,
            long writes,
            long entriesWritten,
            long entriesApplied,
            long messagesDropped,
            int proposalsWaiting,
            int readsWaiting,
            Maintenance maintenance) {
        this(
                turns,
                inputs,
                writes,
                entriesWritten,
                entriesApplied,
                messagesDropped,
                proposalsWaiting,
                readsWaiting,
                maintenance,
                0);
    }

    /**
     * Counters for the maintenance of disk and log.
     *
     * @param diskSick how often a write took too long or failed
     * @param entriesCompacted entries deleted from the log
     * @param snapshotsRequested how often a follower needed a snapshot
     * @param snapshotsSent snapshots that arrived completely
     * @param snapshotsInstalled snapshots installed on this node
     * @param leaderChanges how often this node saw a new leader
     * @param loopHangs how often a turn of the loop exceeded the time limit for a write
     */
    public record Maintenance(
            long diskSick,
            long entriesCompacted,
            long snapshotsRequested,
            long snapshotsSent,
            long snapshotsInstalled,
            long leaderChanges,
            long loopHangs) {}
}
