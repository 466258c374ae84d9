package dlsms.sim;

import java.util.EnumMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Decides at random whether a fault of the scenario occurs, and counts the faults of a run. */
final class Luck {
    private final Scenario scenario;
    private final RandomGenerator dice;
    private final EnumMap<Fault, Long> times = new EnumMap<>(Fault.class);
    private boolean over;

    Luck(Scenario scenario, RandomGenerator dice) {
        this.scenario = scenario;
        this.dice = dice;
    }

    /** @param share the probability that the fault occurs */
    boolean strikes(Fault fault, double share) {
        boolean now = mayStrike(fault) && dice.nextDouble() < share;
        if (now) {
            struck(fault);
        }
        return now;
    }

    /** Returns whether the fault is currently enabled. */
    boolean mayStrike(Fault fault) {
        return !over && scenario.has(fault);
    }

    /** Counts a fault that another class has injected. */
    void struck(Fault fault) {
        times.merge(fault, 1L, Long::sum);
    }

    /** Disables all faults. */
    void stop() {
        over = true;
    }

    RandomGenerator dice() {
        return dice;
    }

    SortedMap<Fault, Long> times() {
        return new TreeMap<>(times);
    }
}
