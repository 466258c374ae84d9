package dlsms.engine.raft;

import java.util.List;

/**
 * What a node recovers from its disk at start.
 *
 * @param base the position before the first entry of the log on disk
 * @param terms for each term in the log the position of its first entry, in order: a compact form of all terms
 * @param memberships the newest one at or before {@code base} and all later ones, in order; empty if the node has known
 *     only the founders
 * @param suffix the newest entries without a gap, up to the last; starts at the last applied entry or before, if the
 *     log has that one
 * @param appliedIndex last entry that the state has applied; it is committed, so it is never removed; at least the
 *     index of {@code base}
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

    /** For a log that was never compacted and members that never changed. */
    public RecoveredState(HardState hardState, List<LogPosition> terms, List<LogEntry> suffix, long appliedIndex) {
        this(hardState, LogBase.NONE, terms, List.of(), suffix, appliedIndex);
    }
}
