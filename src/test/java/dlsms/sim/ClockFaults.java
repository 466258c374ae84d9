package dlsms.sim;

import dlsms.engine.raft.NodeId;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Injects temporary wall-clock errors, never into a majority of the nodes at once. */
final class ClockFaults {
    private static final long SECOND_MICROS = 1_000_000;
    private static final long HOUR_MICROS = 3_600 * SECOND_MICROS;
    private static final long DAY_MICROS = 24 * HOUR_MICROS;

    private final World world;
    private final RandomGenerator random;
    private final int skewedNodesMax;
    private final SortedSet<NodeId> skewedNodes = new TreeSet<>();

    /** Membership changes and lost disks can leave only three voters, and then only one clock may be wrong. */
    ClockFaults(World world, Scenario scenario, RandomGenerator dice) {
        this.world = world;
        this.random = dice;
        boolean changes = scenario.has(Fault.MEMBER_ADDED)
                || scenario.has(Fault.MEMBER_REMOVED)
                || scenario.has(Fault.EMPTY_DISK);
        this.skewedNodesMax = ((changes ? Math.min(3, scenario.nodes()) : scenario.nodes()) - 1) / 2;
    }

    /** @param later schedules an action to run after a random delay */
    void jump(SimulatedNode node, Consumer<Runnable> later) {
        long micros = switch (random.nextInt(3)) {
            case 0 -> random.nextLong(3 * SECOND_MICROS, 100 * SECOND_MICROS);
            case 1 -> random.nextLong(HOUR_MICROS / 2, DAY_MICROS);
            default -> random.nextLong(DAY_MICROS, 400 * DAY_MICROS);
        };
        inject(Fault.CLOCK_JUMP, node, random.nextBoolean() ? micros : -micros, 0, later);
    }

    /** @param later schedules an action to run after a random delay */
    void drift(SimulatedNode node, Consumer<Runnable> later) {
        inject(Fault.CLOCK_DRIFT, node, 0, random.nextDouble(-1, 20), later);
    }

    private void inject(Fault fault, SimulatedNode node, long micros, double drift, Consumer<Runnable> later) {
        if (!skewedNodes.contains(node.id()) && skewedNodes.size() >= skewedNodesMax) {
            return;
        }
        skewedNodes.add(node.id());
        world.faultSampler().count(fault);
        world.log().add("the wall clock of " + node.id() + " is wrong by " + micros + " us, and drifts by " + drift);
        node.clock().jumpWall(micros, drift);
        later.accept(() -> resetClock(node));
    }

    private void resetClock(SimulatedNode node) {
        world.log().add("somebody sets the wall clock of " + node.id());
        node.clock().resetWall();
        // Nodes that can't reach this node keep using its last clock reading until that expires.
        world.timeline()
                .scheduleIn(SimulationSettings.CLOCKS.readings().ageMicrosMax(), () -> skewedNodes.remove(node.id()));
    }
}
