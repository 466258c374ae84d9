package dlsms.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.protobuf.Any;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import dlsms.wire.library.ChangeMemberRequest;
import dlsms.wire.library.ChangeMemberResponse;
import dlsms.wire.library.OperationRequest;
import dlsms.wire.library.OperationResponse;
import dlsms.wire.library.OperationServiceGrpc;
import dlsms.wire.library.OperatorServiceGrpc;
import dlsms.wire.library.SetRetentionRequest;
import dlsms.wire.library.SetRetentionResponse;
import io.grpc.Server;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that the client reports a lost majority immediately, without waiting for its one-hour timeout. */
@Timeout(60)
class LostMajorityDetectorTest {

    private static final String SENTENCE = "2 of 5 nodes answer, 3 are needed";
    private static final Map<String, String> DETAILS = Map.of("answering", "2", "needed", "3", "voters", "5");

    /** An address on which nothing listens. */
    private static final NodeAddress DOWN = new NodeAddress("127.0.0.1", 1);

    private final List<Server> servers = new ArrayList<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();

    @AfterEach
    void stopAll() {
        servers.forEach(Server::shutdownNow);
    }

    @Test
    void clientFailsImmediatelyIfNoNodeHasAMajority() {
        NodeAddress one = node("a", error("NO_MAJORITY", "Not done: "));
        NodeAddress other = node("b", error("NO_MAJORITY", "Not done: "));

        try (var client = client(one, DOWN, other, DOWN)) {
            assertThatExceptionOfType(ClusterError.class)
                    .isThrownBy(() -> client.setRetentionDays(30))
                    .withMessage("Not done: " + SENTENCE)
                    .matches(ClusterError::lacksMajority)
                    .matches(error -> error.reason().equals("NO_MAJORITY"));
            assertThatExceptionOfType(ClusterError.class)
                    .isThrownBy(() -> client.changeMember(ChangeMemberRequest.getDefaultInstance()))
                    .withMessage("Not done: " + SENTENCE);
            assertThatExceptionOfType(ClusterError.class)
                    .isThrownBy(() -> client.submit("x"))
                    .withMessage("Not done: " + SENTENCE);
        }
        assertThat(asked).contains("a", "b");
    }

    @Test
    void clientTriesOtherNodesAfterAnIsolatedNode() {
        NodeAddress alone = node("alone", error("NO_MAJORITY", "Not done: "));
        NodeAddress well = node("well");

        try (var client = client(alone, DOWN, well)) {
            assertThat(client.setRetentionDays(30)).isEqualTo(30);
        }
        try (var client = client(alone, DOWN, well)) {
            assertThat(client.submit("x").getSuccess()).isTrue();
        }
        try (var client = client(alone, DOWN, well)) {
            client.changeMember(ChangeMemberRequest.getDefaultInstance());
        }
        assertThat(asked).containsExactly("alone", "well", "alone", "well", "alone", "well");
    }

    @Test
    void unknownOutcomeStaysUnknownAfterLaterRefusals() {
        NodeAddress first = node(
                "a", error("OUTCOME_UNKNOWN", "It may have been done or not: "), error("NO_MAJORITY", "Not done: "));

        try (var client = client(DOWN, first, node("b", error("NO_MAJORITY", "Not done: ")))) {
            assertThatExceptionOfType(ClusterError.class)
                    .isThrownBy(() -> client.setRetentionDays(30))
                    .withMessage("It may have been done or not: " + SENTENCE)
                    .matches(error -> error.reason().equals("OUTCOME_UNKNOWN"));
        }
    }

    private static LibraryClient client(NodeAddress... nodes) {
        return new LibraryClient(ClientSettings.of(List.of(nodes)).withTimeout(Duration.ofHours(1)));
    }

    private static StatusRuntimeException error(String reason, String what) {
        var info = ErrorInfo.newBuilder().setDomain("dlsms").setReason(reason).putAllMetadata(DETAILS);
        return StatusProto.toStatusRuntimeException(com.google.rpc.Status.newBuilder()
                .setCode(Code.UNAVAILABLE_VALUE)
                .setMessage(what + SENTENCE)
                .addDetails(Any.pack(info.build()))
                .build());
    }

    /**
     * Starts a fake node.
     *
     * @param errors the errors to return in order, repeating the last one; if there are none, every call succeeds
     */
    private NodeAddress node(String name, StatusRuntimeException... errors) {
        var node = new Node(name, new ArrayList<>(List.of(errors)));
        try {
            Server server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                    .addService(node)
                    .addService(node.probe())
                    .build()
                    .start();
            servers.add(server);
            return new NodeAddress("127.0.0.1", server.getPort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class Node extends OperatorServiceGrpc.OperatorServiceImplBase {

        private final String name;
        private final List<StatusRuntimeException> errors;

        Node(String name, List<StatusRuntimeException> errors) {
            this.name = name;
            this.errors = errors;
        }

        @Override
        public void setRetention(SetRetentionRequest request, StreamObserver<SetRetentionResponse> to) {
            answer(
                    to,
                    SetRetentionResponse.newBuilder().setDays(request.getDays()).build());
        }

        @Override
        public void changeMember(ChangeMemberRequest request, StreamObserver<ChangeMemberResponse> to) {
            answer(to, ChangeMemberResponse.getDefaultInstance());
        }

        private synchronized <A> void answer(StreamObserver<A> to, A answer) {
            asked.add(name);
            if (errors.isEmpty()) {
                to.onNext(answer);
                to.onCompleted();
            } else {
                to.onError(errors.size() > 1 ? errors.removeFirst() : errors.getFirst());
            }
        }

        /** Returns the probe service, which reports a failure in its response instead of as a gRPC error. */
        OperationServiceGrpc.OperationServiceImplBase probe() {
            return new OperationServiceGrpc.OperationServiceImplBase() {
                @Override
                public void submitOperation(OperationRequest request, StreamObserver<OperationResponse> to) {
                    asked.add(name);
                    var answer = OperationResponse.newBuilder().setSuccess(errors.isEmpty());
                    if (!errors.isEmpty()) {
                        answer.setReason("NO_MAJORITY").putAllDetails(DETAILS).setWhy("Not done: " + SENTENCE);
                    }
                    to.onNext(answer.build());
                    to.onCompleted();
                }
            };
        }
    }
}
