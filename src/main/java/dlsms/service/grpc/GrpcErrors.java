package dlsms.service.grpc;

import com.google.protobuf.Any;
import com.google.protobuf.Duration;
import com.google.protobuf.util.Durations;
import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import dlsms.service.Failure;
import dlsms.service.Problem;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import java.util.Map;
import java.util.Optional;

/** Converts a {@link Problem} to a gRPC status with an ErrorInfo. */
public final class GrpcErrors {

    private static final String ERROR_DOMAIN = "dlsms";

    private static final Metadata.Key<com.google.rpc.Status> DETAILS_KEY = Metadata.Key.of(
            "grpc-status-details-bin", ProtoUtils.metadataMarshaller(com.google.rpc.Status.getDefaultInstance()));

    /** The trailer that sets the retry delay for clients that use gRPC's built-in retries. */
    private static final Metadata.Key<String> RETRY_PUSHBACK_KEY =
            Metadata.Key.of("grpc-retry-pushback-ms", Metadata.ASCII_STRING_MARSHALLER);

    private GrpcErrors() {}

    public static StatusRuntimeException of(Failure failure) {
        return of(Problem.of(failure));
    }

    static StatusRuntimeException of(Problem problem) {
        return statusOf(problem).asRuntimeException(trailersOf(problem));
    }

    /** Returns the gRPC status for a problem. The status has no stack trace, because errors may be frequent. */
    static Status statusOf(Problem problem) {
        return toStatusCode(problem.kind())
                .toStatus()
                .withDescription(problem.text())
                .withCause(new Cause(problem));
    }

    /**
     * Returns the gRPC trailers for a problem: its reason, its details and the retry delay. The delay is sent twice,
     * as RetryInfo for applications and as {@code grpc-retry-pushback-ms} for gRPC's automatic retries.
     */
    static Metadata trailersOf(Problem problem) {
        var info = ErrorInfo.newBuilder()
                .setDomain(ERROR_DOMAIN)
                .setReason(problem.reason())
                .putAllMetadata(problem.details());
        var status = com.google.rpc.Status.newBuilder()
                .setCode(toStatusCode(problem.kind()).value())
                .setMessage(problem.text())
                .addDetails(Any.pack(info.build()));
        var trailers = new Metadata();
        if (problem.retryMillis() > 0) {
            var retry = RetryInfo.newBuilder().setRetryDelay(toDuration(problem.retryMillis()));
            status.addDetails(Any.pack(retry.build()));
            trailers.put(RETRY_PUSHBACK_KEY, Long.toString(problem.retryMillis()));
        }
        trailers.put(DETAILS_KEY, status.build());
        return trailers;
    }

    /**
     * Returns the problem from which {@link #statusOf} created the status. Any other status becomes an internal error.
     */
    static Problem problemOf(Status status) {
        if (status.getCause() instanceof Cause cause) {
            return cause.problem;
        }
        String text = Optional.ofNullable(status.getDescription()).orElse("");
        return new Problem(Problem.Kind.INTERNAL, status.getCode().name(), text, Map.of(), 0);
    }

    /** Attaches the problem to a status, so that in-process callers don't have to parse the trailers. */
    private static final class Cause extends Exception {

        private static final long serialVersionUID = 1;

        private final transient Problem problem;

        Cause(Problem problem) {
            super(problem.reason(), null, false, false);
            this.problem = problem;
        }
    }

    private static Duration toDuration(long millis) {
        return Durations.fromMillis(millis);
    }

    private static Status.Code toStatusCode(Problem.Kind kind) {
        return switch (kind) {
            case UNAUTHENTICATED -> Status.Code.UNAUTHENTICATED;
            case PERMISSION -> Status.Code.PERMISSION_DENIED;
            case INVALID -> Status.Code.INVALID_ARGUMENT;
            case NOT_FOUND -> Status.Code.NOT_FOUND;
            case EXISTS -> Status.Code.ALREADY_EXISTS;
            case PRECONDITION, NOT_NOW -> Status.Code.FAILED_PRECONDITION;
            case EXHAUSTED -> Status.Code.RESOURCE_EXHAUSTED;
            case UNAVAILABLE -> Status.Code.UNAVAILABLE;
            case INTERNAL -> Status.Code.INTERNAL;
        };
    }
}
