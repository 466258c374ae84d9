package dlsms.service;

import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.command.LibraryCommand;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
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
     * Proposes a command, and returns the result of the first attempt.
     *
     * @param onDone runs after the last attempt
     */
    public CompletableFuture<Result<Outcome>> propose(Actor actor, LibraryCommand command, Runnable onDone) {
        var call = new Call(actor, UUID.randomUUID().toString(), ATTEMPT_TIMEOUT, Call.Freshness.LINEARIZABLE);
        return proposeOnce(call, command).whenComplete((result, error) -> {
            if (!isUnanswered(result)) {
                onDone.run();
            } else if (retrySlots.tryAcquire()) {
                retry(call, command, onDone);
            } else {
                LOG.warn("event=write-dropped command={}", command.getClass().getSimpleName());
                onDone.run();
            }
        });
    }

    private void retry(Call call, LibraryCommand command, Runnable onDone) {
        gateway.delayedExecutor(RETRY_DELAY_MILLIS)
                .execute(() -> proposeOnce(call, command).whenComplete((result, error) -> {
                    if (isUnanswered(result) && !gateway.isClosed()) {
                        retry(call, command, onDone);
                    } else {
                        retrySlots.release();
                        onDone.run();
                    }
                }));
    }

    private CompletableFuture<Result<Outcome>> proposeOnce(Call call, LibraryCommand command) {
        return gateway.propose(call, command, answer -> answer.outcome());
    }

    private static boolean isUnanswered(Result<Outcome> result) {
        return result instanceof Result.Failed<Outcome> failed && !(failed.failure() instanceof Failure.Rejected);
    }
}
