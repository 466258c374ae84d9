package dlsms.engine.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dlsms.engine.port.AppliedProposal;
import dlsms.engine.raft.NodeId;
import dlsms.process.FreePorts;
import dlsms.wire.raft.AppendEntriesRequest;
import dlsms.wire.raft.AppendEntriesResponse;
import dlsms.wire.raft.ForwardRequest;
import dlsms.wire.raft.ForwardResponse;
import dlsms.wire.raft.HelloRequest;
import dlsms.wire.raft.OperationRequest;
import dlsms.wire.raft.RaftServiceGrpc;
import dlsms.wire.raft.ReadIndexRequest;
import dlsms.wire.raft.SnapshotRequest;
import dlsms.wire.raft.TimeoutNowRequest;
import dlsms.wire.raft.VoteRequest;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests access control and input validation on the peer port. The test acts as n2 against a real node n1. */
class PeerPortTest {

    private static final VoteRequest VOTE =
            VoteRequest.newBuilder().setTerm(1).setPreVote(true).build();

    private final SortedMap<NodeId, InetSocketAddress> members = new TreeMap<>();
    private final LoopbackNode n1;
    private final ManagedChannel channel;

    PeerPortTest() {
        members.put(new NodeId("n1"), FreePorts.address());
        members.put(new NodeId("n2"), FreePorts.address());
        members.put(new NodeId("n3"), FreePorts.address());
        InetSocketAddress address = members.firstEntry().getValue();
        n1 = new LoopbackNode(members.firstKey(), address, members);
        n1.clusterId = Optional.of("c1");
        n1.start();
        channel = NettyChannelBuilder.forAddress(address).usePlaintext().build();
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        n1.close();
    }

    @Test
    void memberOfTheSameClusterIsServed() {
        assertThat(stub("n2", "n1", "c1").requestVote(VOTE).getPreVote()).isTrue();
    }

    @Test
    void memberWithoutAClusterIdIsServed() {
        var request = VOTE.toBuilder().setTerm(2).build();
        assertThat(stub(headers("n2", "n1")).requestVote(request).getPreVote()).isTrue();
    }

    @Test
    void memberOfAnotherClusterIsRefused() {
        refused(Status.Code.FAILED_PRECONDITION, () -> stub("n2", "n1", "c2").requestVote(VOTE));
    }

    /** Otherwise a node configured under two names would vote twice. */
    @Test
    void callAddressedToAnotherNodeIsRefused() {
        refused(Status.Code.FAILED_PRECONDITION, () -> stub("n2", "n3", "c1").requestVote(VOTE));
    }

    @Test
    void unidentifiedCallerIsRefused() {
        refused(Status.Code.PERMISSION_DENIED, () -> stub(headers("n7", "n1")).requestVote(VOTE));
        refused(Status.Code.PERMISSION_DENIED, () -> stub("n1", "n1", "c1").requestVote(VOTE));
        refused(
                Status.Code.PERMISSION_DENIED,
                () -> stub("not a name", "n1", "c1").requestVote(VOTE));
        refused(Status.Code.PERMISSION_DENIED, () -> stub(new Metadata()).requestVote(VOTE));
        refused(
                Status.Code.PERMISSION_DENIED,
                () -> stub(new Metadata())
                        .timeoutNow(TimeoutNowRequest.newBuilder().setTerm(1).build()));
    }

    /** A leader that is not yet in this node's membership must be able to reach it. Raft validates its messages. */
    @Test
    void nonMemberCanSendRaftMessagesButNotForwardProposals() {
        var heard = TimeoutNowRequest.newBuilder().setTerm(1).build();
        assertThat(stub("n7", "n1", "c1").timeoutNow(heard)).isNotNull();
        var answers = new Ending<AppendEntriesResponse>();
        asyncStub("n7")
                .appendEntries(answers)
                .onNext(AppendEntriesRequest.newBuilder().setTerm(1).build());
        assertThat(answers.code.isDone()).isFalse();
        var request = ForwardRequest.getDefaultInstance();
        assertThat(ends(asyncStub("n7")::forward, request)).isEqualTo(Status.Code.PERMISSION_DENIED);
        n1.clusterId = Optional.empty();
        assertThat(stub(headers("n7", "n1")).timeoutNow(heard)).isNotNull();
    }

    /** A node that starts with an empty folder learns the membership from any member. */
    @Test
    void helloResponseListsTheMembers() {
        var hello = HelloRequest.newBuilder().setNodeId("n7").setDisk(7).build();
        Hello answer = Hello.of(stub(headers("n7", "n1")).hello(hello));

        assertThat(answer.id()).isEqualTo(new NodeId("n1"));
        assertThat(answer.clusterId()).contains("c1");
        assertThat(answer.membership().membership().voters()).isEqualTo(members.keySet());
        refused(Status.Code.INVALID_ARGUMENT, () -> stub(headers("n7", "n1")).hello(HelloRequest.getDefaultInstance()));
    }

    /** SubmitOperation is open to operators, so the peer service does not check its caller. */
    @Test
    void submitOperationGoesToItsOwnHandler() {
        refused(
                Status.Code.UNIMPLEMENTED,
                () -> stub(new Metadata()).submitOperation(OperationRequest.getDefaultInstance()));
    }

    @Test
    void malformedRequestsAreRefusedWithoutStoppingTheNode() {
        refused(
                Status.Code.INVALID_ARGUMENT,
                () -> stub("n2", "n1", "c1")
                        .requestVote(VoteRequest.newBuilder().setTerm(-1).build()));
        refused(
                Status.Code.INVALID_ARGUMENT,
                () -> stub("n2", "n1", "c1").timeoutNow(TimeoutNowRequest.getDefaultInstance()));
        var badAppend =
                AppendEntriesRequest.newBuilder().setTerm(3).setPrevLogIndex(-4).build();
        assertThat(ends(asyncStub()::appendEntries, badAppend)).isEqualTo(Status.Code.INVALID_ARGUMENT);
        var badRead = ForwardRequest.newBuilder()
                .setRead(ReadIndexRequest.newBuilder().setTerm(-1))
                .build();
        assertThat(ends(asyncStub()::forward, badRead)).isEqualTo(Status.Code.INVALID_ARGUMENT);

        assertThat(n1.node.stopped()).isNotDone();
        assertThat(stub("n2", "n1", "c1").requestVote(VOTE).getPreVote()).isTrue();
    }

    @Test
    void damagedOrMalformedSnapshotEndsOnlyItsStream() {
        SnapshotRequest good = WireSnapshots.encodeChunk(0, FakeSnapshots.chunk(0));
        var damaged = good.toBuilder();
        damaged.getChunkBuilder().setChecksum(good.getChunk().getChecksum() + 1);
        SnapshotRequest begin = WireSnapshots.convertHeader(FakeSnapshots.meta(1));
        var impossible = begin.toBuilder();
        impossible.getBeginBuilder().setLastTerm(0);

        assertThat(ends(asyncStub()::installSnapshot, begin, damaged.build())).isEqualTo(Status.Code.DATA_LOSS);
        assertThat(n1.snapshots.staging.received).isEmpty();
        assertThat(ends(asyncStub()::installSnapshot, good)).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(ends(asyncStub()::installSnapshot, impossible.build())).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(ends(asyncStub()::installSnapshot, SnapshotRequest.getDefaultInstance()))
                .isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(ends(asyncStub()::installSnapshot, begin, WireSnapshots.encodeEnd(5)))
                .isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(n1.snapshotsReceived).isEmpty();
        assertThat(n1.node.stopped()).isNotDone();
    }

    @Test
    void oversizedMessageEndsOnlyItsStream() {
        var huge = AppendEntriesRequest.newBuilder()
                .setTerm(1)
                .addEntries(dlsms.wire.raft.LogEntry.newBuilder().setCommand(WireMessages.wrap(new byte[20 << 20])))
                .build();
        assertThat(ends(asyncStub()::appendEntries, huge)).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(n1.node.stopped()).isNotDone();
    }

    @Test
    void newStreamFromAPeerReplacesTheOldOne() {
        var append = AppendEntriesRequest.newBuilder().setTerm(1).setLeaderId("n3");
        var older = new Ending<AppendEntriesResponse>();
        asyncStub().appendEntries(older).onNext(append.build());
        older.first.orTimeout(20, TimeUnit.SECONDS).join(); // otherwise the streams may arrive in either order
        var newer = new Ending<AppendEntriesResponse>();
        StreamObserver<AppendEntriesRequest> stream = asyncStub().appendEntries(newer);
        stream.onNext(append.build());

        assertThat(newer.first.orTimeout(20, TimeUnit.SECONDS).join().getSuccess())
                .isTrue();
        assertThat(older.code.orTimeout(20, TimeUnit.SECONDS).join()).isEqualTo(Status.Code.ABORTED);
        // The node publishes its leader after it has answered, and forgets the leader again without heartbeats.
        await().untilAsserted(() -> {
            stream.onNext(append.build());
            assertThat(n1.node.leader()).as("the caller, not leader_id").contains("n2");
        });
    }

    @Test
    void forwardedProposalIsRefusedByANonLeader() {
        var answers = new Ending<ForwardResponse>();
        StreamObserver<ForwardRequest> stream = asyncStub().forward(answers);
        stream.onNext(ForwardRequest.newBuilder()
                .addProposals(dlsms.wire.raft.ForwardedProposal.newBuilder()
                        .setTicket(5)
                        .setTimeoutMillis(9_000))
                .build());
        var answer = answers.first.orTimeout(20, TimeUnit.SECONDS).join().getAnswers(0);

        assertThat(answer.getTicket()).isEqualTo(5);
        assertThat(WireMessages.decodeAnswer(answer)).isNotInstanceOf(AppliedProposal.class);
    }

    @Test
    void peerThatNeverReadsAnswersDoesNotBlockTheNode() {
        var proposals = ForwardRequest.newBuilder();
        for (int i = 0; i < 256; i++) {
            proposals.addProposals(
                    dlsms.wire.raft.ForwardedProposal.newBuilder().setTicket(i));
        }
        var deaf = new Deaf();
        asyncStub().forward(deaf);
        for (int i = 0; i < 500 && !deaf.ended; i++) {
            deaf.call.onNext(proposals.build());
        }
        assertThat(stub("n2", "n1", "c1").requestVote(VOTE).getPreVote()).isTrue();
        assertThat(n1.node.counters().proposalsWaiting()).isZero();

        // If the node has ended the stream, closing the channel doesn't release the buffers of the unread responses.
        deaf.call.cancel("the test is over", null);
        await().until(() -> deaf.ended);
    }

    @SafeVarargs
    private static <A, B> Status.Code ends(Function<StreamObserver<B>, StreamObserver<A>> open, A... messages) {
        var ending = new Ending<B>();
        StreamObserver<A> stream = open.apply(ending);
        for (A message : messages) {
            stream.onNext(message);
        }
        return ending.code.orTimeout(20, TimeUnit.SECONDS).join();
    }

    private static void refused(Status.Code code, Runnable call) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        refusal -> assertThat(refusal.getStatus().getCode()).isEqualTo(code));
    }

    private RaftServiceGrpc.RaftServiceBlockingStub stub(String from, String to, String cluster) {
        Metadata headers = headers(from, to);
        headers.put(PeerIdentity.CLUSTER_ID, cluster);
        return stub(headers);
    }

    private RaftServiceGrpc.RaftServiceBlockingStub stub(Metadata headers) {
        return RaftServiceGrpc.newBlockingStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .withDeadlineAfter(20, TimeUnit.SECONDS);
    }

    private RaftServiceGrpc.RaftServiceStub asyncStub() {
        return asyncStub("n2");
    }

    private RaftServiceGrpc.RaftServiceStub asyncStub(String from) {
        Metadata headers = headers(from, "n1");
        headers.put(PeerIdentity.CLUSTER_ID, "c1");
        return RaftServiceGrpc.newStub(channel).withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static Metadata headers(String from, String to) {
        var headers = new Metadata();
        headers.put(PeerIdentity.NODE_ID, from);
        headers.put(PeerIdentity.TARGET_ID, to);
        return headers;
    }

    /** A client that never reads a response. */
    private static final class Deaf implements ClientResponseObserver<ForwardRequest, ForwardResponse> {

        private ClientCallStreamObserver<ForwardRequest> call;
        private volatile boolean ended;

        @Override
        public void beforeStart(ClientCallStreamObserver<ForwardRequest> started) {
            call = started;
            call.disableAutoRequestWithInitial(0);
        }

        @Override
        public void onNext(ForwardResponse response) {}

        @Override
        public void onError(Throwable why) {
            ended = true;
        }

        @Override
        public void onCompleted() {
            ended = true;
        }
    }

    /** Records the first response of a stream and its final status. */
    private static final class Ending<T> implements StreamObserver<T> {

        private final CompletableFuture<T> first = new CompletableFuture<>();
        private final CompletableFuture<Status.Code> code = new CompletableFuture<>();

        @Override
        public void onNext(T message) {
            first.complete(message);
        }

        @Override
        public void onError(Throwable why) {
            code.complete(Status.fromThrowable(why).getCode());
        }

        @Override
        public void onCompleted() {
            code.complete(Status.Code.OK);
        }
    }
}
