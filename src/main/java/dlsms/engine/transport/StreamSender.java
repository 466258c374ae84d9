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
    private final ArrayDeque<T> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private boolean closed;

    /** Must be called before the stream starts, because it registers the stream's on-ready handler. */
    StreamSender(CallStreamObserver<T> stream, TransportSettings.Limits limits) {
        this.stream = stream;
        this.limits = limits;
        stream.setOnReadyHandler(this::sendWaiting);
    }

    /** Sends or queues a message. Returns false if it was dropped. */
    synchronized boolean offer(T message) {
        if (closed) {
            return false;
        }
        if (waiting.isEmpty() && stream.isReady()) {
            stream.onNext(message);
            return true;
        }
        int bytes = message.getSerializedSize();
        boolean full = waiting.size() >= limits.sendQueueMessagesMax()
                || !waiting.isEmpty() && waitingBytes + bytes > limits.sendQueueBytesMax();
        if (full) {
            return false;
        }
        waiting.add(message);
        waitingBytes += bytes;
        return true;
    }

    /** Ends the stream normally. */
    synchronized void complete() {
        if (!closed) {
            discard();
            stream.onCompleted();
        }
    }

    /** Ends the stream with an error. */
    synchronized void fail(Throwable error) {
        if (!closed) {
            discard();
            stream.onError(error);
        }
    }

    /** Drops all waiting messages because the stream has ended. */
    synchronized void discard() {
        closed = true;
        waiting.clear();
        waitingBytes = 0;
    }

    private synchronized void sendWaiting() {
        while (!closed && !waiting.isEmpty() && stream.isReady()) {
            T message = waiting.poll();
            waitingBytes -= message.getSerializedSize();
            stream.onNext(message);
        }
    }
}
