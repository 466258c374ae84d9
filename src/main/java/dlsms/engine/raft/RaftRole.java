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

    /** @param leader the leader whose Appends it accepts; empty until the first one of the term */
    record Follower(Optional<NodeId> leader) implements RaftRole {}

    /**
     * Asks whether it would be elected, in a term that it hasn't begun (T§9.6).
     *
     * @param granted the nodes that agreed, including itself
     */
    record PreCandidate(SortedSet<NodeId> granted) implements RaftRole {}

    /**
     * Asks to be elected (§5.2).
     *
     * @param granted the nodes that voted for it; contains itself only when its own vote is durable
     */
    record Candidate(SortedSet<NodeId> granted) implements RaftRole {}
}
