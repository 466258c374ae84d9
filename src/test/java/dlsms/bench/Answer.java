package dlsms.bench;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.RetryInfo;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * The result of one call.
 *
 * @param status the name under which errors are counted
 * @param text the server's error message; empty on success
 * @param retryMillis the retry delay that the server asked for; 0 if none
 */
record Answer(Kind kind, String status, String text, long retryMillis) {
    /** The retry delay if the server does not specify one. */
    private static final long DEFAULT_RETRY_MILLIS = 20;
    /** The maximum jitter, as a fraction of the retry delay, so that refused clients don't all retry at once. */
    private static final double JITTER_MAX = 0.5;

    /** The suffix for the status of a refusal without a retry delay. */
    static final String NO_RETRY_INFO_SUFFIX = " without RetryInfo";

    static final Answer DONE = new Answer(Kind.DONE, "OK", "");

    /** Another client reserved the slot first. This counts as a valid answer. */
    static final Answer CONFLICT = new Answer(Kind.CONFLICT, "CONFLICT", "");

    Answer(Kind kind, String status, String text) {
        this(kind, status, text, 0);
    }

    enum Kind {
        DONE,
        CONFLICT,
        /** Refused because the server is overloaded. */
        REFUSED,
        FAILED
    }

    static Answer of(Status status, Metadata trailers) {
        var answer = of(status);
        if (answer.kind != Kind.REFUSED) {
            return answer;
        }
        long retryMillis = retryMillis(status, trailers);
        var name = retryMillis > 0 ? answer.status : answer.status + NO_RETRY_INFO_SUFFIX;
        return new Answer(answer.kind, name, answer.text, retryMillis);
    }

    private static long retryMillis(Status status, Metadata trailers) {
        try {
            for (var detail :
                    StatusProto.fromStatusAndTrailers(status, trailers).getDetailsList()) {
                if (detail.is(RetryInfo.class)) {
                    var delay = detail.unpack(RetryInfo.class).getRetryDelay();
                    return TimeUnit.SECONDS.toMillis(delay.getSeconds())
                            + TimeUnit.NANOSECONDS.toMillis(delay.getNanos());
                }
            }
            return 0;
        } catch (InvalidProtocolBufferException e) {
            return 0;
        }
    }

    static Answer of(Status status) {
        return switch (status.getCode()) {
            case OK -> DONE;
            case ALREADY_EXISTS -> CONFLICT;
            case RESOURCE_EXHAUSTED -> new Answer(Kind.REFUSED, status.getCode().name(), text(status));
            default -> new Answer(Kind.FAILED, status.getCode().name(), text(status));
        };
    }

    private static String text(Status status) {
        return status.getDescription() == null ? "" : status.getDescription();
    }

    /** Returns how long to wait after an error: the server's retry delay plus up to 50% jitter. */
    long backoffMicros() {
        if (retryMillis == 0) {
            return TimeUnit.MILLISECONDS.toMicros(DEFAULT_RETRY_MILLIS);
        }
        double later = JITTER_MAX * ThreadLocalRandom.current().nextDouble();
        return (long) (TimeUnit.MILLISECONDS.toMicros(retryMillis) * (1 + later));
    }

    /** Returns whether this is a definite answer: a success or a conflict. */
    boolean isDefinite() {
        return kind == Kind.DONE || kind == Kind.CONFLICT;
    }
}
