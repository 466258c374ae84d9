package dlsms.engine.transport;

import dlsms.engine.port.Clock;
import dlsms.engine.port.Peers;
import dlsms.engine.raft.NodeId;
import dlsms.wire.raft.HelloRequest;
import dlsms.wire.raft.HelloResponse;
import dlsms.wire.raft.RaftServiceGrpc;
import dlsms.wire.raft.ReadClockRequest;
import dlsms.wire.raft.ReadClockResponse;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discovers the cluster's members when a node starts with an empty data folder. The node queries all nodes listed in
 * its options, and answers their queries too. A node that already knows the members includes them in its answer. If no
 * node knows them, the listed nodes form a new cluster, as soon as each node has reported the id of its data folder.
 *
 * <p>This object must be closed before the node opens its own {@link PeerServer}, which uses the same port.
 */
public final class MemberDiscovery implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MemberDiscovery.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** How long an answer stays valid, and how long discovery waits after startup for all nodes to answer. */
    private static final Duration ANSWER_LIFETIME = Duration.ofSeconds(1);

    private static final int ROUNDS_PER_LOG_LINE = 50;

    private final Hello ownHello;
    private final IoLoop io;
    private final PeerServer server;
    private final SortedMap<NodeId, PeerChannel> peers = new TreeMap<>();
    private final ConcurrentSkipListMap<NodeId, Answer> answers = new ConcurrentSkipListMap<>();
    private final Set<NodeId> peersBeingPolled = ConcurrentHashMap.newKeySet();
    private final DiskIdHistory diskIdHistory = new DiskIdHistory();
    private final CompletableFuture<DiscoveryOutcome> outcome = new CompletableFuture<>();
    private final long startedNanos = System.nanoTime();
    private Optional<ScheduledFuture<?>> pollTask = Optional.empty();
    private int waitingRoundCount;
    private volatile int highestLevel;

    private record Answer(Hello hello, long atNanos) {}

    /**
     * @param settings the settings, with the nodes from the options
     * @param diskId id of this node's data folder, greater than 0
     * @param listenAddress address of the peer port
     */
    public MemberDiscovery(TransportSettings settings, long diskId, InetSocketAddress listenAddress, IoLoop io) {
        this.io = io;
        SortedMap<NodeId, String> addresses = new TreeMap<>();
        settings.members()
                .forEach((id, address) ->
                        addresses.put(id, MemberAddresses.format(address).orElse("")));
        this.ownHello =
                new Hello(settings.self(), diskId, addresses, DiscoveryRules.unknownMembership(), Optional.empty());
        var memberAddresses = new MemberAddresses(settings);
        var hello = ServerInterceptors.intercept(new HelloService(), new PeerIdentity(settings, memberAddresses));
        this.server = new PeerServer(listenAddress, hello, io, settings.limits());
        var mismatches = new ClusterMismatchDetector(memberAddresses);
        settings.members().forEach((id, address) -> {
            if (!id.equals(settings.self())) {
                peers.put(
                        id, new PeerChannel(settings, new PeerChannel.Peer(id, address), io, mismatches, broken -> {}));
            }
        });
    }

    /**
     * Starts asking the other nodes and answering them. A single-node cluster is founded immediately.
     *
     * @throws IOException if the peer port can't be opened
     */
    public void start() throws IOException {
        if (!peers.isEmpty()) {
            server.start();
        }
        peers.values().forEach(PeerChannel::start);
        long millis = POLL_INTERVAL.toMillis();
        pollTask = Optional.of(io.loop().scheduleWithFixedDelay(this::pollPeers, 0, millis, TimeUnit.MILLISECONDS));
    }

    /**
     * Returns a future for the outcome of the discovery. In a new cluster, the future may not complete until all
     * founding nodes have started. {@link #close} cancels the future.
     */
    public CompletableFuture<DiscoveryOutcome> outcome() {
        return outcome.copy();
    }

    /**
     * Returns the highest cluster level that another node reported, or 0. Used to detect that this release is too old.
     */
    public int level() {
        return highestLevel;
    }

    @Override
    public void close() {
        pollTask.ifPresent(each -> each.cancel(false));
        outcome.cancel(false);
        server.close();
        peers.values().forEach(PeerChannel::close);
    }

    private void pollPeers() {
        if (outcome.isDone()) {
            return;
        }
        peers.forEach(this::poll);
        SortedMap<NodeId, Hello> recentAnswers = new TreeMap<>();
        answers.forEach((id, answer) -> {
            if (System.nanoTime() - answer.atNanos < ANSWER_LIFETIME.toNanos()) {
                recentAnswers.put(id, answer.hello);
            }
        });
        boolean allAnswered = recentAnswers.size() == peers.size();
        if (!allAnswered && System.nanoTime() - startedNanos < ANSWER_LIFETIME.toNanos()) {
            return;
        }
        switch (DiscoveryRules.evaluate(ownHello, recentAnswers)) {
            case DiscoveryRules.State.Decided(DiscoveryOutcome result) -> complete(result);
            case DiscoveryRules.State.Waiting(SortedSet<NodeId> missingNodes) -> logWaiting(missingNodes);
        }
    }

    private void poll(NodeId id, PeerChannel peer) {
        if (!peer.isReady()) {
            answers.remove(id);
        } else if (peersBeingPolled.add(id)) {
            RaftServiceGrpc.newStub(peer.channel())
                    .withDeadlineAfter(ANSWER_LIFETIME.toMillis(), TimeUnit.MILLISECONDS)
                    .hello(ownHello.toRequest(), new HelloObserver(id));
        }
    }

    private void logWaiting(SortedSet<NodeId> missingNodes) {
        if (waitingRoundCount % ROUNDS_PER_LOG_LINE == 0) {
            LOG.info(
                    "event=founding-waiting node={} for={} why=\"no members are known yet, and these were not heard\"",
                    ownHello.id(),
                    missingNodes);
        }
        waitingRoundCount += 1;
    }

    private void checkDiskId(Hello hello) {
        if (!hello.knowsMembers()) {
            diskIdHistory
                    .register(hello.id(), hello.disk())
                    .ifPresent(error -> complete(new DiscoveryOutcome.Refused(error)));
        }
    }

    private void complete(DiscoveryOutcome result) {
        if (outcome.complete(result)) {
            LOG.info("event=founding-decided node={} outcome=\"{}\"", ownHello.id(), result);
        }
    }

    /**
     * Answers other nodes before this node has joined the cluster. Only hello and readClock are available.
     *
     * <p>The answer to readClock says that this node has no agreed time yet. The method is needed because another
     * founding node may already be the leader, which accepts no writes until it has read a majority of the clocks.
     */
    private final class HelloService extends RaftServiceGrpc.RaftServiceImplBase {

        @Override
        public void hello(HelloRequest request, StreamObserver<HelloResponse> response) {
            try {
                Hello caller = Hello.of(request);
                if (ownHello.peers().containsKey(caller.id())) {
                    checkDiskId(caller);
                }
                response.onNext(ownHello.toResponse());
                response.onCompleted();
            } catch (IllegalArgumentException e) {
                response.onError(
                        Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asRuntimeException());
            }
        }

        @Override
        public void readClock(ReadClockRequest request, StreamObserver<ReadClockResponse> response) {
            response.onNext(WireMessages.convertClockReport(
                    new Peers.ClockReport(Clock.system().wallMicros(), false)));
            response.onCompleted();
        }
    }

    private final class HelloObserver implements StreamObserver<HelloResponse> {

        private final NodeId from;

        HelloObserver(NodeId from) {
            this.from = from;
        }

        @Override
        public void onNext(HelloResponse response) {
            try {
                Hello hello = Hello.of(response);
                highestLevel = Math.max(highestLevel, response.getLevel());
                checkDiskId(hello);
                answers.put(from, new Answer(hello, System.nanoTime()));
            } catch (IllegalArgumentException e) {
                LOG.warn("event=hello-unreadable node={} peer={} why=\"{}\"", ownHello.id(), from, e.getMessage());
            }
        }

        @Override
        public void onError(Throwable cause) {
            LOG.debug("event=no-hello node={} peer={} why=\"{}\"", ownHello.id(), from, cause.toString());
            answers.remove(from);
            peersBeingPolled.remove(from);
        }

        @Override
        public void onCompleted() {
            peersBeingPolled.remove(from);
        }
    }
}
