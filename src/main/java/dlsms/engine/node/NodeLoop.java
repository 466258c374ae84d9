package dlsms.engine.node;

import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.DiskException;
import dlsms.engine.port.LogStore;
import dlsms.engine.port.NodePorts;
import dlsms.engine.port.StateMachine;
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

/**
 * The main loop, which owns Raft, the log and the state. Confined to its thread unless a method says otherwise.
 *
 * <p>A busy follower applies committed entries once per tick, or at once if a read is waiting.
 */
final class NodeLoop {

    private static final Logger LOG = LoggerFactory.getLogger(NodeLoop.class);

    private final NodeSettings settings;
    private final RandomGenerator random;
    private final NodePorts ports;
    private final LogStore log;
    private final StateMachine machine;
    private final Counters counters = new Counters();
    private final DelayedEntries delayedEntries = new DelayedEntries();
    private final ClusterClock clusterClock;
    private final Inbox inbox;
    private final AnswerBatch answers;
    private final MessageRouter router;
    private final PendingProposals proposals;
    private final PendingReads reads;
    private final PauseAwareClock pauseAwareClock;
    private final DiskHealthMonitor diskMonitor;
    private final Compaction compaction;
    private final SnapshotCoordinator snapshots;
    private final RefusalLog refusalLog;
    private final MajorityMonitor majorityMonitor;
    private final LeaderChangeSignal leaderChangeSignal;
    private Raft raft; // recreated after a failed write
    private long durableIndex; // last entry whose effect on the state is durable
    private Membership publishedMembership = Membership.NONE; // the membership last passed to Peers.updateMembers
    private Optional<NodeId> lastLeader = Optional.empty();
    private volatile RaftStatus status;
    private volatile Turn currentTurn = Turn.NONE;

    /** The main loop's inbox and its outgoing answers. */
    record Mailboxes(Inbox in, AnswerBatch out) {}

    /**
     * One turn of the loop. Turns are compared by identity, and their start time comes from {@link PauseAwareClock}.
     */
    static final class Turn {

        static final Turn NONE = new Turn(0);

        private final long startNanos;

        private Turn(long startNanos) {
            this.startNanos = startNanos;
        }

        long startNanos() {
            return startNanos;
        }
    }

    /** Recovers the node's data from disk. */
    NodeLoop(NodeSettings settings, NodePorts ports, RandomGenerator random, Inbox.WaitMode waitMode) {
        this.settings = settings;
        this.random = random;
        this.ports = ports;
        pauseAwareClock = new PauseAwareClock(ports.clock());
        log = ports.log();
        machine = ports.machine();
        raft = recoverRaft();
        status = raft.status();
        clusterClock = new ClusterClock(settings, ports);
        inbox = new Inbox(settings, clusterClock, counters, waitMode, ports.io());
        answers = new AnswerBatch(ports.io());
        var mailboxes = new Mailboxes(inbox, answers);
        router = new MessageRouter(settings.raft().self(), ports.peers(), inbox, counters);
        diskMonitor = new DiskHealthMonitor(settings, ports, counters, pauseAwareClock);
        proposals = new PendingProposals(settings, ports, mailboxes, counters, this::turnStatus);
        reads = new PendingReads(settings, ports, mailboxes, counters);
        compaction = new Compaction(settings.maintenance(), log, ports.clock(), counters);
        snapshots = new SnapshotCoordinator(settings.raft().self(), ports, compaction, counters);
        refusalLog = new RefusalLog(settings.raft().self().value(), counters, ports.clock());
        majorityMonitor = new MajorityMonitor(settings, ports.peers(), status);
        leaderChangeSignal = new LeaderChangeSignal(ports.io());
    }

    private Raft recoverRaft() {
        RaftSettings.Limits limits = settings.raft().limits();
        RecoveredState recovered =
                log.restore(machine.appliedIndex(), limits.suffixBytesMax(), limits.suffixEntriesMax());
        return new Raft(settings.raft(), recovered, random);
    }

    /** Runs one turn and the periodic work between two turns. */
    void advance() throws InterruptedException {
        currentTurn = new Turn(pauseAwareClock.nanos());
        try {
            if (diskMonitor.hasFailed()) {
                runTurnWithoutDisk();
            } else {
                runTurn();
                runMaintenance();
            }
        } catch (DiskException e) {
            onDiskFailure(e);
        }
        boolean leaderChanged = publishStatus();
        if (leaderChanged) {
            proposals.onLeaderChanged(electionTimeout());
            leaderChangeSignal.signal();
        }
        if (inbox.hasTicked()) {
            clusterClock.tick(status).ifPresent(inbox::addOwnInput);
            proposals.abandonExpired();
            reads.abandonExpired();
            reads.retryFailed();
            proposals.admission().adjustIfDue();
            reads.admission().adjustIfDue();
            refusalLog.logIfDue();
            checkMajority();
        }
        if (inbox.hasTicked() || leaderChanged) {
            proposals.routeParked();
        }
    }

    /** Refuses requests that can't be answered without a majority, if {@link MajorityMonitor} reports it as lost. */
    private void checkMajority() {
        majorityMonitor.update(status);
        if (majorityMonitor.latestMajority().lost()) {
            proposals.onMajorityLost(majorityMonitor.latestMajority().describe());
            reads.onMajorityLost(majorityMonitor.latestMajority().describe());
        }
    }

    /** Runs one turn. This is the only place where the node affects the cluster, and the order of the steps matters. */
    void runTurn() throws InterruptedException {
        List<Input> inputs = collectInputs(); // ticks, messages, proposals, reads
        Ready ready = raft.step(inputs); // Raft computes the actions to take
        router.send(ready.messages()); // safe before the write: a leader's AppendEntries need not wait for its disk
        installSnapshot(ready); // a received snapshot, if any, replaces log and state
        diskMonitor.runTimed(() -> log.append(ready.hardState(), ready.entries())); // group commit: durable on return
        router.send(ready.messagesAfterWrite()); // votes, vote requests and acknowledgements must wait for the write
        advanceDurableIndex(ready);
        List<LogEntry> dueEntries = delayedEntries.takeDue(ready, mayDelayApply());
        List<AppliedProposal> appliedProposals =
                diskMonitor.runTimed(() -> machine.apply(dueEntries)); // apply the committed entries
        proposals.complete(ready.proposalResults(), appliedProposals); // answer the proposals
        reads.complete(ready.reads()); // answer the reads for which the state is recent enough
        answers.flush();
        loadEntries(ready.logRead()); // read entries for a lagging follower, as an input of the next turn
        snapshots.send(ready.snapshotTargets()); // send snapshots to followers whose entries were compacted
        counters.recordTurn(inputs.size(), ready.entries().size(), hasWrites(ready), dueEntries.size());
    }

    private boolean mayDelayApply() {
        return status.role() == RaftStatus.RoleName.FOLLOWER && !inbox.hasTicked() && reads.waitingCount() == 0;
    }

    private List<Input> collectInputs() throws InterruptedException {
        diskMonitor.pollChange().ifPresent(inbox::addOwnInput);
        return drainInbox();
    }

    private List<Input> drainInbox() throws InterruptedException {
        List<Input> inputs = inbox.drain(settings.limits().inputsPerTurnMax());
        for (Input input : inputs) {
            if (input instanceof Input.SnapshotSent(NodeId to, boolean arrived)) {
                snapshots.onSent(to, arrived);
            }
        }
        return inputs;
    }

    private void installSnapshot(Ready ready) {
        ready.snapshotToInstall().ifPresent(meta -> {
            snapshots.install(meta);
            proposals.onSnapshotInstalled(meta.base().position());
            durableIndex = meta.base().index();
        });
    }

    // Advances {@code durableIndex}. A synced write also makes all earlier writes durable, including the applied state.
    private void advanceDurableIndex(Ready ready) {
        if (hasWrites(ready)) {
            durableIndex = machine.appliedIndex();
        }
    }

    private void loadEntries(Optional<LogReadRequest> request) {
        request.ifPresent(entries -> inbox.addOwnInput(new Input.EntriesLoaded(log.read(entries))));
    }

    private static boolean hasWrites(Ready ready) {
        return ready.hardState().isPresent() || !ready.entries().isEmpty();
    }

    /** Performs a small amount of periodic maintenance at each tick. */
    private void runMaintenance() {
        if (inbox.hasTicked()) {
            machine.runMaintenance();
            long erasedIndex = machine.erasedLogIndex();
            if (durableIndex < erasedIndex && erasedIndex <= machine.appliedIndex()) {
                diskMonitor.runTimed(ports.disk()::probe); // an idle node makes no other synced write
                durableIndex = machine.appliedIndex();
            }
            compaction.setErasedIndex(erasedIndex);
            compaction.setRetentionCutoff(machine.retentionCutoffMicros());
            compaction.compactIfNeeded(raft.status(), durableIndex).ifPresent(inbox::addOwnInput);
            diskMonitor.probeIfDue();
        }
    }

    /**
     * Handles a failed write. Raft's in-memory state may be ahead of the disk, so it must not send votes or
     * acknowledgements any more. A leader can still ask another node to take over.
     */
    private void onDiskFailure(DiskException e) {
        boolean wasLeader = status.role() == RaftStatus.RoleName.LEADER;
        boolean wasHealthy = !diskMonitor.hasFailed();
        diskMonitor.recordFailure(e);
        if (wasHealthy) {
            if (wasLeader) {
                diskMonitor
                        .pollChange()
                        .ifPresent(healthChange ->
                                router.send(raft.step(List.of(healthChange)).messages()));
            }
            inbox.clearOwnInputs();
            proposals.onDiskFailure();
            reads.onRaftDiscarded();
        }
    }

    /**
     * Runs a turn while the disk is unusable: answers the requests that need no write, and tries to reopen the disk
     * once a second.
     */
    private void runTurnWithoutDisk() throws InterruptedException {
        List<Input> inputs = drainInbox();
        proposals.complete(SuspendedRaft.refuseProposals(inputs), List.of());
        reads.complete(SuspendedRaft.failReads(inputs));
        answers.flush();
        if (diskMonitor.isProbeDue()) {
            recover();
        }
    }

    /** Recovers from the durable data, as after a crash and restart. */
    private void recover() {
        ports.disk().reopen();
        machine.reload();
        delayedEntries.clear();
        diskMonitor.runTimed(ports.disk()::probe);
        raft = recoverRaft();
        durableIndex = machine.appliedIndex();
        diskMonitor.onRecovered();
    }

    /** Fails all waiting and future requests. Called after the last turn. */
    void close(String reason) {
        currentTurn = Turn.NONE;
        answers.flush();
        proposals.close(reason);
        reads.close(reason);
    }

    /**
     * Called by the watchdog while the main loop hangs. Answers the callers whose deadline has passed. The loop removes
     * their requests when it resumes. Thread-safe.
     */
    void answerOverdue() {
        proposals.answerOverdue();
        reads.answerOverdue();
    }

    /** Returns the clock that excludes process pauses. The watchdog samples it. */
    PauseAwareClock pauseAwareClock() {
        return pauseAwareClock;
    }

    /**
     * Returns the most recently started turn; {@link Turn#NONE} before the loop starts and after it stops. Thread-safe.
     */
    Turn currentTurn() {
        return currentTurn;
    }

    /** Thread-safe. */
    RaftStatus status() {
        return status;
    }

    /**
     * Returns the status for operators. Thread-safe.
     *
     * @param isHung whether this loop hangs, which is reported as an unhealthy disk
     */
    NodeView view(boolean isHung) {
        RaftStatus currentStatus = status;
        DiskHealth health = isHung ? DiskHealth.SICK : diskMonitor.health();
        return NodeView.of(
                currentStatus,
                machine.appliedIndex(),
                NodeView.toDiskView(health, currentStatus, log.bytes(), snapshots),
                NodeView.toClockView(clusterClock.status()),
                majorityMonitor.latestMajority());
    }

    /** Thread-safe. */
    LeaderChangeSignal leaderChangeSignal() {
        return leaderChangeSignal;
    }

    /** Thread-safe. */
    Majority majority() {
        return majorityMonitor.latestMajority();
    }

    /**
     * Returns the node's health. Thread-safe.
     *
     * @param isHung whether this loop hangs
     */
    NodeHealth health(boolean isHung) {
        return NodeHealth.of(status, settings.raft().disk(), machine.appliedIndex(), diskMonitor.health(), isHung);
    }

    /** Thread-safe. */
    Inbox inbox() {
        return inbox;
    }

    /** Thread-safe. */
    ClusterClock clusterClock() {
        return clusterClock;
    }

    /** Returns the disk monitor. Any thread may report disk health to it. */
    DiskHealthMonitor diskMonitor() {
        return diskMonitor;
    }

    /** Returns the pending proposals. Any thread may add a proposal. */
    PendingProposals proposals() {
        return proposals;
    }

    /** Returns the pending reads. Any thread may add a read. */
    PendingReads reads() {
        return reads;
    }

    /** Thread-safe. */
    Counters liveCounters() {
        return counters;
    }

    /** Thread-safe. */
    NodeCounters counters() {
        return counters.snapshot(proposals.waitingCount(), reads.waitingCount());
    }

    /** Thread-safe. */
    NodePressure pressure() {
        return new NodePressure(
                new NodePressure.Queue(
                        proposals.waitingCount(), proposals.admission().waitingMax(), proposals.longestWaitNanos()),
                new NodePressure.Queue(reads.waitingCount(), reads.admission().waitingMax(), reads.longestWaitNanos()),
                counters.refusalCounts());
    }

    private TurnStatus turnStatus() {
        return new TurnStatus(status, diskMonitor.health(), clusterClock.agreementState());
    }

    private Duration electionTimeout() {
        return Duration.ofNanos(settings.tick().toNanos() * settings.raft().electionTicks());
    }

    private boolean publishStatus() {
        RaftStatus previousStatus = status;
        RaftStatus currentStatus =
                diskMonitor.hasFailed() ? SuspendedRaft.toLeaderlessStatus(previousStatus) : raft.status();
        status = currentStatus;
        Membership members = currentStatus.membership().membership();
        if (!members.equals(publishedMembership)) {
            publishedMembership = members;
            ports.peers().updateMembers(members);
            LOG.info(
                    "event=members node={} index={} members={}",
                    currentStatus.self(),
                    currentStatus.membership().index(),
                    members);
        }
        if (currentStatus.leader().isPresent() && !currentStatus.leader().equals(lastLeader)) {
            lastLeader = currentStatus.leader();
            counters.recordLeaderChange();
        }
        boolean leaderChanged = !previousStatus.leader().equals(currentStatus.leader());
        if (leaderChanged || previousStatus.role() != currentStatus.role()) {
            LOG.info(
                    "event=role node={} role={} leader={} term={} last={} commit={}",
                    currentStatus.self(),
                    currentStatus.role(),
                    currentStatus.leader().map(NodeId::value).orElse("none"),
                    currentStatus.term(),
                    currentStatus.last().index(),
                    currentStatus.commitIndex());
        }
        return leaderChanged;
    }
}
