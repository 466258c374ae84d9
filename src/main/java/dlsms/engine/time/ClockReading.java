package dlsms.engine.time;

/**
 * One reading of a wall clock, compared with the monotonic clock of the node that took it. All values are in
 * microseconds.
 *
 * @param readTimeMicros when it was read, on the monotonic clock
 * @param offsetMicros offset of the wall clock from the monotonic clock
 * @param errorMicros the offset may be wrong by this much in either direction
 */
public record ClockReading(long readTimeMicros, long offsetMicros, long errorMicros) {

    private static final long PARTS_PER_MILLION = 1_000_000;

    /**
     * Creates a reading of another node's clock, which showed {@code reportedMicros} at some moment between request and
     * response.
     *
     * @param requestMicros when the request was sent, on the local monotonic clock
     * @param responseMicros when the response arrived, on the same clock
     */
    public static ClockReading of(long requestMicros, long responseMicros, long reportedMicros) {
        long uncertaintyMicros = (responseMicros - requestMicros + 1) / 2;
        return new ClockReading(responseMicros, reportedMicros - requestMicros - uncertaintyMicros, uncertaintyMicros);
    }

    /**
     * Returns this reading extrapolated to a later moment. The error grows, because the clocks may have drifted apart
     * since.
     */
    public ClockReading extrapolate(long nowMicros, long driftPerMillion) {
        long driftMicros = Math.max(0, nowMicros - readTimeMicros) * driftPerMillion / PARTS_PER_MILLION;
        return new ClockReading(nowMicros, offsetMicros, errorMicros + driftMicros);
    }

    long minOffsetMicros() {
        return offsetMicros - errorMicros;
    }

    long maxOffsetMicros() {
        return offsetMicros + errorMicros;
    }

    /** Returns whether both readings could come from the same clock without an adjustment in between. */
    boolean agreesWith(ClockReading other) {
        return minOffsetMicros() <= other.maxOffsetMicros() && other.minOffsetMicros() <= maxOffsetMicros();
    }
}
