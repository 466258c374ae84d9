package dlsms.service.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.net.gate.Limit;
import dlsms.tier.Tier;
import dlsms.wire.library.AuthServiceGrpc;
import dlsms.wire.library.GetBranchesRequest;
import dlsms.wire.library.LoginRequest;
import dlsms.wire.library.OperationRequest;
import dlsms.wire.library.OperationServiceGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that one address cannot exhaust the public port, and that the node reports when several addresses do. */
@Tier.Release
class FullPortTest {

    @TempDir
    private Path folder;

    private final Queue<Status> ends = new ConcurrentLinkedQueue<>();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private GrpcTestNode loopback;

    @BeforeEach
    void start() {
        loopback = GrpcTestNode.withSampleData(folder);
    }

    @AfterEach
    void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        loopback.close();
    }

    private ManagedChannel connectFrom(String address) {
        var channel = loopback.connectFrom(address).build();
        channels.add(channel);
        return channel;
    }

    /** Opens calls from the given address that never complete. */
    private void hold(String address, int calls) {
        for (int done = 0; done < calls; done += GrpcLimits.CALLS_PER_CONNECTION_MAX) {
            Caller caller = loopback.staff().with("grpc-timeout", "60S").withChannel(connectFrom(address));
            for (int i = 0; i < Math.min(calls - done, GrpcLimits.CALLS_PER_CONNECTION_MAX); i++) {
                begin(caller, OperationServiceGrpc.getSubmitOperationMethod(), OperationRequest.getDefaultInstance());
            }
        }
    }

    // Starts a unary call as a stream, so that the client can send the request and leave the call open.
    private <Q, A> void begin(Caller caller, MethodDescriptor<Q, A> unary, Q request) {
        var method = unary.toBuilder()
                .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                .build();
        ClientCall<Q, A> call = caller.channel().newCall(method, CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        ends.add(status);
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(request);
    }

    private int branches() {
        return loopback.staff()
                .seats()
                .getBranches(GetBranchesRequest.getDefaultInstance())
                .getBranchesCount();
    }

    @Test
    void healthReportsNotServingWhileThePortIsFull() {
        var told = new ConcurrentLinkedQueue<ServingStatus>();
        HealthGrpc.newStub(loopback.anonymous().channel())
                .watch(HealthCheckRequest.getDefaultInstance(), new Statuses(told));
        await().until(() -> told.contains(ServingStatus.SERVING));

        hold("127.0.0.2", Limit.CALLS_PER_ADDRESS.max() + 100);
        await().until(() -> ends.size() == 100);
        assertThat(ends).allSatisfy(status -> {
            assertThat(status.getCode()).isEqualTo(Code.RESOURCE_EXHAUSTED);
            assertThat(status.getDescription()).contains("callsPerAddressMax");
        });
        assertThat(branches()).as("others are served").isEqualTo(3);
        assertThat(loopback.api.acceptsCalls()).isTrue();

        hold("127.0.0.3", Limit.CALLS.max() - Limit.CALLS_PER_ADDRESS.max());
        await().until(() -> !loopback.api.acceptsCalls());
        await().until(() -> told.contains(ServingStatus.NOT_SERVING));

        told.clear();
        channels.forEach(ManagedChannel::shutdownNow);
        await().until(() -> told.contains(ServingStatus.SERVING));
        assertThat(loopback.api.acceptsCalls()).isTrue();
        assertThat(branches()).isEqualTo(3);
    }

    @Test
    void unfinishedRequestsAreAbortedBeforeTheyExhaustMemory() {
        var stranger = loopback.anonymous().with("grpc-timeout", "60S").withChannel(connectFrom("127.0.0.2"));
        var large = LoginRequest.newBuilder().setStudentId("x".repeat(7 << 20)).build();
        for (int i = 0; i < 12; i++) {
            begin(stranger, AuthServiceGrpc.getLoginMethod(), large);
        }
        await().atMost(Duration.ofSeconds(60)).until(() -> ends.size() >= 8);
        assertThat(ends).allSatisfy(status -> assertThat(status.getCode()).isEqualTo(Code.RESOURCE_EXHAUSTED));
        assertThat(loopback.api.gate().permits().refusals(Limit.BYTES_PER_ADDRESS))
                .isPositive();
        assertThat(loopback.api.bytesHeld()).isLessThan(Limit.BYTES_PER_ADDRESS.max() + (8 << 20));
        assertThat(branches()).as("others are served").isEqualTo(3);
    }

    private record Statuses(Queue<ServingStatus> told) implements StreamObserver<HealthCheckResponse> {

        @Override
        public void onNext(HealthCheckResponse answer) {
            told.add(answer.getStatus());
        }

        @Override
        public void onError(Throwable error) {}

        @Override
        public void onCompleted() {}
    }
}
