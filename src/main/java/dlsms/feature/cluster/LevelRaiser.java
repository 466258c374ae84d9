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
import dlsms.threads.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the cluster's level. The leader does so as soon as every member, including learners, is connected and supports
 * a higher level, unless an operator has put the upgrade on hold. Thread-safe.
 */
public final class LevelRaiser implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LevelRaiser.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration NEW_CHECK_INTERVAL = Duration.ofMillis(20);

    /**
     * How long a new cluster waits to reach the newest level. It may never do so if a founding node runs an older
     * release.
     */
    private static final Duration NEW_WAIT_MAX = Duration.ofSeconds(5);

    private final Gateway gateway;
    private final Supplier<SortedMap<String, StateReport>> others;
    private Level seen = Level.OLDEST;

    /** Whether this node is still waiting for a new cluster's level to be raised. */
    private volatile boolean isAwaited;

    private Optional<Long> foundedNanos = Optional.empty();

    /**
     * The index that all nodes must apply before the level is raised, so that no upgrade hold is missed; empty if no
     * upgrade is pending.
     */
    private Optional<Long> asOf = Optional.empty();

    /**
     * @param others supplies the other nodes' state reports by node name; nodes without a current report are omitted
     */
    public LevelRaiser(Gateway gateway, Supplier<SortedMap<String, StateReport>> others) {
        this.gateway = gateway;
        this.others = others;
    }

    /**
     * Raises the level of a new cluster quickly, because all founding nodes are running and users want the features of
     * the newest level. The node checks frequently and stays unready until then. Call only on a node that starts
     * without a cluster.
     */
    public void raiseNew() {
        isAwaited = true;
        gateway.readiness().watch(Readiness.Lack.LEVEL, () -> isAwaited);
        Threads.named("level").start(() -> {
            while (isAwaited) {
                try {
                    raiseIfPossible();
                } catch (RuntimeException e) {
                    LOG.warn("event=look-failed", e);
                }
                if (!isToBeRaised()) {
                    isAwaited = false;
                }
                LockSupport.parkNanos(NEW_CHECK_INTERVAL.toNanos());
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
                && System.nanoTime() - foundedNanos.get() < NEW_WAIT_MAX.toNanos();
    }

    @Override
    public void close() {
        isAwaited = false;
    }

    /** Raises the level if that is possible now. Must be called periodically. */
    public synchronized void raiseIfPossible() {
        logIfChanged(gateway.machine().level());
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

    private void logIfChanged(Level now) {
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
        return Level.of(lowest).orElse(Level.OLDEST);
    }

    /**
     * Proposes the new level without forwarding, because a new leader runs its own check. If the proposal fails, the
     * next check retries.
     */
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
