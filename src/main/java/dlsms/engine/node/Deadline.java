package dlsms.engine.node;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * The time until which a caller waits, on the clock of {@link Clock#nanos}.
 *
 * @param gone whether the caller has cancelled; may be called from any thread
 */
public record Deadline(long nanos, BooleanSupplier gone) {

    private static final BooleanSupplier NEVER = () -> false;

    /** Creates a deadline for a caller that never cancels. */
    public Deadline(long nanos) {
        this(nanos, NEVER);
    }

    /** Returns a deadline {@code timeout} from now. */
    public static Deadline in(Duration timeout, Clock clock) {
        return new Deadline(clock.nanos() + timeout.toNanos());
    }

    /** Returns a deadline {@code timeout} from now, for a caller that may cancel earlier. */
    public static Deadline in(Duration timeout, Clock clock, BooleanSupplier gone) {
        return new Deadline(clock.nanos() + timeout.toNanos(), gone);
    }

    /** Returns whether the deadline has passed or the caller has cancelled. */
    public boolean over(Clock clock) {
        return passed(clock) || gone.getAsBoolean();
    }

    /** Returns whether the deadline has passed. */
    public boolean passed(Clock clock) {
        return clock.nanos() - nanos >= 0;
    }

    /** Returns the remaining time; zero if the caller no longer waits. */
    public Duration left(Clock clock) {
        return gone.getAsBoolean() ? Duration.ZERO : Duration.ofNanos(Math.max(0, nanos - clock.nanos()));
    }
}
