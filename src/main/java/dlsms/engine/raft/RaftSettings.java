package dlsms.engine.raft;

import java.util.SortedSet;

/**
 * The identity of a node and its Raft settings.
 *
 * @param disk id of this node's data folder; 0 if disks have no ids
 * @param founders the initial members, before any membership change
 * @param electionTicks a follower's timeout is random, between this many and twice as many ticks (§9.3)
 * @param heartbeatTicks the heartbeat interval; much smaller than {@code electionTicks}
 * @param limits limits on messages and memory
 */
public record RaftSettings(
        NodeId self, long disk, Membership founders, int electionTicks, int heartbeatTicks, Limits limits) {

    /** @throws IllegalArgumentException if {@code electionTicks} is less than twice {@code heartbeatTicks} */
    public RaftSettings {
        if (heartbeatTicks < 1 || electionTicks < 2 * heartbeatTicks) {
            throw new IllegalArgumentException(
                    "electionTicks must be at least twice heartbeatTicks, which is at least 1");
        }
    }

    /**
     * Creates settings whose founders have no addresses and may use any disk.
     *
     * @throws IllegalArgumentException if the node is not a founder, or the ticks are invalid
     */
    public RaftSettings(NodeId self, SortedSet<NodeId> members, int electionTicks, int heartbeatTicks, Limits limits) {
        this(self, 0, Membership.ofVoters(requireMember(self, members)), electionTicks, heartbeatTicks, limits);
    }

    private static SortedSet<NodeId> requireMember(NodeId self, SortedSet<NodeId> members) {
        if (!members.contains(self)) {
            throw new IllegalArgumentException("node " + self + " is not among the members " + members);
        }
        return members;
    }

    /** Returns the names of the founding voters. */
    public SortedSet<NodeId> members() {
        return founders.voters();
    }

    public long uncommittedBytesMax() {
        return limits.uncommittedBytesMax();
    }

    /**
     * Limits on messages and memory.
     *
     * @param appendBytesMax the total size of the entries in one Append; a larger entry is sent alone
     * @param inflightMessagesMax the number of unanswered Appends per peer, not counting empty Appends
     * @param inflightBytesMax the total size of the unanswered Appends per peer
     * @param uncommittedBytesMax the total size of uncommitted entries above which a leader refuses proposals
     * @param suffixBytesMax the total size of the applied entries that stay in memory for slow followers
     * @param suffixEntriesMax the number of applied entries that stay in memory. A size limit alone is not enough,
     *     because small entries take much more memory than their encoded size
     */
    public record Limits(
            int appendBytesMax,
            int inflightMessagesMax,
            long inflightBytesMax,
            long uncommittedBytesMax,
            long suffixBytesMax,
            int suffixEntriesMax) {

        public static final Limits DEFAULT = new Limits(256 << 10, 64, 4L << 20, 32L << 20, 16L << 20);

        /** Uses the default {@code suffixEntriesMax}. */
        public Limits(
                int appendBytesMax,
                int inflightMessagesMax,
                long inflightBytesMax,
                long uncommittedBytesMax,
                long suffixBytesMax) {
            this(appendBytesMax, inflightMessagesMax, inflightBytesMax, uncommittedBytesMax, suffixBytesMax, 4_096);
        }
    }
}
