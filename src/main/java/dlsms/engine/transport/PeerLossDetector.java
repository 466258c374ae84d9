package dlsms.engine.transport;

import dlsms.engine.raft.NodeId;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Reports the loss of a peer once. A dead peer breaks two connections, the one from it and the one to it. A further
 * loss is reported only if the peer was heard while the connection to it existed, because its last messages may be read
 * after the first connection broke. If a peer can never be reached, only the first loss is reported. Thread-safe.
 */
final class PeerLossDetector {

    private final Set<NodeId> lost = ConcurrentHashMap.newKeySet();
    private final Predicate<NodeId> connected;
    private final Consumer<NodeId> told;

    /** @param connected whether a connection to a peer exists */
    PeerLossDetector(Predicate<NodeId> connected, Consumer<NodeId> told) {
        this.connected = connected;
        this.told = told;
    }

    void broke(NodeId peer) {
        if (lost.add(peer)) {
            told.accept(peer);
        }
    }

    void heard(NodeId peer) {
        if (!lost.isEmpty() && connected.test(peer)) {
            lost.remove(peer);
        }
    }
}
