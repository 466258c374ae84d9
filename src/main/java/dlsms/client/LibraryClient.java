package dlsms.client;

import dlsms.wire.library.AddSeatRequest;
import dlsms.wire.library.AddSeatResponse;
import dlsms.wire.library.AddStaffRequest;
import dlsms.wire.library.AddStaffResponse;
import dlsms.wire.library.BackupRequest;
import dlsms.wire.library.ChangeMemberRequest;
import dlsms.wire.library.ChangeMemberResponse;
import dlsms.wire.library.GetRetentionRequest;
import dlsms.wire.library.GetStatusRequest;
import dlsms.wire.library.GetStatusResponse;
import dlsms.wire.library.ListMembersRequest;
import dlsms.wire.library.ListMembersResponse;
import dlsms.wire.library.OperationRequest;
import dlsms.wire.library.OperationResponse;
import dlsms.wire.library.OperationServiceGrpc;
import dlsms.wire.library.OperatorServiceGrpc;
import dlsms.wire.library.RebuildProjectionRequest;
import dlsms.wire.library.SetRetentionRequest;
import dlsms.wire.library.SetTimeBackRequest;
import dlsms.wire.library.SetTimeBackResponse;
import dlsms.wire.library.TailLogRequest;
import dlsms.wire.library.TailLogResponse;
import dlsms.wire.library.TransferLeadershipRequest;
import dlsms.wire.library.TransferLeadershipResponse;
import dlsms.wire.library.VerifyProjectionRequest;
import dlsms.wire.library.VerifyProjectionResponse;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A cluster client that works with any node. Thread-safe.
 *
 * <p>If a node can't answer, the next node is tried until the timeout. All attempts share one request id, so a write is
 * executed only once. After an overload error, the call is retried after the suggested delay plus up to 50% random
 * jitter, so that refused callers don't all retry at once. If the cluster has lost its majority, the call fails as soon
 * as all listed nodes have been tried.
 */
public final class LibraryClient implements AutoCloseable {

    private static final long BACKOFF_NANOS_MIN = 25_000_000;
    private static final long BACKOFF_NANOS_MAX = 400_000_000;
    /**
     * The timeout of the first attempt. It is longer than an election, so that a node without a leader has time to find
     * one.
     */
    private static final Duration FIRST_ATTEMPT_TIMEOUT = Duration.ofSeconds(1);

    /**
     * The number of timed-out attempts after which the client assumes that the call is slow, rather than that a node
     * hangs. From then on, an attempt at a healthy node may use all of the call's remaining time.
     */
    private static final int SHORT_ATTEMPTS = 2;

    /** The maximum jitter added to a suggested retry delay, as a fraction of the delay. */
    private static final double JITTER_MAX = 0.5;

    private static final long LEADER_RETRY_DELAY_NANOS = 100_000_000;

    /**
     * The timeout of methods that read the whole state. A node with millions of reservations needs minutes to send them
     * all.
     */
    private static final Duration LONG_TIMEOUT = Duration.ofHours(1);

    private final ClientSettings settings;
    private final Channels channels;
    private final CallWrapper wrapper;
    private final AtomicInteger preferredNode = new AtomicInteger();

    /** @throws IllegalArgumentException if the CA certificate file is invalid */
    public LibraryClient(ClientSettings settings) {
        this(settings, CallWrapper.NONE);
    }

    /** @param wrapper runs each call that is retried or may take long */
    public LibraryClient(ClientSettings settings, CallWrapper wrapper) {
        this.settings = settings;
        this.wrapper = wrapper;
        this.channels = new Channels(settings.nodes(), settings.authority());
    }

    /**
     * Calls a method on any available node.
     *
     * @throws ClusterError if the call is refused, or no node answers in time
     */
    public <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
        return call(method, request, answer -> Optional.empty());
    }

    /**
     * Calls a slow method, such as an import. A single attempt at a healthy node may use all the remaining time,
     * because giving up early and retrying would only cause more work.
     */
    public <Q, A> A callLong(MethodDescriptor<Q, A> method, Q request) {
        return callLong(method, request, UUID.randomUUID().toString());
    }

    /** Like {@link #callLong(MethodDescriptor, Object)}, with a request id by which an import can be looked up. */
    public <Q, A> A callLong(MethodDescriptor<Q, A> method, Q request, String requestId) {
        return wrapper.run(() -> call(method, request, answer -> Optional.empty(), 0, requestId));
    }

    /** @param refusal returns the error that a response reports in its body, or empty if the call succeeded */
    private <Q, A> A call(MethodDescriptor<Q, A> method, Q request, Function<A, Optional<ClusterError>> refusal) {
        return wrapper.run(() ->
                call(method, request, refusal, SHORT_ATTEMPTS, UUID.randomUUID().toString()));
    }

    /**
     * @param shortAttempts how many attempts must time out before an attempt at a healthy node may use all the
     *     remaining time
     */
    private <Q, A> A call(
            MethodDescriptor<Q, A> method,
            Q request,
            Function<A, Optional<ClusterError>> refusal,
            int shortAttempts,
            String requestId) {
        long deadline = System.nanoTime() + settings.timeout().toNanos();
        long backoffNanos = BACKOFF_NANOS_MIN;
        Optional<ClusterError> failure = Optional.empty();
        var majority = new LostMajorityDetector(settings.nodes().size());
        int timeouts = 0;
        for (int attempt = 1; ; attempt++) {
            int nodeIndex = preferredNode.get();
            try {
                Duration attemptTimeout = majority.isReported()
                        ? FIRST_ATTEMPT_TIMEOUT
                        : timeouts >= shortAttempts && serves(nodeAt(nodeIndex))
                                ? settings.timeout()
                                : attemptTimeout(attempt);
                var caller = caller(Optional.of(requestId), deadline, attemptTimeout);
                return throwIfRefused(channels.call(nodeAt(nodeIndex), method, request, caller), refusal);
            } catch (ClusterError error) {
                majority.recordFailure(error);
                timeouts += error.timedOut() ? 1 : 0;
                // If the last attempt merely timed out, the previous failure is more informative.
                if (failure.isEmpty() || !error.timedOut()) {
                    failure = Optional.of(error);
                }
                long waitNanos = waitNanos(error);
                if (!error.isTransient() || System.nanoTime() + waitNanos - deadline >= 0) {
                    throw failure.get();
                }
                preferredNode.compareAndSet(nodeIndex, nodeIndex + 1);
                if (waitNanos > 0) {
                    sleep(waitNanos);
                    continue;
                }
            }
            majority.confirmedError().ifPresent(LibraryClient::fail);
            if (attempt % settings.nodes().size() == 0) {
                LockSupport.parkNanos(backoffNanos);
                backoffNanos = Math.min(2 * backoffNanos, BACKOFF_NANOS_MAX);
            }
        }
    }

    private static <A> A throwIfRefused(A answer, Function<A, Optional<ClusterError>> refusal) {
        refusal.apply(answer).ifPresent(LibraryClient::fail);
        return answer;
    }

    private static void fail(ClusterError failure) {
        throw failure;
    }

    private static long waitNanos(ClusterError error) {
        return error.retryAfter()
                .map(after -> (long) (after.toNanos()
                        * (1 + JITTER_MAX * ThreadLocalRandom.current().nextDouble())))
                .orElse(0L);
    }

    private static void sleep(long nanos) {
        long until = System.nanoTime() + nanos;
        for (long left = nanos; left > 0 && !Thread.currentThread().isInterrupted(); left = until - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    private NodeAddress nodeAt(int nodeIndex) {
        return settings.nodes().get(Math.floorMod(nodeIndex, settings.nodes().size()));
    }

    /**
     * Calls a method on one node, without retries.
     *
     * @throws ClusterError if the call is refused, or the node doesn't answer in time
     */
    public <Q, A> A callAt(NodeAddress node, MethodDescriptor<Q, A> method, Q request) {
        long deadline = System.nanoTime() + settings.tryTimeout().toNanos();
        return channels.call(node, method, request, caller(Optional.empty(), deadline, settings.tryTimeout()));
    }

    /** Like {@link #callAt}, for a method that may take up to an hour. */
    public <Q, A> A callLongAt(NodeAddress node, MethodDescriptor<Q, A> method, Q request) {
        var caller = new Channels.Caller(settings.token().get(), Optional.empty(), LONG_TIMEOUT);
        return wrapper.run(() -> channels.call(node, method, request, caller));
    }

    // Returns the timeout for an attempt. The first timeouts are short, in case a node hangs. Later timeouts grow, in
    // case all nodes are slow and early retries would only add load.
    private Duration attemptTimeout(int attempt) {
        Duration longer = FIRST_ATTEMPT_TIMEOUT.multipliedBy(attempt);
        return longer.compareTo(settings.tryTimeout()) < 0 ? longer : settings.tryTimeout();
    }

    private Channels.Caller caller(Optional<String> requestId, long deadline, Duration attemptTimeout) {
        long left = Math.max(1, Math.min(deadline - System.nanoTime(), attemptTimeout.toNanos()));
        return new Channels.Caller(settings.token().get(), requestId, Duration.ofNanos(left));
    }

    public List<NodeAddress> nodes() {
        return settings.nodes();
    }

    /** Returns whether the node is in contact with a leader; false if the node itself is unreachable. */
    public boolean serves(NodeAddress node) {
        try {
            var answer = callAt(node, HealthGrpc.getCheckMethod(), HealthCheckRequest.getDefaultInstance());
            return answer.getStatus() == ServingStatus.SERVING;
        } catch (ClusterError e) {
            return false;
        }
    }

    public GetStatusResponse status(NodeAddress node, boolean withStateHash) {
        var request =
                GetStatusRequest.newBuilder().setWithStateHash(withStateHash).build();
        return callAt(node, OperatorServiceGrpc.getGetStatusMethod(), request);
    }

    public TailLogResponse tailLog(NodeAddress node, int count) {
        var request = TailLogRequest.newBuilder().setCount(count).build();
        return callAt(node, OperatorServiceGrpc.getTailLogMethod(), request);
    }

    /** @throws ClusterError if the call fails, or if the response reports that the cluster has lost its majority */
    public OperationResponse submit(String text) {
        var request = OperationRequest.newBuilder().setOperation(text).build();
        return call(OperationServiceGrpc.getSubmitOperationMethod(), request, ClusterError::of);
    }

    public AddStaffResponse addStaff(AddStaffRequest request) {
        return call(OperatorServiceGrpc.getAddStaffMethod(), request);
    }

    public AddSeatResponse addSeat(AddSeatRequest request) {
        return call(OperatorServiceGrpc.getAddSeatMethod(), request);
    }

    /**
     * Transfers leadership.
     *
     * @param to the new leader; empty for the most up-to-date other node
     */
    public TransferLeadershipResponse transfer(String to) {
        var request = TransferLeadershipRequest.newBuilder().setTo(to).build();
        return callLeader(OperatorServiceGrpc.getTransferLeadershipMethod(), request);
    }

    public ListMembersResponse members() {
        return call(OperatorServiceGrpc.getListMembersMethod(), ListMembersRequest.getDefaultInstance());
    }

    /** Makes one membership change. The call has no request id, so it isn't retried if it may have been executed. */
    public ChangeMemberResponse changeMember(ChangeMemberRequest request) {
        return callLeader(OperatorServiceGrpc.getChangeMemberMethod(), request);
    }

    public int retentionDays() {
        return call(OperatorServiceGrpc.getGetRetentionMethod(), GetRetentionRequest.getDefaultInstance())
                .getDays();
    }

    /** @param days 0 to keep history forever */
    public int setRetentionDays(int days) {
        var request = SetRetentionRequest.newBuilder().setDays(days).build();
        return call(OperatorServiceGrpc.getSetRetentionMethod(), request).getDays();
    }

    /** Resets the cluster's time to the time agreed by the nodes' clocks, if it has run ahead. */
    public SetTimeBackResponse setTimeBack() {
        return call(OperatorServiceGrpc.getSetTimeBackMethod(), SetTimeBackRequest.getDefaultInstance());
    }

    /**
     * Rebuilds all rows in PostgreSQL.
     *
     * @param adopt whether to do so even if the rows belong to another cluster
     */
    public void rebuildProjection(boolean adopt) {
        call(
                OperatorServiceGrpc.getRebuildProjectionMethod(),
                RebuildProjectionRequest.newBuilder().setAdopt(adopt).build());
    }

    /**
     * Compares PostgreSQL with one node's state, row by row, which may take up to an hour.
     *
     * @param wholeHistory whether to check the whole audit log instead of its newest million rows
     */
    public VerifyProjectionResponse verifyProjection(NodeAddress node, boolean wholeHistory) {
        var request = VerifyProjectionRequest.newBuilder()
                .setWholeHistory(wholeHistory)
                .build();
        return callLongAt(node, OperatorServiceGrpc.getVerifyProjectionMethod(), request);
    }

    /**
     * Downloads a backup of the whole state from one node, with a single attempt.
     *
     * @param chunkConsumer receives the bytes of the file in order, on this thread
     * @throws ClusterError if the call is refused or interrupted
     */
    public void backup(NodeAddress node, Consumer<ByteBuffer> chunkConsumer) {
        download(
                node,
                OperatorServiceGrpc.getBackupMethod(),
                BackupRequest.getDefaultInstance(),
                piece -> chunkConsumer.accept(piece.getData().asReadOnlyByteBuffer()));
    }

    /** Like {@link #backup}, but adds the activity log from PostgreSQL, which the original API can't. */
    public void backupWithActivity(NodeAddress node, Consumer<ByteBuffer> chunkConsumer) {
        download(
                node,
                dlsms.wire.v1.OperatorServiceGrpc.getBackupMethod(),
                dlsms.wire.v1.BackupRequest.newBuilder().setWithActivity(true).build(),
                piece -> chunkConsumer.accept(piece.getData().asReadOnlyByteBuffer()));
    }

    private <Q, A> void download(NodeAddress node, MethodDescriptor<Q, A> method, Q request, Consumer<A> pieces) {
        try {
            var caller = new Channels.Caller(settings.token().get(), Optional.empty(), LONG_TIMEOUT);
            wrapper.run(() -> {
                channels.stream(node, method, request, caller).forEachRemaining(pieces);
                return null;
            });
        } catch (StatusRuntimeException e) {
            throw ClusterError.of(e);
        }
    }

    /**
     * Calls a method that only the leader can execute. Tries each node until the leader is found or the timeout has
     * passed.
     */
    private <Q, A> A callLeader(MethodDescriptor<Q, A> method, Q request) {
        long deadline = System.nanoTime() + settings.timeout().toNanos();
        Optional<ClusterError> failure = Optional.empty();
        var majority = new LostMajorityDetector(settings.nodes().size());
        while (true) {
            for (NodeAddress node : settings.nodes()) {
                try {
                    return callAt(node, method, request);
                } catch (ClusterError e) {
                    if (!e.canTryAnotherNode()) {
                        throw e;
                    }
                    if (failure.isEmpty() || !e.unreachable()) {
                        failure = Optional.of(e);
                    }
                    majority.recordFailure(e);
                }
            }
            majority.confirmedError().ifPresent(LibraryClient::fail);
            if (System.nanoTime() - deadline >= 0) {
                throw failure.orElseThrow();
            }
            LockSupport.parkNanos(LEADER_RETRY_DELAY_NANOS);
        }
    }

    @Override
    public void close() {
        channels.close();
    }
}
