package dlsms.process;

import static org.awaitility.Awaitility.await;

import dlsms.wire.library.AuthServiceGrpc;
import dlsms.wire.library.AuthServiceGrpc.AuthServiceBlockingStub;
import dlsms.wire.library.CancelReservationRequest;
import dlsms.wire.library.CancelReservationResponse;
import dlsms.wire.library.CreateReservationRequest;
import dlsms.wire.library.CreateReservationResponse;
import dlsms.wire.library.GetStatusRequest;
import dlsms.wire.library.GetStatusResponse;
import dlsms.wire.library.LogLine;
import dlsms.wire.library.LoginRequest;
import dlsms.wire.library.NotifyServiceGrpc;
import dlsms.wire.library.NotifyServiceGrpc.NotifyServiceBlockingStub;
import dlsms.wire.library.OperationRequest;
import dlsms.wire.library.OperationResponse;
import dlsms.wire.library.OperationServiceGrpc;
import dlsms.wire.library.OperatorServiceGrpc;
import dlsms.wire.library.OperatorServiceGrpc.OperatorServiceBlockingStub;
import dlsms.wire.library.Reservation;
import dlsms.wire.library.ReservationServiceGrpc;
import dlsms.wire.library.ReservationServiceGrpc.ReservationServiceBlockingStub;
import dlsms.wire.library.SeatServiceGrpc;
import dlsms.wire.library.SeatServiceGrpc.SeatServiceBlockingStub;
import dlsms.wire.library.TailLogRequest;
import dlsms.wire.v1.AllocationServiceGrpc;
import dlsms.wire.v1.AllocationServiceGrpc.AllocationServiceBlockingStub;
import dlsms.wire.v1.AuditServiceGrpc;
import dlsms.wire.v1.AuditServiceGrpc.AuditServiceBlockingStub;
import dlsms.wire.v1.LoanServiceGrpc;
import dlsms.wire.v1.LoanServiceGrpc.LoanServiceBlockingStub;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A blocking client for the public port of one node. Thread-safe. */
public final class NodeClient implements AutoCloseable {
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> REQUEST_ID =
            Metadata.Key.of("x-request-id", Metadata.ASCII_STRING_MARSHALLER);
    private static final int ANSWER_BYTES_MAX = 64 << 20;
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration SAMPLE_DATA_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LOGIN_INTERVAL = Duration.ofMillis(200);

    private final ManagedChannel connection;
    private final Channel channel;
    private final Duration deadline;

    private NodeClient(ManagedChannel connection, Channel channel, Duration deadline) {
        this.connection = connection;
        this.channel = channel;
        this.deadline = deadline;
    }

    public static NodeClient of(String host, int port, Optional<String> token) {
        var connection = NettyChannelBuilder.forAddress(host, port)
                .usePlaintext()
                .directExecutor()
                .maxInboundMessageSize(ANSWER_BYTES_MAX)
                .build();
        var channel = token.map(text -> ClientInterceptors.intercept(
                        connection, MetadataUtils.newAttachHeadersInterceptor(bearer(text))))
                .orElse(connection);
        return new NodeClient(connection, channel, DEFAULT_TIMEOUT);
    }

    private static Metadata bearer(String token) {
        var headers = new Metadata();
        headers.put(AUTHORIZATION, "Bearer " + token);
        return headers;
    }

    /** Returns a client on the same connection whose calls time out after {@code other}. */
    public NodeClient withTimeout(Duration other) {
        return new NodeClient(connection, channel, other);
    }

    public AuthServiceBlockingStub accounts() {
        return AuthServiceGrpc.newBlockingStub(channel).withDeadlineAfter(deadline);
    }

    public SeatServiceBlockingStub seats() {
        return SeatServiceGrpc.newBlockingStub(channel).withDeadlineAfter(deadline);
    }

    public ReservationServiceBlockingStub reservations() {
        return ReservationServiceGrpc.newBlockingStub(channel).withDeadlineAfter(deadline);
    }

    /**
     * Returns a stub of the v1 reservation API.
     *
     * @param requestId the request id for a write
     */
    public dlsms.wire.v1.ReservationServiceGrpc.ReservationServiceBlockingStub reservationsV1(String requestId) {
        return dlsms.wire.v1.ReservationServiceGrpc.newBlockingStub(channel)
                .withInterceptors(withRequestId(requestId))
                .withDeadlineAfter(deadline);
    }

    private static ClientInterceptor withRequestId(String requestId) {
        var headers = new Metadata();
        headers.put(REQUEST_ID, requestId);
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /** @param requestId the request id for a write */
    public AllocationServiceBlockingStub allocations(String requestId) {
        return AllocationServiceGrpc.newBlockingStub(channel)
                .withInterceptors(withRequestId(requestId))
                .withDeadlineAfter(deadline);
    }

    /** @param requestId the request id for a write */
    LoanServiceBlockingStub loans(String requestId) {
        return LoanServiceGrpc.newBlockingStub(channel)
                .withInterceptors(withRequestId(requestId))
                .withDeadlineAfter(deadline);
    }

    dlsms.wire.v1.ReservationServiceGrpc.ReservationServiceBlockingStub stays(String requestId) {
        return dlsms.wire.v1.ReservationServiceGrpc.newBlockingStub(channel)
                .withInterceptors(withRequestId(requestId))
                .withDeadlineAfter(deadline);
    }

    public AuditServiceBlockingStub audit() {
        return AuditServiceGrpc.newBlockingStub(channel).withDeadlineAfter(deadline);
    }

    public NotifyServiceBlockingStub waitlist() {
        return NotifyServiceGrpc.newBlockingStub(channel).withDeadlineAfter(deadline);
    }

    public OperatorServiceBlockingStub operator() {
        return OperatorServiceGrpc.newBlockingStub(channel).withDeadlineAfter(deadline);
    }

    /** Submits the text with a new request id, so that the node can retry if the leader changes. */
    public OperationResponse submit(String text) {
        var request = OperationRequest.newBuilder()
                .setOperation(text)
                .setRequestId("submit-" + UUID.randomUUID())
                .build();
        return OperationServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(deadline)
                .submitOperation(request);
    }

    /** Sends the request asynchronously. The future completes on a gRPC thread. */
    public CompletableFuture<Reservation> reserveAsync(CreateReservationRequest request) {
        var result = new CompletableFuture<CreateReservationResponse>();
        ReservationServiceGrpc.newStub(channel)
                .withDeadlineAfter(deadline)
                .createReservation(request, new UnaryObserver<>(result));
        return result.thenApply(CreateReservationResponse::getReservation);
    }

    /** Sends the request asynchronously. The future completes on a gRPC thread. */
    public CompletableFuture<Reservation> cancelAsync(CancelReservationRequest request) {
        var result = new CompletableFuture<CancelReservationResponse>();
        ReservationServiceGrpc.newStub(channel)
                .withDeadlineAfter(deadline)
                .cancelReservation(request, new UnaryObserver<>(result));
        return result.thenApply(CancelReservationResponse::getReservation);
    }

    private record UnaryObserver<T>(CompletableFuture<T> result) implements StreamObserver<T> {
        @Override
        public void onNext(T answer) {
            result.complete(answer);
        }

        @Override
        public void onError(Throwable error) {
            result.completeExceptionally(error);
        }

        @Override
        public void onCompleted() {
            // onNext has already delivered the only answer.
        }
    }

    /** Returns the status that the node reports for itself. */
    public GetStatusResponse status() {
        return operator().getStatus(GetStatusRequest.getDefaultInstance());
    }

    public GetStatusResponse statusWithStateHash() {
        return operator()
                .getStatus(GetStatusRequest.newBuilder().setWithStateHash(true).build());
    }

    /** Returns the newest {@code count} entries of the node's log, oldest first. */
    public List<LogLine> tail(int count) {
        return operator()
                .tailLog(TailLogRequest.newBuilder().setCount(count).build())
                .getLinesList();
    }

    /** Waits until the sample data is complete. The first leader adds it record by record, ending with this user. */
    public void awaitSampleData() {
        var request = LoginRequest.newBuilder()
                .setStudentId("S2021010")
                .setPassword("password123")
                .build();
        await("the sample data is there")
                .atMost(SAMPLE_DATA_TIMEOUT)
                .pollInterval(LOGIN_INTERVAL)
                .ignoreException(StatusRuntimeException.class)
                .until(() -> !accounts().login(request).getToken().isEmpty());
    }

    /** Resets the connection backoff, so that a restarted node can be called immediately. */
    public void reconnect() {
        connection.resetConnectBackoff();
    }

    @Override
    public void close() {
        connection.shutdownNow();
        try {
            connection.awaitTermination(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
