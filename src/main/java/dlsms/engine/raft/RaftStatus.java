package dlsms.engine.raft;

import java.util.List;
import java.util.Optional;

/**
 * The status of a node after a step, for operators, health checks and the routing of proposals.
 *
 * @param knownCommitIndex the greatest commit index that this node has reached or that a leader has reported; the
 *     difference from {@code commitIndex} is the node's lag
 * @param base the position before the oldest entry of the log
 * @param membership the newest membership in the log, committed or not
 */
public record RaftStatus(
        NodeId self,
        RoleName role,
        Optional<NodeId> leader,
        long term,
        LogPosition last,
        long lastChain,
        long commitIndex,
        long knownCommitIndex,
        LogBase base,
        MembershipAt membership,
        List<PeerStatus> peers) {

    /** The name of a {@link RaftRole}, without its state. */
    public enum RoleName {
        FOLLOWER,
        PRE_CANDIDATE,
        CANDIDATE,
        LEADER
    }

    /**
     * The leader's view of a peer.
     *
     * @param active whether the peer answered within the last election timeout
     * @param state probing, replicating, loading (from disk), refusing (its disk is full) or snapshot
     */
    public record PeerStatus(NodeId id, long matchIndex, long nextIndex, boolean active, String state) {}
}
