package dlsms.engine.transport;

import dlsms.engine.node.Node;
import dlsms.engine.port.StateReport;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.SnapshotMeta;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The callbacks through which the transport talks to the node. They run on the I/O thread, so they must not block.
 *
 * @param onMessage a message from a peer arrived
 * @param onPeerLost a connection to or from a peer broke
 * @param onSnapshotSent a snapshot transfer completed or failed
 * @param onSnapshotReceived a snapshot from a peer is complete
 * @param commitIndex supplies this node's commit index; snapshots up to that index aren't needed
 * @param onPeerReport a peer reported its state
 * @param ownReport supplies the report about this node's state
 */
public record PeerEvents(
        BiConsumer<NodeId, Message> onMessage,
        Consumer<NodeId> onPeerLost,
        BiConsumer<NodeId, Boolean> onSnapshotSent,
        Consumer<SnapshotMeta> onSnapshotReceived,
        LongSupplier commitIndex,
        Consumer<StateReport> onPeerReport,
        Supplier<StateReport> ownReport) {

    /** Callbacks that ignore all events, used until the node exists. */
    static final PeerEvents NONE = new PeerEvents(
            (from, message) -> {},
            peer -> {},
            (to, arrived) -> {},
            meta -> {},
            () -> 0,
            report -> {},
            () -> StateReport.NONE);

    /** Returns callbacks that pass the events to {@code node}. */
    public static PeerEvents of(Node node) {
        return new PeerEvents(
                node::receive,
                node::onPeerLost,
                node::onSnapshotSent,
                node::onSnapshotReceived,
                () -> node.status().commitIndex(),
                node::onPeerReport,
                node::stateReport);
    }
}
