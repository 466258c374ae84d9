package dlsms.service.grpc;

import dlsms.net.gate.Limit;
import dlsms.net.gate.Permits;
import dlsms.service.Readiness;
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
 * Implements grpc.health.v1.Health: SERVING while this node is ready, see {@link Readiness}. A thread of its own checks
 * that periodically.
 */
final class HealthReporter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HealthReporter.class);

    private static final long LOOK_EVERY_MILLIS = 100;

    /** The port counts as full when a limit has been reached for a second. A shorter time is only a peak. */
    private static final int FULL_LOOKS_MAX = 10;

    private final HealthStatusManager manager = new HealthStatusManager();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("health").daemon().factory());
    private final Readiness readiness;
    private final Permits permits;
    private final List<String> services;
    private int fullLooks;
    private volatile boolean takesCalls = true;

    /** @param services names of the services; the empty name for the whole server is always included */
    HealthReporter(Readiness readiness, Permits permits, List<String> services) {
        this.readiness = readiness;
        this.permits = permits;
        readiness.watch(Readiness.Lack.CALLS, () -> !takesCalls);
        this.services = services;
        look();
        thread.scheduleWithFixedDelay(this::look, LOOK_EVERY_MILLIS, LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    BindableService service() {
        return manager.getHealthService();
    }

    /** Reports NOT_SERVING from now on. */
    @Override
    public void close() {
        thread.shutdownNow();
        manager.enterTerminalState();
    }

    /** False if a limit that all callers share has been reached for a second. */
    boolean takesCalls() {
        return takesCalls;
    }

    private void look() {
        lookAtPort();
        ServingStatus status = readiness.lacks().isEmpty() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
        manager.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, status);
        services.forEach(service -> manager.setStatus(service, status));
    }

    private void lookAtPort() {
        Optional<Limit> full = permits.fullFor();
        fullLooks = full.isPresent() ? Math.min(fullLooks + 1, FULL_LOOKS_MAX) : 0;
        boolean takes = fullLooks < FULL_LOOKS_MAX;
        if (takes != takesCalls) {
            takesCalls = takes;
            if (takes) {
                LOG.info("event=public-port-open again calls={}", permits.calls());
            } else {
                LOG.warn(
                        "event=public-port-full limit={} calls={} connections={} bytes={} addresses={}",
                        full.map(Limit::text).orElse(""),
                        permits.calls(),
                        permits.connections(),
                        permits.bytesHeld(),
                        permits.addresses());
            }
        }
    }
}
