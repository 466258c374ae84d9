package dlsms.feature.cluster;

import dlsms.core.model.Outcome;
import dlsms.core.model.command.LibraryCommand;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/**
 * Resets the state's time after a wrong clock has moved it into the future. Otherwise the state's time would stand
 * still until real time caught up, and reservations for the present would be refused. Thread-safe.
 */
public final class StateTime {

    private final Gateway gateway;

    public StateTime(Gateway gateway) {
        this.gateway = gateway;
    }

    /** The result of a reset: the new time, and how far ahead the state's time was (zero if it was not ahead). */
    public record ResetResult(Instant now, Duration ahead) {}

    /** Sets the state's time back to the time on which a majority of the clocks agree. */
    public CompletableFuture<Result<ResetResult>> setBack(Call call) {
        return gateway.read(call, state -> gateway.aheadMillis())
                .thenCompose(result -> result.then(ahead -> {
                    if (!gateway.node().view().clock().agreed().equals("yes")) {
                        return CompletableFuture.completedFuture(
                                Result.failed(new Failure.NotNow("no majority of the nodes' clocks agrees on a time")));
                    }
                    Instant now = gateway.node().clock().instant();
                    return gateway.propose(
                            call,
                            new LibraryCommand.SetTimeBack(now),
                            Outcome.Done.class,
                            done -> new ResetResult(now, Duration.ofMillis(ahead)));
                }));
    }
}
