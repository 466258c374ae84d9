package dlsms.engine.raft;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * A test node: a Raft instance and a simulated disk that survives {@link #restart}. Each turn returns its effects as
 * lines of text.
 */
final class TestRaftNode {

    /** A message in transit. */
    record InFlightMessage(NodeId from, NodeId to, Message message) {}

    /** A random source that always returns 0, so every timeout is electionTicks and the first read round is 1. */
    static final RandomGenerator ZERO_RANDOM = () -> 0;

    /** A snapshot's metadata and state. In these tests, the state is the list of applied entries. */
    record Snapshot(SnapshotMeta meta, List<LogEntry> applied) {}

    private final RaftSettings settings;
    private final Consumer<InFlightMessage> network;
    private final RandomGenerator random;
    private final List<String> lines = new ArrayList<>();
    private HardState hardState;
    private LogBase base;
    private final List<LogEntry> disk; // the entries after the base
    private final List<MembershipAt> memberships; // the memberships on disk, in log order
    private long appliedIndex;
    private Snapshot staged;
    private final List<LogEntry> applied = new ArrayList<>();
    private final List<LogEntry> appliedInTurn = new ArrayList<>();
    // own promises and loaded entries, which start the next turn
    private final ArrayDeque<Input> selfInputs = new ArrayDeque<>();
    private Raft raft;
    private String lastRole = "";

    /**
     * Creates a node from its durable state.
     *
     * @param past the initial state, whose suffix must be the whole log
     */
    TestRaftNode(RaftSettings settings, RecoveredState past, Consumer<InFlightMessage> network, RandomGenerator dice) {
        this.settings = settings;
        this.hardState = past.hardState();
        this.base = past.base();
        this.disk = new ArrayList<>(past.suffix());
        this.memberships = new ArrayList<>(past.memberships());
        this.appliedIndex = past.appliedIndex();
        this.network = network;
        this.random = dice;
        restart();
    }

    NodeId id() {
        return settings.self();
    }

    RaftSettings settings() {
        return settings;
    }

    /** Restarts Raft from the simulated disk, loading the entries from the last applied one on. */
    void restart() {
        selfInputs.clear();
        List<LogEntry> suffix =
                List.copyOf(disk.subList((int) Math.max(0, appliedIndex - base.index() - 1), disk.size()));
        raft = new Raft(
                settings, new RecoveredState(hardState, base, terms(disk), memberships, suffix, appliedIndex), random);
        lastRole = role();
    }

    static List<LogPosition> terms(List<LogEntry> log) {
        List<LogPosition> terms = new ArrayList<>();
        for (LogEntry entry : log) {
            if (terms.isEmpty() || terms.getLast().term() != entry.term()) {
                terms.add(entry.position());
            }
        }
        return terms;
    }

    /**
     * Runs a turn with the inputs, then more turns until the node has no input for itself. Returns one line per effect.
     */
    List<String> turn(List<Input> inputs) {
        lines.clear();
        appliedInTurn.clear();
        Ready ready = step(inputs);
        complete(ready);
        while (!selfInputs.isEmpty()) {
            complete(step(List.of()));
        }
        return List.copyOf(lines);
    }

    /** Runs a turn that crashes before writing, so only messages that need no durability are sent. */
    List<String> turnThatCrashes(List<Input> inputs) {
        lines.clear();
        send(step(inputs).messages(), "->");
        restart();
        return List.copyOf(lines);
    }

    private Ready step(List<Input> inputs) {
        List<Input> all = new ArrayList<>(selfInputs);
        selfInputs.clear();
        all.addAll(inputs);
        return raft.step(all);
    }

    private void complete(Ready ready) {
        reportRole();
        send(ready.messages(), "->");
        ready.snapshotToInstall().ifPresent(this::install);
        write(ready);
        send(ready.messagesAfterWrite(), "=>");
        apply(ready.committed());
        ready.proposalResults().forEach(result -> report("proposal " + of(result)));
        ready.reads().forEach(answer -> report("read " + of(answer)));
        ready.logRead().ifPresent(this::load);
        ready.snapshotTargets().forEach(to -> report("sends a snapshot to " + to));
    }

    private void install(SnapshotMeta meta) {
        if (!staged.meta().equals(meta)) {
            throw new IllegalStateException("staged is " + staged.meta() + ", but asked for is " + meta);
        }
        base = meta.base();
        disk.clear();
        memberships.clear();
        memberships.add(meta.membership());
        applied.clear();
        applied.addAll(staged.applied());
        appliedIndex = base.index();
        report("installs " + TranscriptFormat.of(base.position()));
    }

    /** Returns a snapshot of this node's current state. */
    Snapshot snapshot() {
        MembershipAt inForce = new MembershipAt(0, settings.founders());
        for (MembershipAt each : memberships) {
            inForce = each.index() <= appliedIndex ? each : inForce;
        }
        return new Snapshot(new SnapshotMeta(appliedIndex, baseAt(appliedIndex), inForce), List.copyOf(applied));
    }

    /** Runs a turn that begins with a completely received snapshot. */
    List<String> receive(Snapshot snapshot) {
        staged = snapshot;
        return turn(List.of(new Input.SnapshotReceived(snapshot.meta())));
    }

    /** Compacts the log up to and including {@code through}, but no further than the applied index. */
    List<String> compact(long through) {
        LogBase newer = baseAt(Math.min(through, appliedIndex));
        if (newer.index() <= base.index()) {
            return List.of();
        }
        disk.subList(0, (int) (newer.index() - base.index())).clear();
        while (memberships.size() > 1 && memberships.get(1).index() <= newer.index()) {
            memberships.removeFirst();
        }
        base = newer;
        return turn(List.of(new Input.Compacted(newer)));
    }

    private LogBase baseAt(long index) {
        if (index <= base.index()) {
            return base;
        }
        LogEntry last = disk.get((int) (index - base.index()) - 1);
        return new LogBase(last.position(), last.chain());
    }

    private void reportRole() {
        if (!role().equals(lastRole)) {
            lastRole = role();
            report("is " + lastRole);
        }
    }

    String role() {
        RaftStatus status = raft.status();
        String leader = status.leader().map(it -> " of " + it).orElse("");
        return status.role() + (status.role() == RaftStatus.RoleName.LEADER ? "" : leader) + " in " + status.term();
    }

    private void send(List<Envelope> envelopes, String arrow) {
        for (Envelope envelope : envelopes) {
            if (envelope.to().equals(id())) {
                selfInputs.add(new Input.Received(id(), envelope.message()));
            } else {
                report(arrow + " " + envelope.to() + " " + TranscriptFormat.of(envelope.message()));
                network.accept(new InFlightMessage(id(), envelope.to(), envelope.message()));
            }
        }
    }

    private void write(Ready ready) {
        ready.hardState().ifPresent(it -> {
            hardState = it;
            report("writes term=" + it.term() + " vote="
                    + it.vote().map(NodeId::value).orElse("-"));
        });
        if (!ready.entries().isEmpty()) {
            long from = ready.entries().getFirst().index();
            disk.subList((int) (from - base.index() - 1), disk.size()).clear();
            disk.addAll(ready.entries());
            memberships.removeIf(each -> each.index() >= from);
            for (LogEntry entry : ready.entries()) {
                if (entry.kind() == LogEntry.Kind.MEMBERS) {
                    memberships.add(new MembershipAt(entry.index(), Membership.decode(entry.command())));
                }
            }
            report("writes " + TranscriptFormat.of(ready.entries()));
        }
    }

    private void apply(List<LogEntry> committed) {
        if (!committed.isEmpty()) {
            applied.addAll(committed);
            appliedInTurn.addAll(committed);
            appliedIndex = committed.getLast().index();
            report("applies " + TranscriptFormat.of(committed));
        }
    }

    private static String of(ProposalResult result) {
        return switch (result) {
            case ProposalResult.Appended it -> it.ticket() + " appended at " + TranscriptFormat.of(it.position());
            case ProposalResult.NotLeader it ->
                it.ticket() + " not led here, but by "
                        + it.leader().map(NodeId::value).orElse("nobody");
            case ProposalResult.Busy it ->
                it.ticket() + " busy" + (it.reason() == ProposalResult.Busy.Reason.DISK ? ": its disk" : "");
            case ProposalResult.Refused it -> it.ticket() + " refused: " + it.reason();
        };
    }

    private static String of(ReadAnswer answer) {
        return switch (answer) {
            case ReadAnswer.Confirmed it -> it.ticket() + " at " + it.index();
            case ReadAnswer.Failed it -> it.ticket() + " failed";
        };
    }

    private void load(LogReadRequest wanted) {
        List<LogEntry> loaded = new ArrayList<>();
        long bytes = 0;
        int from = (int) (wanted.fromIndex() - base.index() - 1);
        for (LogEntry entry : from < 0 ? List.<LogEntry>of() : disk.subList(from, disk.size())) {
            bytes += entry.size();
            if (!loaded.isEmpty() && bytes > wanted.bytesMax()) {
                break;
            }
            loaded.add(entry);
        }
        report("loads " + TranscriptFormat.of(loaded));
        selfInputs.add(new Input.EntriesLoaded(loaded));
    }

    private void report(String what) {
        lines.add(id() + " " + what);
    }

    Raft raft() {
        return raft;
    }

    RaftStatus status() {
        return raft.status();
    }

    HardState hardState() {
        return hardState;
    }

    List<LogEntry> disk() {
        return List.copyOf(disk);
    }

    /** Returns the log base, which precedes the first entry of {@link #disk}. */
    LogBase base() {
        return base;
    }

    /** Returns all entries applied since this node was created, including those from before a crash. */
    List<LogEntry> applied() {
        return applied;
    }

    /** Returns the entries that the last {@link #turn} applied. */
    List<LogEntry> appliedInTurn() {
        return appliedInTurn;
    }

    /** Returns the commands applied since this node was created, without NOOPs. */
    List<String> appliedCommands() {
        return applied.stream()
                .filter(entry -> entry.kind() == LogEntry.Kind.COMMAND)
                .map(entry -> new String(entry.command(), StandardCharsets.UTF_8))
                .toList();
    }
}
