package dlsms.sim;

import dlsms.engine.raft.NodeId;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Injects temporary wall-clock errors, never into a majority of the nodes at once. */
final class ClockFaults {
    private static final long SECOND = 1_000_000;
    private static final long HOUR = 3_600 * SECOND;
    private static final long DAY = 24 * HOUR;

    private final World world;
    private final RandomGenerator dice;
    private final int wrongMax;
    private final SortedSet<NodeId> wrong = new TreeSet<>();

    /** Membership changes and lost disks can leave only three voters, and then only one clock may be wrong. */
    ClockFaults(World world, Scenario scenario, RandomGenerator dice) {
        this.world = world;
        this.dice = dice;
        boolean changes = scenario.has(Fault.MEMBER_ADDED)
                || scenario.has(Fault.MEMBER_REMOVED)
                || scenario.has(Fault.EMPTY_DISK);
        this.wrongMax = ((changes ? Math.min(3, scenario.nodes()) : scenario.nodes()) - 1) / 2;
    }

    /** @param later schedules an action to run after a random delay */
    void jump(SimulatedNode node, Consumer<Runnable> later) {
        long micros = switch (dice.nextInt(3)) {
            case 0 -> dice.nextLong(3 * SECOND, 100 * SECOND);
            case 1 -> dice.nextLong(HOUR / 2, DAY);
            default -> dice.nextLong(DAY, 400 * DAY);
        };
        strike(Fault.CLOCK_JUMP, node, dice.nextBoolean() ? micros : -micros, 0, later);
    }

    /** @param later schedules an action to run after a random delay */
    void drift(SimulatedNode node, Consumer<Runnable> later) {
        strike(Fault.CLOCK_DRIFT, node, 0, dice.nextDouble(-1, 20), later);
    }

    private void strike(Fault fault, SimulatedNode node, long micros, double drift, Consumer<Runnable> later) {
        if (!wrong.contains(node.id()) && wrong.size() >= wrongMax) {
            return;
        }
        wrong.add(node.id());
        world.luck().struck(fault);
        world.log().line("the wall clock of " + node.id() + " is wrong by " + micros + " us, and drifts by " + drift);
        node.clock().jumpWall(micros, drift);
        later.accept(() -> set(node));
    }

    private void set(SimulatedNode node) {
        world.log().line("somebody sets the wall clock of " + node.id());
        node.clock().setWall();
        // Nodes that can't reach this node keep using its last clock reading until that expires.
        world.timeline().in(Tuning.CLOCKS.readings().ageMicrosMax(), () -> wrong.remove(node.id()));
    }
}
