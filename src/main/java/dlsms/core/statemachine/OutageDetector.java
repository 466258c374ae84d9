package dlsms.core.statemachine;

import dlsms.core.model.state.LibraryState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Detects an outage from a gap between the time stamps of two log entries. The log of an idle cluster also has gaps, so
 * a gap counts only while users depend on the cluster, such as during a check-in window (see
 * {@link LibraryState#availabilityNeededSince}). At such times the leader writes ticks at regular intervals.
 *
 * @param gapMax the longest gap that is not an outage; must be the same on all nodes
 */
public record OutageDetector(Duration gapMax) {

    /** Allows for two missed ticks, such as during an election. */
    public static final OutageDetector DEFAULT = new OutageDetector(Duration.ofSeconds(90));

    private static final int HEARTBEATS_PER_MAX_GAP = 3;

    /** @param previousStamp the time stamp of the entry before the one stamped {@code now} */
    boolean isOutage(LibraryState state, Instant previousStamp, Instant now) {
        return now.isAfter(previousStamp.plus(gapMax))
                && state.availabilityNeededSince()
                        .filter(since -> now.isAfter(since.plus(gapMax)))
                        .isPresent();
    }

    /** Returns when the leader must log a tick to show that the cluster is up, unless another entry comes first. */
    Optional<Instant> nextHeartbeat(LibraryState state, Instant previousStamp) {
        return state.availabilityNeededSince()
                .map(since -> since.isAfter(previousStamp) ? since : previousStamp)
                .map(since -> since.plus(gapMax.dividedBy(HEARTBEATS_PER_MAX_GAP)));
    }
}
