package dlsms.core.model;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The retention period for names, that is, how long the cluster stores who sat where.
 *
 * @param days the days from a reservation's end until only anonymous totals remain; 0 means forever
 * @param droppedBefore the log, the outbox and the caches drop data older than this time
 * @param isForeverChosen whether somebody has decided on 0 days. An upgraded cluster has them without a decision
 */
public record NameRetention(int days, Instant droppedBefore, boolean isForeverChosen) {

    public static final NameRetention UNDECIDED = new NameRetention(0, Instant.EPOCH, false);

    /** The period of a new cluster. It allows comparing a month with the same month of the previous year. */
    public static final NameRetention DEFAULT = new NameRetention(400, Instant.EPOCH, false);

    /** Returns whether names are kept forever only because nobody has set a period. */
    public boolean isUndecided() {
        return days == 0 && !isForeverChosen;
    }

    /**
     * Returns the cutoff time: names must be deleted from all older data. The cutoff advances once a day, at midnight
     * UTC.
     */
    public Optional<Instant> cutoff(Instant now) {
        return days == 0
                ? Optional.empty()
                : Optional.of(now.minus(Duration.ofDays(days)).truncatedTo(ChronoUnit.DAYS));
    }
}
