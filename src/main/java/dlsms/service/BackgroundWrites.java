package dlsms.service;

import dlsms.core.model.Actor;
import dlsms.core.model.command.LibraryCommand;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes commands whose caller can't wait for a majority, such as a sign-out. An unanswered command is retried in the
 * background until the node stops. Thread-safe.
 */
public final class BackgroundWrites {

    private static final Logger LOG = LoggerFactory.getLogger(BackgroundWrites.class);

    private static final int PENDING_RETRIES_MAX = 10_000;
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(3);
    private static final long RETRY_DELAY_MILLIS = 1_000;

    private final Gateway gateway;
    private final Semaphore retrySlots = new Semaphore(PENDING_RETRIES_MAX);

    public BackgroundWrites(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * Proposes a command, and returns after the first attempt, whatever its outcome.
     *
     * @param onDone runs after the last attempt
     */
    public void propose(Actor actor, LibraryCommand command, Runnable onDone) {
        var call = new Call(actor, UUID.randomUUID().toString(), ATTEMPT_TIMEOUT, Call.Freshness.LINEARIZABLE);
        if (isDecided(call, command)) {
            onDone.run();
        } else if (retrySlots.tryAcquire()) {
            Blocking.start(() -> retry(call, command, onDone));
        } else {
            LOG.warn("event=write-dropped command={}", command.getClass().getSimpleName());
            onDone.run();
        }
    }

    private void retry(Call call, LibraryCommand command, Runnable onDone) {
        try {
            do {
                Blocking.sleep(RETRY_DELAY_MILLIS);
            } while (!gateway.isClosed() && !isDecided(call, command));
        } finally {
            retrySlots.release();
            onDone.run();
        }
    }

    /** Proposes the command once, and returns whether the rules have accepted or refused it. */
    private boolean isDecided(Call call, LibraryCommand command) {
        try {
            gateway.propose(call, command);
            return true;
        } catch (FailureException e) {
            return e.failure() instanceof Failure.Rejected;
        }
    }
}
