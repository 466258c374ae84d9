package dlsms.server.metrics;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs when the state's time gets ahead of the clock, and when it is back to normal. Not thread-safe. */
public final class StateTimeCheck {

    private static final Logger LOG = LoggerFactory.getLogger(StateTimeCheck.class);

    /** How far the state's time may be ahead of the clock. This allows for clock skew between leaders. */
    private static final Duration TIME_AHEAD_MAX = Duration.ofMinutes(1);

    private final String nodeId;
    private final InstantSource clock;
    private final Supplier<Instant> stateTime;
    private boolean isAhead;

    public StateTimeCheck(String nodeId, InstantSource clock, Supplier<Instant> stateTime) {
        this.nodeId = nodeId;
        this.clock = clock;
        this.stateTime = stateTime;
    }

    /** Compares the state's time with the clock. Called periodically. */
    public void compareWithClock() {
        boolean isAheadNow = aheadSeconds() > TIME_AHEAD_MAX.toSeconds();
        if (isAheadNow == isAhead) {
            return;
        }
        isAhead = isAheadNow;
        if (isAheadNow) {
            LOG.warn(
                    "event=state-ahead node={} seconds={} the state's time lies in the future, for a clock was wrong:"
                            + " seats for now are refused until then; bin/dlsms clock set-back mends it",
                    nodeId,
                    (long) aheadSeconds());
        } else {
            LOG.info("event=state-in-time node={}", nodeId);
        }
    }

    /** Returns how far the state's time is ahead of the clock. Thread-safe. */
    double aheadSeconds() {
        return Math.max(0, Duration.between(clock.instant(), stateTime.get()).toMillis() / 1e3);
    }
}
