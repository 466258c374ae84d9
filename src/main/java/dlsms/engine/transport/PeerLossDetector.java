package dlsms.engine.transport;

import dlsms.engine.raft.NodeId;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Reports the loss of a peer only once, although a dead peer breaks both the incoming and the outgoing connection. The
 * peer counts as recovered when a message from it arrives while the outgoing connection is up. Only then can it be
 * reported again. A message alone is not enough, because it may have been sent before the loss. For a peer that is
 * never reachable, only the first loss is reported. Thread-safe.
 */
final class PeerLossDetector {

    private final Set<NodeId> lostPeers = ConcurrentHashMap.newKeySet();
    private final Predicate<NodeId> isConnected;
    private final Consumer<NodeId> onLost;

    /** @param isConnected whether a connection to a peer exists */
    PeerLossDetector(Predicate<NodeId> isConnected, Consumer<NodeId> onLost) {
        this.isConnected = isConnected;
        this.onLost = onLost;
    }

    void onConnectionBroken(NodeId peer) {
        if (lostPeers.add(peer)) {
            onLost.accept(peer);
        }
    }

    void onMessage(NodeId peer) {
        if (!lostPeers.isEmpty() && isConnected.test(peer)) {
            lostPeers.remove(peer);
        }
    }
}
