package dlsms.feature.cluster;

import dlsms.core.seat.Outcome;
import dlsms.core.seat.command.SeatCommand;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/**
 * The way back for a state whose time lies in the future, where a wrong clock has moved it: until then it would stand
 * still, and seats for now be refused. Any thread.
 */
public final class StateTime {

    private final Gateway gateway;

    public StateTime(Gateway gateway) {
        this.gateway = gateway;
    }

    /** The state's time is {@code now}, and it was ahead of it by so much; nothing: it was not. */
    public record SetBack(Instant now, Duration ahead) {}

    /** To what a majority's clocks agree on. */
    public CompletableFuture<Result<SetBack>> setBack(Call call) {
        return gateway.read(call, state -> gateway.aheadMillis())
                .thenCompose(result -> result.then(ahead -> {
                    if (!gateway.node().view().clock().agreed().equals("yes")) {
                        return CompletableFuture.completedFuture(
                                Result.failed(new Failure.NotNow("no majority of the nodes' clocks agrees on a time")));
                    }
                    Instant now = gateway.node().clock().instant();
                    return gateway.propose(
                            call,
                            new SeatCommand.SetTimeBack(now),
                            Outcome.Done.class,
                            done -> new SetBack(now, Duration.ofMillis(ahead)));
                }));
    }
}
