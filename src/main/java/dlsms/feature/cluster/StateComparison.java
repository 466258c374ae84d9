package dlsms.feature.cluster;

import dlsms.core.model.value.Level;
import dlsms.core.statemachine.StateDivergence;
import dlsms.engine.node.NodeView;
import dlsms.engine.port.NodeTooOldException;
import dlsms.engine.port.StateReport;
import dlsms.service.Gateway;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this node's state with the other nodes' reports. The node must stop if a majority has a different state, or
 * if the cluster's level is too high for this release. Only one thread may call {@link #compareStates}.
 */
public final class StateComparison {

    private static final Logger LOG = LoggerFactory.getLogger(StateComparison.class);

    private final Gateway gateway;
    private final Supplier<SortedMap<String, StateReport>> peerReports;
    private final CompletableFuture<Void> fatalError;
    private Optional<StateDivergence> loggedDivergence = Optional.empty();

    /**
     * @param peerReports supplies the other nodes' state reports by node name; nodes without a current report are
     *     omitted
     * @param fatalError completed exceptionally if this node must stop
     */
    public StateComparison(
            Gateway gateway, Supplier<SortedMap<String, StateReport>> peerReports, CompletableFuture<Void> fatalError) {
        this.gateway = gateway;
        this.peerReports = peerReports;
        this.fatalError = fatalError;
    }

    /** Compares the states once. Must be called periodically. */
    public void compareStates() {
        SortedMap<String, StateReport> reports = peerReports.get();
        reports.values().stream()
                .map(StateReport::level)
                .filter(level -> level > Level.NEWEST.number())
                .findFirst()
                .ifPresent(level ->
                        fatalError.completeExceptionally(NodeTooOldException.of(level, Level.NEWEST.number())));
        List<String> voters = gateway.node().view().members().members().stream()
                .filter(member -> member.role().equals("voter"))
                .map(NodeView.MemberView::id)
                .toList();
        List<StateReport> voterReports =
                voters.stream().map(reports::get).filter(Objects::nonNull).toList();
        handleDisagreement(StateDivergence.find(gateway.machine().report().hashes(), voterReports, voters.size()));
    }

    private void handleDisagreement(Optional<StateDivergence> divergence) {
        if (!divergence.equals(loggedDivergence)) {
            loggedDivergence = divergence;
            divergence.ifPresent(each -> LOG.error(
                    "event=states-differ node={} index={} outvoted={}",
                    gateway.node().view().self(),
                    each.index(),
                    each.isOutvoted()));
        }
        divergence
                .filter(StateDivergence::isOutvoted)
                .ifPresent(each -> fatalError.completeExceptionally(new StateDiffersException(each.index())));
    }
}
