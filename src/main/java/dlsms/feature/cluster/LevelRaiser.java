package dlsms.feature.cluster;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.engine.node.NodeView;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.StateReport;
import dlsms.service.Gateway;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the cluster's level. The leader does so as soon as every member, including learners, is connected and supports
 * a higher level, unless an operator has put the upgrade on hold. Thread-safe.
 *
 * <p>A hold is an operation with the text {@code upgrade hold}. An entry that raises the level is ignored if a hold
 * follows the last entry that all members had confirmed.
 */
public final class LevelRaiser {

    /** The first command of a new cluster, which begins at the newest level. */
    static final LibraryCommand FIRST_COMMAND = new LibraryCommand.RaiseLevel(Level.NEWEST, 0);

    private static final Logger LOG = LoggerFactory.getLogger(LevelRaiser.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Gateway gateway;
    private final Supplier<SortedMap<String, StateReport>> peerReports;
    private Level loggedLevel = Level.ZERO;

    /**
     * The log index that all nodes must have applied before the level is raised, or empty if no upgrade is pending.
     * Waiting for this index ensures that an operator's command to hold the upgrade is not overlooked.
     */
    private Optional<Long> requiredIndex = Optional.empty();

    /**
     * @param peerReports supplies the other nodes' state reports by node name; nodes without a current report are
     *     omitted
     */
    public LevelRaiser(Gateway gateway, Supplier<SortedMap<String, StateReport>> peerReports) {
        this.gateway = gateway;
        this.peerReports = peerReports;
    }

    /** Raises the level if that is possible now. Must be called periodically. */
    public synchronized void raiseIfPossible() {
        logIfChanged(gateway.machine().level());
        SortedMap<String, StateReport> reports = peerReports.get();
        Level commonLevel = highestCommonLevel(reports);
        boolean isHigher = commonLevel.compareTo(gateway.machine().level()) > 0;
        if (!gateway.node().isLeader() || gateway.machine().cluster().isEmpty() || !isHigher) {
            requiredIndex = Optional.empty();
        } else if (requiredIndex.isEmpty()) {
            requiredIndex = Optional.of(gateway.appliedIndex());
        } else if (reports.values().stream().allMatch(each -> each.appliedIndex() >= requiredIndex.get())) {
            raise(commonLevel, requiredIndex.get());
            requiredIndex = Optional.empty();
        }
    }

    private void logIfChanged(Level currentLevel) {
        if (currentLevel != loggedLevel) {
            loggedLevel = currentLevel;
            LOG.info("event=level node={} level={}", gateway.node().view().self(), currentLevel.number());
        }
    }

    private Level highestCommonLevel(SortedMap<String, StateReport> reports) {
        NodeView node = gateway.node().view();
        int lowestLevel = node.members().members().stream()
                .map(NodeView.MemberView::id)
                .filter(id -> !id.equals(node.self()))
                .mapToInt(id -> reports.getOrDefault(id, StateReport.NONE).levelKnown())
                .reduce(Level.NEWEST.number(), Math::min);
        return Level.of(lowestLevel).orElse(Level.ZERO);
    }

    /**
     * Proposes the new level. If this node is no longer the leader, the proposal is not forwarded, because the new
     * leader decides for itself whether to raise the level. If the proposal fails, {@link #raiseIfPossible} tries again
     * later.
     */
    private void raise(Level level, long checkedIndex) {
        if (gateway.machine().upgradeHold().held()) {
            return;
        }
        var request = new Request("", Actor.SYSTEM, new LibraryCommand.RaiseLevel(level, checkedIndex));
        gateway.node()
                .proposeLocally(
                        CommandCodec.encode(request),
                        Deadline.in(TIMEOUT, gateway.node().clock()));
    }
}
