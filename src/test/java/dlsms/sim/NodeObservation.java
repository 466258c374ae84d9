package dlsms.sim;

import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftStatus;

/** How a living node stands after a turn. @param life counts its starts: what is only in memory need not outlive one */
record NodeObservation(NodeId id, int life, RaftStatus status, long appliedIndex) {
    boolean leads() {
        return status.role() == RaftStatus.RoleName.LEADER;
    }

    boolean sameReign(NodeObservation other) {
        return life == other.life && leads() && other.leads() && status.term() == other.status.term();
    }

    /** Both know of one leader, and hold and have applied the same log to its end. */
    boolean hasSettledWith(NodeObservation other) {
        return status.leader().isPresent()
                && status.leader().equals(other.status.leader())
                && status.term() == other.status.term()
                && status.last().equals(other.status.last())
                && status.lastChain() == other.status.lastChain()
                && status.commitIndex() == status.last().index()
                && appliedIndex == status.commitIndex();
    }
}
