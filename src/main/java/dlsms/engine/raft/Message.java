package dlsms.engine.raft;

import java.util.List;

/**
 * A message between nodes. Each carries the sender's term, except that a PreVote carries the term in which the sender
 * would campaign.
 */
public sealed interface Message {

    /** The sender's term; see above for a PreVote. */
    long term();

    /**
     * RequestVote (§5.2). A PreVote (T§9.6) only asks whether the vote would be granted. Voters grant a transfer
     * (T§3.10) even while they hear a leader.
     *
     * @param voterDisk the disk that the candidate's membership names for this voter, which doesn't answer from another
     *     one; 0 for any
     */
    record RequestVote(long term, LogPosition last, Reason reason, long voterDisk) implements Message {

        /** Asks a voter on any disk. */
        public RequestVote(long term, LogPosition last, Reason reason) {
            this(term, last, reason, 0);
        }

        /** Why the vote is requested. */
        public enum Reason {
            PRE_VOTE,
            ELECTION,
            TRANSFER
        }
    }

    /** Answers RequestVote. For a granted PreVote, {@code term} is the requested term; otherwise it is the voter's. */
    record Vote(long term, boolean preVote, boolean granted) implements Message {}

    /**
     * AppendEntries (§5.3); also the heartbeat if it has no entries.
     *
     * @param previousChain rolling hash up to {@code previous}; 0 if the leader doesn't have it in memory
     * @param round number of the leader's latest round, repeated in the answer. A round checks whether the leader still
     *     leads, for reads (T§6.4), or whether a member answers from another disk
     */
    record Append(
            long term, LogPosition previous, long previousChain, List<LogEntry> entries, long leaderCommit, long round)
            implements Message {}

    /**
     * AppendEntries succeeded: up to {@code matchIndex}, the last entry that the request covered, this log equals the
     * leader's and is durable.
     *
     * @param disk number of the disk that has the entries
     */
    record Appended(long term, long matchIndex, long round, long disk) implements Message {

        /** Comes from a node whose disk has no number. */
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
     * @param disk number of the follower's disk
     */
    record AppendRejected(long term, long rejectedIndex, LogPosition hint, long round, long disk) implements Message {

        /** Comes from a node whose disk has no number. */
        public AppendRejected(long term, long rejectedIndex, LogPosition hint, long round) {
            this(term, rejectedIndex, hint, round, 0);
        }
    }

    /**
     * A follower asks for the index at which its waiting reads may be served (T§6.4). The answer repeats {@code round}.
     */
    record ReadRequest(long term, long round) implements Message {}

    /** Confirms that the sender still led after the read was requested. The state at {@code index} answers the read. */
    record ReadGranted(long term, long round, long index) implements Message {}

    /** The leader asks the recipient to campaign at once: leadership transfer (T§3.10). */
    record TimeoutNow(long term) implements Message {}
}
