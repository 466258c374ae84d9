package dlsms.engine.transport;

import dlsms.engine.port.Snapshots;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.SnapshotMeta;
import dlsms.threads.Threads;
import dlsms.wire.raft.SnapshotRequest;
import dlsms.wire.raft.SnapshotResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Receives snapshots, one at a time, and writes them on a separate thread. Flow control limits each stream to a few
 * unprocessed messages, which bounds that thread's queue. Thread-safe.
 */
final class InboundSnapshots implements AutoCloseable {

    /** How long a complete snapshot may await installation before another snapshot may replace it. */
    private static final Duration INSTALL_TIMEOUT = Duration.ofSeconds(30);

    private static final int CLOSE_TIMEOUT_SECONDS = 2;

    private final TransportSettings.SnapshotLimits limits;
    private final Snapshots snapshots;
    private final Supplier<PeerEvents> events;
    private final NodeId self;
    private final AtomicLong receivedBytes = new AtomicLong();
    private final ThreadPoolExecutor writer;

    // Guarded by this object's lock.
    private Optional<SnapshotSession> currentSession = Optional.empty();
    private Optional<AwaitingInstall> awaitingInstall = Optional.empty();

    private record AwaitingInstall(SnapshotMeta meta, long untilNanos) {}

    InboundSnapshots(TransportSettings settings, Snapshots snapshots, Supplier<PeerEvents> events) {
        this.self = settings.self();
        this.limits = settings.limits().snapshots();
        this.snapshots = snapshots;
        this.events = events;
        this.writer = new ThreadPoolExecutor(
                1,
                1,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Threads.named("snapshot-receiver").factory(),
                new ThreadPoolExecutor.DiscardPolicy());
        writer.allowCoreThreadTimeOut(true);
    }

    /** Starts a transfer from a peer. */
    synchronized StreamObserver<SnapshotRequest> open(NodeId from, ServerCallStreamObserver<SnapshotResponse> call) {
        Optional<String> refusal = refusalReason(from);
        if (refusal.isPresent()) {
            call.onError(
                    Status.RESOURCE_EXHAUSTED.withDescription(refusal.get()).asRuntimeException());
            return new IgnoringObserver();
        }
        currentSession.ifPresent(older -> older.fail(Status.ABORTED.withDescription("a newer stream took its place")));
        var session = new SnapshotSession(this, from, call);
        currentSession = Optional.of(session);
        return session;
    }

    long receivedBytes() {
        return receivedBytes.get();
    }

    synchronized List<SnapshotTraffic.Transfer> activeTransfers() {
        return currentSession.flatMap(SnapshotSession::progress).stream().toList();
    }

    /** Aborts the current transfer. Nothing is written after this method returns. */
    @Override
    public void close() {
        synchronized (this) {
            currentSession.ifPresent(
                    session -> session.fail(Status.UNAVAILABLE.withDescription("the node is closing")));
        }
        writer.shutdown();
        try {
            writer.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    NodeId self() {
        return self;
    }

    Snapshots snapshots() {
        return snapshots;
    }

    /** Runs a task on the writer thread; drops the task if this object is closed. */
    void runOnWriter(Runnable work) {
        writer.execute(work);
    }

    /** Returns whether this node lacks entries that the snapshot contains. */
    boolean isNeeded(SnapshotMeta meta) {
        return events.get().commitIndex().getAsLong() < meta.base().index();
    }

    void countBytes(int chunkBytes) {
        receivedBytes.addAndGet(chunkBytes);
    }

    /** Reports a complete snapshot. */
    synchronized void onSnapshotComplete(SnapshotMeta meta) {
        awaitingInstall = Optional.of(new AwaitingInstall(meta, System.nanoTime() + INSTALL_TIMEOUT.toNanos()));
        events.get().onSnapshotReceived().accept(meta);
    }

    synchronized void onSessionEnded(SnapshotSession session) {
        currentSession = currentSession.filter(each -> each != session);
    }

    // Returns the reason to refuse a new transfer, if any. A new transfer would discard a snapshot that is being
    // received or is about to be installed.
    private Optional<String> refusalReason(NodeId from) {
        awaitingInstall =
                awaitingInstall.filter(each -> isNeeded(each.meta) && System.nanoTime() - each.untilNanos < 0);
        if (awaitingInstall.isPresent()) {
            return Optional.of("a snapshot is about to be installed");
        }
        return currentSession
                .filter(session -> !session.sender().equals(from) && !session.isIdleFor(limits.idleTimeout()))
                .map(session -> "a snapshot from " + session.sender() + " is being received");
    }

    /** Ignores the messages of a refused stream. */
    private static final class IgnoringObserver implements StreamObserver<SnapshotRequest> {

        @Override
        public void onNext(SnapshotRequest request) {}

        @Override
        public void onError(Throwable cause) {}

        @Override
        public void onCompleted() {}
    }
}
