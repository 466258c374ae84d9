package dlsms.server;

import dlsms.engine.node.Node;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftStatus;
import dlsms.engine.raft.RaftStatus.PeerStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Transfers leadership before a node stops, so that the other nodes don't have to wait for an election timeout (Raft
 * thesis, §3.10).
 */
final class LeadershipHandover {

    /** The transfer timeout. When it expires, the node stops and the other nodes hold a normal election. */
    static final Duration TIMEOUT = Duration.ofSeconds(1);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);

    private LeadershipHandover() {}

    /**
     * Transfers leadership, if there is a successor. Blocks until this node no longer leads or {@link #TIMEOUT} has
     * elapsed.
     */
    static void transfer(Node node) {
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        CompletableFuture<Void> leaderChange = node.nextLeaderChange();
        while (node.isLeader() && System.nanoTime() - deadlineNanos < 0) {
            Optional<NodeId> successor = chooseSuccessor(node);
            if (successor.isEmpty()) {
                return;
            }
            node.transfer(successor.get());
            leaderChange
                    .completeOnTimeout(null, RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            leaderChange = node.nextLeaderChange();
        }
    }

    // Returns the active voter with the longest log.
    private static Optional<NodeId> chooseSuccessor(Node node) {
        RaftStatus status = node.status();
        return status.peers().stream()
                .filter(PeerStatus::active)
                .filter(peer -> status.membership().membership().isVoter(peer.id()))
                .max(Comparator.comparingLong(PeerStatus::matchIndex))
                .map(PeerStatus::id);
    }
}
