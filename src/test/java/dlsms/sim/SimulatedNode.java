package dlsms.sim;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.model.Reservation;
import dlsms.core.model.state.LibraryState;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.engine.node.Node;
import dlsms.engine.node.ReadLevel;
import dlsms.engine.node.ReadResult;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.NodePorts;
import dlsms.engine.port.Peers;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.DiskHealth;
import dlsms.engine.raft.MemberChange;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.sim.SimulatedNetwork.Link;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A production node with simulated ports, and the state that survives its crashes. Query it only while it is up. */
final class SimulatedNode {
    /** The parts of a node that exist before its first start. */
    record NodeSpec(
            NodeId id,
            SimulationSettings settings,
            SimulatedClock clock,
            DiskFaultState diskFaults,
            Latency writeLatency,
            Latency turnDelay) {}

    private static final long RETRY_MICROS = 200_000;

    /** The allowed delay after a deadline: a tick, plus the longest write, turn and queueing time. */
    private static final long ANSWER_LATE_MICROS_MAX = 1_500_000;

    /** A turn that takes longer than this counts as a pause of the node. */
    private static final long TURN_MICROS_MAX = 500_000;

    private final NodeSpec spec;
    private final World world;
    private final SplittableRandom random;
    private final CrashPlan crashPlan = new CrashPlan();
    private Optional<Incarnation> incarnation = Optional.empty();
    private Runnable afterCrash = () -> {};
    private int startCount;
    private long pausedUntilMicros;

    /** The state of one run of the node, from a start to the next crash. */
    private record Incarnation(
            int number, Node node, SimulatedLogStore log, LibraryMachine machine, SimulatedDisk disk) {}

    private int reopenings;
    private Runnable afterDamage = () -> {};

    private boolean turnIsDue;
    private long busyUntilMicros;
    private long stalledUntilMicros;

    SimulatedNode(NodeSpec make, World world, SplittableRandom dice) {
        this.spec = make;
        this.world = world;
        this.random = dice;
    }

    NodeId id() {
        return spec.id();
    }

    SimulatedClock clock() {
        return spec.clock();
    }

    LibraryState state() {
        return incarnation.orElseThrow().machine().state();
    }

    boolean isUp() {
        return incarnation.isPresent();
    }

    NodeObservation observe() {
        Incarnation now = incarnation.orElseThrow();
        var standing = new NodeObservation(
                id(),
                now.number() + reopenings,
                now.node().status(),
                now.machine().appliedIndex());
        return world.defect().onObservation(standing);
    }

    /** Starts the node unless it is up. A node with an empty disk first asks the other nodes for the membership. */
    void start() {
        if (isUp()) {
            return;
        }
        SimulatedDisk disk = world.disks().of(id());
        if (disk.founders().equals(Membership.NONE)) {
            askForMembers(disk);
        } else {
            startOn(disk);
        }
    }

    private void askForMembers(SimulatedDisk disk) {
        List<SimulatedNode> knowing = world.nodes().values().stream()
                .filter(node -> node.isUp() && !node.membership().equals(Membership.NONE))
                .filter(node -> world.network().areConnected(id(), node.id()))
                .toList();
        if (knowing.isEmpty()) {
            int before = startCount;
            world.timeline().scheduleIn(RETRY_MICROS, () -> {
                if (startCount == before) {
                    start();
                }
            });
        } else {
            SimulatedNode asked = knowing.get(random.nextInt(knowing.size()));
            world.log().add(id() + " learns from " + asked.id() + " who takes part");
            disk.setFounders(asked.membership());
            startOn(disk);
        }
    }

    private Membership membership() {
        return incarnation.orElseThrow().node().status().membership().membership();
    }

    private void startOn(SimulatedDisk disk) {
        startCount += 1;
        int number = startCount;
        spec.diskFaults().onOpen();
        var parts = new SimulatedLogStore.Dependencies(
                id(),
                disk,
                spec.diskFaults(),
                spec.clock(),
                crashPlan,
                world.invariants(),
                world.defect(),
                spec.writeLatency());
        var log = new SimulatedLogStore(parts);
        var peers = new SimulatedPeers(new SimulatedPeers.Dependencies(
                id(), spec.clock(), crashPlan, world, log, disk, () -> isAlive(number)));
        try {
            var records = new SimulatedRecords(disk, spec.diskFaults());
            var machine = new LibraryMachine(records, spec.settings().policy());
            var state = new SimulatedStateMachine(id(), machine, crashPlan, world);
            var port = new SimulatedDiskPort(parts, this::onReopen);
            var ports = new NodePorts(log, port, state, peers, spec.clock());
            Node node = Node.simulated(spec.settings().forNode(id(), disk), ports, random.split());
            incarnation = Optional.of(new Incarnation(number, node, log, machine, disk));
        } catch (CorruptDataException found) {
            world.log().add(id() + " does not start: " + found.getMessage());
            onDamageFound();
            return;
        }
        turnIsDue = false;
        busyUntilMicros = 0;
        pausedUntilMicros = 0;
        world.invariants().onStart(observe());
        world.log().add("start " + observe());
        tick(number);
    }

    private void onReopen() {
        reopenings += 1;
        world.log()
                .add(id() + " opens its disk anew, the log ends at "
                        + world.disks().of(id()).last());
        world.invariants().afterReopen(id());
    }

    private void onDamageFound() {
        Runnable after = afterDamage;
        afterDamage = () -> {};
        after.run();
    }

    /** Runs {@code after} once, when this node has detected disk corruption and stopped. */
    void whenDamageIsFound(Runnable after) {
        afterDamage = after;
    }

    private boolean isAlive(int number) {
        return incarnation.filter(each -> each.number() == number).isPresent();
    }

    private void tick(int number) {
        if (isAlive(number)) {
            wake();
            world.timeline()
                    .scheduleIn(spec.clock().toSimulatedMicros(spec.settings().tickMicros()), () -> tick(number));
        }
    }

    /** Schedules a turn for as soon as the node is idle. */
    private void wake() {
        if (!turnIsDue) {
            turnIsDue = true;
            int number = startCount;
            world.timeline().scheduleAt(Math.max(busyUntilMicros, pausedUntilMicros), () -> {
                if (isAlive(number)) {
                    turn(incarnation.orElseThrow());
                }
            });
        }
    }

    private void turn(Incarnation now) {
        turnIsDue = false;
        if (world.timeline().nowMicros() < pausedUntilMicros) {
            wake();
            return;
        }
        now.log().beginTurn();
        boolean more;
        try {
            more = now.node().advance();
        } catch (SimulatedCrash crash) {
            world.faultSampler().count(crash.point().fault());
            die(crash.getMessage());
            return;
        } catch (CorruptDataException found) {
            die(found.getMessage());
            onDamageFound();
            return;
        }
        busyUntilMicros = spec.clock().micros() + spec.turnDelay().nextMicros();
        if (busyUntilMicros - world.timeline().nowMicros() > TURN_MICROS_MAX) {
            stalledUntilMicros = busyUntilMicros;
        }
        spec.clock().catchUp();
        if (spec.diskFaults().hasFailed()) {
            world.invariants().afterTurnWithFailedDisk(observe());
        } else {
            world.invariants().afterTurn(observe());
        }
        if (more) {
            wake();
        }
    }

    /** Shuts the node down gracefully. */
    void stop() {
        incarnation.ifPresent(now -> {
            now.node().close();
            die("stopped");
        });
    }

    /** Crashes the node now, between two turns. */
    void crash() {
        if (isUp()) {
            die("between turns");
        }
    }

    /** Crashes the node when it reaches the given point, and then runs {@code after}. */
    void crashAt(CrashPoint point, Runnable after) {
        crashPlan.add(point);
        afterCrash = after;
    }

    private void die(String where) {
        spec.clock().catchUp();
        SimulatedDisk disk = incarnation.orElseThrow().disk();
        boolean powerCut = world.faultSampler().occurs(Fault.POWER_CUT, 0.5);
        disk.crash(powerCut ? spec.diskFaults().survivingWrites(disk.unsyncedWrites()) : disk.unsyncedWrites());
        incarnation = Optional.empty();
        world.log().add("crash " + id() + ": " + where + ", the log ends at " + disk.last());
        world.invariants().onCrash(id());
        if (!powerCut) {
            breakConnections();
        }
        crashPlan.clear();
        Runnable after = afterCrash;
        afterCrash = () -> {};
        after.run();
    }

    // Notifies peers of broken connections, as the operating system does after a process crash but not a power cut.
    private void breakConnections() {
        for (SimulatedNode other : world.nodes().values()) {
            if (other != this) {
                world.network()
                        .sendOnce(new Link(id(), other.id()), world.timeline().nowMicros(), () -> other.peerLost(id()));
            }
        }
    }

    void peerLost(NodeId peer) {
        ifUp(node -> node.onPeerLost(peer));
    }

    void snapshotSent(NodeId to, boolean arrived) {
        ifUp(node -> node.onSnapshotSent(to, arrived));
    }

    DiskFaultState diskFaults() {
        return spec.diskFaults();
    }

    void setDiskHealth(DiskHealth health) {
        ifUp(node -> node.reportDiskHealth(health));
    }

    private void ifUp(Consumer<Node> news) {
        incarnation.ifPresent(now -> {
            news.accept(now.node());
            wake();
        });
    }

    SimulatedDisk disk() {
        return incarnation.orElseThrow().disk();
    }

    /** Receives a snapshot chunk, and ignores it unless it is the next expected one. */
    void receiveChunk(SimulatedSnapshot snapshot, int chunk) {
        incarnation.filter(now -> now.disk().acceptChunk(snapshot, chunk)).ifPresent(now -> {
            now.node().onSnapshotReceived(snapshot.meta());
            wake();
        });
    }

    void pauseUntil(long micros) {
        pausedUntilMicros = micros;
    }

    /** Cancels all planned faults and ends a pause. */
    void clearFaults() {
        crashPlan.clear();
        afterCrash = () -> {};
        afterDamage = () -> {};
        spec.diskFaults().failUntil(0);
        setDiskHealth(DiskHealth.GOOD);
        pausedUntilMicros = Math.min(pausedUntilMicros, world.timeline().nowMicros());
        if (isUp()) {
            turnIsDue = false;
            wake();
        }
    }

    void receive(NodeId from, Message message) {
        ifUp(node -> node.receive(from, message));
    }

    /** Returns the node's clock report, or empty if the node is down. */
    Optional<Peers.ClockReport> clockReport() {
        return incarnation.map(now -> now.node().clockReport());
    }

    void transfer(NodeId to) {
        ifUp(node -> node.transfer(to));
    }

    CompletableFuture<ProposalOutcome> changeMembers(MemberChange change, long micros) {
        wake();
        return incarnation.orElseThrow().node().changeMembers(change, deadline(micros));
    }

    CompletableFuture<ProposalOutcome> propose(byte[] command, long micros) {
        wake();
        CompletableFuture<ProposalOutcome> answer =
                incarnation.orElseThrow().node().propose(command, deadline(micros));
        return expectAnswerInTime(answer.thenApply(world.defect()::onAnswer), micros);
    }

    /** Proposes a command as if another node had forwarded it. The node must be up. */
    CompletableFuture<ProposalOutcome> proposeHere(byte[] command, long micros) {
        wake();
        return incarnation.orElseThrow().node().proposeLocally(command, deadline(micros));
    }

    /** Reads a {@link History.ReadObservation} from the node, which must be up. */
    CompletableFuture<ReadResult<History.ReadObservation>> read(
            ReadLevel level, Optional<Reservation> sought, long micros) {
        wake();
        Incarnation now = incarnation.orElseThrow();
        CompletableFuture<ReadResult<History.ReadObservation>> answer = now.node()
                .read(world.defect().onRead(id(), level), () -> observeRead(now.machine(), sought), deadline(micros));
        return expectAnswerInTime(answer, micros);
    }

    /** Checks that the answer arrives shortly after the deadline, unless the node crashes or is paused. */
    private <R> CompletableFuture<R> expectAnswerInTime(CompletableFuture<R> found, long micros) {
        CompletableFuture<R> answer = world.defect().dropsAnswers() ? new CompletableFuture<>() : found;
        int number = startCount;
        long askedMicros = world.timeline().nowMicros();
        world.timeline().scheduleIn(spec.clock().toSimulatedMicros(micros) + ANSWER_LATE_MICROS_MAX, () -> {
            if (isAlive(number) && Math.max(stalledUntilMicros, pausedUntilMicros) < askedMicros) {
                world.invariants().checkAnswered(id(), answer.isDone());
            }
        });
        return answer;
    }

    private static History.ReadObservation observeRead(LibraryMachine machine, Optional<Reservation> sought) {
        boolean known =
                sought.flatMap(each -> machine.state().reservation(each.id())).isPresent();
        return new History.ReadObservation(machine.appliedIndex(), History.hashOf(machine), known);
    }

    private Deadline deadline(long micros) {
        return Deadline.in(Duration.ofNanos(micros * 1_000), spec.clock());
    }
}
