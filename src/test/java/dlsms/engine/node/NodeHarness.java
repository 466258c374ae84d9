package dlsms.engine.node;

import dlsms.core.storage.MemoryLogStore;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.Disk;
import dlsms.engine.port.DiskException;
import dlsms.engine.port.IoThread;
import dlsms.engine.port.LogStore;
import dlsms.engine.port.NodePorts;
import dlsms.engine.port.Peers;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.port.StateMachine;
import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.LogReadRequest;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftSettings;
import dlsms.engine.raft.RecoveredState;
import dlsms.engine.raft.SnapshotMeta;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * A test harness for a node n1 that has no thread. The test controls its clock, disk and two peers, and the harness
 * records the node's calls to its ports in order.
 */
final class NodeHarness {

    static final NodeId N1 = new NodeId("n1");
    static final NodeId N2 = new NodeId("n2");
    static final NodeId N3 = new NodeId("n3");
    static final Duration TICK = Duration.ofMillis(25);
    static final NodeSettings.Limits LIMITS = new NodeSettings.Limits(4, 1_000, 3, 3, 500, 3, 200);

    /** A proposal that the node forwarded. */
    record Forward(NodeId leader, String command, CompletableFuture<ProposalOutcome> answer) {}

    final ManualClock clock = new ManualClock();
    final List<String> effects = new ArrayList<>();
    final List<Forward> forwards = new ArrayList<>();
    final List<Envelope> sent = new ArrayList<>();
    final List<Membership> memberships = new ArrayList<>();
    final List<NodeId> snapshots = new ArrayList<>();
    /** The peers that are disconnected. */
    final Set<NodeId> disconnected = new HashSet<>();
    /** How long each write takes. */
    Duration writeDuration = Duration.ZERO;
    /** Whether writing to the disk and reopening it fail. */
    boolean diskFails;
    /** Whether writes fail with a fatal corruption error. */
    boolean corrupt;
    /** How far each peer's clock is ahead of this node's. Absent peers have this node's time. */
    final SortedMap<NodeId, Duration> clocksAhead = new TreeMap<>();
    /** Whether the peers report that a majority of clocks agree. */
    boolean othersAgree;
    /** Whether clock requests to peers remain unanswered. */
    boolean dropsClockRequests;

    private final MemoryLogStore log = new MemoryLogStore();
    final ListMachine state = new ListMachine();
    final Node node;

    NodeHarness(NodeId... members) {
        this(LIMITS, members);
    }

    NodeHarness(NodeSettings.Limits limits, NodeId... members) {
        this(limits, NodeSettings.Maintenance.DEFAULT, members);
    }

    NodeHarness(NodeSettings.Limits limits, NodeSettings.Maintenance upkeep, NodeId... members) {
        this(limits, upkeep, IoThread.NONE, members);
    }

    NodeHarness(NodeSettings.Limits limits, NodeSettings.Maintenance upkeep, IoThread io, NodeId... members) {
        var raft = new RaftSettings(N1, new TreeSet<>(List.of(members)), 10, 2, RaftSettings.Limits.DEFAULT);
        var ports = new NodePorts(
                new RecordingLog(), new RecordingDisk(), new RecordingMachine(), new RecordingPeers(), clock, io);
        node = Node.simulated(new NodeSettings(raft, TICK, limits, upkeep), ports, new SplittableRandom(1));
    }

    /** Advances the clock by one tick and runs one turn. */
    void tick() {
        clock.advance(TICK);
        node.advance();
    }

    /** Makes n1 the leader of term 1. Its NOOP at index 1 is not yet replicated. */
    NodeHarness elected() {
        for (int i = 0; i < 40 && sent.isEmpty(); i++) {
            tick();
        }
        node.receive(N2, new Message.Vote(1, true, true));
        node.advance();
        node.advance();
        node.receive(N2, new Message.Vote(1, false, true));
        node.advance();
        node.advance();
        clearRecorded();
        return this;
    }

    void ticks(int count) {
        for (int i = 0; i < count; i++) {
            tick();
        }
    }

    /** Simulates n2 acknowledging all entries up to {@code index}. */
    void appendedAtN2(long index) {
        node.receive(N2, new Message.Appended(node.status().term(), index, 0));
        node.advance();
    }

    /** Simulates an AppendEntries request from n2 as the leader of {@code term}. */
    void appendFromN2(long term, LogPosition previous, List<LogEntry> entries, long commit) {
        node.receive(N2, new Message.Append(term, previous, 0, entries, commit, 0));
        node.advance();
    }

    CompletableFuture<ProposalOutcome> propose(String command, Duration timeout) {
        return node.propose(bytes(command), Deadline.in(timeout, clock));
    }

    CompletableFuture<ProposalOutcome> proposeHere(String command, Duration timeout) {
        return node.proposeLocally(bytes(command), Deadline.in(timeout, clock));
    }

    /** Clears the recorded effects and messages. */
    void clearRecorded() {
        effects.clear();
        sent.clear();
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void write() {
        clock.advance(writeDuration);
        if (corrupt) {
            throw new IllegalStateException("the log is wrong");
        }
        if (diskFails) {
            throw new DiskException("the disk is broken", new IllegalStateException());
        }
    }

    private final class RecordingDisk implements Disk {

        @Override
        public void probe() {
            effects.add("probe");
            write();
        }

        @Override
        public void reopen() {
            effects.add("reopen");
            write();
        }

        @Override
        public void install(SnapshotMeta meta) {
            effects.add("install " + meta.base().index());
            write();
            log.install(meta.base(), meta.membership());
            state.install(meta.base().index());
        }
    }

    private final class RecordingLog implements LogStore {

        @Override
        public RecoveredState restore(long appliedIndex, long suffixBytesMax, long suffixEntriesMax) {
            return log.restore(appliedIndex, suffixBytesMax, suffixEntriesMax);
        }

        @Override
        public void append(Optional<HardState> hardState, List<LogEntry> entries) {
            effects.add(
                    "append" + hardState.map(state -> " term " + state.term()).orElse("")
                            + entries.stream().map(entry -> " " + entry.index()).reduce("", String::concat));
            if (hardState.isPresent() || !entries.isEmpty()) {
                write();
            }
            log.append(hardState, entries);
        }

        @Override
        public List<LogEntry> read(LogReadRequest wanted) {
            effects.add("read from " + wanted.fromIndex());
            return log.read(wanted);
        }

        @Override
        public LogBase compact(long throughIndex) {
            effects.add("compact " + throughIndex);
            return log.compact(throughIndex);
        }

        @Override
        public long bytes() {
            return log.bytes();
        }
    }

    private final class RecordingMachine implements StateMachine {

        @Override
        public List<AppliedProposal> apply(List<LogEntry> committed) {
            effects.add("apply"
                    + committed.stream().map(entry -> " " + entry.index()).reduce("", String::concat));
            return state.apply(committed);
        }

        @Override
        public long appliedIndex() {
            return state.appliedIndex();
        }

        @Override
        public void reload() {
            effects.add("reload");
        }
    }

    private final class RecordingPeers implements Peers {

        @Override
        public void send(List<Envelope> messages) {
            sent.addAll(messages);
            effects.add("send"
                    + messages.stream()
                            .map(each -> " " + each.message().getClass().getSimpleName() + ">" + each.to())
                            .reduce("", String::concat));
        }

        @Override
        public CompletableFuture<ProposalOutcome> forward(NodeId leader, byte[] command, Deadline deadline) {
            var answer = new CompletableFuture<ProposalOutcome>();
            forwards.add(new Forward(leader, new String(command, StandardCharsets.UTF_8), answer));
            return answer;
        }

        @Override
        public CompletableFuture<ClockReport> readClock(NodeId peer) {
            long aheadMicros = clocksAhead.getOrDefault(peer, Duration.ZERO).toNanos() / 1_000;
            return dropsClockRequests
                    ? new CompletableFuture<>()
                    : CompletableFuture.completedFuture(new ClockReport(clock.wallMicros() + aheadMicros, othersAgree));
        }

        @Override
        public void sendSnapshot(NodeId to) {
            snapshots.add(to);
        }

        @Override
        public boolean isConnected(NodeId peer) {
            return !disconnected.contains(peer);
        }

        @Override
        public void updateMembers(Membership membership) {
            memberships.add(membership);
        }
    }
}
