package dlsms.engine.node;

import dlsms.engine.port.Clock;
import dlsms.engine.port.DataTooOldException;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.HeapUsage;
import dlsms.engine.port.IoThread;
import dlsms.engine.port.NodePorts;
import dlsms.engine.port.NodeTooOldException;
import dlsms.engine.port.Peers;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.port.StateReport;
import dlsms.engine.raft.DiskHealth;
import dlsms.engine.raft.Input;
import dlsms.engine.raft.MemberChange;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftStatus;
import dlsms.engine.raft.SnapshotMeta;
import dlsms.threads.Threads;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member of the cluster. {@link #start} and {@link #close} start and stop the main loop's thread. All other methods
 * are thread-safe and never block.
 *
 * <p>Callbacks on the returned futures must not block. They normally run on the {@link NodePorts#io I/O thread}. If the
 * node gives up on a request, they run on the thread of the main loop or the watchdog.
 */
public final class Node implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    private final NodeSettings settings;
    private final NodePorts ports;
    private final NodeLoop loop;
    private volatile HeapUsage heapUsage = HeapUsage.UNKNOWN;
    private final Watchdog watchdog;
    private final Thread thread;
    private final CompletableFuture<Void> termination = new CompletableFuture<>();
    private volatile boolean isClosing;

    /** Recovers the node's data from disk. The caller must then call {@link #start}. */
    public Node(NodeSettings settings, NodePorts ports) {
        this(settings, ports, new SplittableRandom(), Inbox.WaitMode.UNTIL_TICK);
    }

    private Node(NodeSettings settings, NodePorts ports, RandomGenerator random, Inbox.WaitMode waitMode) {
        this.settings = settings;
        this.ports = ports;
        this.loop = new NodeLoop(settings, ports, random, waitMode);
        this.watchdog = new Watchdog(settings, loop, loop.liveCounters());
        this.thread = Threads.named("node-" + settings.raft().self()).unstarted(this::run);
    }

    /**
     * Creates a simulated node, which has no thread or random source of its own. The simulator calls {@link #advance}
     * instead of {@link #start}, and controls the clock and the random numbers. Turns never block, and the node is
     * deterministic.
     */
    public static Node simulated(NodeSettings settings, NodePorts ports, RandomGenerator random) {
        return new Node(settings, ports, random, Inbox.WaitMode.NEVER);
    }

    public void start() {
        thread.start();
        watchdog.start();
    }

    /**
     * Runs one turn of a {@link #simulated} node on the caller's thread. Exceptions from its ports propagate to the
     * caller.
     *
     * @return whether the next turn already has inputs
     */
    public boolean advance() {
        try {
            loop.advance();
            return !loop.inbox().isEmpty();
        } catch (InterruptedException e) {
            throw new IllegalStateException("a simulated node never waits", e);
        }
    }

    /**
     * Proposes a command, forwarding it if another node is the leader. If there is no leader, the proposal waits for
     * one until the deadline.
     *
     * <p>The future normally completes no later than about one tick after the deadline. If the main loop hangs, it may
     * complete later, with Unknown, because a hang is detected only after
     * {@link NodeSettings.Maintenance#writeLatencyMax}.
     *
     * <p>A command larger than {@link NodeSettings.Limits#commandBytesMax} is answered with Busy and the limit's name.
     */
    public CompletableFuture<ProposalOutcome> propose(byte[] command, Deadline deadline) {
        return loop.proposals().propose(command, deadline, Proposal.Routing.ANY_LEADER);
    }

    /**
     * Proposes a command that another node forwarded. The command is never forwarded again: if this node is not the
     * leader or is too old to know the command, the answer is Refused. If too many proposals are waiting (see {@link
     * #checkProposalAdmission}), the answer is Busy.
     */
    public CompletableFuture<ProposalOutcome> proposeLocally(byte[] command, Deadline deadline) {
        if (!ports.machine().supports(command)) {
            return CompletableFuture.completedFuture(new ProposalOutcome.Refused(
                    settings.raft().self() + " leads and doesn't know the command: upgrade it"));
        }
        return loop.proposals().propose(command, deadline, Proposal.Routing.ONLY_HERE);
    }

    /**
     * Runs {@code query} on the main loop's thread between two turns, as soon as the state is as recent as requested.
     * The query must be quick. If it throws, the future completes exceptionally.
     */
    public <R> CompletableFuture<ReadResult<R>> read(ReadLevel level, Supplier<R> query, Deadline deadline) {
        return loop.reads().read(level, query, deadline);
    }

    /**
     * Changes the membership, one change at a time (Raft thesis, §4.1). Completes when the change is applied. If the
     * change is not possible now, the answer is Refused with the reason; a follower's refusal names the leader.
     */
    public CompletableFuture<ProposalOutcome> changeMembers(MemberChange change, Deadline deadline) {
        return loop.proposals().changeMembers(change, deadline);
    }

    /**
     * Adds a node, which begins as a learner.
     *
     * @param address address of its peer port, {@code HOST:PORT}
     * @throws IllegalArgumentException if the name is invalid
     */
    public CompletableFuture<ProposalOutcome> addMember(String name, String address, Deadline deadline) {
        return changeMembers(new MemberChange.Add(new NodeId(name), address), deadline);
    }

    /**
     * Promotes a learner to a voter.
     *
     * @throws IllegalArgumentException if the name is invalid
     */
    public CompletableFuture<ProposalOutcome> promoteMember(String name, Deadline deadline) {
        return changeMembers(new MemberChange.Promote(new NodeId(name)), deadline);
    }

    /**
     * Removes a member.
     *
     * @throws IllegalArgumentException if the name is invalid
     */
    public CompletableFuture<ProposalOutcome> removeMember(String name, Deadline deadline) {
        return changeMembers(new MemberChange.Remove(new NodeId(name)), deadline);
    }

    /** Receives a message from another node. It is dropped if the inbox is full. */
    public void receive(NodeId from, Message message) {
        loop.inbox().offer(from, message);
    }

    /** Reports that a connection to or from {@code peer} broke, so the peer may be dead. */
    public void onPeerLost(NodeId peer) {
        loop.inbox().putStatusUpdate(new Input.PeerLost(peer), Optional.of(peer));
    }

    /**
     * Reports the result of a disk check made outside the main loop. The result applies until the next report, unless
     * the loop itself observes worse health.
     */
    public void reportDiskHealth(DiskHealth health) {
        loop.diskMonitor().report(health);
    }

    /** Reports that a snapshot is fully staged. Ignored if this node already has the snapshot's entries. */
    public void onSnapshotReceived(SnapshotMeta meta) {
        loop.inbox().putStatusUpdate(new Input.SnapshotReceived(meta), Optional.empty());
    }

    /** Reports the outcome of {@link Peers#sendSnapshot}. */
    public void onSnapshotSent(NodeId to, boolean wasDelivered) {
        loop.inbox().putStatusUpdate(new Input.SnapshotSent(to, wasDelivered), Optional.of(to));
    }

    /** Asks Raft to transfer leadership to {@code to}. {@link #status} shows the outcome. */
    public void transfer(NodeId to) {
        loop.inbox().offer(unused -> Optional.of(new Input.Transfer(to)));
    }

    /** Transfers leadership to the voter with this name. Returns false if there is no such voter. */
    public boolean transferTo(String name) {
        Optional<NodeId> member = loop.status().membership().membership().voters().stream()
                .filter(id -> id.value().equals(name))
                .findFirst();
        member.ifPresent(this::transfer);
        return member.isPresent();
    }

    /** Returns this node's state report for its peers. */
    public StateReport stateReport() {
        return ports.machine().report().with(heapUsage);
    }

    /** Sets what this node tells its peers about its heap. */
    public void reportHeapUsage(HeapUsage usage) {
        heapUsage = usage;
    }

    public HeapUsage heapUsage() {
        return heapUsage;
    }

    /** Receives a peer's state report. */
    public void onPeerReport(StateReport report) {
        ports.machine().onPeerReport(report);
    }

    /** Returns Raft's status after the last turn. */
    public RaftStatus status() {
        return loop.status();
    }

    /**
     * Returns this node's status for operators, without Raft's types: {@link #status} plus the condition of state, log
     * and disk.
     */
    public NodeView view() {
        return loop.view(isHung());
    }

    /** Returns this node's own assessment of its health. */
    public NodeHealth health() {
        return loop.health(isHung());
    }

    /**
     * Returns whether the current turn has run longer than {@link NodeSettings.Maintenance#writeLatencyMax}. Until the
     * turn ends, this node makes no progress and {@link #status} is stale.
     */
    public boolean isHung() {
        return watchdog.isHung();
    }

    /** Returns whether this node was the leader after the last turn. */
    public boolean isLeader() {
        return loop.status().role() == RaftStatus.RoleName.LEADER;
    }

    /** Returns the name of the leader as of the main loop's last turn, if known. */
    public Optional<String> leader() {
        return loop.status().leader().map(NodeId::value);
    }

    /**
     * Returns a future that completes when the leader changes or is lost. To avoid missing a change, call this method
     * before {@link #leader}.
     */
    public CompletableFuture<Void> nextLeaderChange() {
        return loop.leaderChangeSignal().nextChange();
    }

    /** Returns how many voters were connected at the last tick, and whether that is a majority. */
    public Majority majority() {
        return loop.majority();
    }

    /** Returns this node's counters since startup. They are not read atomically. */
    public NodeCounters counters() {
        return loop.counters();
    }

    /**
     * Returns the number of waiting requests, and of requests refused since startup. Scans all waiting requests, so it
     * should not be called often.
     */
    public NodePressure pressure() {
        return loop.pressure();
    }

    /**
     * Returns a refusal if too many proposals are waiting. Refusals are counted. Call this method before doing any work
     * for a client's request.
     *
     * <p>{@link #propose} doesn't make this check and applies only the fixed limits. Operator commands and internal
     * commands can therefore skip the check and are accepted even under overload.
     */
    public Optional<ProposalOutcome.Busy> checkProposalAdmission() {
        var admission = loop.proposals().admission();
        return admission.shouldRefuse(loop.proposals().waitingCount())
                ? Optional.of(new ProposalOutcome.Busy(admission.limitName(), admission.retryMillis()))
                : Optional.empty();
    }

    /** Returns a refusal, and counts it, if too many reads are waiting. */
    public Optional<ProposalOutcome.Busy> checkReadAdmission() {
        var admission = loop.reads().admission();
        return admission.shouldRefuse(loop.reads().waitingCount())
                ? Optional.of(new ProposalOutcome.Busy(admission.limitName(), admission.retryMillis()))
                : Optional.empty();
    }

    /** Returns the thread on which requests arrive and answers are sent. */
    public IoThread io() {
        return ports.io();
    }

    /**
     * Returns the clock for this node's deadlines. Its wall time is the time on which a majority of the clocks agree.
     */
    public Clock clock() {
        return loop.clusterClock();
    }

    /** Returns this node's answer to a peer that reads its clock. */
    public Peers.ClockReport clockReport() {
        return loop.clusterClock().report();
    }

    /**
     * Returns a future that completes when the main loop has ended. It completes exceptionally after an error, such as
     * a log that can't be written; the process must then stop. By that time all waiting requests have been answered, or
     * their answers are queued for the I/O thread.
     */
    public CompletableFuture<Void> stopped() {
        return termination.copy();
    }

    /**
     * Stops the main loop and waits for its current turn to end. Waiting proposals are answered with {@link
     * ProposalOutcome.Unknown}, or with Refused if they were certainly not appended. Waiting reads are answered with
     * NotConfirmed. The ports may be closed afterwards.
     */
    @Override
    public void close() {
        isClosing = true;
        loop.inbox().close();
        if (Thread.currentThread() == thread) {
            return;
        }
        if (thread.getState() == Thread.State.NEW) {
            loop.close("the node is closing");
            termination.complete(null);
            return;
        }
        joinThread();
    }

    private void run() {
        try {
            while (!isClosing) {
                loop.advance();
            }
            loop.close("the node is closing");
            termination.complete(null);
        } catch (Throwable e) {
            // After an error the state of the disk is unknown, so the node must not vote or acknowledge entries any
            // more.
            fail(e);
        } finally {
            watchdog.close();
        }
    }

    private void fail(Throwable cause) {
        try {
            if (cause instanceof NodeTooOldException || cause instanceof DataTooOldException) {
                LOG.error("event=too-old node={} why=\"{}\"", settings.raft().self(), cause.getMessage());
            } else {
                LOG.error("event=loop-failed node={}", settings.raft().self(), cause);
            }
            loop.inbox().close();
            loop.close("the node has stopped: " + cause);
        } finally {
            // The steps above can fail as well, for example if the heap is full. The process must still end.
            termination.completeExceptionally(cause);
        }
    }

    private void joinThread() {
        boolean wasInterrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
