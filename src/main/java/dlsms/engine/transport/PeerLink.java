package dlsms.engine.transport;

import com.google.protobuf.MessageLite;
import dlsms.engine.port.Peers;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.wire.raft.AppendEntriesRequest;
import dlsms.wire.raft.AppendEntriesResponse;
import dlsms.wire.raft.CountAttemptRequest;
import dlsms.wire.raft.CountAttemptResponse;
import dlsms.wire.raft.DiagnoseRequest;
import dlsms.wire.raft.DiagnoseResponse;
import dlsms.wire.raft.RaftServiceGrpc;
import dlsms.wire.raft.ReadClockRequest;
import dlsms.wire.raft.ReadClockResponse;
import dlsms.wire.raft.ReadHealthRequest;
import dlsms.wire.raft.ReadHealthResponse;
import dlsms.wire.raft.TimeoutNowRequest;
import dlsms.wire.raft.VoteRequest;
import dlsms.wire.raft.VoteResponse;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this node's requests to one peer: vote requests and, if this node leads, the stream of AppendEntries. The
 * stream is opened when it is first needed, and again after it broke. Requests are sent and answers received on the I/O
 * thread.
 */
final class PeerLink {

    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);
    private static final int READY_THRESHOLD_BYTES = 1 << 20;

    private final TransportSettings settings;
    private final NodeId peer;
    private final PeerChannel channel;
    private final BiConsumer<NodeId, Message> receiver;
    private final RaftServiceGrpc.RaftServiceStub stub;
    private final Backoff backoff;
    private final OncePerMinute logThrottle = new OncePerMinute();
    private volatile Optional<AppendStream> appendStream = Optional.empty();
    private volatile long reopenAtNanos = System.nanoTime();
    private volatile boolean isClosed;

    PeerLink(TransportSettings settings, NodeId peer, PeerChannel channel, BiConsumer<NodeId, Message> receiver) {
        this.settings = settings;
        this.peer = peer;
        this.channel = channel;
        this.receiver = receiver;
        this.stub = RaftServiceGrpc.newStub(channel.channel()).withOnReadyThreshold(READY_THRESHOLD_BYTES);
        this.backoff = new Backoff(settings.limits().timeouts(), new SplittableRandom());
    }

    void sendAppend(AppendEntriesRequest request) {
        if (!channel.isReady()) {
            return;
        }
        if (appendStream.isEmpty() && System.nanoTime() - reopenAtNanos >= 0) {
            var stream = new AppendStream();
            appendStream = Optional.of(stream);
            stub.appendEntries(stream);
        }
        appendStream.ifPresent(stream -> stream.send(request));
    }

    void requestVote(VoteRequest request) {
        if (channel.isReady()) {
            long timeoutMillis = settings.limits().timeouts().vote().toMillis();
            stub.withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS).requestVote(request, new VoteObserver());
        }
    }

    void sendTimeoutNow(TimeoutNowRequest request) {
        if (channel.isReady()) {
            long timeoutMillis = settings.limits().timeouts().vote().toMillis();
            stub.withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS).timeoutNow(request, new IgnoringObserver<>());
        }
    }

    CompletableFuture<Peers.ClockReport> readClock() {
        var answer = new CompletableFuture<ReadClockResponse>();
        if (channel.isReady()) {
            long timeoutMillis = settings.limits().timeouts().vote().toMillis();
            stub.withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS)
                    .readClock(ReadClockRequest.getDefaultInstance(), new UnaryObserver<>(answer));
        } else {
            answer.completeExceptionally(new IllegalStateException("there is no connection to " + peer));
        }
        return answer.thenApply(WireMessages::convertClockReport);
    }

    /** Asks the peer to count a sign-in attempt. Fails if the peer doesn't answer. */
    CompletableFuture<CountAttemptResponse> countAttempt(CountAttemptRequest request) {
        var answer = new CompletableFuture<CountAttemptResponse>();
        long timeoutMillis = settings.limits().timeouts().vote().toMillis();
        stub.withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS).countAttempt(request, new UnaryObserver<>(answer));
        return answer;
    }

    CompletableFuture<byte[]> diagnose(Duration timeout) {
        var answer = new CompletableFuture<DiagnoseResponse>();
        stub.withDeadlineAfter(timeout).diagnose(DiagnoseRequest.getDefaultInstance(), new UnaryObserver<>(answer));
        return answer.thenApply(response -> response.getDiagnosis().toByteArray());
    }

    CompletableFuture<byte[]> readHealth(Duration timeout) {
        var answer = new CompletableFuture<ReadHealthResponse>();
        stub.withDeadlineAfter(timeout).readHealth(ReadHealthRequest.getDefaultInstance(), new UnaryObserver<>(answer));
        return answer.thenApply(response -> response.getRecord().toByteArray());
    }

    /**
     * Closes the AppendEntries stream in two cases. If the peer has stopped answering, both the stream and the
     * connection are closed, because TCP may take minutes to detect a dead peer. If this node has learned its cluster
     * id since opening the stream, the stream is closed so that the next one carries the id for the peer to check.
     */
    void checkStream() {
        long silenceNanos = settings.limits().timeouts().idle().toNanos();
        appendStream.filter(stream -> stream.isUnresponsive(silenceNanos)).ifPresent(stream -> {
            warn("peer-silent", new IllegalStateException("it answers nothing, connecting anew"));
            stream.cancel("the peer answers nothing");
            channel.reconnect();
        });
        appendStream
                .filter(stream ->
                        !stream.clusterIdAtOpen.equals(settings.clusterId().get()))
                .ifPresent(AppendStream::complete);
    }

    /** Marks the link as closed, which suppresses warnings about later failures. */
    void close() {
        isClosed = true;
    }

    private void onStreamBroken(AppendStream stream, Throwable cause) {
        if (appendStream.filter(current -> current == stream).isPresent()) {
            reopenAtNanos = System.nanoTime() + backoff.nextDelay().toNanos();
            appendStream = Optional.empty();
            logStreamEnd(cause);
        }
    }

    /** Logs why a stream ended. A stream that ends together with its connection is logged only at debug level. */
    private void logStreamEnd(Throwable cause) {
        Status.Code code = Status.fromThrowable(cause).getCode();
        if (code == Status.Code.UNAVAILABLE || code == Status.Code.CANCELLED) {
            LOG.debug("event=append-stream-broke node={} peer={} why=\"{}\"", settings.self(), peer, cause.toString());
        } else {
            warn("append-stream-broke", cause);
        }
    }

    private void warn(String event, Throwable cause) {
        if (isClosed) {
            return;
        }
        logThrottle.run(
                event,
                () -> LOG.warn("event={} node={} peer={} why=\"{}\"", event, settings.self(), peer, cause.toString()));
    }

    private void deliver(Message message) {
        backoff.reset();
        channel.resetBackoff();
        receiver.accept(peer, message);
    }

    /** A stream of entries to the peer, with the peer's answers. */
    private final class AppendStream implements ClientResponseObserver<AppendEntriesRequest, AppendEntriesResponse> {

        private final Optional<String> clusterIdAtOpen = settings.clusterId().get();
        private ClientCallStreamObserver<AppendEntriesRequest> call;
        private StreamSender<AppendEntriesRequest> sender;
        // When the oldest unanswered request was sent; 0 if none is known to be outstanding.
        private volatile long unansweredSinceNanos;

        @Override
        public void beforeStart(ClientCallStreamObserver<AppendEntriesRequest> requestStream) {
            call = requestStream;
            sender = new StreamSender<>(requestStream, settings.limits());
        }

        void send(AppendEntriesRequest request) {
            if (unansweredSinceNanos == 0) {
                unansweredSinceNanos = Math.max(1, System.nanoTime());
            }
            sender.offer(request);
        }

        boolean isUnresponsive(long nanos) {
            long since = unansweredSinceNanos;
            return since != 0 && System.nanoTime() - since > nanos;
        }

        /** Ends the stream normally, so that the peer doesn't presume this node dead. */
        void complete() {
            sender.complete();
            appendStream = Optional.empty();
        }

        void cancel(String cause) {
            sender.discard();
            call.cancel(cause, null);
        }

        @Override
        public void onNext(AppendEntriesResponse response) {
            unansweredSinceNanos = 0;
            try {
                deliver(WireMessages.decodeAppendResponse(response));
            } catch (IllegalArgumentException e) {
                cancel("an answer that can't be: " + e.getMessage());
            }
        }

        @Override
        public void onError(Throwable cause) {
            sender.discard();
            onStreamBroken(this, cause);
        }

        @Override
        public void onCompleted() {
            sender.complete();
            onStreamBroken(this, new IllegalStateException("the peer ended it"));
        }
    }

    private final class VoteObserver implements StreamObserver<VoteResponse> {

        @Override
        public void onNext(VoteResponse response) {
            try {
                deliver(WireMessages.convertVoteResponse(response));
            } catch (IllegalArgumentException e) {
                warn("vote-unreadable", e);
            }
        }

        @Override
        public void onError(Throwable cause) {
            // The vote was not granted or was lost. The candidate will ask again.
            LOG.debug("event=no-vote node={} peer={} why=\"{}\"", settings.self(), peer, cause.toString());
        }

        @Override
        public void onCompleted() {}
    }

    private record UnaryObserver<T>(CompletableFuture<T> answer) implements StreamObserver<T> {

        @Override
        public void onNext(T response) {
            answer.complete(response);
        }

        @Override
        public void onError(Throwable cause) {
            answer.completeExceptionally(cause);
        }

        @Override
        public void onCompleted() {}
    }

    private static final class IgnoringObserver<T extends MessageLite> implements StreamObserver<T> {

        @Override
        public void onNext(T response) {}

        @Override
        public void onError(Throwable cause) {}

        @Override
        public void onCompleted() {}
    }
}
