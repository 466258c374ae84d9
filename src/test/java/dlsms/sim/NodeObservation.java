package dlsms.sim;

import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftStatus;

/**
 * The state of a running node after a turn.
 *
 * @param incarnation the number of times that the node has started; volatile state may be lost when it changes
 */
record NodeObservation(NodeId id, int incarnation, RaftStatus status, long appliedIndex) {
    boolean isLeader() {
        return status.role() == RaftStatus.RoleName.LEADER;
    }

    boolean isSameLeadership(NodeObservation other) {
        return incarnation == other.incarnation
                && isLeader()
                && other.isLeader()
                && status.term() == other.status.term();
    }

    /** Returns whether both nodes know the same leader and have applied the same complete log. */
    boolean hasConvergedWith(NodeObservation other) {
        return status.leader().isPresent()
                && status.leader().equals(other.status.leader())
                && status.term() == other.status.term()
                && status.last().equals(other.status.last())
                && status.lastChain() == other.status.lastChain()
                && status.commitIndex() == status.last().index()
                && appliedIndex == status.commitIndex();
    }
}
