package dlsms.engine.node;

import dlsms.engine.raft.DiskHealth;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.RaftStatus;

/**
 * How far the cluster can rely on a node, as the node itself sees it.
 *
 * @param hangs {@link Node#hangs}
 * @param sick whether its disk is sick, so that it doesn't lead and its messages may be delayed
 * @param hearsLeader whether it leads or hears a leader
 * @param behind entries that a leader has committed and this node has not applied
 */
public record NodeHealth(boolean hangs, boolean sick, boolean hearsLeader, long behind, Part part) {

    /** The node's part in the cluster. */
    public enum Part {
        /** It is a voter and has the disk that the membership names. */
        VOTES,
        /** It is a learner, so nobody depends on it. */
        LEARNS,
        /** It is a voter that lost its disk; the new disk doesn't count yet. */
        RETURNS,
        /** It is not a member according to its own log. */
        OUTSIDE
    }

    /** @param disk number of this node's data folder */
    static NodeHealth of(RaftStatus status, long disk, long appliedIndex, DiskHealth health, boolean hangs) {
        return new NodeHealth(
                hangs,
                health == DiskHealth.SICK,
                status.leader().isPresent(),
                Math.max(0, status.heardCommitIndex() - appliedIndex),
                part(status, disk));
    }

    private static Part part(RaftStatus status, long disk) {
        var members = status.membership().membership();
        if (members.countsFrom(status.self(), disk)) {
            return Part.VOTES;
        }
        return members.member(status.self())
                .map(member -> member.role() == Member.Role.LEARNER ? Part.LEARNS : Part.RETURNS)
                .orElse(Part.OUTSIDE);
    }
}
