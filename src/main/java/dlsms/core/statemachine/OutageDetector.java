package dlsms.core.statemachine;

import dlsms.core.model.state.LibraryState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Recognizes an outage by a gap between the time stamps of two log entries. An idle cluster also has gaps, so only the
 * time after {@link LibraryState#availabilityNeededSince} counts. During that time the leader writes ticks at regular
 * intervals.
 *
 * @param gapMax the longest gap that is not an outage; must be the same on all nodes
 */
public record OutageDetector(Duration gapMax) {

    /** Allows for two missed ticks, such as during an election. */
    public static final OutageDetector DEFAULT = new OutageDetector(Duration.ofSeconds(90));

    private static final int TICKS_PER_GAP = 3;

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
                .map(since -> since.plus(gapMax.dividedBy(TICKS_PER_GAP)));
    }
}
