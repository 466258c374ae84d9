package dlsms.service.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.wire.library.CancelReservationRequest;
import dlsms.wire.library.CreateReservationRequest;
import dlsms.wire.library.CreateReservationResponse;
import dlsms.wire.library.GetBranchesRequest;
import dlsms.wire.library.GetSeatRequest;
import dlsms.wire.library.SeatServiceGrpc;
import dlsms.wire.library.VerifyRequest;
import io.grpc.Status.Code;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.reflection.v1.ServiceResponse;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what all gRPC calls share: metadata, trailers, deadlines, health checks and reflection. */
class CallTest {

    private static final GetBranchesRequest BRANCHES = GetBranchesRequest.getDefaultInstance();

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static GrpcTestNode loopback;
    private static RelativeTimes moments;

    @BeforeAll
    static void start(@TempDir Path folder) {
        loopback = GrpcTestNode.withSampleData(folder);
        moments = RelativeTimes.now(loopback.testNode.clock);
    }

    @AfterAll
    static void stop() {
        loopback.close();
    }

    @Test
    void everyResponseHasALogIndexTrailer() {
        Caller alice = loopback.student(GrpcTestNode.ALICE);
        reserve(alice, 31, "");
        long written = alice.logIndex();
        alice.seats().getBranches(BRANCHES);

        assertThat(written).isPositive();
        assertThat(alice.logIndex()).isGreaterThanOrEqualTo(written);
        RefusedCall.of(() ->
                alice.seats().getSeat(GetSeatRequest.newBuilder().setSeatId(999).build()));
        assertThat(alice.logIndex()).isGreaterThanOrEqualTo(written);
        RefusedCall.of(() -> alice.reservations()
                .cancelReservation(CancelReservationRequest.newBuilder()
                        .setReservationId(999)
                        .build()));
        assertThat(alice.logIndex()).isGreaterThan(written);

        Caller nobody = loopback.anonymous();
        RefusedCall.of(() -> nobody.seats().getBranches(BRANCHES));
        assertThat(nobody.logIndex()).isGreaterThan(written);
        nobody.auth().verify(VerifyRequest.getDefaultInstance());
        assertThat(nobody.logIndex()).isGreaterThan(written);
    }

    @Test
    void requestIdCanBeSentAsMetadata() {
        Caller alice = loopback.student(GrpcTestNode.ALICE).with("x-request-id", "from-metadata");

        CreateReservationResponse first = reserve(alice, 32, "");
        assertThat(reserve(alice, 32, "")).isEqualTo(first);
        assertThat(RefusedCall.of(() -> reserve(alice, 33, "")).reason()).isEqualTo("REQUEST_ID_REUSED");
        // An id in the request message takes precedence over the metadata.
        assertThat(reserve(alice, 33, "from-request").getReservation().getSeatId())
                .isEqualTo(33);
    }

    @Test
    void readsHonourTheRequestedConsistency() {
        Caller alice = loopback.student(GrpcTestNode.ALICE);
        reserve(alice, 34, "");
        Caller stale = alice.with("x-dlsms-consistency", "stale");
        Caller seen = stale.with("x-dlsms-min-index", Long.toString(alice.logIndex()));
        Caller exact = alice.with("x-dlsms-consistency", "linearizable");

        assertThat(stale.seats().getBranches(BRANCHES)).isEqualTo(exact.seats().getBranches(BRANCHES));
        assertThat(seen.seats().getBranches(BRANCHES)).isNotNull();
        assertThat(seen.logIndex()).isGreaterThanOrEqualTo(alice.logIndex());
        Caller future = stale.with("x-dlsms-min-index", "1000000000").with("grpc-timeout", "6S");
        awaitUnavailable("NOT_CONFIRMED", () -> future.seats().getBranches(BRANCHES));
    }

    @Test
    void invalidMetadataIsRefused() {
        Caller alice = loopback.student(GrpcTestNode.ALICE);
        for (Caller odd : List.of(
                alice.with("x-dlsms-consistency", "quick"),
                alice.with("x-dlsms-min-index", "-1"),
                alice.with("x-dlsms-min-index", "last"),
                alice.with("x-dlsms-min-index", "99999999999999999999"))) {
            assertThat(RefusedCall.of(() -> odd.seats().getBranches(BRANCHES)))
                    .extracting(RefusedCall::code, RefusedCall::reason)
                    .containsExactly(Code.INVALID_ARGUMENT, "BAD_VALUE");
        }
        assertThat(RefusedCall.codeOf(() ->
                        alice.with("x-request-id", "r".repeat(20_000)).seats().getBranches(BRANCHES)))
                .isNotEqualTo(Code.OK);
        assertThat(alice.seats().getBranches(BRANCHES)).isNotNull();
    }

    @Test
    void callFailsBeforeItsDeadlineIfThereIsNoLeader(@TempDir Path folder) {
        try (var alone = GrpcTestNode.withoutQuorum(folder)) {
            Caller caller = alone.anonymous();
            var write =
                    CompletableFuture.runAsync(() -> awaitUnavailable("NO_LEADER", () -> reserve(caller, 1, TIMEOUT)));
            awaitUnavailable(
                    "NOT_CONFIRMED",
                    () -> caller.seats().withDeadlineAfter(TIMEOUT).getBranches(BRANCHES));
            write.join();

            assertThat(health(alone, "")).isEqualTo(ServingStatus.NOT_SERVING);
            assertThat(RefusedCall.of(() -> caller.withToken("a.b.c").seats().getBranches(BRANCHES))
                            .reason())
                    .isEqualTo("NOT_READY");
        }
    }

    /**
     * Expects UNAVAILABLE. Retries, because the node responds just before the deadline and a busy machine may be late.
     */
    private static void awaitUnavailable(String reason, Runnable call) {
        var answer = await().until(() -> RefusedCall.of(call), refused -> refused.code() != Code.DEADLINE_EXCEEDED);
        assertThat(answer).extracting(RefusedCall::code, RefusedCall::reason).containsExactly(Code.UNAVAILABLE, reason);
    }

    @Test
    void healthCheckNeedsNoTokenAndReportsServingWithALeader() {
        await().until(() -> health(loopback, "") == ServingStatus.SERVING);
        assertThat(health(loopback, "library.SeatService")).isEqualTo(ServingStatus.SERVING);
        assertThat(RefusedCall.codeOf(() -> health(loopback, "no.such.Service")))
                .isEqualTo(Code.NOT_FOUND);
    }

    @Test
    void reflectionNeedsNoTokenAndListsTheServices() throws Exception {
        var answer = new CompletableFuture<ServerReflectionResponse>();
        StreamObserver<ServerReflectionRequest> requests =
                ServerReflectionGrpc.newStub(loopback.anonymous().channel()).serverReflectionInfo(new First<>(answer));
        requests.onNext(ServerReflectionRequest.newBuilder().setListServices("").build());
        List<ServiceResponse> services =
                answer.get(1, TimeUnit.MINUTES).getListServicesResponse().getServiceList();
        requests.onCompleted();

        assertThat(services)
                .extracting(ServiceResponse::getName)
                .contains(
                        "library.AuthService",
                        "library.SeatService",
                        "library.ReservationService",
                        "library.NotifyService",
                        "library.OperationService",
                        "raft.RaftService");
    }

    @Test
    void cancelledCallsDoNotAffectLaterCalls() {
        Caller alice = loopback.student(GrpcTestNode.ALICE);
        for (int call = 0; call < 50; call++) {
            var future = SeatServiceGrpc.newFutureStub(alice.channel()).getBranches(BRANCHES);
            future.cancel(true);
        }

        assertThat(alice.seats().getBranches(BRANCHES).getBranchesCount()).isEqualTo(3);
    }

    private record First<T>(CompletableFuture<T> value) implements StreamObserver<T> {

        @Override
        public void onNext(T next) {
            value.complete(next);
        }

        @Override
        public void onError(Throwable error) {
            value.completeExceptionally(error);
        }

        @Override
        public void onCompleted() {
            value.completeExceptionally(new AssertionError("there was nothing"));
        }
    }

    private static ServingStatus health(GrpcTestNode of, String service) {
        return HealthGrpc.newBlockingStub(of.anonymous().channel())
                .check(HealthCheckRequest.newBuilder().setService(service).build())
                .getStatus();
    }

    private static CreateReservationResponse reserve(Caller caller, int seat, String requestId) {
        return caller.reservations()
                .createReservation(request(seat).setRequestId(requestId).build());
    }

    private static CreateReservationResponse reserve(Caller caller, int seat, Duration timeout) {
        return caller.reservations()
                .withDeadlineAfter(timeout)
                .createReservation(request(seat).build());
    }

    private static CreateReservationRequest.Builder request(int seat) {
        return CreateReservationRequest.newBuilder()
                .setUserId(GrpcTestNode.ALICE)
                .setSeatId(seat)
                .setStartTime(moments.inHours(3))
                .setEndTime(moments.inHours(4));
    }
}
