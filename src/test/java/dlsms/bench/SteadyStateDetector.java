package dlsms.bench;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Detects when throughput has stopped rising: the mean of the newest time slices is within a tolerance of the mean of
 * the preceding ones. JIT compilation speeds up a new process for about half a minute.
 */
final class SteadyStateDetector {
    private final int slices;
    private final double tolerance;
    private final Deque<Double> newest = new ArrayDeque<>();

    /**
     * @param slices the number of newest slices to compare with as many preceding ones
     * @param tolerance the relative tolerance, such as 0.05 for 5%
     */
    SteadyStateDetector(int slices, double tolerance) {
        if (slices < 1 || tolerance < 0) {
            throw new IllegalArgumentException(slices + " slices, tolerance " + tolerance);
        }
        this.slices = slices;
        this.tolerance = tolerance;
    }

    /** @param perSecond the throughput of one slice; all slices must be equally long */
    void add(double perSecond) {
        newest.addLast(perSecond);
        if (newest.size() > 2 * slices) {
            newest.removeFirst();
        }
    }

    /** Returns whether the throughput is steady. False if there are too few slices or the throughput is zero. */
    boolean isSteady() {
        if (newest.size() < 2 * slices) {
            return false;
        }
        double before =
                newest.stream().limit(slices).mapToDouble(x -> x).average().orElseThrow();
        double now = newest.stream().skip(slices).mapToDouble(x -> x).average().orElseThrow();
        return now > 0 && Math.abs(now - before) <= tolerance * Math.max(now, before);
    }
}
