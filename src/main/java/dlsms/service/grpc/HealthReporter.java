package dlsms.service.grpc;

import dlsms.net.gate.Limit;
import dlsms.net.gate.Permits;
import dlsms.service.Readiness;
import dlsms.threads.Threads;
import io.grpc.BindableService;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@code grpc.health.v1.Health}. Reports SERVING while this node is ready, polling {@link Readiness} on a
 * dedicated thread.
 */
final class HealthReporter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HealthReporter.class);

    private static final long CHECK_INTERVAL_MILLIS = 100;

    /**
     * The number of consecutive checks that must find the node at a limit before the port counts as full. These checks
     * take one second, so shorter peaks are ignored.
     */
    private static final int CHECKS_AT_LIMIT_MAX = 10;

    private final HealthStatusManager manager = new HealthStatusManager();
    private final ScheduledExecutorService executor =
            Executors.newSingleThreadScheduledExecutor(Threads.named("health").factory());
    private final Readiness readiness;
    private final Permits permits;
    private final List<String> services;
    private int checksAtLimit;
    private ServingStatus reportedStatus = ServingStatus.UNKNOWN;
    private volatile boolean acceptsCalls = true;

    /**
     * @param services the service names to report on; the empty name, which means the whole server, is always included
     */
    HealthReporter(Readiness readiness, Permits permits, List<String> services) {
        this.readiness = readiness;
        this.permits = permits;
        readiness.addCondition(Readiness.NotReadyReason.CALLS, () -> !acceptsCalls);
        this.services = services;
        updateStatus();
        executor.scheduleWithFixedDelay(
                this::updateStatus, CHECK_INTERVAL_MILLIS, CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    BindableService service() {
        return manager.getHealthService();
    }

    /** Reports NOT_SERVING from now on. */
    @Override
    public void close() {
        executor.shutdownNow();
        manager.enterTerminalState();
    }

    /** Returns false if the node has been at a node-wide limit for at least a second. */
    boolean acceptsCalls() {
        return acceptsCalls;
    }

    private void updateStatus() {
        updateAcceptsCalls();
        ServingStatus status = readiness.notReadyReason().isEmpty() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
        if (status != reportedStatus) {
            reportedStatus = status;
            manager.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, status);
            services.forEach(service -> manager.setStatus(service, status));
        }
    }

    private void updateAcceptsCalls() {
        Optional<Limit> reachedLimit = permits.reachedGlobalLimit();
        checksAtLimit = reachedLimit.isPresent() ? Math.min(checksAtLimit + 1, CHECKS_AT_LIMIT_MAX) : 0;
        boolean canAccept = checksAtLimit < CHECKS_AT_LIMIT_MAX;
        if (canAccept != acceptsCalls) {
            acceptsCalls = canAccept;
            if (canAccept) {
                LOG.info("event=public-port-open again calls={}", permits.calls());
            } else {
                LOG.warn(
                        "event=public-port-full limit={} calls={} connections={} bytes={} addresses={}",
                        reachedLimit.map(Limit::text).orElse(""),
                        permits.calls(),
                        permits.connections(),
                        permits.bytesHeld(),
                        permits.addresses());
            }
        }
    }
}
