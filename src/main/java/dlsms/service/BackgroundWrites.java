package dlsms.service;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.command.SeatCommand;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes commands that record something which can't wait for a majority, such as a sign-out. A command that gets no
 * answer is retried while the node runs. Thread-safe.
 */
public final class BackgroundWrites {

    private static final Logger LOG = LoggerFactory.getLogger(BackgroundWrites.class);

    private static final int WAITING_MAX = 10_000;
    private static final Duration ATTEMPT_MAX = Duration.ofSeconds(3);
    private static final long RETRY_MILLIS = 1_000;

    private final Gateway gateway;
    private final Semaphore free = new Semaphore(WAITING_MAX);

    public BackgroundWrites(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * Proposes a command, and returns the result of the first attempt.
     *
     * @param whenOver runs when no further attempt follows
     */
    public CompletableFuture<Result<Outcome>> propose(Actor actor, SeatCommand command, Runnable whenOver) {
        var call = new Call(actor, UUID.randomUUID().toString(), ATTEMPT_MAX, Call.Freshness.LINEARIZABLE);
        return attempt(call, command).whenComplete((result, error) -> {
            if (!isUnanswered(result)) {
                whenOver.run();
            } else if (free.tryAcquire()) {
                retry(call, command, whenOver);
            } else {
                LOG.warn("event=write-dropped command={}", command.getClass().getSimpleName());
                whenOver.run();
            }
        });
    }

    private void retry(Call call, SeatCommand command, Runnable whenOver) {
        gateway.later(RETRY_MILLIS)
                .execute(() -> attempt(call, command).whenComplete((result, error) -> {
                    if (isUnanswered(result) && !gateway.isClosed()) {
                        retry(call, command, whenOver);
                    } else {
                        free.release();
                        whenOver.run();
                    }
                }));
    }

    private CompletableFuture<Result<Outcome>> attempt(Call call, SeatCommand command) {
        return gateway.propose(call, command, answer -> answer.outcome());
    }

    private static boolean isUnanswered(Result<Outcome> result) {
        return result instanceof Result.Failed<Outcome> failed && !(failed.failure() instanceof Failure.Rejected);
    }
}
