package dlsms.engine.port;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * The time until which a caller waits, on the clock of {@link Clock#nanos}.
 *
 * @param cancelled whether the caller has cancelled; may be called from any thread
 */
public record Deadline(long nanos, BooleanSupplier cancelled) {

    private static final BooleanSupplier NEVER_CANCELLED = () -> false;

    /** Creates a deadline for a caller that never cancels. */
    public Deadline(long nanos) {
        this(nanos, NEVER_CANCELLED);
    }

    /** Returns a deadline {@code timeout} from now. */
    public static Deadline in(Duration timeout, Clock clock) {
        return new Deadline(clock.nanos() + timeout.toNanos());
    }

    /** Returns a deadline {@code timeout} from now, for a caller that may cancel earlier. */
    public static Deadline in(Duration timeout, Clock clock, BooleanSupplier cancelled) {
        return new Deadline(clock.nanos() + timeout.toNanos(), cancelled);
    }

    /** Returns whether the deadline has passed or the caller has cancelled. */
    public boolean isExpiredOrCancelled(Clock clock) {
        return isExpired(clock) || cancelled.getAsBoolean();
    }

    /** Returns whether the deadline has passed. */
    public boolean isExpired(Clock clock) {
        return clock.nanos() - nanos >= 0;
    }

    /** Returns the remaining time; zero if the caller no longer waits. */
    public Duration remaining(Clock clock) {
        return cancelled.getAsBoolean() ? Duration.ZERO : Duration.ofNanos(Math.max(0, nanos - clock.nanos()));
    }
}
