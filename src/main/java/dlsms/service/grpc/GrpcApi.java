package dlsms.service.grpc;

import dlsms.net.gate.Gate;
import dlsms.service.CallGuard;
import dlsms.service.CallTimeouts;
import dlsms.service.Gateway;
import dlsms.service.methods.MethodRule;
import dlsms.service.methods.MethodRules;
import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The gRPC services for clients, wrapped with their checks and limits. The {@code server} package creates the ports and
 * threads.
 */
public final class GrpcApi implements AutoCloseable {

    /**
     * The rules of all methods. The rules for gRPC's standard services are listed here, because their .proto files have
     * none.
     */
    static final MethodRules METHOD_RULES = MethodRules.withExtraRules(Map.of(
            "grpc.health.v1.Health/Check", unauthenticatedRule(MethodRule.Time.USUAL),
            "grpc.health.v1.Health/List", unauthenticatedRule(MethodRule.Time.USUAL),
            "grpc.health.v1.Health/Watch", unauthenticatedRule(MethodRule.Time.ENDLESS),
            "grpc.reflection.v1.ServerReflection/ServerReflectionInfo", unauthenticatedRule(MethodRule.Time.ENDLESS)));

    private final CallGuard callGuard;
    private final Gate gate;
    private final StreamLimiter streamLimiter;
    private final MalformedRequestInterceptor malformedRequests = new MalformedRequestInterceptor();
    private final List<ServerServiceDefinition> publicServices = new ArrayList<>();
    private final List<ServerServiceDefinition> directServices;
    private final ServerServiceDefinition probeService;
    private final HealthReporter health;

    /**
     * @param gateway provides the log index for each response, and the readiness for health checks
     * @param services the services for the public port and for in-process calls
     * @param probeService the service that is offered on both the public port and the peer port
     */
    public GrpcApi(
            CallGuard callGuard,
            Gateway gateway,
            Gate gate,
            List<BindableService> services,
            BindableService probeService) {
        this.callGuard = callGuard;
        this.gate = gate;
        streamLimiter = new StreamLimiter(gate, METHOD_RULES, gateway.heapGuard());
        var callInterceptor = new CallInterceptor(callGuard, gateway, METHOD_RULES);
        var ageLimiter = new StreamAgeLimiter(METHOD_RULES, CallTimeouts.STREAM_AGE_MAX, streamLimiter.timer());
        directServices = services.stream()
                .map(service -> ServerInterceptors.interceptForward(service, callInterceptor, ageLimiter))
                .toList();
        directServices.forEach(service -> publicServices.add(malformedRequests.wrap(ResponseMarshaller.wrap(service))));
        this.probeService = ServerInterceptors.intercept(probeService, callInterceptor);
        publicServices.add(malformedRequests.wrap(this.probeService));
        health = new HealthReporter(
                gateway.readiness(),
                gate.permits(),
                publicServices.stream()
                        .map(service -> service.getServiceDescriptor().getName())
                        .toList());
        for (BindableService standardService : List.of(health.service(), ProtoReflectionServiceV1.newInstance())) {
            publicServices.add(malformedRequests.wrap(
                    ServerInterceptors.interceptForward(standardService, callInterceptor, ageLimiter)));
        }
    }

    /** Loads the method rules now, so that the first call doesn't have to wait for them. */
    public static void warmUp() {
        METHOD_RULES.has("");
    }

    private static MethodRule unauthenticatedRule(MethodRule.Time time) {
        return new MethodRule(MethodRule.Effect.ANSWERS, MethodRule.Callers.ANYBODY, time);
    }

    public List<ServerServiceDefinition> publicServices() {
        return List.copyOf(publicServices);
    }

    /**
     * Returns in-process access to the services, for another protocol such as HTTP.
     *
     * @param interceptor intercepts every call
     */
    public DirectCalls directCalls(ServerInterceptor interceptor) {
        return new DirectCalls(directServices, interceptor, callGuard, gate, streamLimiter.timer());
    }

    /** Returns the gate that counts the connections and streams of the public port. */
    public Gate gate() {
        return gate;
    }

    /** Returns the tracer factory that limits the duration and memory use of streams on the public port. */
    public ServerStreamTracer.Factory streamTracerFactory() {
        return streamLimiter;
    }

    /** Returns the number of open calls and watches on the public port. */
    public long openStreams() {
        return gate.permits().calls() + gate.permits().watches();
    }

    /** Returns the memory that the requests and responses of open calls use, in bytes. */
    public long bytesHeld() {
        return gate.permits().bytesHeld();
    }

    /** Returns the number of requests that could not be decoded. */
    public long unreadableRequests() {
        return malformedRequests.malformedCount();
    }

    /** Returns whether the public port accepts calls. Returns false while a node-wide limit is reached. */
    public boolean acceptsCalls() {
        return health.acceptsCalls();
    }

    /** Returns the probe service for the peer port, with the same checks as on the public port. */
    public ServerServiceDefinition probe() {
        return probeService;
    }

    /** Reports NOT_SERVING from now on. Calls in progress continue. */
    @Override
    public void close() {
        health.close();
        streamLimiter.close();
    }
}
