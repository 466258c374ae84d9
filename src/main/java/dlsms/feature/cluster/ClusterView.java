package dlsms.feature.cluster;

import dlsms.core.codec.CommandCodec;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import dlsms.core.statemachine.LogTail;
import dlsms.engine.node.NodeView;
import dlsms.engine.port.Deadline;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Gives operators a node's status and log, and transfers leadership. Only transfers need a leader. Thread-safe. */
public final class ClusterView {

    /** The maximum number of log entries returned at once. */
    public static final int LINES_MAX = 1_000;

    private static final int LINES_DEFAULT = 20;
    private static final Duration STATE_READ_TIMEOUT = Duration.ofSeconds(2);

    private final Gateway gateway;
    private final LogTail log;
    private final Projections projections;

    public ClusterView(Gateway gateway, LogTail log, Projections projections) {
        this.gateway = gateway;
        this.log = log;
        this.projections = projections;
    }

    /**
     * A readable description of one log entry.
     *
     * @param chainHash the rolling hash of this entry and all earlier entries
     */
    public record LogLine(long index, long term, Instant timestamp, String text, long chainHash) {}

    /**
     * @param withHash whether to hash the whole state, which occupies the main loop for seconds if the state is near
     *     the limits
     */
    public CompletableFuture<Result<NodeStatus>> status(Call call, boolean withHash) {
        return gateway.read(
                        call.withLocalRead(0),
                        state -> new NodeStatus.State(
                                gateway.appliedIndex(),
                                state.liveReservationCount(),
                                withHash ? Optional.of(state.hash()) : Optional.empty(),
                                state.retention().days(),
                                levels(),
                                gateway.aheadMillis()))
                .thenApply(result -> result.map(this::status));
    }

    /**
     * Returns the newest entries of this node's log, oldest first.
     *
     * @param count 1 to {@link #LINES_MAX}, or 0 for the default
     */
    public CompletableFuture<Result<List<LogLine>>> tail(int count) {
        return Inputs.check(validateCount(count))
                .then(valid -> gateway.runAsync(() -> readNewestLines(count == 0 ? LINES_DEFAULT : count))
                        .thenCompose(lines -> lines));
    }

    /**
     * Transfers leadership. The result completes when this node sees the new leader.
     *
     * @param targetNodeId the new leader; empty for the voter whose log is most up to date
     */
    public CompletableFuture<Result<String>> transferLeadership(Call call, String targetNodeId) {
        return chooseSuccessor(gateway.node().view(), targetNodeId).then(successor -> {
            if (!successor.equals(gateway.node().view().self())) {
                gateway.node().transferTo(successor);
            }
            return awaitLeader(successor, call.deadline(gateway.node().clock()));
        });
    }

    private NodeStatus.Levels levels() {
        var machine = gateway.machine();
        return new NodeStatus.Levels(
                machine.level().number(),
                Level.NEWEST.number(),
                machine.upgradeHold().held());
    }

    private NodeStatus status(NodeStatus.State state) {
        return NodeStatus.of(
                gateway.node().view(),
                gateway.machine().cluster(),
                state,
                NodeStatus.counters(gateway.node().counters(), cpuMillis()),
                projections.status());
    }

    /**
     * Reads the newest log entries from disk. Lines about erased users are anonymized. If the lookup of erased users
     * times out, all lines are anonymized.
     */
    private CompletableFuture<Result<List<LogLine>>> readNewestLines(int count) {
        NodeView node = gateway.node().view();
        List<LogTail.Line> lines = log.upTo(node.lastIndex(), count);
        List<Predicate<LibraryState>> erasureChecks = lines.stream()
                .map(line -> line.request()
                        .map(request -> LogErasureCheck.forRequest(request, gateway.machine()::readPastReservation))
                        .orElse(state -> false))
                .toList();
        return gateway.read(
                        Call.bySystem("", STATE_READ_TIMEOUT).withLocalRead(0),
                        state -> erasureChecks.stream()
                                .map(check -> check.test(state))
                                .toList())
                .thenApply(read -> IntStream.range(0, lines.size())
                        .mapToObj(at -> toLogLine(
                                lines.get(at),
                                !(read instanceof Result.Ok<List<Boolean>> erased)
                                        || erased.value().get(at)))
                        .toList())
                .thenApply(logLines -> new Result.Ok<>(logLines, node.appliedIndex()));
    }

    private static LogLine toLogLine(LogTail.Line line, boolean isAnonymous) {
        String text = isAnonymous
                ? line.request().map(CommandCodec::describeAnonymously).orElse(line.text())
                : line.text();
        return new LogLine(line.index(), line.term(), line.stamp(), text, line.chain());
    }

    private static Optional<Failure> validateCount(int count) {
        return count >= 0 && count <= LINES_MAX
                ? Optional.empty()
                : Optional.of(
                        Failure.Invalid.of(Failure.InvalidReason.BAD_VALUE, "count", "count is 0 to " + LINES_MAX));
    }

    private Result<String> chooseSuccessor(NodeView node, String targetNodeId) {
        if (node.leader().filter(node.self()::equals).isEmpty()) {
            return Result.failed(gateway.notLeader());
        }
        if (targetNodeId.equals(node.self())) {
            return Result.ok(targetNodeId);
        }
        Set<String> voters = node.members().members().stream()
                .filter(member -> member.role().equals("voter"))
                .map(NodeView.MemberView::id)
                .collect(Collectors.toSet());
        return node.peers().stream()
                .filter(peer -> voters.contains(peer.id()))
                .filter(peer ->
                        targetNodeId.isEmpty() ? peer.active() : peer.id().equals(targetNodeId))
                .max(Comparator.comparingLong(NodeView.PeerView::matchIndex))
                .map(peer -> Result.ok(peer.id()))
                .orElseGet(() -> Result.failed(Failure.Invalid.of(
                        Failure.InvalidReason.BAD_VALUE,
                        "to",
                        "there is no other node to hand leadership to: " + targetNodeId)));
    }

    private CompletableFuture<Result<String>> awaitLeader(String expectedLeader, Deadline deadline) {
        CompletableFuture<Void> change = gateway.node().nextLeaderChange();
        Optional<String> leader = gateway.node().leader();
        if (leader.filter(expectedLeader::equals).isPresent()) {
            return CompletableFuture.completedFuture(new Result.Ok<>(expectedLeader, gateway.appliedIndex()));
        }
        if (deadline.isExpiredOrCancelled(gateway.node().clock())) {
            return CompletableFuture.completedFuture(Result.failed(gateway.unavailable(
                    Failure.Reason.OUTCOME_UNKNOWN, expectedLeader + " has not taken over leadership yet")));
        }
        long remainingNanos = deadline.remaining(gateway.node().clock()).toNanos();
        return gateway.onIoThread(change.completeOnTimeout(null, remainingNanos, TimeUnit.NANOSECONDS))
                .thenCompose(ignored -> awaitLeader(expectedLeader, deadline));
    }

    private static long cpuMillis() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system
                ? system.getProcessCpuTime() / 1_000_000
                : 0;
    }
}
