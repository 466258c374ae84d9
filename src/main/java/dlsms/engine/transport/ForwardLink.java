package dlsms.engine.transport;

import dlsms.engine.node.Clock;
import dlsms.engine.node.Deadline;
import dlsms.engine.node.ProposalOutcome;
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

    private final ConcurrentLinkedQueue<Forwarded> queued = new ConcurrentLinkedQueue<>();
    private final ConcurrentHashMap<Long, Forwarded> sent = new ConcurrentHashMap<>();
    private final AtomicReference<Optional<ReadIndexRequest>> read = new AtomicReference<>(Optional.empty());
    private final AtomicLong tickets = new AtomicLong();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final AtomicBoolean flushScheduled = new AtomicBoolean();
    private volatile boolean closed;

    // The fields below are confined to the I/O thread.
    private Optional<ForwardStream> stream = Optional.empty();
    private long reopenAtNanos = System.nanoTime();

    private record Forwarded(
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

    /** Implements {@link dlsms.engine.node.Peers#forward}. */
    CompletableFuture<ProposalOutcome> forward(byte[] command, Deadline deadline) {
        if (!channel.isReady()) {
            return CompletableFuture.completedFuture(new ProposalOutcome.Refused("no connection to " + peer));
        }
        if (waiting.get() >= limits.forwardsMax()) {
            return CompletableFuture.completedFuture(new ProposalOutcome.Busy("forwardsMax"));
        }
        if (waitingBytes.get() + command.length > limits.forwardsBytesMax()) {
            return CompletableFuture.completedFuture(new ProposalOutcome.Busy("forwardsBytesMax"));
        }
        var forwarded = new Forwarded(tickets.incrementAndGet(), command, deadline, new CompletableFuture<>());
        waiting.incrementAndGet();
        waitingBytes.addAndGet(command.length);
        queued.add(forwarded);
        if (closed) {
            finish(forwarded, new ProposalOutcome.Refused("the link to " + peer + " is closing"));
        }
        scheduleFlush();
        return forwarded.answer;
    }

    /** Sends a read request, replacing any earlier request that has not been sent yet. */
    void read(ReadIndexRequest request) {
        if (channel.isReady()) {
            read.set(Optional.of(request));
            scheduleFlush();
        }
    }

    /** Answers proposals whose deadline has passed. Must be called on the I/O thread. */
    void expire() {
        sent.values()
                .removeIf(forwarded -> forwarded.deadline.isExpired(clock)
                        && finish(
                                forwarded,
                                new ProposalOutcome.Unknown("no answer from " + peer + " before the deadline")));
        for (Forwarded forwarded : queued) {
            if (forwarded.deadline.isExpired(clock)) {
                finish(forwarded, new ProposalOutcome.Refused("not sent to " + peer + " before the deadline"));
            }
        }
        queued.removeIf(forwarded -> forwarded.answer.isDone());
    }

    /** Closes the link asynchronously, failing all waiting and future proposals. Thread-safe. */
    Future<?> close() {
        closed = true;
        return loop.submit(() -> {
            stream.ifPresent(open -> open.cancel("the link is closing"));
            failAll("the link to " + peer + " is closing");
        });
    }

    private void scheduleFlush() {
        if (flushScheduled.compareAndSet(false, true)) {
            loop.execute(this::flush);
        }
    }

    private void flush() {
        flushScheduled.set(false);
        if (stream.isEmpty() && (closed || System.nanoTime() - reopenAtNanos < 0)) {
            read.set(Optional.empty());
            refuseQueued("no stream to " + peer);
            return;
        }
        if (stream.isEmpty()) {
            var opened = new ForwardStream();
            stream = Optional.of(opened);
            RaftServiceGrpc.newStub(channel.channel()).forward(opened);
        }
        stream.ifPresent(this::sendQueued);
    }

    private void sendQueued(ForwardStream open) {
        while (open.call.isReady() && !(queued.isEmpty() && read.get().isEmpty())) {
            var request = ForwardRequest.newBuilder();
            read.getAndSet(Optional.empty()).ifPresent(request::setRead);
            takeQueued(request);
            open.call.onNext(request.build());
        }
    }

    private void takeQueued(ForwardRequest.Builder request) {
        int bytes = 0;
        while (request.getProposalsCount() < limits.forwardsPerMessageMax()) {
            Forwarded next = queued.peek();
            if (next == null || bytes > 0 && bytes + next.command.length > MESSAGE_BYTES_MAX) {
                return;
            }
            queued.poll();
            if (next.deadline.isExpiredOrCancelled(clock)) {
                finish(next, new ProposalOutcome.Refused("nobody waits for it any more"));
            }
            if (!next.answer.isDone()) {
                bytes += next.command.length;
                sent.put(next.ticket, next);
                request.addProposals(ForwardedProposal.newBuilder()
                        .setTicket(next.ticket)
                        .setCommand(WireMessages.wrap(next.command))
                        .setTimeoutMillis(
                                Math.max(1, next.deadline.remaining(clock).toMillis())));
            }
        }
    }

    private void onStreamBroken(ForwardStream broken) {
        if (stream.filter(current -> current == broken).isPresent()) {
            stream = Optional.empty();
            reopenAtNanos = System.nanoTime() + backoff.next().toNanos();
            failAll("the link to " + peer + " broke");
        }
    }

    /**
     * Fails all proposals. Sent proposals get an unknown outcome. Queued proposals are refused, because they can't have
     * been appended.
     */
    private void failAll(String why) {
        sent.values().removeIf(forwarded -> finish(forwarded, new ProposalOutcome.Unknown(why)));
        refuseQueued(why);
    }

    private void refuseQueued(String why) {
        for (Forwarded next = queued.poll(); next != null; next = queued.poll()) {
            finish(next, new ProposalOutcome.Refused(why));
        }
    }

    /** Completes a proposal unless it is already complete. Always returns true, for use in {@code removeIf}. */
    private boolean finish(Forwarded forwarded, ProposalOutcome result) {
        if (forwarded.answer.complete(result)) {
            waiting.decrementAndGet();
            waitingBytes.addAndGet(-forwarded.command.length);
        }
        return true;
    }

    private final class ForwardStream implements ClientResponseObserver<ForwardRequest, ForwardResponse> {

        private ClientCallStreamObserver<ForwardRequest> call;

        @Override
        public void beforeStart(ClientCallStreamObserver<ForwardRequest> started) {
            call = started;
            call.setOnReadyHandler(ForwardLink.this::scheduleFlush);
        }

        void cancel(String why) {
            call.cancel(why, null);
        }

        @Override
        public void onNext(ForwardResponse response) {
            backoff.reset();
            channel.resetBackoff();
            try {
                for (ForwardedAnswer answer : response.getAnswersList()) {
                    Optional.ofNullable(sent.remove(answer.getTicket()))
                            .ifPresent(forwarded -> finish(forwarded, WireMessages.answer(answer)));
                }
                if (response.hasRead()) {
                    receiver.accept(peer, WireMessages.readResponse(response.getRead()));
                }
            } catch (IllegalArgumentException e) {
                cancel("an answer that can't be: " + e.getMessage());
            }
        }

        @Override
        public void onError(Throwable why) {
            loop.execute(() -> onStreamBroken(this));
        }

        @Override
        public void onCompleted() {
            call.onCompleted();
            loop.execute(() -> onStreamBroken(this));
        }
    }
}
