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
 * The callbacks through which the transport talks to the node. They run on the I/O thread, so they must not block.
 *
 * @param received a message from a peer arrived
 * @param lost a connection to or from a peer broke
 * @param snapshotSent a snapshot transfer completed or failed
 * @param snapshotReceived a snapshot from a peer is complete
 * @param commitIndex supplies this node's commit index; snapshots up to that index aren't needed
 * @param reported a peer reported its state
 * @param report supplies the report about this node's state
 */
public record PeerEvents(
        BiConsumer<NodeId, Message> received,
        Consumer<NodeId> lost,
        BiConsumer<NodeId, Boolean> snapshotSent,
        Consumer<SnapshotMeta> snapshotReceived,
        LongSupplier commitIndex,
        Consumer<StateReport> reported,
        Supplier<StateReport> report) {

    /** Callbacks that ignore all events, used until the node exists. */
    static final PeerEvents UNHEARD = new PeerEvents(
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
                node::received,
                node::peerLost,
                node::snapshotSent,
                node::snapshotReceived,
                () -> node.status().commitIndex(),
                node::reported,
                node::report);
    }
}
