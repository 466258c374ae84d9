package dlsms.feature.cluster;

import dlsms.core.codec.CommandCodec;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import dlsms.core.statemachine.LogTail;
import dlsms.engine.node.NodeView;
import dlsms.engine.port.Deadline;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
    public NodeStatus status(Call call, boolean withHash) {
        return status(gateway.read(
                call.withLocalRead(0),
                state -> new NodeStatus.State(
                        gateway.appliedIndex(),
                        state.liveReservationCount(),
                        withHash ? Optional.of(state.hash()) : Optional.empty(),
                        state.retention().days(),
                        levels(),
                        gateway.aheadMillis())));
    }

    /**
     * Returns the newest entries of this node's log, oldest first. Lines about erased users are anonymized. If the
     * lookup of erased users times out, all lines are anonymized.
     *
     * @param count 1 to {@link #LINES_MAX}, or 0 for the default
     */
    public List<LogLine> tail(int count) {
        Inputs.check(validateCount(count));
        long lastIndex = gateway.node().view().lastIndex();
        List<LogTail.Line> lines = Blocking.compute(() -> log.upTo(lastIndex, count == 0 ? LINES_DEFAULT : count));
        List<Boolean> isAnonymous = findLinesToAnonymize(lines);
        return Blocking.compute(() -> IntStream.range(0, lines.size())
                .mapToObj(at -> toLogLine(lines.get(at), isAnonymous.get(at)))
                .toList());
    }

    /**
     * Transfers leadership, and returns when this node sees the new leader.
     *
     * @param targetNodeId the new leader; empty for the voter whose log is most up to date
     */
    public String transferLeadership(Call call, String targetNodeId) {
        String successor = chooseSuccessor(gateway.node().view(), targetNodeId);
        if (!successor.equals(gateway.node().view().self())) {
            gateway.node().transferTo(successor);
        }
        awaitLeader(successor, call.deadline(gateway.node().clock()));
        return successor;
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

    private List<Boolean> findLinesToAnonymize(List<LogTail.Line> lines) {
        List<Predicate<LibraryState>> erasureChecks = Blocking.compute(() -> lines.stream()
                .map(line -> line.request()
                        .map(request -> LogErasureCheck.forRequest(request, gateway.machine()::readPastReservation))
                        .orElse(state -> false))
                .toList());
        try {
            return gateway.read(
                    Call.bySystem("", STATE_READ_TIMEOUT).withLocalRead(0),
                    state -> erasureChecks.stream()
                            .map(check -> check.test(state))
                            .toList());
        } catch (FailureException _) {
            return Collections.nCopies(lines.size(), true);
        }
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

    private String chooseSuccessor(NodeView node, String targetNodeId) {
        if (node.leader().filter(node.self()::equals).isEmpty()) {
            throw new FailureException(gateway.notLeader());
        }
        if (targetNodeId.equals(node.self())) {
            return targetNodeId;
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
                .map(NodeView.PeerView::id)
                .orElseThrow(
                        () -> Inputs.badValue("to", "there is no other node to hand leadership to: " + targetNodeId));
    }

    private void awaitLeader(String expectedLeader, Deadline deadline) {
        while (true) {
            var change = gateway.node().nextLeaderChange(); // before the check, so no election is missed
            if (gateway.node().leader().filter(expectedLeader::equals).isPresent()) {
                return;
            }
            if (deadline.isExpiredOrCancelled(gateway.node().clock())) {
                throw new FailureException(gateway.unavailable(
                        Failure.Reason.OUTCOME_UNKNOWN, expectedLeader + " has not taken over leadership yet"));
            }
            long remainingNanos = deadline.remaining(gateway.node().clock()).toNanos();
            Blocking.await(change.completeOnTimeout(null, remainingNanos, TimeUnit.NANOSECONDS));
        }
    }

    private static long cpuMillis() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system
                ? system.getProcessCpuTime() / 1_000_000
                : 0;
    }
}
