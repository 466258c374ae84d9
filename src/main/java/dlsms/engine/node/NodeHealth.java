package dlsms.engine.node;

import dlsms.engine.raft.DiskHealth;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.RaftStatus;

/**
 * A node's own view of its health.
 *
 * @param isHung see {@link Node#isHung}
 * @param isDiskUnhealthy whether its disk is slow or has failed. Such a node doesn't lead, and its messages may be
 *     delayed
 * @param hasLeaderContact whether it is the leader or is in contact with the leader
 * @param lagEntries number of entries that a leader has committed and this node has not applied
 */
public record NodeHealth(
        boolean isHung, boolean isDiskUnhealthy, boolean hasLeaderContact, long lagEntries, MemberStatus memberStatus) {

    /** The node's role in the membership. */
    public enum MemberStatus {
        /** A voter whose disk id matches the membership. */
        VOTES,
        /** A learner, which doesn't count towards majorities. */
        LEARNS,
        /**
         * A voter that lost its disk. It doesn't count towards majorities until the membership records its new disk.
         */
        RETURNS,
        /** The newest membership in the node's own log doesn't include the node. */
        OUTSIDE
    }

    /** @param diskId id of this node's data folder */
    static NodeHealth of(RaftStatus status, long diskId, long appliedIndex, DiskHealth health, boolean isHung) {
        return new NodeHealth(
                isHung,
                health == DiskHealth.SICK,
                status.leader().isPresent(),
                Math.max(0, status.knownCommitIndex() - appliedIndex),
                memberStatus(status, diskId));
    }

    private static MemberStatus memberStatus(RaftStatus status, long diskId) {
        var members = status.membership().membership();
        if (members.isVoterOnDisk(status.self(), diskId)) {
            return MemberStatus.VOTES;
        }
        return members.member(status.self())
                .map(member -> member.role() == Member.Role.LEARNER ? MemberStatus.LEARNS : MemberStatus.RETURNS)
                .orElse(MemberStatus.OUTSIDE);
    }
}
