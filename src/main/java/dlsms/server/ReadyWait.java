package dlsms.server;

import dlsms.service.Readiness.Lack;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Decides when a starting node prints READY. A node may be waiting for peers that a script starts only after seeing
 * READY, so after a timeout the node prints READY anyway, along with the unmet condition. The same keyword is used in
 * both cases, because existing scripts wait for it.
 */
final class ReadyWait {

    /** How long a node without a majority waits before READY. Connecting to a running node takes far less. */
    static final Duration WITHOUT_MAJORITY = Duration.ofSeconds(3);

    /** The longest wait before READY, except while the node is receiving data. */
    static final Duration LONGEST = Duration.ofSeconds(30);

    private static final Duration FOREVER = Duration.ofSeconds(Long.MAX_VALUE);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private final Supplier<Optional<Lack>> lacks;
    private final BooleanSupplier reachesMajority;

    /** @param reachesMajority whether enough voters are connected to elect a leader */
    ReadyWait(Supplier<Optional<Lack>> lacks, BooleanSupplier reachesMajority) {
        this.lacks = lacks;
        this.reachesMajority = reachesMajority;
    }

    /**
     * Waits until READY may be printed, and returns the unmet readiness condition, if any.
     *
     * @param over returns true to stop waiting
     */
    Optional<Lack> await(BooleanSupplier over) {
        long began = System.nanoTime();
        Optional<Lack> lack = lacks.get();
        while (lack.isPresent() && !over.getAsBoolean()) {
            var waited = Duration.ofNanos(System.nanoTime() - began);
            if (waited.compareTo(patience(lack.get(), reachesMajority.getAsBoolean())) >= 0) {
                break;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            lack = lacks.get();
        }
        return lack;
    }

    /** Returns how long the node delays READY while the given condition is unmet. */
    static Duration patience(Lack lack, boolean reachesMajority) {
        return switch (lack) {
            case MEMBERSHIP -> Duration.ZERO; // an operator adds the node after it has started
            case LEADER -> reachesMajority ? LONGEST : WITHOUT_MAJORITY;
            case LOOP, DISK, CALLS, ACCOUNTS, LEVEL -> LONGEST;
            case LOG, VOTE, STOPPING -> FOREVER; // the node is catching up with the leader, or stopping
        };
    }
}
