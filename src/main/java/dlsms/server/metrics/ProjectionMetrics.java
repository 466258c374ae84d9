package dlsms.server.metrics;

import dlsms.integration.projection.Projection;
import dlsms.integration.projection.ProjectionState;
import dlsms.integration.projection.ProjectionStatistics;
import dlsms.integration.projection.ProjectionStatus;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** Metrics for the PostgreSQL projection; see {@link MetricDescriptions}. All are 0 if PostgreSQL is not configured. */
public final class ProjectionMetrics {

    private final MeterRegistry registry;
    private final Optional<Projection> projection;
    private final InstantSource clock;

    private ProjectionMetrics(MeterRegistry registry, Optional<Projection> projection, InstantSource clock) {
        this.registry = registry;
        this.projection = projection;
        this.clock = clock;
    }

    public static void register(MeterRegistry registry, Optional<Projection> projection, InstantSource clock) {
        var metrics = new ProjectionMetrics(registry, projection, clock);
        metrics.registerGauge("dlsms.projection.index", status -> status.index().orElse(0L));
        metrics.registerGauge("dlsms.projection.lag.entries", ProjectionStatus::lagEntries);
        metrics.registerGauge(
                "dlsms.projection.lag.seconds", status -> status.lag().toMillis() / 1e3);
        metrics.registerGauge("dlsms.projection.alarm", status -> status.state().isAlarm() ? 1 : 0);
        metrics.registerGauge("dlsms.projection.away", status -> status.state() == ProjectionState.AWAY ? 1 : 0);
        metrics.registerCounter("dlsms.projection.batches", ProjectionStatistics::batchCount);
        metrics.registerCounter("dlsms.projection.events", ProjectionStatistics::eventCount);
        metrics.registerCounter("dlsms.projection.failures", ProjectionStatistics::failureCount);
        metrics.registerCounter("dlsms.projection.rebuilds", ProjectionStatistics::rebuildCount);
    }

    private void registerGauge(String name, ToDoubleFunction<ProjectionStatus> value) {
        Gauge.builder(
                        name,
                        projection,
                        optionalProjection -> optionalProjection
                                .map(p -> p.status(clock))
                                .map(value::applyAsDouble)
                                .orElse(0.0))
                .strongReference(true)
                .register(registry);
    }

    private void registerCounter(String name, ToDoubleFunction<ProjectionStatistics> value) {
        FunctionCounter.builder(
                        name,
                        projection,
                        optionalProjection -> optionalProjection
                                .map(Projection::statistics)
                                .map(value::applyAsDouble)
                                .orElse(0.0))
                .register(registry);
    }
}
