package dlsms.service;

import java.time.Duration;

/** The time limits of gRPC and HTTP calls. */
public final class CallTimeouts {

    /** The default timeout, used if the caller doesn't specify one. */
    public static final Duration DEFAULT = Duration.ofSeconds(10);

    /** The maximum timeout, which applies even if the caller specifies a longer one. */
    public static final Duration MAX = Duration.ofSeconds(60);

    /** The timeout of methods that read all data, such as a backup. */
    public static final Duration LONG_RUNNING = Duration.ofHours(1);

    /** The maximum age of an open-ended stream. A stream is closed at this age or up to 10% later. */
    public static final Duration STREAM_AGE_MAX = Duration.ofMinutes(30);

    private static final Duration MARGIN_MIN = Duration.ofMillis(100);
    private static final Duration MARGIN_MAX = Duration.ofMillis(500);

    /**
     * The remaining time is divided by this number to get the safety margin. The margin is then clamped between
     * {@link #MARGIN_MIN} and {@link #MARGIN_MAX}, and limited to half of the remaining time.
     */
    private static final int MARGIN_DIVISOR = 10;

    private CallTimeouts() {}

    /**
     * Returns the timeout for a use case. It is slightly shorter than the caller's, so that the caller receives the
     * error before giving up.
     *
     * @param remainingTime the time until the caller's deadline
     */
    public static Duration subtractSafetyMargin(Duration remainingTime) {
        long nanos = Math.max(0, remainingTime.toNanos());
        long marginNanos = Math.clamp(nanos / MARGIN_DIVISOR, MARGIN_MIN.toNanos(), MARGIN_MAX.toNanos());
        return Duration.ofNanos(nanos - Math.min(marginNanos, nanos / 2));
    }
}
