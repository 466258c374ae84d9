package dlsms.server.metrics;

import dlsms.integration.auth.AttemptLimiter;
import dlsms.net.gate.Limit;
import dlsms.net.gate.Permits;
import dlsms.service.Sessions;
import dlsms.service.grpc.GrpcApi;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.ToDoubleFunction;

/** Connection, call and refusal metrics for the public port; see {@link MetricDescriptions}. */
public final class GateMetrics {

    private final MeterRegistry registry;
    private final GrpcApi api;
    private final AttemptLimiter attemptLimiter;

    private GateMetrics(MeterRegistry registry, GrpcApi api, AttemptLimiter attemptLimiter) {
        this.registry = registry;
        this.api = api;
        this.attemptLimiter = attemptLimiter;
    }

    public static void register(MeterRegistry registry, GrpcApi api, AttemptLimiter attemptLimiter, Sessions sessions) {
        var metrics = new GateMetrics(registry, api, attemptLimiter);
        metrics.registerUsage();
        metrics.registerRefusals();
        FunctionCounter.builder("dlsms.sessions.renewed", sessions, Sessions::renewals)
                .register(registry);
    }

    private void registerUsage() {
        registerGauge("dlsms.grpc.takes.calls", a -> a.acceptsCalls() ? 1 : 0);
        registerPermitGauge("dlsms.grpc.calls.open", Permits::calls);
        registerPermitGauge("dlsms.grpc.watches.open", Permits::watches);
        registerPermitGauge("dlsms.grpc.live.open", Permits::liveStreamCount);
        registerPermitGauge("dlsms.grpc.connections", Permits::connections);
        registerPermitGauge("dlsms.grpc.addresses", Permits::addresses);
        registerPermitGauge("dlsms.grpc.bytes.held", Permits::bytesHeld);
    }

    private void registerRefusals() {
        for (Limit limit : Limit.values()) {
            registerRefusals(limit.text(), a -> a.gate().permits().refusals(limit));
        }
        for (AttemptLimiter.Limit limit : AttemptLimiter.Limit.values()) {
            registerRefusals(limit.apiName(), a -> attemptLimiter.refusalCount(limit));
        }
        FunctionCounter.builder("dlsms.grpc.requests.unreadable", api, GrpcApi::unreadableRequests)
                .register(registry);
    }

    private void registerRefusals(String limit, ToDoubleFunction<GrpcApi> value) {
        FunctionCounter.builder("dlsms.grpc.refused", api, value)
                .tag("limit", limit)
                .register(registry);
    }

    private void registerPermitGauge(String name, ToDoubleFunction<Permits> value) {
        registerGauge(name, a -> value.applyAsDouble(a.gate().permits()));
    }

    private void registerGauge(String name, ToDoubleFunction<GrpcApi> value) {
        Gauge.builder(name, api, value).register(registry);
    }
}
