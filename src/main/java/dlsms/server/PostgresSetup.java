package dlsms.server;

import dlsms.core.seat.Cluster;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.storage.ConsistentView;
import dlsms.core.storage.Outbox;
import dlsms.engine.node.Node;
import dlsms.integration.projection.PostgresUrl;
import dlsms.integration.projection.Projection;
import dlsms.integration.projection.ProjectionLimits;
import dlsms.integration.projection.Source;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the projection that copies the node's state to PostgreSQL. */
final class PostgresSetup {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresSetup.class);

    private PostgresSetup() {}

    /** Starts the projection if PostgreSQL is configured. It is active only while this node is the leader. */
    static Optional<Projection> start(
            ServerConfig config,
            NodeStorage store,
            Node node,
            NodeMetrics metrics,
            SeatListCache cache,
            CloseableStack parts) {
        Optional<Projection> projection =
                config.outside().postgres().map(url -> parts.own(open(url, store, node, cache::changed)));
        ProjectionMetrics.watch(metrics.registry(), projection, node.clock());
        projection.ifPresent(Projection::start);
        return projection;
    }

    /**
     * Creates the projection without starting it.
     *
     * @param committed receives the branches that a transaction changed, each with its latest log index
     */
    static Projection open(PostgresUrl url, NodeStorage store, Node loop, Consumer<SortedMap<String, Long>> committed) {
        LOG.info("event=projecting to={}", url);
        var source = new Source(
                loop.view().self(),
                () -> store.cluster().map(Cluster::id),
                loop::leads,
                store.machine()::appliedIndex,
                new Outbox(store.database()),
                () -> ConsistentView.open(store.database()),
                () -> store.machine().level().has(Behaviour.SEALED_AUDIT_LOG)
                        ? store.cluster().map(Cluster::tokenSecret)
                        : Optional.empty());
        var projection = new Projection(url, source, ProjectionLimits.DEFAULT, committed);
        store.machine().whenChanged(projection::wake);
        return projection;
    }
}
