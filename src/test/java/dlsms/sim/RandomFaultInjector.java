package dlsms.sim;

import dlsms.engine.raft.NodeId;
import dlsms.sim.SimulatedNetwork.Link;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Injects the faults that the scenario allows, at random times, until it is stopped. */
final class RandomFaultInjector {
    /** The faults that this class injects. The others occur by themselves or last for the whole run. */
    private static final Set<Fault> INJECTED_FAULTS = EnumSet.complementOf(EnumSet.of(
            Fault.LOSS,
            Fault.DELAY,
            Fault.REORDERING,
            Fault.DUPLICATION,
            Fault.POWER_CUT,
            Fault.CLOCK_RATE,
            Fault.SLOW_TURNS,
            Fault.SLOW_DISK,
            Fault.HANGING_DISK,
            Fault.SHORT_LOGS,
            Fault.SNAPSHOT_BROKEN,
            Fault.SNAPSHOT_REPEATED,
            Fault.SMALL_LIMITS));

    private final World world;
    private final RandomGenerator random;
    private final DiskFaults disks;
    private final ClockFaults clocks;
    private final Operator operator;
    private final List<Fault> enabledFaults;
    private final long quietMicrosMax;
    private final long faultMicrosMax;
    private boolean stopped;

    RandomFaultInjector(World world, Scenario scenario, RandomGenerator dice) {
        this.world = world;
        this.random = dice;
        this.disks = new DiskFaults(world, dice);
        this.clocks = new ClockFaults(world, scenario, dice);
        this.operator = new Operator(world, dice);
        this.enabledFaults =
                scenario.faults().stream().filter(INJECTED_FAULTS::contains).toList();
        this.quietMicrosMax = dice.nextLong(100_000, 1_500_000);
        this.faultMicrosMax = dice.nextLong(50_000, 2_000_000);
    }

    void start() {
        if (!enabledFaults.isEmpty()) {
            world.timeline().scheduleIn(random.nextLong(quietMicrosMax), this::injectNext);
        }
    }

    void stop() {
        stopped = true;
    }

    private void injectNext() {
        if (stopped) {
            return;
        }
        SimulatedNode node = pickNode();
        Fault fault = enabledFaults.get(random.nextInt(enabledFaults.size()));
        switch (fault) {
            case PARTITION -> partition(node);
            case SPLIT_LEADER -> splitLeader();
            case ECHO -> replayOldMessages(node);
            case PARTIAL_PARTITION -> partitionPartially();
            case ONE_WAY_CUT -> cutOneWay(node.id(), pickNode().id());
            case BROKEN_CONNECTION -> breakConnection(node, pickNode());
            case CRASH -> crash(node);
            case CRASH_IN_TURN -> crashInTurn(node, CrashPoint.TURN_POINTS);
            case TORN_WRITE -> crashInTurn(node, List.of(CrashPoint.LOG_WRITE_LOST));
            case CRASH_IN_INSTALL -> crashInTurn(node, CrashPoint.INSTALL_POINTS);
            case STOP -> stop(node);
            case PAUSE -> pause(node);
            case CLOCK_JUMP -> clocks.jump(node, this::scheduleRecovery);
            case CLOCK_DRIFT -> clocks.drift(node, this::scheduleRecovery);
            case FAILING_DISK -> disks.fail(node, random.nextLong(faultMicrosMax));
            case FULL_DISK -> fillDisk(node);
            case FLIPPED_BITS -> disks.corrupt(node, () -> scheduleRecovery(node::start));
            case EMPTY_DISK -> disks.wipe(node, () -> scheduleRecovery(node::start));
            case TRANSFER -> operator.transfer(node, pickNode().id());
            case MEMBER_ADDED -> operator.add();
            case MEMBER_PROMOTED -> operator.promote();
            case MEMBER_REMOVED -> operator.remove();
            case LOSS, DELAY, REORDERING, DUPLICATION, POWER_CUT, CLOCK_RATE, SLOW_TURNS, SLOW_DISK -> {}
            case HANGING_DISK, SHORT_LOGS, SNAPSHOT_BROKEN, SNAPSHOT_REPEATED, SMALL_LIMITS -> {}
        }
        world.timeline().scheduleIn(random.nextLong(quietMicrosMax), this::injectNext);
    }

    /** Picks a random node, favouring the leader, where a fault does the most harm. */
    private SimulatedNode pickNode() {
        List<SimulatedNode> leaders = world.nodes().values().stream()
                .filter(node -> node.isUp() && node.observe().isLeader())
                .toList();
        if (!leaders.isEmpty() && random.nextInt(3) == 0) {
            return leaders.get(random.nextInt(leaders.size()));
        }
        return List.copyOf(world.nodes().values())
                .get(random.nextInt(world.nodes().size()));
    }

    private void recordFault(Fault fault, String line) {
        world.faultSampler().count(fault);
        world.log().add(line);
    }

    private void partition(SimulatedNode one) {
        var group = new TreeSet<>(List.of(one.id()));
        boolean alone = random.nextInt(3) == 0;
        for (NodeId id : world.nodes().keySet()) {
            if (!alone && random.nextBoolean()) {
                group.add(id);
            }
        }
        recordFault(Fault.PARTITION, "cut off " + group);
        world.network().partition(group, world.nodes().keySet());
        scheduleRecovery(this::heal);
    }

    private void partitionPartially() {
        recordFault(Fault.PARTIAL_PARTITION, "cut some pairs off from each other");
        world.network().partitionPartially(world.nodes().keySet());
        scheduleRecovery(this::heal);
    }

    private void replayOldMessages(SimulatedNode node) {
        recordFault(Fault.ECHO, "what came to " + node.id() + " in the past comes again");
        world.network().replayOldMessages(node.id());
    }

    private void splitLeader() {
        List<SimulatedNode> leaders = world.nodes().values().stream()
                .filter(node -> node.isUp() && node.observe().isLeader())
                .toList();
        if (leaders.isEmpty()) {
            return;
        }
        SimulatedNode leader = leaders.get(random.nextInt(leaders.size()));
        var group = new TreeSet<>(List.of(leader.id(), pickNode().id()));
        recordFault(Fault.SPLIT_LEADER, "cut off the leader with " + group);
        world.network().partition(group, world.nodes().keySet());
        BurstClient.sendBurst(world, leader, 1 + random.nextInt(6));
        scheduleRecovery(() -> {
            heal();
            world.network().replayOldMessages(leader.id());
        });
    }

    private void heal() {
        world.log().add("mend the network");
        world.network().heal();
    }

    private void cutOneWay(NodeId from, NodeId to) {
        recordFault(Fault.ONE_WAY_CUT, "cut " + from + " -> " + to);
        var link = new Link(from, to);
        world.network().cut(link);
        scheduleRecovery(() -> world.network().heal(link));
    }

    private void breakConnection(SimulatedNode one, SimulatedNode other) {
        if (one != other) {
            recordFault(Fault.BROKEN_CONNECTION, "the connection breaks between " + one.id() + " and " + other.id());
            world.network().breakConnection(new Link(one.id(), other.id()));
            world.network().breakConnection(new Link(other.id(), one.id()));
            one.peerLost(other.id());
            other.peerLost(one.id());
        }
    }

    private void crash(SimulatedNode node) {
        var struck = new ArrayList<>(List.of(node));
        if (random.nextInt(8) == 0) {
            for (var each : world.nodes().values()) {
                if (random.nextBoolean()) {
                    struck.add(each);
                }
            }
        }
        for (SimulatedNode each : struck) {
            if (each.isUp()) {
                world.faultSampler().count(Fault.CRASH);
                each.crash();
            }
            scheduleRecovery(each::start);
        }
    }

    private void crashInTurn(SimulatedNode node, List<CrashPoint> points) {
        node.crashAt(points.get(random.nextInt(points.size())), () -> scheduleRecovery(node::start));
    }

    private void stop(SimulatedNode node) {
        world.faultSampler().count(Fault.STOP);
        node.stop();
        scheduleRecovery(node::start);
    }

    private void pause(SimulatedNode node) {
        recordFault(Fault.PAUSE, "pause " + node.id());
        node.pauseUntil(world.timeline().nowMicros() + random.nextLong(faultMicrosMax));
    }

    private void fillDisk(SimulatedNode node) {
        disks.fill(node);
        scheduleRecovery(() -> disks.freeSpace(node));
    }

    private void scheduleRecovery(Runnable action) {
        world.timeline().scheduleIn(random.nextLong(faultMicrosMax), () -> {
            if (!stopped) {
                action.run();
            }
        });
    }
}
