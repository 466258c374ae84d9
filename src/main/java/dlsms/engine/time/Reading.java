package dlsms.engine.time;

/**
 * One reading of a wall clock, compared with the monotonic clock of the node that took it. All values are in
 * microseconds.
 *
 * @param atMicros when it was read, on the monotonic clock
 * @param aheadMicros offset of the wall clock from the monotonic clock
 * @param errorMicros the offset may be wrong by this much in either direction
 */
public record Reading(long atMicros, long aheadMicros, long errorMicros) {

    private static final long PARTS_PER_MILLION = 1_000_000;

    /**
     * Creates a reading of another node's clock, which showed {@code toldMicros} at some moment between request and
     * response.
     *
     * @param askedMicros when the request was sent, on the local monotonic clock
     * @param answeredMicros when the response arrived, on the same clock
     */
    public static Reading of(long askedMicros, long answeredMicros, long toldMicros) {
        long error = (answeredMicros - askedMicros + 1) / 2;
        return new Reading(answeredMicros, toldMicros - askedMicros - error, error);
    }

    /**
     * Returns this reading extrapolated to a later moment. The error grows, because the clocks may have drifted apart
     * since.
     */
    public Reading at(long nowMicros, long driftPerMillion) {
        long drift = Math.max(0, nowMicros - atMicros) * driftPerMillion / PARTS_PER_MILLION;
        return new Reading(nowMicros, aheadMicros, errorMicros + drift);
    }

    long leastAheadMicros() {
        return aheadMicros - errorMicros;
    }

    long mostAheadMicros() {
        return aheadMicros + errorMicros;
    }

    /** Returns whether both readings could come from the same clock without an adjustment in between. */
    boolean agreesWith(Reading other) {
        return leastAheadMicros() <= other.mostAheadMicros() && other.leastAheadMicros() <= mostAheadMicros();
    }
}
