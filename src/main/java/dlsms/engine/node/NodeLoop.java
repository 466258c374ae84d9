package dlsms.engine.node;

import dlsms.engine.raft.DiskHealth;
import dlsms.engine.raft.Input;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogReadRequest;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.Raft;
import dlsms.engine.raft.RaftSettings;
import dlsms.engine.raft.RaftStatus;
import dlsms.engine.raft.Ready;
import dlsms.engine.raft.RecoveredState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The main loop, which owns Raft, the log and the state. Confined to its thread unless a method says otherwise. */
final class NodeLoop {

    private static final Logger LOG = LoggerFactory.getLogger(NodeLoop.class);

    private final NodeSettings settings;
    private final RandomGenerator dice;
    private final NodePorts ports;
    private final LogStore log;
    private final StateMachine machine;
    private final Counters counters = new Counters();
    private final DelayedEntries delayed = new DelayedEntries();
    private final ClusterClock time;
    private final Inbox inbox;
    private final Answers answers;
    private final MessageRouter peers;
    private final Proposals proposals;
    private final Reads reads;
    private final AwakeTime awake;
    private final DiskHealthMonitor disk;
    private final Compaction compaction;
    private final Snapshotting snapshots;
    private final RefusalLog refusals;
    private final MajorityWatch majority;
    private final LeaderChangeSignal leaderNews;
    private Raft raft; // recreated after a failed write
    private long durableIndex; // last entry whose effect on the state is durable
    private Membership others = Membership.NONE; // the membership last passed to Peers.members
    private Optional<NodeId> lastLeader = Optional.empty();
    private volatile RaftStatus status;
    private volatile Turn underWay = Turn.NONE;

    /** The main loop's inbox and its outgoing answers. */
    record Mail(Inbox in, Answers out) {}

    /** One turn of the loop. Turns are compared by identity, and their start time comes from {@link AwakeTime}. */
    static final class Turn {

        static final Turn NONE = new Turn(0);

        private final long beganNanos;

        private Turn(long beganNanos) {
            this.beganNanos = beganNanos;
        }

        long beganNanos() {
            return beganNanos;
        }
    }

    /** Recovers the node's data from disk. */
    NodeLoop(NodeSettings settings, NodePorts ports, RandomGenerator dice, Inbox.Waiting waiting) {
        this.settings = settings;
        this.dice = dice;
        this.ports = ports;
        awake = new AwakeTime(ports.clock());
        log = ports.log();
        machine = ports.machine();
        raft = recoverRaft();
        status = raft.status();
        time = new ClusterClock(settings, ports);
        inbox = new Inbox(settings, time, counters, waiting, ports.io());
        answers = new Answers(ports.io());
        var mail = new Mail(inbox, answers);
        peers = new MessageRouter(settings.raft().self(), ports.peers(), inbox);
        disk = new DiskHealthMonitor(settings, ports, counters, awake);
        proposals = new Proposals(settings, ports, mail, counters, this::turnStatus);
        reads = new Reads(settings, ports, mail, counters);
        compaction = new Compaction(settings.upkeep(), log, ports.clock(), counters);
        snapshots = new Snapshotting(settings.raft().self(), ports, compaction, counters);
        refusals = new RefusalLog(settings.raft().self().value(), counters, ports.clock());
        majority = new MajorityWatch(settings, ports.peers(), status);
        leaderNews = new LeaderChangeSignal(ports.io());
    }

    private Raft recoverRaft() {
        RaftSettings.Limits limits = settings.raft().limits();
        RecoveredState recovered =
                log.restore(machine.appliedIndex(), limits.suffixBytesMax(), limits.suffixEntriesMax());
        return new Raft(settings.raft(), recovered, dice);
    }

    /** Runs one turn and the periodic work between two turns. */
    void advance() throws InterruptedException {
        underWay = new Turn(awake.nanos());
        try {
            if (disk.failed()) {
                turnWithoutDisk();
            } else {
                turn();
                maintain();
            }
        } catch (DiskException e) {
            onDiskFailure(e);
        }
        boolean leaderChanged = publishStatus();
        if (leaderChanged) {
            proposals.leaderChanged(electionTimeout());
            leaderNews.changed();
        }
        if (inbox.ticked()) {
            time.tick(status).ifPresent(inbox::addOwn);
            proposals.expire();
            reads.expire();
            reads.askAgain();
            proposals.admission().adjustIfDue();
            reads.admission().adjustIfDue();
            refusals.logIfDue();
            checkMajority();
        }
        if (inbox.ticked() || leaderChanged) {
            proposals.routeParked();
        }
    }

    /** Refuses requests that can't be answered without a majority, if {@link MajorityWatch} reports it as lost. */
    private void checkMajority() {
        majority.update(status);
        if (majority.last().lost()) {
            proposals.withoutMajority(majority.last().sentence());
            reads.withoutMajority(majority.last().sentence());
        }
    }

    /** Runs one turn. This is the only place where the node affects the cluster, and the order of the steps matters. */
    void turn() throws InterruptedException {
        List<Input> inputs = collectInputs(); // ticks, messages, proposals, reads
        Ready ready = raft.step(inputs); // Raft computes the actions to take
        peers.send(ready.messages()); // safe before the write: a leader's AppendEntries need not wait for its disk
        install(ready); // a received snapshot, if any, replaces log and state
        disk.timed(() -> log.append(ready.hardState(), ready.entries())); // group commit: durable on return
        peers.send(ready.promises()); // votes, vote requests and acknowledgements must wait for the write
        noteDurable(ready);
        List<LogEntry> due = delayed.due(ready, mayDelay());
        List<AppliedProposal> applied = disk.timed(() -> machine.apply(due)); // apply the committed entries
        proposals.complete(ready.proposalResults(), applied); // answer the proposals
        reads.complete(ready.reads()); // answer the reads for which the state is recent enough
        answers.leave();
        load(ready.wanted()); // read entries for a lagging follower, as an input of the next turn
        snapshots.send(ready.snapshots()); // send snapshots to followers whose entries were compacted
        counters.turn(inputs.size(), ready.entries().size(), writes(ready), due.size());
    }

    private boolean mayDelay() {
        return status.role() == RaftStatus.RoleName.FOLLOWER && !inbox.ticked() && reads.waiting() == 0;
    }

    private List<Input> collectInputs() throws InterruptedException {
        disk.news().ifPresent(inbox::addOwn);
        return drainInbox();
    }

    private List<Input> drainInbox() throws InterruptedException {
        List<Input> inputs = inbox.drain(settings.limits().inputsPerTurnMax());
        for (Input input : inputs) {
            if (input instanceof Input.SnapshotSent(NodeId to, boolean arrived)) {
                snapshots.sent(to, arrived);
            }
        }
        return inputs;
    }

    private void install(Ready ready) {
        ready.install().ifPresent(meta -> {
            snapshots.install(meta);
            proposals.installed(meta.base().position());
            durableIndex = meta.base().index();
        });
    }

    // Advances {@code durableIndex}. A synced write also makes all earlier writes durable, including the applied state.
    private void noteDurable(Ready ready) {
        if (writes(ready)) {
            durableIndex = machine.appliedIndex();
        }
    }

    private void load(Optional<LogReadRequest> wanted) {
        wanted.ifPresent(entries -> inbox.addOwn(new Input.Loaded(log.read(entries))));
    }

    private static boolean writes(Ready ready) {
        return ready.hardState().isPresent() || !ready.entries().isEmpty();
    }

    /** Performs a small amount of periodic maintenance at each tick. */
    private void maintain() {
        if (inbox.ticked()) {
            compaction.dropBefore(machine.oldBeforeMicros());
            compaction.advance(raft.status(), durableIndex).ifPresent(inbox::addOwn);
            disk.probe();
        }
    }

    /**
     * Handles a failed write. Raft's in-memory state may be ahead of the disk, so it must not send votes or
     * acknowledgements any more. A leader can still ask another node to take over.
     */
    private void onDiskFailure(DiskException e) {
        boolean led = status.role() == RaftStatus.RoleName.LEADER;
        boolean wasHealthy = !disk.failed();
        disk.failed(e);
        if (wasHealthy) {
            if (led) {
                disk.news()
                        .ifPresent(sick -> peers.send(raft.step(List.of(sick)).messages()));
            }
            inbox.forgetOwn();
            proposals.diskFailed();
            reads.raftLost();
        }
    }

    /**
     * Runs a turn while the disk is unusable: answers the requests that need no write, and tries to reopen the disk
     * once a second.
     */
    private void turnWithoutDisk() throws InterruptedException {
        List<Input> inputs = drainInbox();
        proposals.complete(SuspendedRaft.proposalResults(inputs), List.of());
        reads.complete(SuspendedRaft.answers(inputs));
        answers.leave();
        if (disk.isProbeDue()) {
            recover();
        }
    }

    /** Recovers from the durable data, as after a crash and restart. */
    private void recover() {
        ports.disk().reopen();
        machine.reload();
        delayed.forget();
        disk.timed(ports.disk()::probe);
        raft = recoverRaft();
        durableIndex = machine.appliedIndex();
        disk.recovered();
    }

    /** Fails all waiting and future requests. Called after the last turn. */
    void close(String why) {
        underWay = Turn.NONE;
        answers.leave();
        proposals.close(why);
        reads.close(why);
    }

    /**
     * Answers callers whose deadline has passed while the loop hangs. The loop removes their requests later.
     * Thread-safe.
     */
    void answerLate() {
        proposals.answerLate();
        reads.answerLate();
    }

    /** Returns the clock that excludes process pauses. The watchdog samples it. */
    AwakeTime awake() {
        return awake;
    }

    /**
     * Returns the most recently started turn; {@link Turn#NONE} before the loop starts and after it stops. Thread-safe.
     */
    Turn turnUnderWay() {
        return underWay;
    }

    /** Thread-safe. */
    RaftStatus status() {
        return status;
    }

    /**
     * Returns the status for operators. Thread-safe.
     *
     * @param hangs whether this loop hangs, which is reported as a sick disk
     */
    NodeView view(boolean hangs) {
        RaftStatus now = status;
        DiskHealth health = hangs ? DiskHealth.SICK : disk.health();
        return NodeView.of(
                now,
                machine.appliedIndex(),
                NodeView.disk(health, now, log.bytes(), snapshots),
                NodeView.clock(time.status()),
                majority.last());
    }

    /** Thread-safe. */
    LeaderChangeSignal leaderNews() {
        return leaderNews;
    }

    /** Thread-safe. */
    Majority majority() {
        return majority.last();
    }

    /**
     * Returns the node's health. Thread-safe.
     *
     * @param hangs whether this loop hangs
     */
    NodeHealth health(boolean hangs) {
        return NodeHealth.of(status, settings.raft().disk(), machine.appliedIndex(), disk.health(), hangs);
    }

    /** Thread-safe. */
    Inbox inbox() {
        return inbox;
    }

    /** Thread-safe. */
    ClusterClock time() {
        return time;
    }

    /** Returns the disk monitor. Any thread may report disk health to it. */
    DiskHealthMonitor disk() {
        return disk;
    }

    /** Returns the pending proposals. Any thread may add a proposal. */
    Proposals proposals() {
        return proposals;
    }

    /** Returns the pending reads. Any thread may add a read. */
    Reads reads() {
        return reads;
    }

    /** Thread-safe. */
    Counters counting() {
        return counters;
    }

    /** Thread-safe. */
    NodeCounters counters() {
        return counters.snapshot(proposals.waiting(), reads.waiting());
    }

    /** Thread-safe. */
    NodePressure pressure() {
        return new NodePressure(
                new NodePressure.Queue(
                        proposals.waiting(), proposals.admission().waitingMax(), proposals.oldestNanos()),
                new NodePressure.Queue(reads.waiting(), reads.admission().waitingMax(), reads.oldestNanos()),
                counters.refused());
    }

    private TurnStatus turnStatus() {
        return new TurnStatus(status, disk.health(), time.agreed());
    }

    private Duration electionTimeout() {
        return Duration.ofNanos(settings.tick().toNanos() * settings.raft().electionTicks());
    }

    private boolean publishStatus() {
        RaftStatus before = status;
        RaftStatus now = disk.failed() ? SuspendedRaft.status(before) : raft.status();
        status = now;
        Membership members = now.membership().membership();
        if (!members.equals(others)) {
            others = members;
            ports.peers().members(members);
            LOG.info(
                    "event=members node={} index={} members={}",
                    now.self(),
                    now.membership().index(),
                    members);
        }
        if (now.leader().isPresent() && !now.leader().equals(lastLeader)) {
            lastLeader = now.leader();
            counters.leaderChanged();
        }
        boolean leaderChanged = !before.leader().equals(now.leader());
        if (leaderChanged || before.role() != now.role()) {
            LOG.info(
                    "event=role node={} role={} leader={} term={} last={} commit={}",
                    now.self(),
                    now.role(),
                    now.leader().map(NodeId::value).orElse("none"),
                    now.term(),
                    now.last().index(),
                    now.commitIndex());
        }
        return leaderChanged;
    }
}
