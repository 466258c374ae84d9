package dlsms.engine.transport;

import dlsms.engine.port.Clock;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.wire.raft.ForwardRequest;
import dlsms.wire.raft.ForwardResponse;
import dlsms.wire.raft.ForwardedAnswer;
import dlsms.wire.raft.ForwardedProposal;
import dlsms.wire.raft.RaftServiceGrpc;
import dlsms.wire.raft.ReadIndexRequest;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

/**
 * Forwards the proposals and reads of this node's callers to the leader, over one stream. Any thread may add requests.
 * The I/O thread sends all queued requests as one message, so batches grow with the load. Answers are matched by
 * ticket.
 */
final class ForwardLink {

    private static final int MESSAGE_BYTES_MAX = 256 << 10;

    private final TransportSettings.Limits limits;
    private final NodeId peer;
    private final PeerChannel channel;
    private final EventLoop loop;
    private final BiConsumer<NodeId, Message> receiver;
    private final Clock clock = Clock.system();
    private final Backoff backoff;

    private final ConcurrentLinkedQueue<PendingForward> queuedProposals = new ConcurrentLinkedQueue<>();
    private final ConcurrentHashMap<Long, PendingForward> sentProposals = new ConcurrentHashMap<>();
    private final AtomicReference<Optional<ReadIndexRequest>> pendingRead = new AtomicReference<>(Optional.empty());
    private final AtomicLong ticketCounter = new AtomicLong();
    private final AtomicInteger waitingCount = new AtomicInteger();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final AtomicBoolean isFlushScheduled = new AtomicBoolean();
    private volatile boolean isClosed;

    // The fields below are confined to the I/O thread.
    private Optional<ForwardStream> stream = Optional.empty();
    private long reopenAtNanos = System.nanoTime();

    private record PendingForward(
            long ticket, byte[] command, Deadline deadline, CompletableFuture<ProposalOutcome> answer) {}

    ForwardLink(
            TransportSettings.Limits limits,
            NodeId peer,
            PeerChannel channel,
            EventLoop loop,
            BiConsumer<NodeId, Message> receiver) {
        this.limits = limits;
        this.peer = peer;
        this.channel = channel;
        this.loop = loop;
        this.receiver = receiver;
        this.backoff = new Backoff(limits.timeouts(), new SplittableRandom());
    }

    /** Implements {@link dlsms.engine.port.Peers#forward}. */
    CompletableFuture<ProposalOutcome> forward(byte[] command, Deadline deadline) {
        if (!channel.isReady()) {
            return CompletableFuture.completedFuture(new ProposalOutcome.Refused("no connection to " + peer));
        }
        if (waitingCount.get() >= limits.forwardsMax()) {
            return CompletableFuture.completedFuture(new ProposalOutcome.Busy("forwardsMax"));
        }
        if (waitingBytes.get() + command.length > limits.forwardsBytesMax()) {
            return CompletableFuture.completedFuture(new ProposalOutcome.Busy("forwardsBytesMax"));
        }
        var forwarded =
                new PendingForward(ticketCounter.incrementAndGet(), command, deadline, new CompletableFuture<>());
        waitingCount.incrementAndGet();
        waitingBytes.addAndGet(command.length);
        queuedProposals.add(forwarded);
        if (isClosed) {
            finish(forwarded, new ProposalOutcome.Refused("the link to " + peer + " is closing"));
        }
        scheduleFlush();
        return forwarded.answer;
    }

    /** Sends a read request, replacing any earlier request that has not been sent yet. */
    void sendReadRequest(ReadIndexRequest request) {
        if (channel.isReady()) {
            pendingRead.set(Optional.of(request));
            scheduleFlush();
        }
    }

    /** Answers proposals whose deadline has passed. Must be called on the I/O thread. */
    void failExpired() {
        sentProposals
                .values()
                .removeIf(forwarded -> forwarded.deadline.isExpired(clock)
                        && finish(
                                forwarded,
                                new ProposalOutcome.Unknown("no answer from " + peer + " before the deadline")));
        for (PendingForward forwarded : queuedProposals) {
            if (forwarded.deadline.isExpired(clock)) {
                finish(forwarded, new ProposalOutcome.Refused("not sent to " + peer + " before the deadline"));
            }
        }
        queuedProposals.removeIf(forwarded -> forwarded.answer.isDone());
    }

    /** Closes the link asynchronously, failing all waiting and future proposals. Thread-safe. */
    Future<?> close() {
        isClosed = true;
        return loop.submit(() -> {
            stream.ifPresent(openStream -> openStream.cancel("the link is closing"));
            failAll("the link to " + peer + " is closing");
        });
    }

    private void scheduleFlush() {
        if (isFlushScheduled.compareAndSet(false, true)) {
            loop.execute(this::flush);
        }
    }

    private void flush() {
        isFlushScheduled.set(false);
        if (stream.isEmpty() && (isClosed || System.nanoTime() - reopenAtNanos < 0)) {
            pendingRead.set(Optional.empty());
            refuseQueued("no stream to " + peer);
            return;
        }
        if (stream.isEmpty()) {
            var newStream = new ForwardStream();
            stream = Optional.of(newStream);
            RaftServiceGrpc.newStub(channel.channel()).forward(newStream);
        }
        stream.ifPresent(this::sendQueued);
    }

    private void sendQueued(ForwardStream openStream) {
        while (openStream.call.isReady()
                && !(queuedProposals.isEmpty() && pendingRead.get().isEmpty())) {
            var request = ForwardRequest.newBuilder();
            pendingRead.getAndSet(Optional.empty()).ifPresent(request::setRead);
            takeQueued(request);
            openStream.call.onNext(request.build());
        }
    }

    private void takeQueued(ForwardRequest.Builder request) {
        int bytes = 0;
        while (request.getProposalsCount() < limits.forwardsPerMessageMax()) {
            PendingForward proposal = queuedProposals.peek();
            if (proposal == null || bytes > 0 && bytes + proposal.command.length > MESSAGE_BYTES_MAX) {
                return;
            }
            queuedProposals.poll();
            if (proposal.deadline.isExpiredOrCancelled(clock)) {
                finish(proposal, new ProposalOutcome.Refused("nobody waits for it any more"));
            }
            if (!proposal.answer.isDone()) {
                bytes += proposal.command.length;
                sentProposals.put(proposal.ticket, proposal);
                request.addProposals(ForwardedProposal.newBuilder()
                        .setTicket(proposal.ticket)
                        .setCommand(WireMessages.wrap(proposal.command))
                        .setTimeoutMillis(
                                Math.max(1, proposal.deadline.remaining(clock).toMillis())));
            }
        }
    }

    private void onStreamBroken(ForwardStream brokenStream) {
        if (stream.filter(current -> current == brokenStream).isPresent()) {
            stream = Optional.empty();
            reopenAtNanos = System.nanoTime() + backoff.nextDelay().toNanos();
            failAll("the link to " + peer + " broke");
        }
    }

    /**
     * Fails all proposals. Sent proposals get an unknown outcome. Queued proposals are refused, because they can't have
     * been appended.
     */
    private void failAll(String reason) {
        sentProposals.values().removeIf(forwarded -> finish(forwarded, new ProposalOutcome.Unknown(reason)));
        refuseQueued(reason);
    }

    private void refuseQueued(String reason) {
        for (PendingForward proposal = queuedProposals.poll(); proposal != null; proposal = queuedProposals.poll()) {
            finish(proposal, new ProposalOutcome.Refused(reason));
        }
    }

    /** Completes a proposal unless it is already complete. Always returns true, for use in {@code removeIf}. */
    private boolean finish(PendingForward forwarded, ProposalOutcome result) {
        if (forwarded.answer.complete(result)) {
            waitingCount.decrementAndGet();
            waitingBytes.addAndGet(-forwarded.command.length);
        }
        return true;
    }

    private final class ForwardStream implements ClientResponseObserver<ForwardRequest, ForwardResponse> {

        private ClientCallStreamObserver<ForwardRequest> call;

        @Override
        public void beforeStart(ClientCallStreamObserver<ForwardRequest> requestStream) {
            call = requestStream;
            call.setOnReadyHandler(ForwardLink.this::scheduleFlush);
        }

        void cancel(String reason) {
            call.cancel(reason, null);
        }

        @Override
        public void onNext(ForwardResponse response) {
            backoff.reset();
            channel.resetBackoff();
            try {
                for (ForwardedAnswer answer : response.getAnswersList()) {
                    Optional.ofNullable(sentProposals.remove(answer.getTicket()))
                            .ifPresent(forwarded -> finish(forwarded, WireMessages.decodeAnswer(answer)));
                }
                if (response.hasRead()) {
                    receiver.accept(peer, WireMessages.convertReadResponse(response.getRead()));
                }
            } catch (IllegalArgumentException e) {
                cancel("an answer that can't be: " + e.getMessage());
            }
        }

        @Override
        public void onError(Throwable reason) {
            loop.execute(() -> onStreamBroken(this));
        }

        @Override
        public void onCompleted() {
            call.onCompleted();
            loop.execute(() -> onStreamBroken(this));
        }
    }
}
