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

    private static final int SPARE_NODES = 2;
    private static final int CLIENTS_MIN = 3;
    private static final long SLOW_MICROS_MIN = 10_000;
    private static final Duration DISK_SLOW_MAX = Duration.ofSeconds(1);

    private final Scenario scenario;
    private final InvariantChecker checker;
    private final Timeline timeline = new Timeline();
    private final EventLog log = new EventLog(timeline);
    private final Disks disks = new Disks();
    private final SortedMap<NodeId, SimulatedNode> nodes = new TreeMap<>();
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final SplittableRandom random;
    private final FaultSampler faultSampler;
    private final World world;
    private final SimulationSettings settings;
    private final TimingClients timingClients;
    private final PresenceClients presenceClients;
    private final Optional<GeneratedLoad> generated;
    private final RandomFaultInjector faultInjector;
    private final DiskFaults diskFaults;
    private boolean areDelaysEnabled = true;

    SimulatedCluster(Scenario scenario) {
        this(scenario, EnumSet.allOf(Invariant.class), Defect.NONE);
    }

    /** @param watched the invariants whose violation ends the run */
    SimulatedCluster(Scenario scenario, Set<Invariant> watched, Defect defect) {
        this.scenario = scenario;
        this.checker = new InvariantChecker(watched);
        this.random = new SplittableRandom(scenario.seed());
        this.faultSampler = new FaultSampler(scenario, random.split());
        var network = new SimulatedNetwork(timeline, random.split(), scenario.quality(random), faultSampler);
        Membership founders = founders();
        var invariants = new Invariants(checker, disks, founders, timeline, scenario.workload());
        this.world = new World(timeline, log, network, disks, invariants, defect, faultSampler, nodes);
        this.settings = settings();
        founders.voters().forEach(this::createNode);
        if (scenario.has(Fault.MEMBER_ADDED)) {
            spares().forEach(this::createNode);
        }
        int clientCount = random.nextInt(CLIENTS_MIN, ClientCommandGenerator.CLIENTS_MAX + 1);
        for (int number = 0; number < clientCount; number++) {
            clients.add(new SimulatedClient(
                    number,
                    world,
                    random.split(),
                    () -> List.copyOf(world.nodes().values())));
        }
        this.timingClients = new TimingClients(world, random.split());
        this.faultInjector = new RandomFaultInjector(world, scenario, random.split());
        this.diskFaults = new DiskFaults(world, random.split());
        this.presenceClients = new PresenceClients(world, random.split());
        this.generated = scenario.workload()
                .generator(scenario.seed())
                .map(generator -> new GeneratedLoad(world, generator, random.split()));
    }

    /** Creates the founding members, each with a disk that lists all of them. */
    private Membership founders() {
        List<Member> members = new ArrayList<>();
        for (int number = 1; number <= scenario.nodes(); number++) {
            members.add(new Member(
                    new NodeId("n" + number),
                    "n" + number + ":1",
                    Member.Role.VOTER,
                    random.nextLong(1, Long.MAX_VALUE)));
        }
        var founders = new Membership(members);
        members.forEach(each -> disks.put(each.id(), new SimulatedDisk(each.id(), each.disk(), founders)));
        return founders;
    }

    private List<NodeId> spares() {
        List<NodeId> spares = new ArrayList<>();
        for (int number = scenario.nodes() + 1; number <= scenario.nodes() + SPARE_NODES; number++) {
            var id = new NodeId("n" + number);
            disks.put(id, new SimulatedDisk(id, random.nextLong(1, Long.MAX_VALUE), Membership.NONE));
            spares.add(id);
        }
        return spares;
    }

    /** Returns the shortest election timeout. */
    long electionMicros() {
        return settings.electionTicks() * settings.tickMicros();
    }

    private SimulationSettings settings() {
        int heartbeatTicks = random.nextInt(1, 3);
        int electionTicks = random.nextInt(2 * heartbeatTicks, ELECTION_TICKS_MAX + 1);
        var upkeep = scenario.has(Fault.SHORT_LOGS)
                ? new NodeSettings.Maintenance(random.nextInt(4, 30), random.nextLong(1_024, 20_000), DISK_SLOW_MAX)
                : NodeSettings.Maintenance.DEFAULT;
        return new SimulationSettings(
                TICK,
                electionTicks,
                heartbeatTicks,
                scenario.limits(random),
                scenario.nodeLimits(random),
                upkeep,
                scenario.workload().policy);
    }

    private void createNode(NodeId id) {
        boolean differ = scenario.has(Fault.CLOCK_RATE);
        scenario.faults().stream().filter(Fault::isPermanent).forEach(faultSampler::count);
        var clock = new SimulatedClock(timeline, differ ? random.nextDouble(0.999, 1.001) : 1);
        var made = new SimulatedNode.NodeSpec(
                id,
                settings.withTickScaled(differ ? random.nextDouble(0.8, 1.25) : 1),
                clock,
                new DiskFaultState(clock, random.split()),
                writeLatency(random.split()),
                turnDelay(random.split(), scenario.busyMicrosMax(random)));
        nodes.put(id, new SimulatedNode(made, world, random.split()));
    }

    private Latency writeLatency(SplittableRandom ownDice) {
        return () -> {
            long micros = ownDice.nextLong(100, 1_000);
            int number = ownDice.nextInt(400);
            if (areDelaysEnabled && scenario.has(Fault.HANGING_DISK) && number == 0) {
                faultSampler.count(Fault.HANGING_DISK);
                return ownDice.nextLong(400_000, 5_000_000);
            } else if (areDelaysEnabled && scenario.has(Fault.SLOW_DISK) && number <= 20) {
                faultSampler.count(Fault.SLOW_DISK);
                return ownDice.nextLong(400_000);
            }
            return micros;
        };
    }

    private Latency turnDelay(SplittableRandom ownDice, long microsMax) {
        return () -> {
            if (!areDelaysEnabled || !scenario.has(Fault.SLOW_TURNS)) {
                return 0;
            }
            long micros = ownDice.nextLong(microsMax);
            if (micros > SLOW_MICROS_MIN) {
                faultSampler.count(Fault.SLOW_TURNS);
            }
            return micros;
        };
    }

    World world() {
        return world;
    }

    /** Starts the founding nodes, without clients or faults. */
    void start() {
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
                timeline.eventCount(),
                timeline.nowMicros(),
                faultSampler.counts(),
                checker.checks().values().stream().mapToLong(Long::longValue).sum(),
                world.invariants().highestCommitted(),
                newestTerm(),
                history.writesAcknowledged(),
                history.reads(),
                history.acceptedPresenceCommands(),
                history.acceptedCommands(),
                log.hash());
    }

    private long newestTerm() {
        return nodes.keySet().stream()
                .mapToLong(id -> disks.of(id).hardState().term())
                .max()
                .orElseThrow();
    }

    InvariantChecker checker() {
        return checker;
    }

    EventLog log() {
        return log;
    }

    /** @throws InvariantViolation if an invariant is violated; its message includes the newest events */
    void run() {
        start();
        generated.ifPresentOrElse(GeneratedLoad::start, this::startClients);
        faultInjector.start();
        for (int event = 0; event < scenario.events() && timeline.runNext(); event++) {}
        settle();
    }

    private void startClients() {
        clients.forEach(SimulatedClient::start);
        timingClients.start();
        presenceClients.start();
    }

    private void settle() {
        faultInjector.stop();
        faultSampler.stop();
        clients.forEach(SimulatedClient::stop);
        timingClients.stop();
        presenceClients.stop();
        generated.ifPresent(GeneratedLoad::stop);
        world.network().disableFaults();
        areDelaysEnabled = false;
        List<SimulatedNode> healed = heal();
        long untilMicros = timeline.nowMicros() + SETTLING_MICROS_MAX;
        log.add("settle with " + healed.stream().map(SimulatedNode::id).toList());
        var settled = new Convergence(healed);
        // Spare and removed nodes serve no requests, and each attempt at one would cost the probe a whole deadline.
        var probe = new SimulatedClient(
                ClientCommandGenerator.CLIENTS_MAX,
                world,
                random.split(),
                () -> settled.members().isEmpty() ? healed : settled.members());
        probe.probe();
        while (!(probe.isDone() && settled.isReached()) && timeline.nowMicros() < untilMicros && timeline.runNext()) {}
        boolean holds = probe.isDone() && settled.isReached();
        checker.check(
                CONVERGENCE, holds, () -> settled.describeNodes() + " don't settle, the probe: " + probe.isDone());
        if (holds) {
            settled.members().forEach(node -> world.invariants().history().checkFinalState(node.id(), node.state()));
        }
    }

    /** Heals and returns a set of nodes that is a majority of every membership that may be in effect. */
    private List<SimulatedNode> heal() {
        var shuffled = new ArrayList<>(nodes.values());
        Collections.shuffle(shuffled, new Random(random.nextLong()));
        var living = new TreeSet<NodeId>();
        int wanted = random.nextInt(nodes.size() + 1);
        for (SimulatedNode node : shuffled) {
            if (living.size() < wanted || !isMajority(living)) {
                living.add(node.id());
            }
        }
        List<SimulatedNode> healed = new ArrayList<>();
        for (SimulatedNode node : shuffled) {
            node.clearFaults();
            if (living.contains(node.id())) {
                healed.add(node);
            } else if (scenario.has(Fault.ONE_WAY_CUT) && random.nextBoolean()) {
                cutInbound(node);
            } else {
                node.crash();
            }
        }
        healed.forEach(node -> node.clock().resetWall()); // they may be only a bare majority
        healed.forEach(this::restart);
        return healed;
    }

    // Lets the node send but not receive. Its messages must not keep the other nodes from making progress.
    private void cutInbound(SimulatedNode node) {
        log.add(node.id() + " hears nobody any more");
        nodes.keySet().forEach(other -> world.network().cut(new SimulatedNetwork.Link(other, node.id())));
    }

    private boolean isMajority(SortedSet<NodeId> living) {
        return disks.possibleMemberships(world.invariants().committedMembership()).stream()
                .allMatch(each -> disks.isMajority(living, each));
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
