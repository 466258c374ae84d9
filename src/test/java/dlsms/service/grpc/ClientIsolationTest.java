package dlsms.service.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.tier.Tier;
import dlsms.wire.library.GetBranchesRequest;
import dlsms.wire.library.GetBranchesResponse;
import dlsms.wire.library.GetSeatsRequest;
import dlsms.wire.library.GetSeatsResponse;
import dlsms.wire.library.OperationRequest;
import dlsms.wire.library.OperationResponse;
import dlsms.wire.library.OperationServiceGrpc;
import dlsms.wire.library.SeatServiceGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that many connections and misbehaving clients don't affect other clients. */
class ClientIsolationTest {

    private static final int CONNECTIONS = 1_000;

    @TempDir
    private Path folder;

    // Silenced, because Netty logs a stack trace for each of the thousand responses that it cannot write.
    private final Logger netty = Logger.getLogger("io.grpc.netty.NettyServerHandler");

    private GrpcTestNode loopback;

    @BeforeEach
    void start() {
        netty.setLevel(Level.OFF);
        loopback = GrpcTestNode.withSampleData(folder);
    }

    @AfterEach
    void stop() {
        loopback.close();
    }

    @Test
    @Tier.Release
    void thousandConnectionsAreAllServed() throws Exception {
        List<ManagedChannel> channels = new ArrayList<>();
        try {
            for (int number = 0; number < CONNECTIONS; number++) {
                channels.add(loopback.connect().build());
            }
            List<Future<GetBranchesResponse>> answers = new ArrayList<>();
            for (ManagedChannel channel : channels) {
                Caller alice = loopback.student(GrpcTestNode.ALICE).withChannel(channel);
                answers.add(SeatServiceGrpc.newFutureStub(alice.channel())
                        .withDeadlineAfter(30, TimeUnit.SECONDS)
                        .getBranches(GetBranchesRequest.getDefaultInstance()));
            }
            for (Future<GetBranchesResponse> answer : answers) {
                assertThat(answer.get(30, TimeUnit.SECONDS).getBranchesCount()).isEqualTo(3);
            }
            assertOthersAreServed();
        } finally {
            channels.forEach(ManagedChannel::shutdownNow);
        }
        await().until(() -> loopback.api.openStreams() == 0);
    }

    @Test
    void clientThatNeverReadsDoesNotBlockOthers() {
        // No response fits into this flow control window, so each call hangs with its response partly sent.
        ManagedChannel deaf = loopback.connect().initialFlowControlWindow(1).build();
        List<ClientCall<?, ?>> calls = new ArrayList<>();
        try {
            Caller alice = loopback.student(GrpcTestNode.ALICE)
                    .with("grpc-timeout", "2S")
                    .withChannel(deaf);
            for (int number = 0; number < GrpcLimits.CALLS_PER_CONNECTION_MAX + 500; number++) {
                calls.add(callAndNeverRead(alice));
            }
            await().until(() -> loopback.api.openStreams() >= GrpcLimits.CALLS_PER_CONNECTION_MAX / 2);
            assertThat(loopback.api.openStreams()).isLessThanOrEqualTo(GrpcLimits.CALLS_PER_CONNECTION_MAX);
            assertOthersAreServed();
            // The client never reads, so the node must end the calls at their timeout.
            await().atMost(Duration.ofSeconds(20)).until(() -> loopback.api.openStreams() == 0);
            assertThat(loopback.api.bytesHeld()).isZero();
            assertOthersAreServed();
        } finally {
            // Otherwise gRPC keeps each partial response in memory for a later read.
            calls.forEach(call -> call.cancel("the test is over", null));
            deaf.shutdownNow();
        }
    }

    @Test
    void clientThatOpensCallsButSendsNothingDoesNotBlockOthers() {
        ManagedChannel mute = loopback.connect().build();
        try {
            Caller staff = loopback.staff().with("grpc-timeout", "4S").withChannel(mute);
            // Use a stream, so that the client opens the call immediately instead of with its first message.
            var method = OperationServiceGrpc.getSubmitOperationMethod().toBuilder()
                    .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                    .build();
            for (int number = 0; number < 100; number++) {
                ClientCall<OperationRequest, OperationResponse> call =
                        staff.channel().newCall(method, CallOptions.DEFAULT);
                call.start(new ClientCall.Listener<>() {}, new Metadata());
                call.request(1);
            }
            await().until(() -> loopback.api.openStreams() == 100);
            assertOthersAreServed();
            await().atMost(Duration.ofSeconds(13)).until(() -> loopback.api.openStreams() == 0);
        } finally {
            mute.shutdownNow();
        }
    }

    private void assertOthersAreServed() {
        assertThat(loopback.staff()
                        .operations()
                        .withDeadlineAfter(5, TimeUnit.SECONDS)
                        .submitOperation(OperationRequest.getDefaultInstance())
                        .getSuccess())
                .isTrue();
        assertThat(loopback.student(GrpcTestNode.BOB)
                        .seats()
                        .withDeadlineAfter(5, TimeUnit.SECONDS)
                        .getSeats(GetSeatsRequest.getDefaultInstance())
                        .getCount())
                .isEqualTo(50);
    }

    private static ClientCall<?, ?> callAndNeverRead(Caller caller) {
        ClientCall<GetSeatsRequest, GetSeatsResponse> call =
                caller.channel().newCall(SeatServiceGrpc.getGetSeatsMethod(), CallOptions.DEFAULT);
        call.start(new ClientCall.Listener<>() {}, new Metadata());
        call.sendMessage(GetSeatsRequest.getDefaultInstance());
        call.halfClose();
        return call;
    }
}
