package dlsms.server;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs when the state's time gets ahead of the clock, and when it is back to normal. Not thread-safe. */
final class StateTimeCheck {

    private static final Logger LOG = LoggerFactory.getLogger(StateTimeCheck.class);

    /** How far the state's time may be ahead of the clock. This allows for clock skew between leaders. */
    private static final Duration AHEAD_MAX = Duration.ofMinutes(1);

    private final String node;
    private final InstantSource agreed;
    private final Supplier<Instant> state;
    private boolean isAhead;

    StateTimeCheck(String node, InstantSource agreed, Supplier<Instant> state) {
        this.node = node;
        this.agreed = agreed;
        this.state = state;
    }

    /** Compares the state's time with the clock. Called periodically. */
    void compareWithClock() {
        boolean now = aheadSeconds() > AHEAD_MAX.toSeconds();
        if (now == isAhead) {
            return;
        }
        isAhead = now;
        if (now) {
            LOG.warn(
                    "event=state-ahead node={} seconds={} the state's time lies in the future, for a clock was wrong:"
                            + " seats for now are refused until then; bin/dlsms clock set-back mends it",
                    node,
                    (long) aheadSeconds());
        } else {
            LOG.info("event=state-in-time node={}", node);
        }
    }

    /** Returns how far the state's time is ahead of the clock. Thread-safe. */
    double aheadSeconds() {
        return Math.max(0, Duration.between(agreed.instant(), state.get()).toMillis() / 1e3);
    }
}
