package dlsms.sim;

import dlsms.engine.node.Clock;

/**
 * The clocks of one node. The monotonic one follows simulated time at its own rate; the wall clock says the right time
 * until it is made wrong, and again when it is set.
 */
final class SimulatedClock implements Clock {
    private static final long START_WALL_MICROS = 1_767_225_600_000_000L; // 2026-01-01

    private final Timeline timeline;
    private final double rate;
    private Wrong wrong = new Wrong(0, 0, 0);
    private long aheadMicros;

    /** How wrong the wall clock is. @param drift how much more wrong it gets with each microsecond */
    private record Wrong(long sinceMicros, long byMicros, double drift) {
        long atMicros(long micros) {
            return byMicros + (long) ((micros - sinceMicros) * drift);
        }
    }

    SimulatedClock(Timeline timeline, double rate) {
        this.timeline = timeline;
        this.rate = rate;
    }

    /** What all clocks would say if all were right. */
    static long rightMicros(Timeline timeline) {
        return START_WALL_MICROS + timeline.nowMicros();
    }

    /**
     * Simulated time as this node lives it: within a turn it runs ahead of the timeline by what the turn's writes
     * take.
     */
    long micros() {
        return timeline.nowMicros() + aheadMicros;
    }

    void spend(long micros) {
        aheadMicros += micros;
    }

    /** The turn has ended. */
    void catchUp() {
        aheadMicros = 0;
    }

    /** How much simulated time passes while this clock goes on by so much. */
    long lasting(long micros) {
        return (long) (micros / rate) + 1;
    }

    /** From now on the wall clock is wrong. @param drift by how much too fast it goes besides; negative: too slow */
    void jumpWall(long micros, double drift) {
        wrong = new Wrong(micros(), micros, drift);
    }

    /** From now on the wall clock is right. */
    void setWall() {
        jumpWall(0, 0);
    }

    @Override
    public long nanos() {
        return (long) (micros() * rate * 1_000);
    }

    @Override
    public long wallMicros() {
        return START_WALL_MICROS + micros() + wrong.atMicros(micros());
    }
}
