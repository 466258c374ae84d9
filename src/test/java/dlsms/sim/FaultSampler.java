package dlsms.sim;

import java.util.EnumMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Decides at random whether a fault of the scenario occurs, and counts the faults of a run. */
final class FaultSampler {
    private final Scenario scenario;
    private final RandomGenerator random;
    private final EnumMap<Fault, Long> counts = new EnumMap<>(Fault.class);
    private boolean stopped;

    FaultSampler(Scenario scenario, RandomGenerator dice) {
        this.scenario = scenario;
        this.random = dice;
    }

    /** @param share the probability that the fault occurs */
    boolean occurs(Fault fault, double share) {
        boolean now = isEnabled(fault) && random.nextDouble() < share;
        if (now) {
            count(fault);
        }
        return now;
    }

    /** Returns whether the fault is currently enabled. */
    boolean isEnabled(Fault fault) {
        return !stopped && scenario.has(fault);
    }

    /** Counts a fault that another class has injected. */
    void count(Fault fault) {
        counts.merge(fault, 1L, Long::sum);
    }

    /** Disables all faults. */
    void stop() {
        stopped = true;
    }

    RandomGenerator random() {
        return random;
    }

    SortedMap<Fault, Long> counts() {
        return new TreeMap<>(counts);
    }
}
