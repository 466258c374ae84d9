package dlsms.engine.node;

import dlsms.engine.raft.DiskHealth;
import dlsms.engine.raft.RaftStatus;

/** The status of a node after the last turn. */
record TurnStatus(RaftStatus raft, DiskHealth disk, ClusterClock.AgreementState clockAgreement) {

    boolean isLeader() {
        return raft.role() == RaftStatus.RoleName.LEADER;
    }

    // Returns whether this proposal can be time-stamped, which requires clock agreement. Membership changes are exempt,
    // so a node with a wrong clock can always be removed.
    boolean canTimestamp(Proposal proposal) {
        return clockAgreement == ClusterClock.AgreementState.YES || proposal.change.isPresent();
    }
}
