package dlsms.engine.transport;

import dlsms.engine.port.DiskException;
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

    private final InboundSnapshots inboundSnapshots;
    private final NodeId sender;
    private final ServerCallStreamObserver<SnapshotResponse> call;
    private final Instant startedAt = Instant.now();
    private final AtomicLong receivedBytes = new AtomicLong();
    private volatile Optional<SnapshotMeta> meta = Optional.empty();
    private volatile long lastMessageNanos = System.nanoTime();
    private volatile boolean hasEnded;

    SnapshotSession(InboundSnapshots inboundSnapshots, NodeId sender, ServerCallStreamObserver<SnapshotResponse> call) {
        this.inboundSnapshots = inboundSnapshots;
        this.sender = sender;
        this.call = call;
        call.setOnCancelHandler(this::markEnded);
        call.disableAutoRequest();
        call.request(MESSAGES_IN_FLIGHT_MAX);
    }

    NodeId sender() {
        return sender;
    }

    boolean isIdleFor(Duration timeout) {
        return System.nanoTime() - lastMessageNanos > timeout.toNanos();
    }

    Optional<SnapshotTraffic.Transfer> progress() {
        return meta.map(each ->
                new SnapshotTraffic.Transfer(sender, false, each.base().index(), receivedBytes.get(), startedAt));
    }

    /** Ends the stream with an error, asynchronously. */
    void fail(Status status) {
        inboundSnapshots.runOnWriter(() -> end(status));
    }

    @Override
    public void onNext(SnapshotRequest request) {
        lastMessageNanos = System.nanoTime();
        inboundSnapshots.runOnWriter(() -> handle(request));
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
        hasEnded = true;
        inboundSnapshots.onSessionEnded(this);
    }

    private void handle(SnapshotRequest request) {
        if (hasEnded) {
            return;
        }
        try {
            switch (request.getPartCase()) {
                case BEGIN -> begin(WireSnapshots.convertHeader(request.getBegin()));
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
            LOG.error("event=snapshot-failed node={} peer={}", inboundSnapshots.self(), sender, e);
            end(Status.INTERNAL.withDescription(e.toString()));
        }
    }

    private void begin(SnapshotMeta snapshot) {
        meta = Optional.of(snapshot);
        // Skip the transfer if Raft would ignore the snapshot anyway.
        if (inboundSnapshots.isNeeded(snapshot)) {
            sendResponse(inboundSnapshots.snapshots().staging().begin(snapshot), false);
        } else {
            sendResponse(0, true);
            end(Status.OK);
        }
    }

    private void writeChunk(SnapshotChunk chunk) {
        requireMeta();
        Optional<byte[]> chunkData = WireSnapshots.decodeChunk(chunk);
        if (chunkData.isEmpty()) {
            end(Status.DATA_LOSS.withDescription("chunk " + chunk.getNumber() + " is damaged"));
            return;
        }
        inboundSnapshots.snapshots().staging().write(chunk.getNumber(), chunkData.get());
        receivedBytes.addAndGet(chunkData.get().length);
        inboundSnapshots.countBytes(chunkData.get().length);
        sendResponse(chunk.getNumber() + 1, false);
    }

    private void complete(long chunkCount) {
        SnapshotMeta snapshot = requireMeta();
        inboundSnapshots.snapshots().staging().complete(chunkCount);
        inboundSnapshots.onSnapshotComplete(snapshot);
        LOG.info(
                "event=snapshot-received node={} peer={} index={} bytes={} seconds={}",
                inboundSnapshots.self(),
                sender,
                snapshot.base().index(),
                receivedBytes.get(),
                Duration.between(startedAt, Instant.now()).toMillis() / 1e3);
        sendResponse(chunkCount, true);
        end(Status.OK);
    }

    private SnapshotMeta requireMeta() {
        return meta.orElseThrow(() -> new IllegalArgumentException("a snapshot without a beginning"));
    }

    private void sendResponse(long nextChunk, boolean isComplete) {
        call.onNext(SnapshotResponse.newBuilder()
                .setNextChunk(nextChunk)
                .setComplete(isComplete)
                .build());
    }

    private void end(Status status) {
        if (!hasEnded) {
            markEnded();
            if (status.isOk()) {
                call.onCompleted();
            } else {
                call.onError(status.asRuntimeException());
            }
        }
    }
}
