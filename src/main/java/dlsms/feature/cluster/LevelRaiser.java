package dlsms.feature.cluster;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.seat.Actor;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Level;
import dlsms.engine.node.Deadline;
import dlsms.engine.node.NodeView;
import dlsms.engine.node.StateReport;
import dlsms.service.Gateway;
import dlsms.service.Readiness;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the cluster's level: on the leader, as soon as every member, learners included, is connected and knows a
 * higher one, and no operator holds the upgrade. Any thread.
 */
public final class LevelRaiser implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LevelRaiser.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration LOOK_EVERY_WHEN_NEW = Duration.ofMillis(20);

    /** An older node may be among the founders. */
    private static final Duration NEW_MAX = Duration.ofSeconds(5);

    private final Gateway gateway;
    private final Supplier<SortedMap<String, StateReport>> others;
    private Level seen = Level.ZERO;

    /** The level of a new cluster is still to be raised. */
    private volatile boolean isAwaited;

    private Optional<Long> foundedNanos = Optional.empty();

    /** What an operator said up to here must be known before the level is raised; empty: nothing to raise. */
    private Optional<Long> asOf = Optional.empty();

    /** @param others what the other nodes say of their state, by name; who says nothing now is left out */
    public LevelRaiser(Gateway gateway, Supplier<SortedMap<String, StateReport>> others) {
        this.gateway = gateway;
        this.others = others;
    }

    /**
     * For a node that begins without a cluster. It is not ready before the level is raised, and looks often until then:
     * all founders run, and people want to use what needs the level.
     */
    public void raiseNew() {
        isAwaited = true;
        gateway.readiness().watch(Readiness.Lack.LEVEL, () -> isAwaited);
        Thread.startVirtualThread(() -> {
            while (isAwaited) {
                try {
                    look();
                } catch (RuntimeException e) {
                    LOG.warn("event=look-failed", e);
                }
                if (!isToBeRaised()) {
                    isAwaited = false;
                }
                LockSupport.parkNanos(LOOK_EVERY_WHEN_NEW.toNanos());
            }
        });
    }

    private boolean isToBeRaised() {
        if (gateway.machine().cluster().isEmpty()) {
            return true;
        }
        foundedNanos = foundedNanos.or(() -> Optional.of(System.nanoTime()));
        return gateway.machine().level() != Level.NEWEST
                && !gateway.machine().upgradeHold().held()
                && System.nanoTime() - foundedNanos.get() < NEW_MAX.toNanos();
    }

    @Override
    public void close() {
        isAwaited = false;
    }

    /** To be called again and again. */
    public synchronized void look() {
        note(gateway.machine().level());
        SortedMap<String, StateReport> reports = others.get();
        Level known = knownToAll(reports);
        boolean higher = known.compareTo(gateway.machine().level()) > 0;
        if (!gateway.node().leads() || gateway.machine().cluster().isEmpty() || !higher) {
            asOf = Optional.empty();
        } else if (asOf.isEmpty()) {
            asOf = Optional.of(gateway.appliedIndex());
        } else if (reports.values().stream().allMatch(each -> each.appliedIndex() >= asOf.get())) {
            raise(known, asOf.get());
            asOf = Optional.empty();
        }
    }

    private void note(Level now) {
        if (now != seen) {
            seen = now;
            LOG.info("event=level node={} level={}", gateway.node().view().self(), now.number());
        }
    }

    private Level knownToAll(SortedMap<String, StateReport> reports) {
        NodeView node = gateway.node().view();
        int lowest = node.members().members().stream()
                .map(NodeView.MemberView::id)
                .filter(id -> !id.equals(node.self()))
                .mapToInt(id -> reports.getOrDefault(id, StateReport.NONE).levelKnown())
                .reduce(Level.NEWEST.number(), Math::min);
        return Level.of(lowest).orElse(Level.ZERO);
    }

    /** Here or nowhere: another leader looks for itself. Where it fails the next look tries again. */
    private void raise(Level level, long upTo) {
        if (gateway.machine().upgradeHold().held()) {
            return;
        }
        var request = new Request("", Actor.SYSTEM, new SeatCommand.RaiseLevel(level, upTo));
        gateway.node()
                .proposeHere(
                        CommandCodec.encode(request),
                        Deadline.in(TIMEOUT, gateway.node().clock()));
    }
}
