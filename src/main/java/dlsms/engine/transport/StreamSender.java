package dlsms.engine.transport;

import com.google.protobuf.MessageLite;
import io.grpc.stub.CallStreamObserver;
import java.util.ArrayDeque;

/**
 * The sending side of a stream. Sends messages as fast as the peer accepts them, and queues the rest in order. Messages
 * that exceed the queue limit are dropped, because Raft retries them. A peer that stops reading therefore can't delay
 * other peers. Thread-safe.
 */
final class StreamSender<T extends MessageLite> {

    private final CallStreamObserver<T> stream;
    private final TransportSettings.Limits limits;
    private final ArrayDeque<T> queue = new ArrayDeque<>();
    private long queuedBytes;
    private boolean isClosed;

    /** Must be called before the stream starts, because it registers the stream's on-ready handler. */
    StreamSender(CallStreamObserver<T> stream, TransportSettings.Limits limits) {
        this.stream = stream;
        this.limits = limits;
        stream.setOnReadyHandler(this::sendQueued);
    }

    /** Sends or queues a message. Returns false if it was dropped. */
    synchronized boolean offer(T message) {
        if (isClosed) {
            return false;
        }
        if (queue.isEmpty() && stream.isReady()) {
            stream.onNext(message);
            return true;
        }
        int bytes = message.getSerializedSize();
        boolean isFull = queue.size() >= limits.sendQueueMessagesMax()
                || !queue.isEmpty() && queuedBytes + bytes > limits.sendQueueBytesMax();
        if (isFull) {
            return false;
        }
        queue.add(message);
        queuedBytes += bytes;
        return true;
    }

    /** Ends the stream normally. */
    synchronized void complete() {
        if (!isClosed) {
            discard();
            stream.onCompleted();
        }
    }

    /** Ends the stream with an error. */
    synchronized void fail(Throwable error) {
        if (!isClosed) {
            discard();
            stream.onError(error);
        }
    }

    /** Drops all waiting messages because the stream has ended. */
    synchronized void discard() {
        isClosed = true;
        queue.clear();
        queuedBytes = 0;
    }

    private synchronized void sendQueued() {
        while (!isClosed && !queue.isEmpty() && stream.isReady()) {
            T message = queue.poll();
            queuedBytes -= message.getSerializedSize();
            stream.onNext(message);
        }
    }
}
