package dlsms.engine.port;

import dlsms.engine.raft.LogEntry;
import java.util.List;

/** Applies the log's commands to the state. Confined to the main loop's thread unless a method says otherwise. */
public interface StateMachine {

    /**
     * Applies committed entries in order, each exactly once. Deterministic. Returns one {@link AppliedProposal} for
     * each entry, in the same order.
     *
     * @throws NodeTooOldException if a later release wrote one of them
     */
    List<AppliedProposal> apply(List<LogEntry> committed);

    /** Returns the index of the last applied entry, which persists across restarts. Thread-safe. */
    long appliedIndex();

    /**
     * Returns whether {@link #apply} can handle {@code command}; checked before it is appended to the log. Thread-safe.
     */
    default boolean supports(byte[] command) {
        return true;
    }

    /** Returns this node's state report for its peers. Thread-safe. */
    default StateReport report() {
        return StateReport.NONE;
    }

    /** Receives a peer's state report. Thread-safe. */
    default void onPeerReport(StateReport report) {}

    /** Returns the retention cutoff: applied entries with earlier time stamps must be deleted from the log. */
    default long retentionCutoffMicros() {
        return 0;
    }

    /** Returns the index of an applied entry up to which the log must be deleted, because it has erased data. */
    default long erasedLogIndex() {
        return 0;
    }

    /** Does a small amount of background work, which changes no decision. Called at each tick. */
    default void runMaintenance() {}

    /** Discards the in-memory state and reloads it, after the disk was reopened or a snapshot was installed. */
    void reload();
}
