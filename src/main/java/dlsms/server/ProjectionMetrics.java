package dlsms.server;

import dlsms.integration.projection.Projection;
import dlsms.integration.projection.ProjectionFigures;
import dlsms.integration.projection.ProjectionState;
import dlsms.integration.projection.ProjectionStatus;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** Metrics for the PostgreSQL projection; see {@link MetricTexts}. All are 0 if PostgreSQL is not configured. */
final class ProjectionMetrics {

    private final MeterRegistry registry;
    private final Optional<Projection> projection;
    private final InstantSource clock;

    private ProjectionMetrics(MeterRegistry registry, Optional<Projection> projection, InstantSource clock) {
        this.registry = registry;
        this.projection = projection;
        this.clock = clock;
    }

    static void watch(MeterRegistry registry, Optional<Projection> projection, InstantSource clock) {
        var metrics = new ProjectionMetrics(registry, projection, clock);
        metrics.gauge("dlsms.projection.index", now -> now.index().orElse(0L));
        metrics.gauge("dlsms.projection.lag.entries", ProjectionStatus::lagEntries);
        metrics.gauge("dlsms.projection.lag.seconds", now -> now.lag().toMillis() / 1e3);
        metrics.gauge("dlsms.projection.alarm", now -> now.state().isAlarm() ? 1 : 0);
        metrics.gauge("dlsms.projection.away", now -> now.state() == ProjectionState.AWAY ? 1 : 0);
        metrics.counter("dlsms.projection.batches", ProjectionFigures::batches);
        metrics.counter("dlsms.projection.events", ProjectionFigures::events);
        metrics.counter("dlsms.projection.failures", ProjectionFigures::failures);
        metrics.counter("dlsms.projection.rebuilds", ProjectionFigures::rebuilds);
    }

    private void gauge(String name, ToDoubleFunction<ProjectionStatus> value) {
        Gauge.builder(
                        name,
                        projection,
                        found -> found.map(p -> p.status(clock))
                                .map(value::applyAsDouble)
                                .orElse(0.0))
                .strongReference(true)
                .register(registry);
    }

    private void counter(String name, ToDoubleFunction<ProjectionFigures> value) {
        FunctionCounter.builder(
                        name,
                        projection,
                        found -> found.map(Projection::figures)
                                .map(value::applyAsDouble)
                                .orElse(0.0))
                .register(registry);
    }
}
