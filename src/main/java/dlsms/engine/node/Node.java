package dlsms.engine.node;

import dlsms.engine.raft.DiskHealth;
import dlsms.engine.raft.Input;
import dlsms.engine.raft.MemberChange;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftStatus;
import dlsms.engine.raft.SnapshotMeta;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member of the cluster. Starts and stops the loop's thread. All other methods may be called by any thread and
 * never block. Futures complete on the {@link NodePorts#io I/O thread}, or on the loop's or the watchdog's thread if a
 * request is given up. So code that depends on them must not wait.
 */
public final class Node implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    private final NodeSettings settings;
    private final NodePorts ports;
    private final NodeLoop loop;
    private final Watchdog watchdog;
    private final Thread thread;
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private volatile boolean closing;

    /** Recovers the data on the disk. The caller must then call {@link #start}. */
    public Node(NodeSettings settings, NodePorts ports) {
        this(settings, ports, new SplittableRandom(), Inbox.Waiting.UNTIL_TICK);
    }

    private Node(NodeSettings settings, NodePorts ports, RandomGenerator dice, Inbox.Waiting waiting) {
        this.settings = settings;
        this.ports = ports;
        this.loop = new NodeLoop(settings, ports, dice, waiting);
        this.watchdog = new Watchdog(settings, loop, loop.counting());
        this.thread = Thread.ofPlatform()
                .name("node-" + settings.raft().self())
                .daemon()
                .unstarted(this::run);
    }

    /**
     * Creates a node for a simulation, without a thread or randomness of its own. The simulator calls {@link #advance}
     * instead of {@link #start}, and controls the clock and the random numbers. A turn never waits, and the same calls
     * in the same order have the same results.
     */
    public static Node simulated(NodeSettings settings, NodePorts ports, RandomGenerator dice) {
        return new Node(settings, ports, dice, Inbox.Waiting.NEVER);
    }

    public void start() {
        thread.start();
        watchdog.start();
    }

    /**
     * Runs one turn of a {@link #simulated} node on the caller's thread. Exceptions of its ports reach the caller.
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
     * Proposes a command, on the leader if that is another node. Waits for a leader until the deadline. Completes about
     * a tick after the deadline at the latest. If the loop hangs, it completes with Unknown, but not before the loop
     * has hung for {@link NodeSettings.Upkeep#diskSlowMax}. A command above {@link NodeSettings.Limits#commandBytesMax}
     * is answered with Busy and the limit's name.
     */
    public CompletableFuture<ProposalOutcome> propose(byte[] command, Deadline deadline) {
        return loop.proposals().propose(command, deadline, Proposal.Scope.ANY_LEADER);
    }

    /**
     * Proposes a command that another node forwarded. It is never forwarded again: if this node doesn't lead or is too
     * old to know the command, the answer is Refused. If too many proposals wait, the answer is Busy, as
     * {@link #refusesProposal} tells this node's own callers.
     */
    public CompletableFuture<ProposalOutcome> proposeHere(byte[] command, Deadline deadline) {
        if (!ports.machine().knows(command)) {
            return CompletableFuture.completedFuture(new ProposalOutcome.Refused(
                    settings.raft().self() + " leads and doesn't know the command: upgrade it"));
        }
        return loop.proposals().propose(command, deadline, Proposal.Scope.ONLY_HERE);
    }

    /**
     * Runs {@code query} on the loop's thread between two turns, as soon as the state is as recent as requested. The
     * query must be quick. Its exceptions complete the future.
     */
    public <R> CompletableFuture<ReadResult<R>> read(ReadLevel level, Supplier<R> query, Deadline deadline) {
        return loop.reads().read(level, query, deadline);
    }

    /**
     * Changes the members, one change at a time (T§4.1). Completes when the change is applied. If it is impossible now,
     * the answer is Refused with the reason, which names the leader if this node doesn't lead.
     */
    public CompletableFuture<ProposalOutcome> changeMembers(MemberChange change, Deadline deadline) {
        return loop.proposals().change(change, deadline);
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
     * Makes a learner a voter.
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
    public void received(NodeId from, Message message) {
        loop.inbox().offer(from, message);
    }

    /** Reports that a connection to or from {@code peer} broke, so the peer may be dead. */
    public void peerLost(NodeId peer) {
        loop.inbox().tell(new Input.PeerLost(peer), Optional.of(peer));
    }

    /**
     * Reports the health of the disk, as seen by a check outside the loop; valid until the next report. The worse of
     * this and the loop's own observation counts.
     */
    public void diskHealth(DiskHealth health) {
        loop.disk().tell(health);
    }

    /** Reports that a snapshot was staged completely. Ignored if this node already has its entries. */
    public void snapshotReceived(SnapshotMeta meta) {
        loop.inbox().tell(new Input.SnapshotReceived(meta), Optional.empty());
    }

    /** Reports the outcome of {@link Peers#sendSnapshot}. */
    public void snapshotSent(NodeId to, boolean arrived) {
        loop.inbox().tell(new Input.SnapshotSent(to, arrived), Optional.of(to));
    }

    /** Asks Raft to transfer leadership to {@code to}. {@link #status} shows the outcome. */
    public void transfer(NodeId to) {
        loop.inbox().offer(unused -> Optional.of(new Input.Transfer(to)));
    }

    /** Transfers leadership by name. Returns false if no voter has this name. */
    public boolean transferTo(String name) {
        Optional<NodeId> member = loop.status().membership().membership().voters().stream()
                .filter(id -> id.value().equals(name))
                .findFirst();
        member.ifPresent(this::transfer);
        return member.isPresent();
    }

    /** What this node reports to the other nodes about its state. */
    public StateReport report() {
        return ports.machine().report();
    }

    /** Receives another node's report about its state. */
    public void reported(StateReport report) {
        ports.machine().heard(report);
    }

    /** Raft's status after the last turn. */
    public RaftStatus status() {
        return loop.status();
    }

    /**
     * Describes this node for operators, without terms of Raft: {@link #status} and the condition of state, log and
     * disk.
     */
    public NodeView view() {
        return loop.view(hangs());
    }

    /** How far the cluster can rely on this node. */
    public NodeHealth health() {
        return loop.health(hangs());
    }

    /**
     * Whether a turn of the loop takes longer than {@link NodeSettings.Upkeep#diskSlowMax}. Until it ends, this node
     * does nothing and {@link #status} is outdated.
     */
    public boolean hangs() {
        return watchdog.hangs();
    }

    /** Whether this node led after the last turn. */
    public boolean leads() {
        return loop.status().role() == RaftStatus.RoleName.LEADER;
    }

    /** The leader's name as this node knew it after the last turn. */
    public Optional<String> leader() {
        return loop.status().leader().map(NodeId::value);
    }

    /**
     * Completes when the leader changes or is lost. To miss no change, first call this method, then {@link #leader}.
     */
    public CompletableFuture<Void> nextLeader() {
        return loop.leaderNews().next();
    }

    /** How many voters are connected to this node, and whether they are too few; as of the last tick. */
    public Majority majority() {
        return loop.majority();
    }

    /** What this node has done since it started. The numbers are read one after the other, not at one moment. */
    public NodeCounters counters() {
        return loop.counters();
    }

    /**
     * Counts the waiting requests and those that were refused since the start. Looks at each waiting request, so it
     * should not be called often.
     */
    public NodePressure pressure() {
        return loop.pressure();
    }

    /**
     * Returns a refusal if too many proposals wait for another one, and counts it. To be called before any work is done
     * for a caller. {@link #propose} itself only applies the fixed limits, so commands of operators and of the cluster
     * itself are accepted even while callers are refused.
     */
    public Optional<ProposalOutcome.Busy> refusesProposal() {
        var admission = loop.proposals().admission();
        return admission.refuses(loop.proposals().waiting())
                ? Optional.of(new ProposalOutcome.Busy(admission.limit(), admission.retryMillis()))
                : Optional.empty();
    }

    /** Does the same for reads. */
    public Optional<ProposalOutcome.Busy> refusesRead() {
        var admission = loop.reads().admission();
        return admission.refuses(loop.reads().waiting())
                ? Optional.of(new ProposalOutcome.Busy(admission.limit(), admission.retryMillis()))
                : Optional.empty();
    }

    /** The thread on which requests arrive and answers are sent. */
    public IoThread io() {
        return ports.io();
    }

    /** The clock for this node's deadlines. Its wall time is the one on which a majority of the clocks agree. */
    public Clock clock() {
        return loop.time();
    }

    /** What this node answers when another node reads its clock. */
    public Peers.ClockTold clockTold() {
        return loop.time().told();
    }

    /**
     * Completes when the loop has ended, exceptionally if an error ended it, such as a log that can't be written. Then
     * the process must stop. All waiting requests have been answered by then, or their answers are on their way to the
     * I/O thread.
     */
    public CompletableFuture<Void> stopped() {
        return stopped.copy();
    }

    /**
     * Ends the loop after the current turn and waits for that. Waiting proposals are answered with
     * {@link ProposalOutcome.Unknown}, or Refused if they were certainly not appended; waiting reads as not confirmed.
     * The ports may be closed afterwards.
     */
    @Override
    public void close() {
        closing = true;
        loop.inbox().close();
        if (Thread.currentThread() == thread) {
            return;
        }
        if (thread.getState() == Thread.State.NEW) {
            loop.close("the node is closing");
            stopped.complete(null);
            return;
        }
        joinThread();
    }

    private void run() {
        try {
            while (!closing) {
                loop.advance();
            }
            loop.close("the node is closing");
            stopped.complete(null);
        } catch (NodeTooOldException e) {
            LOG.error("event=too-old node={} why=\"{}\"", settings.raft().self(), e.getMessage());
            fail(e);
        } catch (Throwable e) {
            // After an error the state of the disk is unknown, so the node must not promise anything any more.
            LOG.error("event=loop-failed node={}", settings.raft().self(), e);
            fail(e);
        } finally {
            watchdog.close();
        }
    }

    private void fail(Throwable why) {
        loop.inbox().close();
        loop.close("the node has stopped: " + why);
        stopped.completeExceptionally(why);
    }

    private void joinThread() {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
