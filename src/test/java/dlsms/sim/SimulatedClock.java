package dlsms.sim;

import dlsms.engine.port.Clock;

/**
 * The clocks of one node. The monotonic clock follows simulated time at its own rate. The wall clock is correct unless
 * a fault is injected.
 */
final class SimulatedClock implements Clock {
    /** Noon on 1 January 2026. At midnight, no reservation could start shortly before now. */
    private static final long START_WALL_MICROS = 1_767_268_800_000_000L;

    private final Timeline timeline;
    private final double rate;
    private WallClockError error = new WallClockError(0, 0, 0);
    private long aheadMicros;

    /**
     * The error of the wall clock.
     *
     * @param drift the growth of the error per microsecond
     */
    private record WallClockError(long sinceMicros, long offsetMicros, double drift) {
        long atMicros(long micros) {
            return offsetMicros + (long) ((micros - sinceMicros) * drift);
        }
    }

    SimulatedClock(Timeline timeline, double rate) {
        this.timeline = timeline;
        this.rate = rate;
    }

    /** Returns the true wall-clock time. */
    static long trueWallMicros(Timeline timeline) {
        return START_WALL_MICROS + timeline.nowMicros();
    }

    /** Returns this node's simulated time. During a turn it is ahead of the timeline by the duration of its writes. */
    long micros() {
        return timeline.nowMicros() + aheadMicros;
    }

    void spend(long micros) {
        aheadMicros += micros;
    }

    /** Realigns this clock with the timeline at the end of a turn. */
    void catchUp() {
        aheadMicros = 0;
    }

    /** Returns the simulated time that passes while this clock advances by {@code micros}. */
    long toSimulatedMicros(long micros) {
        return (long) (micros / rate) + 1;
    }

    /**
     * Offsets the wall clock from the true time.
     *
     * @param drift the rate at which the clock also gains time; negative if it loses time
     */
    void jumpWall(long micros, double drift) {
        error = new WallClockError(micros(), micros, drift);
    }

    /** Resets the wall clock to the true time. */
    void resetWall() {
        jumpWall(0, 0);
    }

    @Override
    public long nanos() {
        return (long) (micros() * rate * 1_000);
    }

    @Override
    public long wallMicros() {
        return START_WALL_MICROS + micros() + error.atMicros(micros());
    }
}
