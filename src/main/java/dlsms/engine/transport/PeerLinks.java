package dlsms.engine.transport;

import dlsms.engine.port.Clock;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.Peers;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.port.Snapshots;
import dlsms.engine.port.StateReport;
import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.wire.raft.CountAttemptRequest;
import dlsms.wire.raft.TimeoutNowRequest;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gRPC connections to the other nodes. Each peer has its own connection with a bounded queue, so a slow peer
 * doesn't delay the rest. Create it before the node, {@link #start} it with the node, and close it after the node.
 */
public final class PeerLinks implements Peers, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeerLinks.class);
    private static final long CHECK_INTERVAL_MILLIS = 100;

    /** How long to try one address of a peer before moving on to its next address. */
    private static final Duration ADDRESS_TIMEOUT = Duration.ofSeconds(1);

    private final TransportSettings settings;
    private final IoLoop io;
    private final ClusterMismatchDetector mismatchDetector;
    private final MemberAddresses memberAddresses;
    private final ConcurrentSkipListMap<NodeId, Link> links = new ConcurrentSkipListMap<>();
    private final InboundCalls inboundCalls = new InboundCalls();
    private final Optional<OutboundSnapshots> outboundSnapshots;
    private final Optional<InboundSnapshots> inboundSnapshots;
    private final PeerLossDetector lossDetector = new PeerLossDetector(
            this::isConnected, peer -> events().onPeerLost().accept(peer));
    private final StateReports reports = new StateReports(
            Clock.system(),
            () -> events().ownReport().get(),
            report -> events().onPeerReport().accept(report));
    private final SignInAttemptCounter attemptCounter = new SignInAttemptCounter(System::nanoTime);
    private volatile PeerEvents events = PeerEvents.NONE;
    private volatile boolean isStarted;
    private volatile boolean isClosing;
    private Optional<ScheduledFuture<?>> checkTask = Optional.empty();
    private final OncePerMinute logThrottle = new OncePerMinute();
    private final AtomicInteger queuedSendCount =
            new AtomicInteger(); // number of message lists queued for the I/O thread

    private record Link(InetSocketAddress address, PeerChannel channel, PeerLink peer, ForwardLink forward) {

        Future<?> close() {
            peer.close();
            Future<?> closeFuture = forward.close();
            channel.close();
            return closeFuture;
        }
    }

    /** Creates the links of a node that neither sends nor receives snapshots. */
    public PeerLinks(TransportSettings settings, IoLoop io) {
        this(settings, io, Optional.empty());
    }

    /** @param snapshots source and destination of snapshots */
    public PeerLinks(TransportSettings settings, IoLoop io, Snapshots snapshots) {
        this(settings, io, Optional.of(snapshots));
    }

    private PeerLinks(TransportSettings settings, IoLoop io, Optional<Snapshots> snapshots) {
        this.outboundSnapshots = snapshots.map(each -> new OutboundSnapshots(settings, io, each, this::onSnapshotSent));
        this.inboundSnapshots = snapshots.map(each -> new InboundSnapshots(settings, each, this::events));
        this.settings = settings;
        this.io = io;
        this.memberAddresses = new MemberAddresses(settings);
        this.mismatchDetector = new ClusterMismatchDetector(memberAddresses, settings.formerClusterIds());
        settings.members().forEach((id, address) -> {
            if (!id.equals(settings.self())) {
                links.put(id, createLink(id, address));
            }
        });
    }

    /** Starts to connect and to report events. */
    public void start(PeerEvents events) {
        this.events = events;
        isStarted = true;
        links.values().forEach(link -> link.channel.start());
        checkTask = Optional.of(io.loop()
                .scheduleWithFixedDelay(
                        this::checkLinks, CHECK_INTERVAL_MILLIS, CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS));
    }

    /**
     * Passes the messages to the I/O thread as one task. If its queue is full they are dropped, and Raft retries them.
     */
    @Override
    public void send(List<Envelope> messages) {
        if (queuedSendCount.incrementAndGet() > settings.limits().sendQueueMessagesMax()) {
            queuedSendCount.decrementAndGet();
            logThrottle.run(
                    "io-behind",
                    () -> LOG.warn("event=messages-dropped node={} why=\"the I/O thread is behind\"", settings.self()));
            return;
        }
        io.execute(() -> {
            queuedSendCount.decrementAndGet();
            sendNow(messages);
        });
    }

    private void sendNow(List<Envelope> messages) {
        var requestCache = new AppendRequestCache(settings.self().value());
        for (Envelope envelope : messages) {
            send(envelope.to(), envelope.message(), requestCache);
        }
    }

    @Override
    public CompletableFuture<ProposalOutcome> forward(NodeId leader, byte[] command, Deadline deadline) {
        return Optional.ofNullable(links.get(leader))
                .map(link -> link.forward.forward(command, deadline))
                .orElseGet(
                        () -> CompletableFuture.completedFuture(new ProposalOutcome.Refused(leader + " is no member")));
    }

    @Override
    public CompletableFuture<ClockReport> readClock(NodeId peer) {
        return Optional.ofNullable(links.get(peer))
                .map(link -> link.peer.readClock())
                .orElseGet(() -> CompletableFuture.failedFuture(new IllegalStateException(peer + " is no member")));
    }

    /**
     * Counts a sign-in attempt for the whole cluster, on the leader. If the leader can't do so, this node counts the
     * attempt locally. The future never fails.
     */
    public CompletableFuture<Duration> countAttempt(Optional<NodeId> leader, SignInAttemptCounter.Attempt attempt) {
        CountAttemptRequest request = attempt.toRequest();
        return leader.map(links::get)
                .map(link -> link.peer.countAttempt(request))
                .orElseGet(() -> CompletableFuture.completedFuture(attemptCounter.count(request)))
                .exceptionally(error -> attemptCounter.count(request))
                .thenApply(answer -> Duration.ofMillis(answer.getWaitMillis()));
    }

    /** Asks a peer to run its health checks. The future fails if the peer doesn't answer. */
    public CompletableFuture<byte[]> diagnose(String peer, Duration timeout) {
        return Optional.ofNullable(links.get(new NodeId(peer)))
                .map(link -> link.peer.diagnose(timeout))
                .orElseGet(() -> CompletableFuture.failedFuture(new IllegalStateException("no address of " + peer)));
    }

    /** Asks a peer for its record of the daily health checks. The future fails if the peer doesn't answer. */
    public CompletableFuture<byte[]> readHealth(String peer, Duration timeout) {
        return Optional.ofNullable(links.get(new NodeId(peer)))
                .map(link -> link.peer.readHealth(timeout))
                .orElseGet(() -> CompletableFuture.failedFuture(new IllegalStateException("no address of " + peer)));
    }

    SignInAttemptCounter attemptCounter() {
        return attemptCounter;
    }

    @Override
    public boolean isConnected(NodeId peer) {
        return Optional.ofNullable(links.get(peer))
                .filter(link -> link.channel.isReady())
                .isPresent();
    }

    /**
     * Returns a future that completes if a majority of the members turn out to belong to a different cluster than this
     * node. The result is that cluster's id. This node then has the wrong data and must stop.
     */
    public CompletableFuture<String> foreignMajority() {
        return mismatchDetector.whenInWrongCluster();
    }

    /** Returns the peers' current state reports, by node name. Nodes that don't report are omitted. Thread-safe. */
    public SortedMap<String, StateReport> reports() {
        return reports.recentReports();
    }

    /**
     * Returns a future that completes if this node learns that it was left out of a cluster recovery. The result is the
     * id of this node's old cluster.
     */
    public CompletableFuture<String> superseded() {
        return mismatchDetector.whenSuperseded();
    }

    /**
     * Returns the address at which {@code member}, possibly this node, is currently reachable; empty if it is
     * unreachable or the address is unknown.
     */
    public Optional<String> reachableAddress(NodeId member) {
        return member.equals(settings.self())
                ? memberAddresses.observedOwnAddress()
                : Optional.ofNullable(links.get(member))
                        .filter(link -> link.channel.isReady() && !link.channel.isUnreachable(Duration.ZERO))
                        .flatMap(link -> MemberAddresses.format(link.address));
    }

    /** Closes all connections and answers all forwarded proposals that are still open. */
    @Override
    public void close() {
        isClosing = true;
        checkTask.ifPresent(check -> check.cancel(false));
        outboundSnapshots.ifPresent(OutboundSnapshots::close);
        inboundSnapshots.ifPresent(InboundSnapshots::close);
        links.values().forEach(link -> link.close().awaitUninterruptibly(1, TimeUnit.SECONDS));
    }

    /**
     * Retries all broken connections. Called when a node connects to the peer port, because a peer that was down may be
     * back. Thread-safe.
     */
    public void onInboundConnection() {
        links.values().forEach(link -> link.channel.connectNow());
    }

    /** Delivers a peer's message to this node. Thread-safe. */
    void receive(NodeId from, Message message) {
        lossDetector.onMessage(from);
        events.onMessage().accept(from, message);
    }

    /** Reports that a connection to or from a peer broke unexpectedly. Thread-safe. */
    void onConnectionBroken(NodeId peer) {
        if (!isClosing) {
            settings.peerMetadata().onReceived().accept(peer, "");
            lossDetector.onConnectionBroken(peer);
        }
    }

    private PeerEvents events() {
        return events;
    }

    MemberAddresses memberAddresses() {
        return memberAddresses;
    }

    StateReports stateReports() {
        return reports;
    }

    Optional<InboundSnapshots> inboundSnapshots() {
        return inboundSnapshots;
    }

    InboundCalls inboundCalls() {
        return inboundCalls;
    }

    private Link createLink(NodeId id, InetSocketAddress address) {
        var channel = new PeerChannel(
                settings, new PeerChannel.Peer(id, address), io, mismatchDetector, this::onConnectionBroken);
        return new Link(
                address,
                channel,
                new PeerLink(settings, id, channel, this::receive),
                new ForwardLink(settings.limits(), id, channel, io.loop(), this::receive));
    }

    /** An answer needs no link. It may go to a leader that has joined since this node last learned the members. */
    private void send(NodeId to, Message message, AppendRequestCache requestCache) {
        Optional<Link> link = Optional.ofNullable(links.get(to));
        switch (message) {
            case Message.Append append -> link.ifPresent(each -> each.peer.sendAppend(requestCache.toRequest(append)));
            case Message.RequestVote vote ->
                link.ifPresent(each -> each.peer.requestVote(
                        WireMessages.convertVoteRequest(vote, settings.self().value())));
            case Message.TimeoutNow(long term) ->
                link.ifPresent(each -> each.peer.sendTimeoutNow(
                        TimeoutNowRequest.newBuilder().setTerm(term).build()));
            case Message.ReadRequest read ->
                link.ifPresent(each -> each.forward.sendReadRequest(WireMessages.convertReadRequest(read)));
            case Message.Appended appended -> inboundCalls.answer(to, WireMessages.encodeAppended(appended));
            case Message.AppendRejected rejected -> inboundCalls.answer(to, WireMessages.encodeRejection(rejected));
            case Message.Vote vote -> inboundCalls.answer(to, vote);
            case Message.ReadGranted granted -> inboundCalls.answer(to, granted);
        }
    }

    private void checkLinks() {
        links.forEach((id, link) -> {
            link.peer.checkStream();
            link.forward.failExpired();
            reports.pollIfDue(id, link.channel);
            if (link.channel.isUnreachable(ADDRESS_TIMEOUT) && memberAddresses.contains(id)) {
                memberAddresses.nextAddress(id, link.address).ifPresent(address -> connect(id, address));
            }
        });
        outboundSnapshots.ifPresent(OutboundSnapshots::closeExpired);
    }

    @Override
    public void sendSnapshot(NodeId to) {
        Optional<Link> link = Optional.ofNullable(links.get(to));
        if (link.isPresent() && outboundSnapshots.isPresent()) {
            outboundSnapshots.get().send(new PeerChannel.Peer(to, link.get().address));
        } else {
            onSnapshotSent(to, false);
        }
    }

    /** Returns statistics of sent and received snapshots. Thread-safe. */
    public SnapshotTraffic snapshotTraffic() {
        List<SnapshotTraffic.Transfer> transfers = new ArrayList<>();
        outboundSnapshots.ifPresent(each -> transfers.addAll(each.activeTransfers()));
        inboundSnapshots.ifPresent(each -> transfers.addAll(each.activeTransfers()));
        return new SnapshotTraffic(
                outboundSnapshots.map(OutboundSnapshots::sentBytes).orElse(0L),
                inboundSnapshots.map(InboundSnapshots::receivedBytes).orElse(0L),
                List.copyOf(transfers));
    }

    private void onSnapshotSent(NodeId to, boolean arrived) {
        events.onSnapshotSent().accept(to, arrived);
    }

    @Override
    public void updateMembers(Membership membership) {
        memberAddresses.update(membership).forEach(this::connect);
        links.forEach((id, link) -> {
            if (!memberAddresses.contains(id)) {
                long millis = settings.limits().timeouts().removedPeerGrace().toMillis();
                io.loop().schedule(() -> closeRemovedLink(id, link), millis, TimeUnit.MILLISECONDS);
            }
        });
    }

    /**
     * Creates or replaces the link to a peer. If the address is unchanged, the existing link and its pending messages
     * are kept.
     */
    private synchronized void connect(NodeId id, InetSocketAddress address) {
        Link oldLink = links.get(id);
        if (oldLink != null && oldLink.address.equals(address)) {
            return;
        }
        Link link = createLink(id, address);
        links.put(id, link);
        if (oldLink != null) {
            oldLink.close();
        }
        if (isStarted) {
            link.channel.start();
        }
    }

    /** Closes the link to a removed node. Runs after a delay, so that the node can first learn of its removal. */
    private void closeRemovedLink(NodeId id, Link link) {
        if (!memberAddresses.contains(id) && links.remove(id, link)) {
            link.close();
        }
    }
}
