package dlsms.server;

import dlsms.core.storage.Outbox;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksSnapshots;
import dlsms.engine.node.Node;
import dlsms.engine.port.HeapUsage;
import dlsms.engine.raft.Membership;
import dlsms.engine.transport.IoLoop;
import dlsms.engine.transport.PeerEvents;
import dlsms.engine.transport.PeerLinks;
import dlsms.engine.transport.PeerServer;
import dlsms.engine.transport.PeerService;
import dlsms.engine.transport.TransportSettings;
import dlsms.feature.doctor.Doctor;
import dlsms.integration.auth.TokenKeyFingerprints;
import dlsms.server.config.HostPort;
import dlsms.server.config.ServerConfig;
import dlsms.server.folder.DiskSpace;
import dlsms.server.folder.MembersFile;
import dlsms.server.folder.NodeStorage;
import dlsms.server.metrics.NodeMetrics;
import dlsms.server.metrics.StateTimeCheck;
import dlsms.server.metrics.TimedLogStore;
import dlsms.service.HeapGuard;
import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Raft side of a node: its main loop, its links to the other nodes, and the checks that watch them. */
final class Replica {

    // Uses Server's logger, so that all startup events appear under source=Server.
    private static final Logger LOG = LoggerFactory.getLogger(Server.class);

    private final ServerConfig config;
    private final IoLoop io;
    private final CloseableStack closeables;
    private final TransportSettings transport;
    private final Membership membersAtStart;
    private final PeerLinks links;
    private final Node node;
    private final MemberAddressUpdater addressUpdater;
    private final HeapGuard heapGuard;
    private final CompletableFuture<Void> divergenceFuture = new CompletableFuture<>();
    private final CompletableFuture<?> stopFuture;

    /** Restores the node from its storage. At the first start, this waits until the members are known. */
    Replica(
            ServerConfig config,
            NodeStorage store,
            IoLoop io,
            TokenKeyFingerprints tokenKeys,
            NodeMetrics metrics,
            CloseableStack closeables) {
        this.config = config;
        this.io = io;
        this.closeables = closeables;
        RocksDatabase database = store.database();
        transport = Tuning.transportSettings(config, store, tokenKeys);
        membersAtStart = new FirstStart(config, transport, io).loadOrDiscoverMembers(store);
        links = closeables.register(new PeerLinks(transport, io, new RocksSnapshots(database)));
        node = closeables.register(new Node(
                Tuning.nodeSettings(config, database.disk(), membersAtStart),
                store.createNodePorts(links, io, log -> new TimedLogStore(log, metrics.logWriteTimer()))));
        addressUpdater = new MemberAddressUpdater(config, node, links);
        heapGuard = new HeapGuard(config.id().value(), new HeapMonitor(), this::peerHeaps);
        stopFuture = CompletableFuture.anyOf(
                node.stopped(),
                watchForClusterMismatch(database),
                ExcludedMemberCheck.watch(links, database),
                database.damaged(),
                divergenceFuture);
        var view = node.view();
        LOG.info("event=restored node={} last={} applied={}", config.id(), view.lastIndex(), view.appliedIndex());
        startMonitoring(store, tokenKeys, metrics);
    }

    /** Returns a future that fails if this node's data belongs to a different cluster than the other members' data. */
    private CompletableFuture<?> watchForClusterMismatch(RocksDatabase database) {
        return links.foreignMajority().thenCompose(cluster -> {
            database.requireCluster(cluster);
            return new CompletableFuture<>();
        });
    }

    private void startMonitoring(NodeStorage store, TokenKeyFingerprints tokenKeys, NodeMetrics metrics) {
        var diskSpace = new DiskSpace(
                DiskSpace.Disk.of(config.dataDir()), config.limits().diskReserveBytes(), node::reportDiskHealth);
        var timeCheck = new StateTimeCheck(config.id().value(), node.clock(), store.machine()::now);
        metrics.register(links);
        metrics.register(new Outbox(store.database()));
        metrics.register(store.machine().presenceTracker());
        metrics.register(node);
        metrics.register(diskSpace);
        metrics.registerHeap(node::heapUsage);
        metrics.register(timeCheck);
        List<Runnable> checks = List.of(
                diskSpace::checkFreeSpace,
                () -> node.reportHeapUsage(heapGuard.refresh()),
                new MembershipLogger(node)::logIfChanged,
                timeCheck::compareWithClock,
                addressUpdater::recordMovedMember,
                new MembersFile(config, node, store.database()::clusterId)::writeIfChanged,
                new TokenKeyCheck(config.id().value(), tokenKeys)::compareSecrets);
        closeables.register(new PeriodicChecks(checks)).start();
    }

    private Map<String, HeapUsage> peerHeaps() {
        var heaps = new TreeMap<String, HeapUsage>();
        links.reports().forEach((peer, report) -> heaps.put(peer, report.heap()));
        return heaps;
    }

    HeapGuard heapGuard() {
        return heapGuard;
    }

    /** Opens the peer port and returns its address. Returns empty if the cluster has never had more than one node. */
    Optional<HostPort> openPeerPort(ServerServiceDefinition probe, Doctor doctor) {
        var service = new PeerService(transport, links, node, io, doctor::encodedNodeFindings, doctor::encodedHealth)
                .combinedWith(probe);
        Optional<HostPort> address = config.peerAddress(membersAtStart);
        address.ifPresent(each -> Ports.start(
                each,
                closeables.register(new PeerServer(
                        Ports.resolvePeerPort(each), service, io, transport.limits(), links::onInboundConnection))));
        return address;
    }

    /** Connects to the other nodes and starts the main loop. */
    void start() {
        links.start(PeerEvents.of(node));
        node.start();
    }

    Node node() {
        return node;
    }

    PeerLinks links() {
        return links;
    }

    Membership members() {
        return node.status().membership().membership();
    }

    ClusterWrongPasswordCounter wrongPasswordCounter() {
        return new ClusterWrongPasswordCounter(node, links);
    }

    boolean reachesMajority() {
        var voters = members().voters();
        long connectedCount = voters.stream()
                .filter(voter -> voter.equals(config.id()) || links.isConnected(voter))
                .count();
        return connectedCount > voters.size() / 2;
    }

    /** Records changed member addresses in the log, and waits until that is done. */
    void recordAddresses() {
        addressUpdater.recordAndWait();
    }

    /**
     * Returns a future that the caller completes exceptionally to report that this node's state has diverged from the
     * majority's.
     */
    CompletableFuture<Void> divergenceFuture() {
        return divergenceFuture;
    }

    /** Returns a future that completes exceptionally when the node has failed. */
    CompletableFuture<?> stopped() {
        return stopFuture;
    }
}
