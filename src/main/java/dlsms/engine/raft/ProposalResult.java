package dlsms.engine.raft;

import java.util.Optional;

/** The result of a proposal in the step that received it. */
public sealed interface ProposalResult {

    /** Returns the ticket of the {@link Input.Propose}. */
    long ticket();

    /**
     * The proposal is in the leader's log at {@code position}. It commits at that position or not at all. It can no
     * longer commit once another entry has committed at that index, or an entry of a later term at a lower index.
     */
    record Appended(long ticket, LogPosition position) implements ProposalResult {}

    /** This node is not the leader. The proposal was not appended and never will be. */
    record NotLeader(long ticket, Optional<NodeId> leader) implements ProposalResult {}

    /** The proposal was not appended, but may be tried again. */
    record Busy(long ticket, Reason reason) implements ProposalResult {

        public enum Reason {
            /** {@link RaftSettings#uncommittedBytesMax} is reached. */
            UNCOMMITTED_BYTES,
            /** Leadership is being transferred. */
            HAND_OVER,
            /** The leader's disk is full or sick, and no other node has taken over. */
            DISK
        }
    }

    /** The membership change was refused. Nothing was appended. */
    record Refused(long ticket, String reason) implements ProposalResult {}
}
