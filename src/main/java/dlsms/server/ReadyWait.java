package dlsms.server;

import dlsms.service.Readiness.NotReadyReason;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Decides when a starting node prints READY. A node may be waiting for peers that a script starts only after seeing
 * READY, so after a timeout the node prints READY anyway, along with the unmet condition. The line begins with READY in
 * both cases, because scripts wait for that word.
 */
final class ReadyWait {

    /** How long a node without a majority waits before READY. Connecting to a running node takes far less. */
    static final Duration NO_MAJORITY_TIMEOUT = Duration.ofSeconds(3);

    /** The longest wait before READY, except while the node is receiving data. */
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final Duration FOREVER = Duration.ofSeconds(Long.MAX_VALUE);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private final Supplier<Optional<NotReadyReason>> unmetCondition;
    private final BooleanSupplier reachesMajority;

    /** @param reachesMajority whether enough voters are connected to elect a leader */
    ReadyWait(Supplier<Optional<NotReadyReason>> unmetCondition, BooleanSupplier reachesMajority) {
        this.unmetCondition = unmetCondition;
        this.reachesMajority = reachesMajority;
    }

    /**
     * Waits until READY may be printed, and returns the unmet readiness condition, if any.
     *
     * @param isCancelled returns true to stop waiting
     */
    Optional<NotReadyReason> await(BooleanSupplier isCancelled) {
        long startNanos = System.nanoTime();
        Optional<NotReadyReason> reason = unmetCondition.get();
        while (reason.isPresent() && !isCancelled.getAsBoolean()) {
            var elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
            if (elapsed.compareTo(timeoutFor(reason.get(), reachesMajority.getAsBoolean())) >= 0) {
                break;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            reason = unmetCondition.get();
        }
        return reason;
    }

    /** Returns how long the node delays READY while the given condition is unmet. */
    static Duration timeoutFor(NotReadyReason reason, boolean reachesMajority) {
        return switch (reason) {
            case MEMBERSHIP -> Duration.ZERO; // an operator adds the node after it has started
            case LEADER -> reachesMajority ? TIMEOUT : NO_MAJORITY_TIMEOUT;
            case LOOP, DISK, CALLS, ACCOUNTS -> TIMEOUT;
            case LOG, VOTE, STOPPING -> FOREVER; // the node is catching up with the leader, or stopping
        };
    }
}
