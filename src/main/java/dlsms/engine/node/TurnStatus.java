package dlsms.engine.node;

import dlsms.engine.raft.DiskHealth;
import dlsms.engine.raft.RaftStatus;

/** The status of a node after the last turn. */
record TurnStatus(RaftStatus raft, DiskHealth disk, ClusterClock.Agreed time) {

    boolean leads() {
        return raft.role() == RaftStatus.RoleName.LEADER;
    }

    // Returns whether the agreed time allows this proposal. A membership change needs no time stamp, so a node with a
    // wrong clock can always be removed.
    boolean canStamp(Proposal proposal) {
        return time == ClusterClock.Agreed.YES || proposal.change.isPresent();
    }
}
