package dlsms.engine.node;

import dlsms.engine.raft.DiskHealth;
import dlsms.engine.raft.RaftStatus;

/** The status of a node after the last turn. */
record TurnStatus(RaftStatus raft, DiskHealth disk, ClusterClock.Agreed time) {

    boolean leads() {
        return raft.role() == RaftStatus.RoleName.LEADER;
    }

    // A change of members needs no time stamp. So a node whose clock is wrong can be removed.
    boolean canStamp(Proposal proposal) {
        return time == ClusterClock.Agreed.YES || proposal.change.isPresent();
    }
}
