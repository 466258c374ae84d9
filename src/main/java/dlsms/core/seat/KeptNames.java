package dlsms.core.seat;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * How long the cluster knows who sat where.
 *
 * @param days from a reservation's end until only totals remain of it; 0 means for ever
 * @param droppedBefore log, outbox and caches drop what is older than this
 */
public record KeptNames(int days, Instant droppedBefore) {

    public static final KeptNames FOR_EVER = new KeptNames(0, Instant.EPOCH);

    /** Returns the moment before which everything is old enough. It moves once a day, at midnight of UTC. */
    public Optional<Instant> oldBefore(Instant now) {
        return days == 0
                ? Optional.empty()
                : Optional.of(now.minus(Duration.ofDays(days)).truncatedTo(ChronoUnit.DAYS));
    }
}
