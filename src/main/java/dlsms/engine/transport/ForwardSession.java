package dlsms.engine.transport;

import com.google.protobuf.ByteString;
import dlsms.engine.node.Node;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.wire.raft.ForwardRequest;
import dlsms.wire.raft.ForwardResponse;
import dlsms.wire.raft.ForwardedAnswer;
import dlsms.wire.raft.ForwardedProposal;
import dlsms.wire.raft.ReadIndexResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The server side of a stream on which a peer forwards proposals and reads. The I/O thread sends the answers in
 * batches. The stream is closed if the peer exceeds the cluster-wide limit on open proposals, or never reads its
 * answers.
 */
final class ForwardSession implements StreamObserver<ForwardRequest> {

    private static final int MESSAGE_BYTES_MAX = 256 << 10;
    private static final long TIMEOUT_MILLIS_MAX = Duration.ofHours(1).toMillis();

    private final NodeId peer;
    private final Node node;
    private final TransportSettings.Limits limits;
    private final ServerCallStreamObserver<ForwardResponse> call;
    private final EventLoop loop;

    private final ConcurrentLinkedQueue<QueuedAnswer> answers = new ConcurrentLinkedQueue<>();
    private final AtomicReference<Optional<ReadIndexResponse>> pendingReadGrant =
            new AtomicReference<>(Optional.empty());
    private final AtomicInteger inFlightCount = new AtomicInteger();
    private final AtomicBoolean isFlushScheduled = new AtomicBoolean();
    private volatile boolean hasEnded;

    private record QueuedAnswer(long ticket, ProposalOutcome result) {}

    ForwardSession(
            NodeId peer,
            Node node,
            TransportSettings.Limits limits,
            ServerCallStreamObserver<ForwardResponse> call,
            EventLoop loop) {
        this.peer = peer;
        this.node = node;
        this.limits = limits;
        this.call = call;
        this.loop = loop;
        call.setOnReadyHandler(this::scheduleFlush);
    }

    @Override
    public void onNext(ForwardRequest request) {
        if (hasEnded) {
            return;
        }
        if (inFlightCount.addAndGet(request.getProposalsCount()) > limits.forwardsMax()) {
            end(Status.RESOURCE_EXHAUSTED.withDescription(
                    "more than forwardsMax proposals under way: " + limits.forwardsMax()));
            return;
        }
        for (ForwardedProposal proposal : request.getProposalsList()) {
            propose(proposal);
        }
        if (request.hasRead()) {
            handleReadRequest(request);
        }
    }

    @Override
    public void onError(Throwable cause) {
        hasEnded = true;
    }

    @Override
    public void onCompleted() {
        end(Status.OK);
    }

    /**
     * Sends Raft's answer to the peer's read request, replacing any earlier answer that has not been sent yet.
     * Thread-safe.
     */
    void sendReadGrant(Message.ReadGranted answer) {
        pendingReadGrant.set(Optional.of(WireMessages.convertReadResponse(answer)));
        scheduleFlush();
    }

    /** Ends the stream unless it has already ended. Thread-safe. */
    void end(Status status) {
        loop.execute(() -> {
            if (!hasEnded) {
                hasEnded = true;
                endNow(status);
            }
        });
    }

    private void endNow(Status status) {
        if (status.isOk()) {
            call.onCompleted();
        } else {
            call.onError(status.asRuntimeException());
        }
    }

    private void propose(ForwardedProposal proposal) {
        long timeoutMillis = Math.clamp(proposal.getTimeoutMillis(), 0, TIMEOUT_MILLIS_MAX);
        Deadline deadline = Deadline.in(Duration.ofMillis(timeoutMillis), node.clock());
        node.proposeLocally(proposal.getCommand().toByteArray(), deadline)
                .thenAccept(result -> enqueueAnswer(new QueuedAnswer(proposal.getTicket(), result)));
    }

    private void handleReadRequest(ForwardRequest request) {
        try {
            node.receive(peer, WireMessages.convertReadRequest(request.getRead()));
        } catch (IllegalArgumentException e) {
            end(Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
        }
    }

    private void enqueueAnswer(QueuedAnswer queuedAnswer) {
        answers.add(queuedAnswer);
        scheduleFlush();
    }

    private void scheduleFlush() {
        if (isFlushScheduled.compareAndSet(false, true)) {
            loop.execute(this::flush);
        }
    }

    private void flush() {
        isFlushScheduled.set(false);
        while (!hasEnded
                && call.isReady()
                && !(answers.isEmpty() && pendingReadGrant.get().isEmpty())) {
            var response = ForwardResponse.newBuilder();
            pendingReadGrant.getAndSet(Optional.empty()).ifPresent(response::setRead);
            takeAnswers(response);
            call.onNext(response.build());
        }
    }

    private void takeAnswers(ForwardResponse.Builder response) {
        int bytes = 0;
        while (response.getAnswersCount() < limits.forwardsPerMessageMax() && bytes < MESSAGE_BYTES_MAX) {
            QueuedAnswer next = answers.poll();
            if (next == null) {
                return;
            }
            inFlightCount.decrementAndGet();
            ForwardedAnswer answer = WireMessages.encodeAnswer(next.ticket, next.result);
            ByteString encoded = answer.getApplied().getAnswer();
            bytes += encoded.size();
            response.addAnswers(answer);
        }
    }
}
