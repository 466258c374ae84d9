package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.servers.RealPostgres;
import dlsms.servers.RealRedis;
import dlsms.servers.TcpRelay;
import dlsms.wire.library.GetStatusResponse;
import dlsms.wire.library.VerifyProjectionRequest;
import dlsms.wire.library.VerifyProjectionResponse;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Real nodes with their own PostgreSQL and Redis servers, each behind a TCP relay. Not thread-safe. */
public final class Stack implements AutoCloseable {
    private static final Duration PROJECTION_TIMEOUT = Duration.ofSeconds(120);
    private static final Duration VERIFY_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** By default, a standby waits five seconds before it reconnects to a restarted primary. */
    private static final String FAST_RECONNECT_SETTING = "wal_retrieve_retry_interval=500ms";

    private final Deque<Runnable> closeActions = new ArrayDeque<>();
    private final RealPostgres primary;
    private final TcpRelay toPostgres;
    private final RealRedis redis;
    private final TcpRelay toRedis;
    private final Optional<Standby> standby;
    private final RealCluster cluster;
    private RealPostgres postgres;

    /** @param replication the relay through which the standby replicates from the primary */
    private record Standby(RealPostgres postgres, TcpRelay replication) {}

    private Stack(String name, int size, boolean withStandby) {
        try {
            this.primary = own(RealPostgres.start(name, FAST_RECONNECT_SETTING), RealPostgres::close);
            this.postgres = primary;
            this.toPostgres = own(TcpRelay.to(primary.port()), TcpRelay::close);
            this.redis = own(RealRedis.start(name), RealRedis::close);
            this.toRedis = own(TcpRelay.to(redis.port()), TcpRelay::close);
            this.standby = withStandby ? Optional.of(startStandby()) : Optional.empty();
            this.cluster = own(RealCluster.start(name, size, options()), RealCluster::close);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private interface Closer<T> {
        void close(T part);
    }

    private <T> T own(T part, Closer<T> how) {
        closeActions.push(() -> how.close(part));
        return part;
    }

    private Standby startStandby() {
        var replication = own(TcpRelay.to(primary.port()), TcpRelay::close);
        return new Standby(own(primary.standby(replication.port()), RealPostgres::close), replication);
    }

    private List<String> options() {
        var options = new ArrayList<>(List.of("--sample-data"));
        int relay = toPostgres.port();
        var uri = standby.map(each -> RealPostgres.uri(relay, each.postgres().port()))
                .orElseGet(() -> RealPostgres.uri(relay));
        options.addAll(List.of("--postgres", uri, "--redis", RealRedis.uri(toRedis.port())));
        return options;
    }

    /**
     * Starts the servers and {@code size} nodes, and waits until all serve.
     *
     * @param name the prefix of their folders
     */
    public static Stack start(String name, int size) {
        return new Stack(name, size, false);
    }

    /** Like {@link #start}, but also starts a PostgreSQL standby and configures the nodes with it. */
    static Stack startWithStandby(String name, int size) {
        return new Stack(name, size, true);
    }

    public RealCluster cluster() {
        return cluster;
    }

    /** Returns the current PostgreSQL primary. */
    public RealPostgres postgres() {
        return postgres;
    }

    public TcpRelay toPostgres() {
        return toPostgres;
    }

    RealRedis redis() {
        return redis;
    }

    TcpRelay toRedis() {
        return toRedis;
    }

    /** Waits until the standby has caught up, then cuts it off from the primary. */
    void cutReplication() {
        primary.awaitReplayed(standby.orElseThrow().postgres());
        standby.orElseThrow().replication().cut();
    }

    /** Like {@link #projectedIndex}, for the standby. */
    long standbyProjectedIndex() {
        return projectedIndex(standby.orElseThrow().postgres());
    }

    /** Kills PostgreSQL and promotes its standby. */
    void failOver() {
        postgres.kill();
        postgres = standby.orElseThrow().postgres();
        postgres.promote();
    }

    /** Returns the log index up to which PostgreSQL is complete, or 0 if it is empty. */
    public long projectedIndex() {
        return projectedIndex(postgres);
    }

    private static long projectedIndex(RealPostgres postgres) {
        return postgres.queryValue("SELECT to_regclass('public.projection')")
                .flatMap(there -> postgres.queryValue("SELECT applied_index FROM projection"))
                .map(Long::parseLong)
                .orElse(0L);
    }

    /** Waits until PostgreSQL has caught up with the nodes' current state, and returns the index it has reached. */
    public long awaitProjected() {
        long wanted = appliedIndex();
        return await("PostgreSQL has all up to " + wanted)
                .atMost(PROJECTION_TIMEOUT)
                .pollInterval(POLL_INTERVAL)
                .until(this::projectedIndex, position -> position >= wanted);
    }

    /** Waits until the projection advances. Requires a running load. */
    void awaitProgress() {
        awaitProgress(projectedIndex());
    }

    /** Waits until the projection is past the index {@code before}. */
    void awaitProgress(long before) {
        await("PostgreSQL gets more than " + before)
                .atMost(PROJECTION_TIMEOUT)
                .pollInterval(POLL_INTERVAL)
                .until(() -> projectedIndex() > before);
    }

    /** Each running node compares PostgreSQL with its own state; may be called under load. */
    public void verify() {
        cluster.nodes().stream().filter(RealNode::isRunning).forEach(this::verify);
    }

    /** Like {@link #verify}, but only on the leader, which is faster because it is already connected to PostgreSQL. */
    public void verifyAtLeader() {
        verify(cluster.awaitLeader());
    }

    private void verify(RealNode node) {
        var report = await("PostgreSQL compared with " + node.id())
                .atMost(PROJECTION_TIMEOUT)
                .pollInterval(POLL_INTERVAL)
                .ignoreException(StatusRuntimeException.class)
                .until(() -> requestVerification(cluster.operator(node)), found -> true);
        assertThat(report.getDifferencesList())
                .as("PostgreSQL and " + node.id() + " at " + report.getIndex())
                .isEmpty();
        assertThat(report.getRows()).isPositive();
    }

    private static VerifyProjectionResponse requestVerification(NodeClient node) {
        node.reconnect();
        return node.withTimeout(VERIFY_TIMEOUT)
                .operator()
                .verifyProjection(VerifyProjectionRequest.getDefaultInstance());
    }

    /** Returns the highest index that a running node has applied. */
    public long appliedIndex() {
        return cluster.nodes().stream()
                .filter(RealNode::isRunning)
                .mapToLong(node -> appliedIndex(cluster.operator(node)))
                .max()
                .orElse(0);
    }

    private static long appliedIndex(NodeClient node) {
        try {
            node.reconnect();
            return Optional.of(node.status())
                    .map(GetStatusResponse::getAppliedIndex)
                    .orElse(0L);
        } catch (StatusRuntimeException e) {
            return 0;
        }
    }

    @Override
    public void close() {
        while (!closeActions.isEmpty()) {
            closeActions.pop().run();
        }
    }
}
