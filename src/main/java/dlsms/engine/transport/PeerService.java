package dlsms.engine.transport;

import com.google.protobuf.ByteString;
import dlsms.engine.node.Node;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.wire.raft.AppendEntriesRequest;
import dlsms.wire.raft.AppendEntriesResponse;
import dlsms.wire.raft.CountAttemptRequest;
import dlsms.wire.raft.CountAttemptResponse;
import dlsms.wire.raft.DiagnoseRequest;
import dlsms.wire.raft.DiagnoseResponse;
import dlsms.wire.raft.ForwardRequest;
import dlsms.wire.raft.ForwardResponse;
import dlsms.wire.raft.HelloRequest;
import dlsms.wire.raft.HelloResponse;
import dlsms.wire.raft.RaftServiceGrpc;
import dlsms.wire.raft.ReadClockRequest;
import dlsms.wire.raft.ReadClockResponse;
import dlsms.wire.raft.ReadHealthRequest;
import dlsms.wire.raft.ReadHealthResponse;
import dlsms.wire.raft.SnapshotRequest;
import dlsms.wire.raft.SnapshotResponse;
import dlsms.wire.raft.StateReport;
import dlsms.wire.raft.TimeoutNowRequest;
import dlsms.wire.raft.TimeoutNowResponse;
import dlsms.wire.raft.VoteRequest;
import dlsms.wire.raft.VoteResponse;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gRPC service on the peer port. Each call only puts a message into the node's inbox. The sender of a message is
 * the caller that {@link PeerIdentity} identified, regardless of the message's fields.
 */
public final class PeerService extends RaftServiceGrpc.RaftServiceImplBase {

    private static final Logger LOG = LoggerFactory.getLogger(PeerService.class);

    private final TransportSettings settings;
    private final PeerLinks links;
    private final Node node;
    private final IoLoop io;
    private final Supplier<CompletableFuture<byte[]>> diagnosis;
    private final Supplier<byte[]> health;

    /** Creates the service of a node without daily health checks. */
    public PeerService(
            TransportSettings settings,
            PeerLinks links,
            Node node,
            IoLoop io,
            Supplier<CompletableFuture<byte[]>> diagnosis) {
        this(settings, links, node, io, diagnosis, () -> new byte[0]);
    }

    /** @param diagnosis starts this node's health checks, without blocking */
    public PeerService(
            TransportSettings settings,
            PeerLinks links,
            Node node,
            IoLoop io,
            Supplier<CompletableFuture<byte[]>> diagnosis,
            Supplier<byte[]> health) {
        this.health = health;
        this.settings = settings;
        this.links = links;
        this.node = node;
        this.io = io;
        this.diagnosis = diagnosis;
    }

    /**
     * Combines this class's node-only methods with SubmitOperation from {@code operations}. SubmitOperation keeps its
     * own interceptors, and its caller needn't be a node.
     *
     * @param operations a RaftService definition; only its SubmitOperation method is used
     */
    public ServerServiceDefinition combinedWith(ServerServiceDefinition operations) {
        String submit = RaftServiceGrpc.getSubmitOperationMethod().getFullMethodName();
        ServerServiceDefinition own =
                ServerInterceptors.intercept(this, new PeerIdentity(settings, links.memberAddresses()));
        var all = ServerServiceDefinition.builder(RaftServiceGrpc.getServiceDescriptor());
        for (ServerMethodDefinition<?, ?> method : own.getMethods()) {
            if (!method.getMethodDescriptor().getFullMethodName().equals(submit)) {
                all.addMethod(method);
            }
        }
        all.addMethod(operations.getMethod(submit));
        return all.build();
    }

    @Override
    public void requestVote(VoteRequest request, StreamObserver<VoteResponse> response) {
        NodeId from = PeerIdentity.caller();
        try {
            Message.RequestVote message = WireMessages.voteRequest(request);
            var vote = new InboundCalls.PendingVote(from, request.getTerm(), request.getPreVote(), response);
            ((ServerCallStreamObserver<VoteResponse>) response)
                    .setOnCancelHandler(() -> links.inbound().unregister(vote));
            links.inbound().register(vote);
            links.receive(from, message);
        } catch (IllegalArgumentException e) {
            response.onError(invalidArgument(e));
        }
    }

    @Override
    public StreamObserver<AppendEntriesRequest> appendEntries(StreamObserver<AppendEntriesResponse> response) {
        return new AppendSession(PeerIdentity.caller(), (ServerCallStreamObserver<AppendEntriesResponse>) response);
    }

    @Override
    public void timeoutNow(TimeoutNowRequest request, StreamObserver<TimeoutNowResponse> response) {
        try {
            links.receive(
                    PeerIdentity.caller(), new Message.TimeoutNow(WireMessages.requireValidTerm(request.getTerm())));
            response.onNext(TimeoutNowResponse.getDefaultInstance());
            response.onCompleted();
        } catch (IllegalArgumentException e) {
            response.onError(invalidArgument(e));
        }
    }

    @Override
    public StreamObserver<ForwardRequest> forward(StreamObserver<ForwardResponse> response) {
        NodeId from = PeerIdentity.caller();
        var call = (ServerCallStreamObserver<ForwardResponse>) response;
        var session = new ForwardSession(from, node, settings.limits(), call, io.loop());
        call.setOnCancelHandler(() -> links.inbound().unregister(from, session));
        call.setOnCloseHandler(() -> links.inbound().unregister(from, session));
        links.inbound().register(from, session);
        return session;
    }

    @Override
    public StreamObserver<SnapshotRequest> installSnapshot(StreamObserver<SnapshotResponse> response) {
        NodeId from = PeerIdentity.caller();
        var call = (ServerCallStreamObserver<SnapshotResponse>) response;
        return links.inboundSnapshots()
                .map(inbound -> inbound.open(from, call))
                .orElseGet(() -> super.installSnapshot(response));
    }

    @Override
    public void report(StateReport request, StreamObserver<StateReport> response) {
        links.stateReports().received(PeerIdentity.caller(), WireMessages.report(request));
        response.onNext(WireMessages.report(node.stateReport()));
        response.onCompleted();
    }

    @Override
    public void hello(HelloRequest request, StreamObserver<HelloResponse> response) {
        try {
            Hello caller = Hello.of(request);
            LOG.info("event=hello node={} peer={} disk={}", settings.self(), caller.id(), caller.disk());
            var known = node.status().membership();
            var noPeers = new TreeMap<NodeId, String>();
            response.onNext(new Hello(
                            settings.self(),
                            0,
                            noPeers,
                            known,
                            settings.clusterId().get())
                    .toResponse().toBuilder()
                            .setLevel(node.stateReport().level())
                            .build());
            response.onCompleted();
        } catch (IllegalArgumentException e) {
            response.onError(invalidArgument(e));
        }
    }

    @Override
    public void readClock(ReadClockRequest request, StreamObserver<ReadClockResponse> response) {
        response.onNext(WireMessages.clock(node.clockReport()));
        response.onCompleted();
    }

    @Override
    public void countAttempt(CountAttemptRequest request, StreamObserver<CountAttemptResponse> response) {
        response.onNext(links.attempts().count(request));
        response.onCompleted();
    }

    @Override
    public void diagnose(DiagnoseRequest request, StreamObserver<DiagnoseResponse> response) {
        diagnosis.get().thenAccept(encoded -> {
            response.onNext(DiagnoseResponse.newBuilder()
                    .setDiagnosis(ByteString.copyFrom(encoded))
                    .build());
            response.onCompleted();
        });
    }

    @Override
    public void readHealth(ReadHealthRequest request, StreamObserver<ReadHealthResponse> response) {
        response.onNext(ReadHealthResponse.newBuilder()
                .setRecord(ByteString.copyFrom(health.get()))
                .build());
        response.onCompleted();
    }

    private static Throwable invalidArgument(IllegalArgumentException cause) {
        return Status.INVALID_ARGUMENT.withDescription(cause.getMessage()).asRuntimeException();
    }

    /** A leader's stream of entries. */
    private final class AppendSession implements StreamObserver<AppendEntriesRequest> {

        private final NodeId from;
        private final StreamSender<AppendEntriesResponse> answers;
        private final AtomicBoolean closing = PeerServer.closing();

        AppendSession(NodeId from, ServerCallStreamObserver<AppendEntriesResponse> call) {
            this.from = from;
            this.answers = new StreamSender<>(call, settings.limits());
            call.setOnCancelHandler(this::onCancelled);
            links.inbound().register(from, answers);
        }

        @Override
        public void onNext(AppendEntriesRequest request) {
            try {
                links.receive(from, WireMessages.appendRequest(request));
            } catch (IllegalArgumentException e) {
                answers.fail(invalidArgument(e));
                unregister();
            }
        }

        @Override
        public void onError(Throwable cause) {
            unregister();
        }

        @Override
        public void onCompleted() {
            answers.complete();
            unregister();
        }

        /**
         * Handles a cancelled stream. A live peer completes its stream rather than cancelling it, so the peer may be
         * dead.
         */
        private void onCancelled() {
            boolean newest = unregister();
            if (newest && !closing.get()) {
                links.onConnectionBroken(from);
            }
        }

        private boolean unregister() {
            answers.discard();
            return links.inbound().unregister(from, answers);
        }
    }
}
