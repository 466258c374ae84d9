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

/** Transfers leadership before a node stops, so that the others don't have to wait for an election timeout (T§3.10). */
final class LeadershipHandover {

    /** The longest wait for a transfer. After it, the node stops and the others hold a normal election. */
    static final Duration LIMIT = Duration.ofSeconds(1);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);

    private LeadershipHandover() {}

    /** Returns when another node leads or {@link #LIMIT} has passed. */
    static void from(Node node) {
        long end = System.nanoTime() + LIMIT.toNanos();
        CompletableFuture<Void> change = node.nextLeader();
        while (node.leads() && System.nanoTime() - end < 0) {
            Optional<NodeId> successor = successor(node);
            if (successor.isEmpty()) {
                return;
            }
            node.transfer(successor.get());
            change.completeOnTimeout(null, RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            change = node.nextLeader();
        }
    }

    // Returns the active voter with the longest log.
    private static Optional<NodeId> successor(Node node) {
        RaftStatus status = node.status();
        return status.peers().stream()
                .filter(PeerStatus::active)
                .filter(peer -> status.membership().membership().isVoter(peer.id()))
                .max(Comparator.comparingLong(PeerStatus::matchIndex))
                .map(PeerStatus::id);
    }
}
