package dlsms.engine.raft;

import java.util.Optional;
import java.util.SortedSet;

/**
 * The role of a node in its term (§5.1). Only {@link RaftState} changes it:
 * <pre>
 * Follower      election timeout                                → PreCandidate
 * Follower      its leader hands over (TimeoutNow)              → Candidate
 * PreCandidate  a majority would vote for it                    → Candidate, in the next term
 * Candidate     a majority voted for it                         → Leader
 * PreCandidate, Candidate  election timeout                     → PreCandidate
 * Leader        no majority heard for an election timeout       → Follower
 * any but Leader  message from the leader of its term           → Follower
 * any           message with a newer term                       → Follower
 * </pre>
 */
sealed interface RaftRole permits RaftRole.Follower, RaftRole.PreCandidate, RaftRole.Candidate, Leader {

    /**
     * A node that accepts entries from a leader.
     *
     * @param leader the current leader; empty until the first Append of the term arrives
     */
    record Follower(Optional<NodeId> leader) implements RaftRole {}

    /**
     * A node that asks whether it would be elected, without starting a new term (T§9.6).
     *
     * @param granted the nodes that agreed, including this node
     */
    record PreCandidate(SortedSet<NodeId> granted) implements RaftRole {}

    /**
     * A node that asks to be elected (§5.2).
     *
     * @param granted the nodes that voted for it; includes this node only once its own vote is durable
     */
    record Candidate(SortedSet<NodeId> granted) implements RaftRole {}
}
