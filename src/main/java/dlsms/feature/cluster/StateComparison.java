package dlsms.feature.cluster;

import dlsms.core.seat.value.Level;
import dlsms.core.statemachine.Disagreement;
import dlsms.engine.node.NodeTooOldException;
import dlsms.engine.node.NodeView;
import dlsms.engine.node.StateReport;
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
    private final Supplier<SortedMap<String, StateReport>> others;
    private final CompletableFuture<Void> unfit;
    private Optional<Disagreement> told = Optional.empty();

    /**
     * @param others supplies the other nodes' state reports by node name; nodes without a current report are omitted
     * @param unfit completed exceptionally if this node must stop
     */
    public StateComparison(
            Gateway gateway, Supplier<SortedMap<String, StateReport>> others, CompletableFuture<Void> unfit) {
        this.gateway = gateway;
        this.others = others;
        this.unfit = unfit;
    }

    /** Compares the states once. Must be called periodically. */
    public void compareStates() {
        SortedMap<String, StateReport> reports = others.get();
        reports.values().stream()
                .map(StateReport::level)
                .filter(level -> level > Level.NEWEST.number())
                .findFirst()
                .ifPresent(level -> unfit.completeExceptionally(NodeTooOldException.of(level, Level.NEWEST.number())));
        List<String> voters = gateway.node().view().members().members().stream()
                .filter(member -> member.role().equals("voter"))
                .map(NodeView.MemberView::id)
                .toList();
        List<StateReport> told =
                voters.stream().map(reports::get).filter(Objects::nonNull).toList();
        handleDisagreement(Disagreement.find(gateway.machine().report().hashes(), told, voters.size()));
    }

    private void handleDisagreement(Optional<Disagreement> found) {
        if (!found.equals(told)) {
            told = found;
            found.ifPresent(each -> LOG.error(
                    "event=states-differ node={} index={} outvoted={}",
                    gateway.node().view().self(),
                    each.index(),
                    each.outvoted()));
        }
        found.filter(Disagreement::outvoted)
                .ifPresent(each -> unfit.completeExceptionally(new StateDiffersException(each.index())));
    }
}
