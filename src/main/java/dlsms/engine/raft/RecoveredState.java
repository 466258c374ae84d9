package dlsms.engine.raft;

import java.util.List;

/**
 * The state that a node recovers from its disk at startup.
 *
 * @param base the position before the first entry of the log on disk
 * @param terms the position of the first entry of each term in the log, in order
 * @param memberships the newest membership at or before {@code base} and all later ones, in order; empty if the
 *     membership has never changed
 * @param suffix consecutive entries up to the end of the log; includes the last applied entry if the log still has it
 * @param appliedIndex the last applied entry, which is committed and so never truncated; at least the index of {@code
 *     base}
 */
public record RecoveredState(
        HardState hardState,
        LogBase base,
        List<LogPosition> terms,
        List<MembershipAt> memberships,
        List<LogEntry> suffix,
        long appliedIndex) {

    /** The state of a node that has never run. */
    public static final RecoveredState EMPTY =
            new RecoveredState(HardState.INITIAL, LogBase.NONE, List.of(), List.of(), List.of(), 0);

    /** Creates the state for a log that was never compacted and a membership that never changed. */
    public RecoveredState(HardState hardState, List<LogPosition> terms, List<LogEntry> suffix, long appliedIndex) {
        this(hardState, LogBase.NONE, terms, List.of(), suffix, appliedIndex);
    }
}
