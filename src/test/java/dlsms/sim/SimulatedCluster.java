package dlsms.sim;

import static dlsms.sim.Invariant.CONVERGENCE;

import dlsms.engine.node.NodeSettings;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A deterministic single-threaded cluster: production nodes on a simulated network, disk and clock, with clients and
 * faults. A run first injects faults. Then it heals a random majority, leaves the other nodes down and requires the
 * cluster to converge.
 */
final class SimulatedCluster {
    private static final int ELECTION_TICKS_MAX = 16;
    private static final Duration TICK = Duration.ofMillis(25);
    private static final int SETTLING_ELECTION_TIMEOUTS_MAX = 60;
    private static final long SETTLING_MICROS_MAX =
            SETTLING_ELECTION_TIMEOUTS_MAX * ELECTION_TICKS_MAX * TICK.toNanos() / 1_000;

    private static final int SPARES = 2;
    private static final int CLIENTS_MIN = 3;
    private static final long SLOW_MICROS_MIN = 10_000;
    private static final Duration DISK_SLOW_MAX = Duration.ofSeconds(1);

    private final Scenario scenario;
    private final Watch watch;
    private final Timeline timeline = new Timeline();
    private final EventLog log = new EventLog(timeline);
    private final Disks disks = new Disks();
    private final SortedMap<NodeId, SimulatedNode> nodes = new TreeMap<>();
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final SplittableRandom dice;
    private final Luck luck;
    private final World world;
    private final Tuning tuning;
    private final Visitors visitors;
    private final Regulars regulars;
    private final Optional<GeneratedLoad> generated;
    private final Chaos chaos;
    private final DiskFaults diskFaults;
    private boolean isSlow = true;

    SimulatedCluster(Scenario scenario) {
        this(scenario, EnumSet.allOf(Invariant.class), Defect.NONE);
    }

    /** @param watched the invariants whose violation ends the run */
    SimulatedCluster(Scenario scenario, Set<Invariant> watched, Defect defect) {
        this.scenario = scenario;
        this.watch = new Watch(watched);
        this.dice = new SplittableRandom(scenario.seed());
        this.luck = new Luck(scenario, dice.split());
        var network = new SimulatedNetwork(timeline, dice.split(), scenario.quality(dice), luck);
        Membership founders = founders();
        var invariants = new Invariants(watch, disks, founders, timeline, scenario.workload());
        this.world = new World(timeline, log, network, disks, invariants, defect, luck, nodes);
        this.tuning = tuning();
        founders.voters().forEach(this::make);
        if (scenario.has(Fault.MEMBER_ADDED)) {
            spares().forEach(this::make);
        }
        int clientCount = dice.nextInt(CLIENTS_MIN, Wishes.CLIENTS_MAX + 1);
        for (int number = 0; number < clientCount; number++) {
            clients.add(new SimulatedClient(
                    number, world, dice.split(), () -> List.copyOf(world.nodes().values())));
        }
        this.visitors = new Visitors(world, dice.split());
        this.chaos = new Chaos(world, scenario, dice.split());
        this.diskFaults = new DiskFaults(world, dice.split());
        this.regulars = new Regulars(world, dice.split());
        this.generated = scenario.workload()
                .generator(scenario.seed())
                .map(generator -> new GeneratedLoad(world, generator, dice.split()));
    }

    /** Creates the founding members, each with a disk that lists all of them. */
    private Membership founders() {
        List<Member> members = new ArrayList<>();
        for (int number = 1; number <= scenario.nodes(); number++) {
            members.add(new Member(
                    new NodeId("n" + number),
                    "n" + number + ":1",
                    Member.Role.VOTER,
                    dice.nextLong(1, Long.MAX_VALUE)));
        }
        var founders = new Membership(members);
        members.forEach(each -> disks.put(each.id(), new SimulatedDisk(each.id(), each.disk(), founders)));
        return founders;
    }

    private List<NodeId> spares() {
        List<NodeId> spares = new ArrayList<>();
        for (int number = scenario.nodes() + 1; number <= scenario.nodes() + SPARES; number++) {
            var id = new NodeId("n" + number);
            disks.put(id, new SimulatedDisk(id, dice.nextLong(1, Long.MAX_VALUE), Membership.NONE));
            spares.add(id);
        }
        return spares;
    }

    /** Returns the shortest election timeout. */
    long electionMicros() {
        return tuning.electionTicks() * tuning.tickMicros();
    }

    private Tuning tuning() {
        int heartbeatTicks = dice.nextInt(1, 3);
        int electionTicks = dice.nextInt(2 * heartbeatTicks, ELECTION_TICKS_MAX + 1);
        var upkeep = scenario.has(Fault.SHORT_LOGS)
                ? new NodeSettings.Upkeep(dice.nextInt(4, 30), dice.nextLong(1_024, 20_000), DISK_SLOW_MAX)
                : NodeSettings.Upkeep.DEFAULT;
        return new Tuning(
                TICK,
                electionTicks,
                heartbeatTicks,
                scenario.limits(dice),
                scenario.nodeLimits(dice),
                upkeep,
                scenario.workload().policy);
    }

    private void make(NodeId id) {
        boolean differ = scenario.has(Fault.CLOCK_RATE);
        scenario.faults().stream().filter(Fault::isOfNature).forEach(luck::struck);
        var clock = new SimulatedClock(timeline, differ ? dice.nextDouble(0.999, 1.001) : 1);
        var made = new SimulatedNode.Make(
                id,
                tuning.ticking(differ ? dice.nextDouble(0.8, 1.25) : 1),
                clock,
                new DiskTrouble(clock, dice.split()),
                writing(dice.split()),
                resting(dice.split(), scenario.busyMicrosMax(dice)));
        nodes.put(id, new SimulatedNode(made, world, dice.split()));
    }

    private Latency writing(SplittableRandom ownDice) {
        return () -> {
            long micros = ownDice.nextLong(100, 1_000);
            int number = ownDice.nextInt(400);
            if (isSlow && scenario.has(Fault.HANGING_DISK) && number == 0) {
                luck.struck(Fault.HANGING_DISK);
                return ownDice.nextLong(400_000, 5_000_000);
            } else if (isSlow && scenario.has(Fault.SLOW_DISK) && number <= 20) {
                luck.struck(Fault.SLOW_DISK);
                return ownDice.nextLong(400_000);
            }
            return micros;
        };
    }

    private Latency resting(SplittableRandom ownDice, long microsMax) {
        return () -> {
            if (!isSlow || !scenario.has(Fault.SLOW_TURNS)) {
                return 0;
            }
            long micros = ownDice.nextLong(microsMax);
            if (micros > SLOW_MICROS_MIN) {
                luck.struck(Fault.SLOW_TURNS);
            }
            return micros;
        };
    }

    World world() {
        return world;
    }

    /** Starts the founding nodes, without clients or faults. */
    void begin() {
        world.invariants()
                .committedMembership()
                .voters()
                .forEach(id -> nodes.get(id).start());
    }

    /** Returns the result of the run. */
    Report report() {
        History history = world.invariants().history();
        return new Report(
                scenario,
                timeline.happened(),
                timeline.nowMicros(),
                luck.times(),
                watch.checks().values().stream().mapToLong(Long::longValue).sum(),
                world.invariants().highestCommitted(),
                newestTerm(),
                history.writesAcknowledged(),
                history.reads(),
                history.acceptedOfRegulars(),
                history.acceptedCommands(),
                log.hash());
    }

    private long newestTerm() {
        return nodes.keySet().stream()
                .mapToLong(id -> disks.of(id).hardState().term())
                .max()
                .orElseThrow();
    }

    Watch watch() {
        return watch;
    }

    EventLog log() {
        return log;
    }

    /** @throws InvariantBroken if an invariant is violated; its message includes the newest events */
    void run() {
        begin();
        generated.ifPresentOrElse(GeneratedLoad::start, this::startClients);
        chaos.start();
        for (int event = 0; event < scenario.events() && timeline.next(); event++) {}
        settle();
    }

    private void startClients() {
        clients.forEach(SimulatedClient::start);
        visitors.start();
        regulars.start();
    }

    private void settle() {
        chaos.stop();
        luck.stop();
        clients.forEach(SimulatedClient::stop);
        visitors.stop();
        regulars.stop();
        generated.ifPresent(GeneratedLoad::stop);
        world.network().perfect();
        isSlow = false;
        List<SimulatedNode> healed = heal();
        long untilMicros = timeline.nowMicros() + SETTLING_MICROS_MAX;
        log.line("settle with " + healed.stream().map(SimulatedNode::id).toList());
        var settled = new Convergence(healed);
        // Spare and removed nodes serve no requests, and each attempt at one would cost the probe a whole deadline.
        var probe = new SimulatedClient(
                Wishes.CLIENTS_MAX,
                world,
                dice.split(),
                () -> settled.members().isEmpty() ? healed : settled.members());
        probe.probe();
        while (!(probe.isDone() && settled.holds()) && timeline.nowMicros() < untilMicros && timeline.next()) {}
        boolean holds = probe.isDone() && settled.holds();
        watch.holds(CONVERGENCE, holds, () -> settled.standings() + " don't settle, the probe: " + probe.isDone());
        if (holds) {
            settled.members().forEach(node -> world.invariants().history().settled(node.id(), node.state()));
        }
    }

    /** Heals and returns a set of nodes that is a majority of every membership that may be in effect. */
    private List<SimulatedNode> heal() {
        var shuffled = new ArrayList<>(nodes.values());
        Collections.shuffle(shuffled, new Random(dice.nextLong()));
        var living = new TreeSet<NodeId>();
        int wanted = dice.nextInt(nodes.size() + 1);
        for (SimulatedNode node : shuffled) {
            if (living.size() < wanted || !suffice(living)) {
                living.add(node.id());
            }
        }
        List<SimulatedNode> healed = new ArrayList<>();
        for (SimulatedNode node : shuffled) {
            node.spare();
            if (living.contains(node.id())) {
                healed.add(node);
            } else if (scenario.has(Fault.ONE_WAY_CUT) && dice.nextBoolean()) {
                deafen(node);
            } else {
                node.crash();
            }
        }
        healed.forEach(node -> node.clock().setWall()); // they may be only a bare majority
        healed.forEach(this::restart);
        return healed;
    }

    // Lets the node send but not receive. Its messages must not keep the other nodes from making progress.
    private void deafen(SimulatedNode node) {
        log.line(node.id() + " hears nobody any more");
        nodes.keySet().forEach(other -> world.network().cut(new SimulatedNetwork.Link(other, node.id())));
    }

    private boolean suffice(SortedSet<NodeId> living) {
        return disks.inPlay(world.invariants().committedMembership()).stream()
                .allMatch(each -> disks.suffice(living, each));
    }

    // Restarts a node, replacing its disk first if that is corrupt.
    private void restart(SimulatedNode node) {
        if (disks.of(node.id()).isDamaged()) {
            node.crash();
            diskFaults.replace(node.id());
        }
        node.start();
    }
}
