package dlsms.process;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Sends a request to any node and retries it on other nodes until it gets an answer. Not thread-safe. */
final class RetryingCaller {
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(10);
    // The maximum backoff. Without a backoff, retrying clients would take the CPU from starting nodes.
    private static final Duration BACKOFF_MAX = Duration.ofMillis(100);
    // The statuses that cause a retry. gRPC reports UNKNOWN if a connection breaks during a call.
    private static final Set<Status.Code> RETRYABLE_CODES = EnumSet.of(
            Status.Code.UNAVAILABLE,
            Status.Code.DEADLINE_EXCEEDED,
            Status.Code.RESOURCE_EXHAUSTED,
            Status.Code.CANCELLED,
            Status.Code.UNKNOWN);

    private final List<NodeClient> nodes;
    private final RandomGenerator random;
    private final BooleanSupplier shouldGiveUp;
    private long lastAttemptNanos;
    private long retries;
    private boolean hasGivenUp;

    RetryingCaller(List<NodeClient> nodes, RandomGenerator random, BooleanSupplier givesUp) {
        this.nodes =
                nodes.stream().map(node -> node.withTimeout(ATTEMPT_TIMEOUT)).toList();
        this.random = random;
        this.shouldGiveUp = givesUp;
    }

    /** Returns the answer, or empty if the caller gave up. Throws if the answer is an error. */
    <T> Optional<T> call(Function<NodeClient, T> request) {
        long pauseNanos = INITIAL_BACKOFF.toNanos();
        while (!shouldGiveUp.getAsBoolean()) {
            var node = nodes.get(random.nextInt(nodes.size()));
            lastAttemptNanos = System.nanoTime();
            try {
                return Optional.of(request.apply(node));
            } catch (StatusRuntimeException e) {
                if (!RETRYABLE_CODES.contains(e.getStatus().getCode())) {
                    throw e;
                }
                retries += 1;
                node.reconnect();
                LockSupport.parkNanos(pauseNanos);
                pauseNanos = Math.min(2 * pauseNanos, BACKOFF_MAX.toNanos());
            }
        }
        hasGivenUp = true;
        return Optional.empty();
    }

    boolean hasGivenUp() {
        return hasGivenUp;
    }

    /** Returns the {@link System#nanoTime} at which the last attempt started. */
    long lastAttemptNanos() {
        return lastAttemptNanos;
    }

    long retries() {
        return retries;
    }
}
