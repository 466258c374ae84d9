package dlsms.engine.node;

import dlsms.engine.raft.LogEntry;
import java.util.List;

/** Applies the log's commands to the state. Only for the loop's thread unless a method says otherwise. */
public interface StateMachine {

    /**
     * Applies committed entries in order, each exactly once. Deterministic. Returns one {@link AppliedProposal} for
     * each entry, in the same order.
     *
     * @throws NodeTooOldException if a later release wrote one of them
     */
    List<AppliedProposal> apply(List<LogEntry> committed);

    /** The last applied entry, also from before this start. Any thread. */
    long appliedIndex();

    /** Whether {@link #apply} knows {@code command}; checked before it is appended to the log. Any thread. */
    default boolean knows(byte[] command) {
        return true;
    }

    /** Returns the report about this state for the other nodes. Any thread. */
    default StateReport report() {
        return StateReport.NONE;
    }

    /** Receives another node's report about its state. Any thread. */
    default void heard(StateReport report) {}

    /** The log must not keep applied entries whose stamps are earlier than this. */
    default long oldBeforeMicros() {
        return 0;
    }

    /** Drops the state in memory and reads it from the disk, which was opened again or has another state. */
    void reload();
}
