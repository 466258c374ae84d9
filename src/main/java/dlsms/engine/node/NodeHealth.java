package dlsms.engine.node;

import dlsms.engine.raft.DiskHealth;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.RaftStatus;

/**
 * A node's own view of its health.
 *
 * @param hangs see {@link Node#hangs}
 * @param sick whether its disk is sick, so that it doesn't lead and its messages may be delayed
 * @param hearsLeader whether it is the leader or is in contact with the leader
 * @param behind number of entries that a leader has committed and this node has not applied
 */
public record NodeHealth(boolean hangs, boolean sick, boolean hearsLeader, long behind, Part part) {

    /** The node's role in the membership. */
    public enum Part {
        /** A voter whose disk id matches the membership. */
        VOTES,
        /** A learner, which doesn't count towards majorities. */
        LEARNS,
        /** A voter that lost its disk and doesn't count towards majorities again yet. */
        RETURNS,
        /** Not a member, according to the node's own log. */
        OUTSIDE
    }

    /** @param disk id of this node's data folder */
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
