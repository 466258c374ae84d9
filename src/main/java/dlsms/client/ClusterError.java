package dlsms.client;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import dlsms.wire.library.OperationResponse;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Thrown if the cluster refuses a call, or no node can be reached. */
public final class ClusterError extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** The status description that Java gRPC servers send when a service throws an exception. */
    private static final String SERVICE_FAILED = "Application error processing RPC";
    /**
     * The key of the error detail that gives the number of voters needed for a majority. An error with this detail
     * means that the cluster has lost its majority.
     */
    private static final String VOTERS_NEEDED_KEY = "needed";

    private static final String NO_MAJORITY = "NO_MAJORITY";
    private static final String OUTCOME_UNKNOWN = "OUTCOME_UNKNOWN";

    private final String code;
    private final String reason;
    private final long retryNanos;
    private final boolean lacksMajority;
    private final boolean sent;
    private final transient Map<String, String> named;

    private ClusterError(String code, Details details, String message, Throwable cause) {
        super(message, cause);
        this.code = code;
        this.reason = details.reason();
        this.retryNanos = details.retryNanos();
        this.lacksMajority = details.lacksMajority();
        this.sent = details.sent();
        this.named = details.named();
    }

    /**
     * The details of an error besides its code and message.
     *
     * @param retryNanos the suggested retry delay; negative if there is none
     * @param sent whether the request may have left this process
     */
    private record Details(
            String reason, long retryNanos, boolean lacksMajority, boolean sent, Map<String, String> named) {

        static Details of(ErrorInfo info, long retryNanos, boolean sent) {
            return new Details(
                    info.getReason(),
                    retryNanos,
                    info.containsMetadata(VOTERS_NEEDED_KEY),
                    sent,
                    new TreeMap<>(info.getMetadataMap()));
        }
    }

    static ClusterError of(StatusRuntimeException failure) {
        return of(failure, true);
    }

    /** @param sent false if the request certainly never left this process */
    static ClusterError of(StatusRuntimeException failure, boolean sent) {
        String code = failure.getStatus().getCode().name();
        return new ClusterError(code, detailsOf(failure, sent), textOf(failure), failure);
    }

    /** Converts the answer to SubmitOperation into an error if it reports a lost majority. */
    static Optional<ClusterError> of(OperationResponse answer) {
        var info = ErrorInfo.newBuilder().setReason(answer.getReason()).putAllMetadata(answer.getDetailsMap());
        return Optional.of(new ClusterError("UNAVAILABLE", Details.of(info.build(), -1, true), answer.getWhy(), null))
                .filter(ClusterError::lacksMajority);
    }

    /**
     * Returns a copy of this error that reports an unknown outcome, because an earlier attempt may have been executed.
     */
    ClusterError withUnknownOutcome() {
        var details = new Details(
                reason.equals(NO_MAJORITY) ? OUTCOME_UNKNOWN : reason, retryNanos, lacksMajority, true, named);
        String text = getMessage().replaceFirst("^Not done:", "It may have been done or not:");
        return new ClusterError(code, details, text, this);
    }

    // Returns the most informative message. If a connection fails, gRPC's description is just "io exception", and the
    // cause has the details.
    private static String textOf(StatusRuntimeException failure) {
        String text = failure.getStatus().getDescription();
        Throwable cause = failure.getStatus().getCause();
        if (cause != null && cause.getMessage() != null) {
            return cause.getMessage();
        }
        return text == null ? failure.getStatus().getCode().name() : text;
    }

    /** Returns the name of the gRPC status code. */
    public String code() {
        return code;
    }

    /**
     * Returns the error's reason in the domain {@code dlsms}, such as {@code NOT_LEADER}; empty if no node of the
     * cluster answered.
     */
    public String reason() {
        return reason;
    }

    /** Returns further details of the error, such as {@code start_time} of a conflicting reservation. */
    public Map<String, String> named() {
        return named;
    }

    /**
     * Returns whether the cluster has lost its majority. {@link #reason} says whether the request may have been
     * executed.
     */
    public boolean lacksMajority() {
        return lacksMajority;
    }

    /** Returns whether no node could be reached. */
    public boolean unreachable() {
        return reason.isEmpty() && retryAfter().isEmpty() && isTransient();
    }

    /**
     * Returns the delay after which the request may be retried, if it was refused because of overload. Such a request
     * was not executed.
     */
    public Optional<Duration> retryAfter() {
        boolean hasRetryDelay = code.equals("RESOURCE_EXHAUSTED") && retryNanos >= 0;
        return hasRetryDelay ? Optional.of(Duration.ofNanos(retryNanos)) : Optional.empty();
    }

    /** Returns whether the error is transient, so that another node or a later attempt may succeed. */
    boolean isTransient() {
        return code.equals("UNAVAILABLE")
                || timedOut()
                || isConnectionLost()
                || retryAfter().isPresent();
    }

    /** Returns whether this node did not execute the request, so that it can be sent to another node. */
    boolean canTryAnotherNode() {
        return reason.equals("NOT_LEADER") || reason.equals(NO_MAJORITY) || unreachable() && !timedOut();
    }

    /** Returns whether the request may have been executed despite the error. */
    boolean mayBeApplied() {
        return reason.equals(OUTCOME_UNKNOWN) || sent && (timedOut() || unreachable());
    }

    // Returns whether the connection broke during the call, for example because the node was killed. gRPC reports this
    // as UNKNOWN, but also uses that code for a service exception, which a retry would not fix.
    private boolean isConnectionLost() {
        return code.equals("UNKNOWN") && reason.isEmpty() && !SERVICE_FAILED.equals(getMessage());
    }

    boolean timedOut() {
        return code.equals("DEADLINE_EXCEEDED");
    }

    private static Details detailsOf(StatusRuntimeException failure, boolean sent) {
        var status = StatusProto.fromThrowable(failure);
        var info = ErrorInfo.getDefaultInstance();
        long retryNanos = -1;
        if (status == null) {
            return Details.of(info, retryNanos, sent);
        }
        try {
            for (var detail : status.getDetailsList()) {
                if (detail.is(ErrorInfo.class)) {
                    info = detail.unpack(ErrorInfo.class);
                } else if (detail.is(RetryInfo.class)) {
                    var delay = detail.unpack(RetryInfo.class).getRetryDelay();
                    retryNanos = TimeUnit.SECONDS.toNanos(delay.getSeconds()) + delay.getNanos();
                }
            }
        } catch (InvalidProtocolBufferException e) {
            return Details.of(ErrorInfo.getDefaultInstance(), -1, sent);
        }
        return Details.of(info, retryNanos, sent);
    }
}
