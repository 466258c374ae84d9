package dlsms.engine.time;

/**
 * A node's wall time, as an offset from its monotonic clock. It follows the agreed time by running slightly faster or
 * slower (slewing), so it neither jumps nor goes back. Only a difference above {@code jumpThresholdMicros} is corrected
 * at once.
 *
 * @param fromMicros offset when this correction began
 * @param targetOffsetMicros offset to reach
 * @param sinceMicros when this correction began, on the monotonic clock
 */
public record ClockSlew(long fromMicros, long targetOffsetMicros, long sinceMicros) {

    /** The clock runs at most 1/20 faster or slower, so an error of one second is corrected in twenty seconds. */
    private static final long SLEW_RATE_DIVISOR = 20;

    /** Returns a clock that has the given offset immediately, without slewing. */
    public static ClockSlew at(long offsetMicros, long nowMicros) {
        return new ClockSlew(offsetMicros, offsetMicros, nowMicros);
    }

    /** Returns a clock that slews towards a new agreed offset. */
    public ClockSlew toward(long agreedMicros, long nowMicros, long jumpThresholdMicros) {
        long offset = offsetMicros(nowMicros);
        return Math.abs(agreedMicros - offset) > jumpThresholdMicros
                ? at(agreedMicros, nowMicros)
                : new ClockSlew(offset, agreedMicros, nowMicros);
    }

    /** Returns the current offset from the monotonic clock. */
    public long offsetMicros(long nowMicros) {
        long correctionMax = Math.max(0, nowMicros - sinceMicros) / SLEW_RATE_DIVISOR;
        return fromMicros + Math.clamp(targetOffsetMicros - fromMicros, -correctionMax, correctionMax);
    }
}
