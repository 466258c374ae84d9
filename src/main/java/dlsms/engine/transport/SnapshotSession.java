package dlsms.engine.transport;

import dlsms.engine.node.DiskException;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.SnapshotMeta;
import dlsms.wire.raft.SnapshotChunk;
import dlsms.wire.raft.SnapshotRequest;
import dlsms.wire.raft.SnapshotResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The receiving side of a snapshot stream. Messages are passed to the writer thread; only that thread answers them and
 * requests more.
 */
final class SnapshotSession implements StreamObserver<SnapshotRequest> {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSession.class);
    private static final int MESSAGES_IN_FLIGHT_MAX = 4;

    private final InboundSnapshots inbound;
    private final NodeId from;
    private final ServerCallStreamObserver<SnapshotResponse> call;
    private final Instant startedAt = Instant.now();
    private final AtomicLong bytes = new AtomicLong();
    private volatile Optional<SnapshotMeta> meta = Optional.empty();
    private volatile long lastMessageNanos = System.nanoTime();
    private volatile boolean ended;

    SnapshotSession(InboundSnapshots inbound, NodeId from, ServerCallStreamObserver<SnapshotResponse> call) {
        this.inbound = inbound;
        this.from = from;
        this.call = call;
        call.setOnCancelHandler(this::markEnded);
        call.disableAutoRequest();
        call.request(MESSAGES_IN_FLIGHT_MAX);
    }

    NodeId from() {
        return from;
    }

    boolean isSilent(Duration timeout) {
        return System.nanoTime() - lastMessageNanos > timeout.toNanos();
    }

    Optional<SnapshotTraffic.Transfer> progress() {
        return meta.map(
                each -> new SnapshotTraffic.Transfer(from, false, each.base().index(), bytes.get(), startedAt));
    }

    /** Ends the stream with an error, asynchronously. */
    void fail(Status status) {
        inbound.runOnWriter(() -> end(status));
    }

    @Override
    public void onNext(SnapshotRequest request) {
        lastMessageNanos = System.nanoTime();
        inbound.runOnWriter(() -> handle(request));
    }

    @Override
    public void onError(Throwable cause) {
        markEnded();
    }

    @Override
    public void onCompleted() {
        fail(Status.CANCELLED.withDescription("the sender ended it"));
    }

    private void markEnded() {
        ended = true;
        inbound.onSessionEnded(this);
    }

    private void handle(SnapshotRequest request) {
        if (ended) {
            return;
        }
        try {
            switch (request.getPartCase()) {
                case BEGIN -> begin(WireSnapshots.begin(request.getBegin()));
                case CHUNK -> writeChunk(request.getChunk());
                case CHUNKS -> complete(request.getChunks());
                case PART_NOT_SET -> throw new IllegalArgumentException("a message without a part");
            }
            call.request(1);
        } catch (IllegalArgumentException e) {
            end(Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
        } catch (DiskException e) {
            end(Status.UNAVAILABLE.withDescription("the disk takes it not: " + e.getMessage()));
        } catch (RuntimeException e) {
            LOG.error("event=snapshot-failed node={} peer={}", inbound.self(), from, e);
            end(Status.INTERNAL.withDescription(e.toString()));
        }
    }

    private void begin(SnapshotMeta snapshot) {
        meta = Optional.of(snapshot);
        // Skip the transfer if Raft would ignore the snapshot anyway.
        if (inbound.isNeeded(snapshot)) {
            answer(inbound.snapshots().staging().begin(snapshot), false);
        } else {
            answer(0, true);
            end(Status.OK);
        }
    }

    private void writeChunk(SnapshotChunk chunk) {
        requireMeta();
        Optional<byte[]> received = WireSnapshots.chunk(chunk);
        if (received.isEmpty()) {
            end(Status.DATA_LOSS.withDescription("chunk " + chunk.getNumber() + " is damaged"));
            return;
        }
        inbound.snapshots().staging().write(chunk.getNumber(), received.get());
        bytes.addAndGet(received.get().length);
        inbound.countBytes(received.get().length);
        answer(chunk.getNumber() + 1, false);
    }

    private void complete(long chunks) {
        SnapshotMeta snapshot = requireMeta();
        inbound.snapshots().staging().complete(chunks);
        inbound.onSnapshotComplete(snapshot);
        LOG.info(
                "event=snapshot-received node={} peer={} index={} bytes={} seconds={}",
                inbound.self(),
                from,
                snapshot.base().index(),
                bytes.get(),
                Duration.between(startedAt, Instant.now()).toMillis() / 1e3);
        answer(chunks, true);
        end(Status.OK);
    }

    private SnapshotMeta requireMeta() {
        return meta.orElseThrow(() -> new IllegalArgumentException("a snapshot without a beginning"));
    }

    private void answer(long nextChunk, boolean complete) {
        call.onNext(SnapshotResponse.newBuilder()
                .setNextChunk(nextChunk)
                .setComplete(complete)
                .build());
    }

    private void end(Status status) {
        if (!ended) {
            markEnded();
            if (status.isOk()) {
                call.onCompleted();
            } else {
                call.onError(status.asRuntimeException());
            }
        }
    }
}
