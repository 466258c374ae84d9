package dlsms.engine.transport;

import dlsms.engine.raft.NodeId;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Ensures that the loss of a peer is reported only once, although a dead peer breaks two connections: the incoming and
 * the outgoing one. Thread-safe.
 *
 * <p>Another loss is reported only after the peer has recovered, that is, after a message from the peer has arrived
 * while the outgoing connection is up. A message alone doesn't prove recovery, because it may have been sent before the
 * loss. So if this node can never connect to a peer, only the first loss of that peer is reported.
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
