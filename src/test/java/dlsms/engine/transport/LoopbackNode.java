package dlsms.engine.transport;

import dlsms.core.storage.MemoryLogStore;
import dlsms.engine.node.ListMachine;
import dlsms.engine.node.NoOpDisk;
import dlsms.engine.node.Node;
import dlsms.engine.node.NodeSettings;
import dlsms.engine.node.ReadLevel;
import dlsms.engine.node.ReadResult;
import dlsms.engine.port.Clock;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.NodePorts;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftSettings;
import dlsms.engine.raft.SnapshotMeta;
import dlsms.net.tls.SecurePorts;
import dlsms.wire.raft.RaftServiceGrpc;
import io.grpc.BindableService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * One node of an in-process cluster, with real connections and threads. Its log survives a restart, but its state
 * machine does not.
 */
final class LoopbackNode implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final TransportSettings.SnapshotLimits SNAPSHOT_LIMITS =
            new TransportSettings.SnapshotLimits(2, 20 << 20, Duration.ofMinutes(10), Duration.ofSeconds(10));

    final NodeId id;
    volatile Optional<String> clusterId = Optional.empty();
    private final InetSocketAddress listen;
    private final TransportSettings settings;
    private final NodeSettings nodeSettings;
    private final MemoryLogStore log = new MemoryLogStore();
    private final Clock clock = Clock.system();

    /** The peers whose connections broke, in order. */
    final List<NodeId> lost = new CopyOnWriteArrayList<>();

    /** Whether each snapshot sent by this node arrived. Tests trigger these snapshots; Raft requests none. */
    final List<Boolean> snapshotsSent = new CopyOnWriteArrayList<>();

    /** The metadata of the completely received snapshots, which are not installed. */
    final List<SnapshotMeta> snapshotsReceived = new CopyOnWriteArrayList<>();

    final FakeSnapshots snapshots = new FakeSnapshots();

    /** The commit index that incoming snapshots are compared with. */
    volatile long commitIndex;

    /** The ids of the clusters that this node left through recovery. */
    volatile List<String> formerClusterIds = List.of();

    /** The TLS settings of this node's connections, or empty for plain text. */
    Optional<SecurePorts> tls = Optional.empty();

    ListMachine machine;
    Node node;
    PeerLinks links;
    private IoLoop io;
    private PeerServer server;

    /**
     * Creates a node without starting it.
     *
     * @param listen the address to listen on
     * @param members the address at which peers reach each node, which may be that of a proxy
     */
    LoopbackNode(NodeId id, InetSocketAddress listen, SortedMap<NodeId, InetSocketAddress> members) {
        this.id = id;
        this.listen = listen;
        var limits = TransportSettings.Limits.of(
                RaftSettings.Limits.DEFAULT.appendBytesMax(), NodeSettings.Limits.DEFAULT.commandBytesMax());
        this.settings = new TransportSettings(
                id, members, () -> clusterId, () -> formerClusterIds, limits.with(SNAPSHOT_LIMITS), PeerMetadata.NONE);
        this.nodeSettings = NodeSettings.of(
                new RaftSettings(id, new TreeSet<>(members.keySet()), 10, 2, RaftSettings.Limits.DEFAULT));
    }

    LoopbackNode start() {
        machine = new ListMachine();
        io = new IoLoop(tls);
        links = new PeerLinks(settings, io, snapshots);
        node = new Node(nodeSettings, new NodePorts(log, new NoOpDisk(), machine, links, clock, io));
        startServer();
        links.start(new PeerEvents(
                node::receive,
                this::lost,
                this::snapshotSent,
                snapshotsReceived::add,
                () -> commitIndex,
                node::onPeerReport,
                node::stateReport));
        node.start();
        return this;
    }

    void startServer() {
        BindableService noOperations = new RaftServiceGrpc.RaftServiceImplBase() {};
        var service = new PeerService(settings, links, node, io, CompletableFuture::new)
                .combinedWith(noOperations.bindService());
        server = new PeerServer(listen, service, io, settings.limits(), links::onInboundConnection);
        try {
            server.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void lost(NodeId peer) {
        lost.add(peer);
        node.onPeerLost(peer);
    }

    private void snapshotSent(NodeId to, boolean arrived) {
        snapshotsSent.add(arrived);
        node.onSnapshotSent(to, arrived);
    }

    void stopServer() {
        server.close();
    }

    CompletableFuture<ProposalOutcome> propose(String command) {
        return propose(command.getBytes(StandardCharsets.UTF_8));
    }

    CompletableFuture<ProposalOutcome> propose(byte[] command) {
        return node.propose(command, Deadline.in(TIMEOUT, clock));
    }

    List<String> read() {
        var result = node.read(new ReadLevel.Linearizable(), machine::commands, Deadline.in(TIMEOUT, clock))
                .join();
        return switch (result) {
            case ReadResult.Value<List<String>>(List<String> value, long appliedIndex) -> value;
            case ReadResult.NotConfirmed<List<String>> no -> throw new AssertionError(no);
            case ReadResult.Busy<List<String>> busy -> throw new AssertionError(busy);
        };
    }

    /** Stops the node as kill -9 would, keeping only its log. */
    @Override
    public void close() {
        server.close();
        node.close();
        links.close();
        io.close();
    }
}
