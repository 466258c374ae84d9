package dlsms.engine.transport;

import dlsms.engine.port.SnapshotReader;
import dlsms.engine.port.Snapshots;
import dlsms.engine.raft.NodeId;
import dlsms.engine.transport.SnapshotTransfer.TransferAbortedException;
import dlsms.threads.Threads;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends snapshots. Each transfer has its own thread and connection, so that it doesn't delay Appends, and only a few
 * run at once. The snapshot of an interrupted transfer is kept for a while, so that the next attempt can resume it.
 * Thread-safe; only {@link #close} blocks.
 */
final class OutboundSnapshots implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OutboundSnapshots.class);
    private static final long CLOSE_TIMEOUT_MILLIS = 2_000;

    private final TransportSettings settings;
    private final TransportSettings.SnapshotLimits limits;
    private final IoLoop io;
    private final Snapshots snapshots;
    private final BiConsumer<NodeId, Boolean> onOutcome;
    private final AtomicLong sentBytes = new AtomicLong();
    private final OncePerMinute logThrottle = new OncePerMinute();

    // The fields below are guarded by this object's lock. A peer is never in both waitingPeers and sendersByPeer.
    private final Map<NodeId, InetSocketAddress> waitingPeers = new LinkedHashMap<>();
    private final SortedMap<NodeId, Sender> sendersByPeer = new TreeMap<>();
    private final SortedMap<NodeId, ResumableSnapshot> resumableSnapshots = new TreeMap<>();
    private boolean isClosed;

    private record ResumableSnapshot(SnapshotReader reader, long untilNanos) {}

    /** A thread that sends a snapshot. {@code transfer} is set after the thread has started. */
    private static final class Sender {

        private final Thread thread;
        private volatile Optional<SnapshotTransfer> transfer = Optional.empty();

        Sender(Thread thread) {
            this.thread = thread;
        }
    }

    OutboundSnapshots(
            TransportSettings settings, IoLoop io, Snapshots snapshots, BiConsumer<NodeId, Boolean> onOutcome) {
        this.settings = settings;
        this.limits = settings.limits().snapshots();
        this.io = io;
        this.snapshots = snapshots;
        this.onOutcome = onOutcome;
    }

    /** Queues a snapshot transfer, unless one to this peer is already running. */
    synchronized void send(PeerChannel.Peer to) {
        if (!isClosed && !sendersByPeer.containsKey(to.id())) {
            waitingPeers.put(to.id(), to.address());
            startNext();
        }
    }

    /** Closes the snapshots of interrupted transfers that were not resumed in time. */
    synchronized void closeExpired() {
        resumableSnapshots.values().removeIf(each -> {
            boolean expired = System.nanoTime() - each.untilNanos > 0;
            if (expired) {
                each.reader.close();
            }
            return expired;
        });
    }

    long sentBytes() {
        return sentBytes.get();
    }

    synchronized List<SnapshotTraffic.Transfer> activeTransfers() {
        List<SnapshotTraffic.Transfer> transfers = new ArrayList<>();
        sendersByPeer.forEach(
                (to, each) -> each.transfer.ifPresent(transfer -> transfers.add(new SnapshotTraffic.Transfer(
                        to, true, transfer.snapshotIndex(), transfer.bytes(), transfer.startedAt()))));
        return transfers;
    }

    /** Cancels all transfers. No snapshot is read after this method returns. */
    @Override
    public void close() {
        List<Sender> senders;
        synchronized (this) {
            isClosed = true;
            waitingPeers.clear();
            senders = List.copyOf(sendersByPeer.values());
        }
        for (Sender each : senders) {
            each.transfer.ifPresent(SnapshotTransfer::cancel);
            join(each.thread);
        }
        synchronized (this) {
            resumableSnapshots.values().forEach(each -> each.reader.close());
            resumableSnapshots.clear();
        }
    }

    private void startNext() {
        while (!waitingPeers.isEmpty() && sendersByPeer.size() < limits.concurrentSendsMax() && !isClosed) {
            var next = waitingPeers.entrySet().iterator().next();
            waitingPeers.remove(next.getKey());
            var to = new PeerChannel.Peer(next.getKey(), next.getValue());
            Thread thread = Threads.named("snapshot-to-" + to.id()).unstarted(() -> run(to));
            sendersByPeer.put(to.id(), new Sender(thread));
            thread.start();
        }
    }

    private void run(PeerChannel.Peer to) {
        boolean wasDelivered = false;
        try {
            wasDelivered = send(to, resumeOrOpenReader(to.id()));
        } catch (RuntimeException e) {
            LOG.warn("event=snapshot-unreadable node={} peer={} why=\"{}\"", settings.self(), to.id(), e.toString());
        } finally {
            onTransferEnded(to.id());
            onOutcome.accept(to.id(), wasDelivered);
        }
    }

    private synchronized void onTransferEnded(NodeId to) {
        sendersByPeer.remove(to);
        startNext();
    }

    private SnapshotReader resumeOrOpenReader(NodeId to) {
        synchronized (this) {
            Optional<ResumableSnapshot> retainedSnapshot = Optional.ofNullable(resumableSnapshots.remove(to));
            if (retainedSnapshot.isPresent()) {
                return retainedSnapshot.get().reader;
            }
        }
        return snapshots.open();
    }

    private boolean send(PeerChannel.Peer to, SnapshotReader reader) {
        boolean mayResume = false;
        var transfer = new SnapshotTransfer(reader, limits, sentBytes);
        try (var channel = new PeerChannel(
                settings, to, io, new ClusterMismatchDetector(new MemberAddresses(settings)), peer -> {})) {
            registerTransfer(to.id(), transfer);
            long firstChunk = transfer.run(channel.channel());
            logSent(to.id(), transfer, firstChunk);
            return true;
        } catch (TransferAbortedException e) {
            mayResume = e.mayResume();
            logAborted(to.id(), transfer, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            keepOrClose(to.id(), reader, mayResume);
        }
        return false;
    }

    private synchronized void registerTransfer(NodeId to, SnapshotTransfer transfer) {
        Optional.ofNullable(sendersByPeer.get(to)).ifPresent(each -> each.transfer = Optional.of(transfer));
        if (isClosed) {
            transfer.cancel();
        }
    }

    private synchronized void keepOrClose(NodeId to, SnapshotReader reader, boolean mayResume) {
        if (mayResume && !isClosed) {
            resumableSnapshots.put(
                    to,
                    new ResumableSnapshot(
                            reader, System.nanoTime() + limits.resumeWindow().toNanos()));
        } else {
            reader.close();
        }
    }

    private void logSent(NodeId to, SnapshotTransfer transfer, long firstChunk) {
        LOG.info(
                "event=snapshot-sent node={} peer={} index={} bytes={} seconds={} from-chunk={}",
                settings.self(),
                to,
                transfer.snapshotIndex(),
                transfer.bytes(),
                Duration.between(transfer.startedAt(), Instant.now()).toMillis() / 1e3,
                firstChunk);
    }

    private void logAborted(NodeId to, SnapshotTransfer transfer, TransferAbortedException cause) {
        logThrottle.run(
                to.value(),
                () -> LOG.warn(
                        "event=snapshot-broke-off node={} peer={} index={} bytes={} why=\"{}\"",
                        settings.self(),
                        to,
                        transfer.snapshotIndex(),
                        transfer.bytes(),
                        cause.getMessage()));
    }

    private static void join(Thread thread) {
        try {
            thread.join(CLOSE_TIMEOUT_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
