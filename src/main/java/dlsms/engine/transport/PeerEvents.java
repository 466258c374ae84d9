package dlsms.engine.transport;

import dlsms.engine.node.Node;
import dlsms.engine.node.StateReport;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.SnapshotMeta;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The callbacks for events between the nodes. They run on the I/O thread, so they must not wait.
 *
 * @param received a message from a peer arrived
 * @param lost a connection to or from a peer broke
 * @param snapshotSent a snapshot was sent completely, or its transfer broke off
 * @param snapshotReceived a snapshot from a peer is complete
 * @param commitIndex asks for this node's commit index; snapshots up to there aren't needed
 * @param reported a peer reported its state
 * @param report asks for the report about this node's state
 */
public record PeerEvents(
        BiConsumer<NodeId, Message> received,
        Consumer<NodeId> lost,
        BiConsumer<NodeId, Boolean> snapshotSent,
        Consumer<SnapshotMeta> snapshotReceived,
        LongSupplier commitIndex,
        Consumer<StateReport> reported,
        Supplier<StateReport> report) {

    /** Ignores all events until the node exists. */
    static final PeerEvents UNHEARD = new PeerEvents(
            (from, message) -> {},
            peer -> {},
            (to, arrived) -> {},
            meta -> {},
            () -> 0,
            report -> {},
            () -> StateReport.NONE);

    /** Connects the events to a node. */
    public static PeerEvents of(Node node) {
        return new PeerEvents(
                node::received,
                node::peerLost,
                node::snapshotSent,
                node::snapshotReceived,
                () -> node.status().commitIndex(),
                node::reported,
                node::report);
    }
}
