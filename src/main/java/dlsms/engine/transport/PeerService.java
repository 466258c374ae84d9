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
    private final Supplier<CompletableFuture<byte[]>> diagnosisRunner;
    private final Supplier<byte[]> healthRecord;

    /** Creates the service of a node without daily health checks. */
    public PeerService(
            TransportSettings settings,
            PeerLinks links,
            Node node,
            IoLoop io,
            Supplier<CompletableFuture<byte[]>> diagnosisRunner) {
        this(settings, links, node, io, diagnosisRunner, () -> new byte[0]);
    }

    /** @param diagnosisRunner starts this node's health checks, without blocking */
    public PeerService(
            TransportSettings settings,
            PeerLinks links,
            Node node,
            IoLoop io,
            Supplier<CompletableFuture<byte[]>> diagnosisRunner,
            Supplier<byte[]> healthRecord) {
        this.healthRecord = healthRecord;
        this.settings = settings;
        this.links = links;
        this.node = node;
        this.io = io;
        this.diagnosisRunner = diagnosisRunner;
    }

    /**
     * Returns a service that consists of this class's methods, which only nodes may call, and the SubmitOperation
     * method of {@code operations}. SubmitOperation keeps its own interceptors, and its caller needn't be a node.
     *
     * @param operations a RaftService definition; only its SubmitOperation method is used
     */
    public ServerServiceDefinition combinedWith(ServerServiceDefinition operations) {
        String submitMethodName = RaftServiceGrpc.getSubmitOperationMethod().getFullMethodName();
        ServerServiceDefinition peerService =
                ServerInterceptors.intercept(this, new PeerIdentity(settings, links.memberAddresses()));
        var builder = ServerServiceDefinition.builder(RaftServiceGrpc.getServiceDescriptor());
        for (ServerMethodDefinition<?, ?> method : peerService.getMethods()) {
            if (!method.getMethodDescriptor().getFullMethodName().equals(submitMethodName)) {
                builder.addMethod(method);
            }
        }
        builder.addMethod(operations.getMethod(submitMethodName));
        return builder.build();
    }

    @Override
    public void requestVote(VoteRequest request, StreamObserver<VoteResponse> response) {
        NodeId from = PeerIdentity.caller();
        try {
            Message.RequestVote message = WireMessages.convertVoteRequest(request);
            var vote = new InboundCalls.PendingVote(from, request.getTerm(), request.getPreVote(), response);
            ((ServerCallStreamObserver<VoteResponse>) response)
                    .setOnCancelHandler(() -> links.inboundCalls().unregister(vote));
            links.inboundCalls().register(vote);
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
        call.setOnCancelHandler(() -> links.inboundCalls().unregister(from, session));
        call.setOnCloseHandler(() -> links.inboundCalls().unregister(from, session));
        links.inboundCalls().register(from, session);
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
        links.stateReports().onPolled(PeerIdentity.caller(), WireMessages.convertReport(request));
        response.onNext(WireMessages.convertReport(node.stateReport()));
        response.onCompleted();
    }

    @Override
    public void hello(HelloRequest request, StreamObserver<HelloResponse> response) {
        try {
            Hello caller = Hello.of(request);
            LOG.info("event=hello node={} peer={} disk={}", settings.self(), caller.id(), caller.disk());
            var membership = node.status().membership();
            var noPeers = new TreeMap<NodeId, String>();
            response.onNext(new Hello(
                            settings.self(),
                            0,
                            noPeers,
                            membership,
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
        response.onNext(WireMessages.convertClockReport(node.clockReport()));
        response.onCompleted();
    }

    @Override
    public void countAttempt(CountAttemptRequest request, StreamObserver<CountAttemptResponse> response) {
        response.onNext(links.attemptCounter().count(request));
        response.onCompleted();
    }

    @Override
    public void diagnose(DiagnoseRequest request, StreamObserver<DiagnoseResponse> response) {
        diagnosisRunner.get().thenAccept(encoded -> {
            response.onNext(DiagnoseResponse.newBuilder()
                    .setDiagnosis(ByteString.copyFrom(encoded))
                    .build());
            response.onCompleted();
        });
    }

    @Override
    public void readHealth(ReadHealthRequest request, StreamObserver<ReadHealthResponse> response) {
        response.onNext(ReadHealthResponse.newBuilder()
                .setRecord(ByteString.copyFrom(healthRecord.get()))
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
        private final AtomicBoolean isClosing = PeerServer.closingFlag();

        AppendSession(NodeId from, ServerCallStreamObserver<AppendEntriesResponse> call) {
            this.from = from;
            this.answers = new StreamSender<>(call, settings.limits());
            call.setOnCancelHandler(this::onCancelled);
            links.inboundCalls().register(from, answers);
        }

        @Override
        public void onNext(AppendEntriesRequest request) {
            try {
                links.receive(from, WireMessages.decodeAppendRequest(request));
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
         * Handles a cancelled stream. A running peer always ends its stream normally, so a cancellation suggests that
         * the peer has died.
         */
        private void onCancelled() {
            boolean wasNewestStream = unregister();
            if (wasNewestStream && !isClosing.get()) {
                links.onConnectionBroken(from);
            }
        }

        private boolean unregister() {
            answers.discard();
            return links.inboundCalls().unregister(from, answers);
        }
    }
}
