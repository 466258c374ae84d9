package dlsms.engine.transport;

import dlsms.core.storage.MemoryLogStore;
import dlsms.engine.node.Clock;
import dlsms.engine.node.Deadline;
import dlsms.engine.node.ListMachine;
import dlsms.engine.node.NoDisk;
import dlsms.engine.node.Node;
import dlsms.engine.node.NodePorts;
import dlsms.engine.node.NodeSettings;
import dlsms.engine.node.ProposalOutcome;
import dlsms.engine.node.ReadLevel;
import dlsms.engine.node.ReadResult;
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
 * One node of a cluster in this JVM: real connections and threads; its log lives as long as the object, its state as
 * long as the node runs.
 */
final class Member implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final TransportSettings.SnapshotLimits SNAPSHOTS =
            new TransportSettings.SnapshotLimits(2, 20 << 20, Duration.ofMinutes(10), Duration.ofSeconds(10));

    final NodeId id;
    volatile Optional<String> clusterId = Optional.empty();
    private final InetSocketAddress listen;
    private final TransportSettings settings;
    private final NodeSettings nodeSettings;
    private final MemoryLogStore log = new MemoryLogStore();
    private final Clock clock = Clock.system();

    /** Whose connections broke, in that order. */
    final List<NodeId> lost = new CopyOnWriteArrayList<>();

    /** What came of those that this node sent. Raft asks for none here: a test does. */
    final List<Boolean> snapshotsSent = new CopyOnWriteArrayList<>();

    /** Of those that came as a whole. They are not installed. */
    final List<SnapshotMeta> snapshotsReceived = new CopyOnWriteArrayList<>();

    final ListSnapshots snapshots = new ListSnapshots();

    /** What the snapshots that come are measured by. */
    volatile long commitIndex;

    /** That it went on from without the others. */
    volatile List<String> formerClusterIds = List.of();

    /** How its connections are secured. */
    Optional<SecurePorts> tls = Optional.empty();

    ListMachine machine;
    Node node;
    PeerLinks links;
    private IoLoop io;
    private PeerServer server;

    /**
     * @param listen where it serves
     * @param members where the others find each: elsewhere, where something stands between
     */
    Member(NodeId id, InetSocketAddress listen, SortedMap<NodeId, InetSocketAddress> members) {
        this.id = id;
        this.listen = listen;
        var limits = TransportSettings.Limits.of(
                RaftSettings.Limits.DEFAULT.appendBytesMax(), NodeSettings.Limits.DEFAULT.commandBytesMax());
        this.settings = new TransportSettings(
                id, members, () -> clusterId, () -> formerClusterIds, limits.with(SNAPSHOTS), PeerMetadata.NONE);
        this.nodeSettings = NodeSettings.of(
                new RaftSettings(id, new TreeSet<>(members.keySet()), 10, 2, RaftSettings.Limits.DEFAULT));
    }

    Member start() {
        machine = new ListMachine();
        io = new IoLoop(tls);
        links = new PeerLinks(settings, io, snapshots);
        node = new Node(nodeSettings, new NodePorts(log, new NoDisk(), machine, links, clock, io));
        startServer();
        links.start(new PeerEvents(
                node::received,
                this::lost,
                this::snapshotSent,
                snapshotsReceived::add,
                () -> commitIndex,
                node::reported,
                node::report));
        node.start();
        return this;
    }

    void startServer() {
        BindableService noOperations = new RaftServiceGrpc.RaftServiceImplBase() {};
        var service = new PeerService(settings, links, node, io).with(noOperations.bindService());
        server = new PeerServer(listen, service, io, settings.limits(), links::somebodyConnected);
        try {
            server.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void lost(NodeId peer) {
        lost.add(peer);
        node.peerLost(peer);
    }

    private void snapshotSent(NodeId to, boolean arrived) {
        snapshotsSent.add(arrived);
        node.snapshotSent(to, arrived);
    }

    void stopServer() {
        server.close();
    }

    CompletableFuture<ProposalOutcome> propose(String command) {
        return propose(command.getBytes(StandardCharsets.UTF_8));
    }

    CompletableFuture<ProposalOutcome> propose(byte[] command) {
        return node.propose(command, Deadline.in(PATIENCE, clock));
    }

    List<String> read() {
        var result = node.read(new ReadLevel.Linearizable(), machine::commands, Deadline.in(PATIENCE, clock))
                .join();
        return switch (result) {
            case ReadResult.Value<List<String>>(List<String> value, long appliedIndex) -> value;
            case ReadResult.NotConfirmed<List<String>> no -> throw new AssertionError(no);
            case ReadResult.Busy<List<String>> busy -> throw new AssertionError(busy);
        };
    }

    /** Stops it as kill -9 does, but for its log. */
    @Override
    public void close() {
        server.close();
        node.close();
        links.close();
        io.close();
    }
}
