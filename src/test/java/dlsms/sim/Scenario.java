package dlsms.sim;

import dlsms.engine.node.NodeSettings;
import dlsms.engine.raft.RaftSettings.Limits;
import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * The parameters that fully determine a run.
 *
 * @param events the number of events before the faults stop
 * @param faults the faults that may occur
 */
record Scenario(long seed, int nodes, int events, Set<Fault> faults, Workload workload) {
    private static final int NODES = 5;
    private static final int EVENTS_MIN = 10_000;
    private static final int EVENTS_MAX = 16_000;

    Scenario {
        // The order of the set decides which fault is drawn, and a replay must draw the same.
        faults = faults.isEmpty() ? Set.of() : EnumSet.copyOf(faults);
    }

    Scenario(long seed, int nodes, int events, Set<Fault> faults) {
        this(seed, nodes, events, faults, Workload.CLIENTS);
    }

    /** Returns the scenario of a seed, with a random length and a random set of faults. */
    static Scenario of(long seed) {
        var dice = new SplittableRandom(seed);
        return new Scenario(seed, NODES, dice.nextInt(EVENTS_MIN, EVENTS_MAX), randomFaults(dice), Workload.of(seed));
    }

    // Picks a random set of faults. Half of the seeds get all faults.
    private static Set<Fault> randomFaults(RandomGenerator dice) {
        double share = dice.nextBoolean() ? 1 : dice.nextDouble();
        var faults = EnumSet.noneOf(Fault.class);
        for (Fault fault : Fault.values()) {
            if (dice.nextDouble() < share) {
                faults.add(fault);
            }
        }
        return faults;
    }

    boolean has(Fault fault) {
        return faults.contains(fault);
    }

    SimulatedNetwork.Quality quality(RandomGenerator dice) {
        return new SimulatedNetwork.Quality(
                has(Fault.LOSS) ? mostlySmall(dice, 0.4) : 0,
                has(Fault.DELAY) ? mostlySmall(dice, 0.6) : 0,
                dice.nextLong(5_000, 1_200_000),
                has(Fault.DUPLICATION) ? mostlySmall(dice, 0.5) : 0,
                has(Fault.REORDERING));
    }

    // Returns a random value that is usually small, because a run in which everything fails tests nothing.
    private static double mostlySmall(RandomGenerator dice, double max) {
        double share = dice.nextDouble();
        return share * share * max;
    }

    Limits limits(RandomGenerator dice) {
        return has(Fault.SMALL_LIMITS)
                ? new Limits(
                        (int) mostlyLarge(dice, 1, 600),
                        (int) mostlyLarge(dice, 1, 8),
                        mostlyLarge(dice, 1, 2_000),
                        4_000,
                        dice.nextLong(1_500))
                : Limits.DEFAULT;
    }

    NodeSettings.Limits nodeLimits(RandomGenerator dice) {
        return has(Fault.SMALL_LIMITS)
                ? new NodeSettings.Limits(
                        (int) mostlyLarge(dice, 20, 100),
                        mostlyLarge(dice, 1, 4_000),
                        (int) mostlyLarge(dice, 4, 20),
                        (int) mostlyLarge(dice, 1, 12),
                        mostlyLarge(dice, 600, 2_000),
                        (int) mostlyLarge(dice, 1, 12),
                        600)
                : NodeSettings.Limits.DEFAULT;
    }

    private static long mostlyLarge(RandomGenerator dice, long min, long max) {
        return Math.max(dice.nextLong(min, max), dice.nextLong(min, max));
    }

    /** Picks the maximum time that a node is busy after a turn. */
    long busyMicrosMax(RandomGenerator dice) {
        return has(Fault.SLOW_TURNS) ? 1 + (long) (mostlySmall(dice, 60_000)) : 1;
    }

    @Override
    public String toString() {
        return "--seed " + seed + " --nodes " + nodes + " --events " + events + " --workload " + workload + " --faults "
                + faultNames();
    }

    private String faultNames() {
        return faults.isEmpty()
                ? "NONE"
                : String.join(",", faults.stream().map(Enum::name).toList());
    }
}
