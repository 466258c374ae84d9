package dlsms.feature.cluster;

import dlsms.core.model.command.LibraryCommand;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import java.time.Duration;
import java.time.Instant;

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
    public ResetResult setBack(Call call) {
        long aheadMillis = gateway.read(call, _ -> gateway.aheadMillis());
        if (!gateway.node().view().clock().agreed().equals("yes")) {
            throw new FailureException(new Failure.NotNow("no majority of the nodes' clocks agrees on a time"));
        }
        Instant now = gateway.node().clock().instant();
        gateway.propose(call, new LibraryCommand.SetTimeBack(now));
        return new ResetResult(now, Duration.ofMillis(aheadMillis));
    }
}
