package dlsms.engine.transport;

import dlsms.engine.port.SnapshotReader;
import dlsms.wire.raft.RaftServiceGrpc;
import dlsms.wire.raft.SnapshotRequest;
import dlsms.wire.raft.SnapshotResponse;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * Sends one snapshot to one peer on one stream. It starts at the chunk that the peer requests, and is limited by the
 * peer's speed and the configured rate. {@link #run} blocks on its own thread; answers arrive on the I/O thread.
 */
final class SnapshotTransfer implements ClientResponseObserver<SnapshotRequest, SnapshotResponse> {

    private static final int READY_THRESHOLD_BYTES = 1 << 20;

    private final SnapshotReader reader;
    private final TransportSettings.SnapshotLimits limits;
    private final AtomicLong totalBytes;
    private final AtomicLong sentBytes = new AtomicLong();
    private final Instant startedAt = Instant.now();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition stateChanged = lock.newCondition();

    // The three fields below are guarded by {@code lock}.
    private Optional<SnapshotResponse> answer = Optional.empty();
    private Optional<Status> endStatus = Optional.empty();
    private long lastResponseNanos;

    private volatile ClientCallStreamObserver<SnapshotRequest> call;

    /** The stream ended before the peer had the whole snapshot. */
    static final class TransferAbortedException extends Exception {

        private static final long serialVersionUID = 1;

        private final Status.Code code;

        TransferAbortedException(Status status) {
            super(status.toString());
            this.code = status.getCode();
        }

        /** Returns whether another attempt may resume the transfer. */
        boolean mayResume() {
            return code != Status.Code.INVALID_ARGUMENT;
        }
    }

    /** @param totalBytes counts the bytes of all transfers */
    SnapshotTransfer(SnapshotReader reader, TransportSettings.SnapshotLimits limits, AtomicLong totalBytes) {
        this.reader = reader;
        this.limits = limits;
        this.totalBytes = totalBytes;
    }

    /**
     * Sends the snapshot, and blocks until the peer has all of it. Exceptions from the reader propagate to the caller.
     *
     * @return the number of the first chunk that the peer requested
     */
    long run(Channel channel) throws TransferAbortedException, InterruptedException {
        try {
            RaftServiceGrpc.newStub(channel)
                    .withOnReadyThreshold(READY_THRESHOLD_BYTES)
                    .installSnapshot(this);
            call.onNext(WireSnapshots.convertHeader(reader.meta()));
            await(() -> answer.isPresent());
            long firstChunk = lastAnswer().getNextChunk();
            if (!lastAnswer().getComplete()) {
                sendFrom(firstChunk);
            }
            return firstChunk;
        } finally {
            call.cancel("this node is done with it", null);
        }
    }

    /** Cancels the transfer. Thread-safe. */
    void cancel() {
        end(Status.CANCELLED.withDescription("this node breaks it off"));
    }

    /** Returns the number of chunk bytes sent on this stream so far. Thread-safe. */
    long bytes() {
        return sentBytes.get();
    }

    Instant startedAt() {
        return startedAt;
    }

    /** Returns the index of the last entry in the snapshot. */
    long snapshotIndex() {
        return reader.meta().base().index();
    }

    private void sendFrom(long firstChunk) throws TransferAbortedException, InterruptedException {
        long startNanos = System.nanoTime();
        long chunkNumber = firstChunk;
        Optional<byte[]> chunk = reader.chunk(chunkNumber);
        while (chunk.isPresent()) {
            await(call::isReady);
            call.onNext(WireSnapshots.encodeChunk(chunkNumber, chunk.get()));
            totalBytes.addAndGet(chunk.get().length);
            sentBytes.addAndGet(chunk.get().length);
            throttle(startNanos);
            chunkNumber += 1;
            chunk = reader.chunk(chunkNumber);
        }
        call.onNext(WireSnapshots.encodeEnd(chunkNumber));
        await(() -> answer.filter(SnapshotResponse::getComplete).isPresent());
    }

    private SnapshotResponse lastAnswer() {
        lock.lock();
        try {
            return answer.orElseThrow();
        } finally {
            lock.unlock();
        }
    }

    private void await(BooleanSupplier condition) throws TransferAbortedException, InterruptedException {
        lock.lock();
        try {
            long sinceNanos = System.nanoTime();
            while (!condition.getAsBoolean()) {
                if (endStatus.isPresent()) {
                    throw new TransferAbortedException(endStatus.get());
                }
                long idleNanos = System.nanoTime() - Math.max(sinceNanos, lastResponseNanos);
                long remainingNanos = limits.idleTimeout().toNanos() - idleNanos;
                if (remainingNanos <= 0) {
                    throw new TransferAbortedException(
                            Status.DEADLINE_EXCEEDED.withDescription("the peer says nothing"));
                }
                stateChanged.awaitNanos(remainingNanos);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Throttles the transfer: waits until it is back within the configured rate, or the stream ends. */
    private void throttle(long startNanos) throws InterruptedException {
        double seconds = (double) sentBytes.get() / limits.bytesPerSecond();
        long dueNanos = startNanos + (long) (seconds * TimeUnit.SECONDS.toNanos(1));
        lock.lock();
        try {
            for (long left = dueNanos - System.nanoTime();
                    left > 0 && endStatus.isEmpty();
                    left = dueNanos - System.nanoTime()) {
                stateChanged.awaitNanos(left);
            }
        } finally {
            lock.unlock();
        }
    }

    private void end(Status status) {
        lock.lock();
        try {
            endStatus = endStatus.or(() -> Optional.of(status));
            stateChanged.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void signal() {
        lock.lock();
        try {
            stateChanged.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<SnapshotRequest> requestStream) {
        call = requestStream;
        call.setOnReadyHandler(this::signal);
    }

    @Override
    public void onNext(SnapshotResponse response) {
        lock.lock();
        try {
            answer = Optional.of(response);
            lastResponseNanos = System.nanoTime();
            stateChanged.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void onError(Throwable cause) {
        end(Status.fromThrowable(cause));
    }

    @Override
    public void onCompleted() {
        end(Status.UNAVAILABLE.withDescription("the peer ended it"));
    }
}
