package dlsms.server.metrics;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Measures the duration of calls on the public port, by method and status. Thread-safe. */
public final class CallMetrics implements ServerInterceptor {

    private final MeterRegistry registry;
    private final Map<TimerKey, Timer> timers = new ConcurrentHashMap<>();

    CallMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /** The key of a timer. Having one timer per method and status code bounds the metric's cardinality. */
    private record TimerKey(String method, Status.Code code) {}

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        MethodDescriptor<Q, A> method = call.getMethodDescriptor();
        long startNanos = System.nanoTime();
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        timerFor(method.getFullMethodName(), status.getCode())
                                .record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
                        super.close(status, trailers);
                    }
                },
                headers);
    }

    private Timer timerFor(String method, Status.Code code) {
        return timers.computeIfAbsent(
                new TimerKey(method, code),
                key -> Timer.builder("dlsms.grpc.calls")
                        .tag("method", key.method())
                        .tag("code", key.code().name())
                        .publishPercentileHistogram(false)
                        .register(registry));
    }
}
