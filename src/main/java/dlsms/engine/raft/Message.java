package dlsms.engine.raft;

import java.util.List;

/**
 * A message between nodes. Each carries the sender's term, except that a PreVote carries the term in which the sender
 * would campaign.
 */
public sealed interface Message {

    /** Returns the sender's term or, for a PreVote, the term in which the sender would campaign. */
    long term();

    /**
     * RequestVote (§5.2). A PreVote (T§9.6) only asks whether the vote would be granted. For a leadership transfer
     * (T§3.10), voters grant the vote even while they are in contact with a leader.
     *
     * @param voterDisk the voter's disk id as recorded in the candidate's membership, or 0 to accept any disk. A voter
     *     with a different disk id doesn't answer
     */
    record RequestVote(long term, LogPosition last, Reason reason, long voterDisk) implements Message {

        /** Creates a request that the voter may answer from any disk. */
        public RequestVote(long term, LogPosition last, Reason reason) {
            this(term, last, reason, 0);
        }

        public enum Reason {
            PRE_VOTE,
            ELECTION,
            TRANSFER
        }
    }

    /** Answers RequestVote. For a granted PreVote, {@code term} is the requested term; otherwise it is the voter's. */
    record Vote(long term, boolean preVote, boolean granted) implements Message {}

    /**
     * AppendEntries (§5.3); without entries, a heartbeat.
     *
     * @param previousChain rolling hash up to {@code previous}; 0 if the leader doesn't have it in memory
     * @param round a counter that the follower echoes, so that the leader can tell fresh answers from delayed ones. The
     *     leader starts a new round to confirm its leadership for reads (T§6.4), or to confirm that a member's disk id
     *     has changed
     */
    record Append(
            long term, LogPosition previous, long previousChain, List<LogEntry> entries, long leaderCommit, long round)
            implements Message {}

    /**
     * AppendEntries succeeded: the sender's log matches the leader's and is durable up to {@code matchIndex}, the last
     * entry that the request covered.
     *
     * @param disk id of the disk that stores the entries
     */
    record Appended(long term, long matchIndex, long round, long disk) implements Message {

        /** Creates the answer of a node whose disk has no id. */
        public Appended(long term, long matchIndex, long round) {
            this(term, matchIndex, round, 0);
        }
    }

    /**
     * AppendEntries failed its consistency check, or came from an earlier term.
     *
     * @param rejectedIndex the request's previous index
     * @param hint the follower's last position whose term is at most the request's, so that the leader can go back a
     *     whole term at a time (§5.3)
     * @param disk id of the follower's disk
     */
    record AppendRejected(long term, long rejectedIndex, LogPosition hint, long round, long disk) implements Message {

        /** Creates the answer of a node whose disk has no id. */
        public AppendRejected(long term, long rejectedIndex, LogPosition hint, long round) {
            this(term, rejectedIndex, hint, round, 0);
        }
    }

    /**
     * A follower asks for the index at which its waiting reads may be served (T§6.4). The answer repeats {@code round}.
     */
    record ReadRequest(long term, long round) implements Message {}

    /**
     * Confirms that the sender was still the leader after the read was requested. The read may be served from the state
     * at {@code index}.
     */
    record ReadGranted(long term, long round, long index) implements Message {}

    /** The leader asks the recipient to campaign at once: leadership transfer (T§3.10). */
    record TimeoutNow(long term) implements Message {}
}
