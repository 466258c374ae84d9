package dlsms.service.grpc;

import dlsms.net.gate.Gate;
import dlsms.service.CallGuard;
import dlsms.service.CallTimes;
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

/** The services for clients with their checks and limits. The server builds the ports and threads. */
public final class GrpcApi implements AutoCloseable {

    /** The rules of all methods. gRPC's own services have none in their descriptions, so they are here. */
    static final MethodRules METHODS = MethodRules.with(Map.of(
            "grpc.health.v1.Health/Check", openToAnybody(MethodRule.Time.USUAL),
            "grpc.health.v1.Health/List", openToAnybody(MethodRule.Time.USUAL),
            "grpc.health.v1.Health/Watch", openToAnybody(MethodRule.Time.ENDLESS),
            "grpc.reflection.v1.ServerReflection/ServerReflectionInfo", openToAnybody(MethodRule.Time.ENDLESS)));

    private final Gate gate;
    private final StreamWatch streams;
    private final ReadableRequests requests = new ReadableRequests();
    private final List<ServerServiceDefinition> publicServices = new ArrayList<>();
    private final List<ServerServiceDefinition> direct;
    private final ServerServiceDefinition probe;
    private final HealthReporter health;

    /**
     * @param gateway provides the index of the state for each answer, and the readiness for health checks
     * @param services are open on the public port and to direct calls
     * @param probe is open on the public port and on the peer port
     */
    public GrpcApi(
            CallGuard callGuard, Gateway gateway, Gate gate, List<BindableService> services, BindableService probe) {
        this.gate = gate;
        streams = new StreamWatch(gate, METHODS);
        var guard = new CallInterceptor(callGuard, gateway, METHODS);
        var age = new StreamAgeLimiter(METHODS, CallTimes.STREAM_AGE_MAX, streams.timer());
        direct = services.stream()
                .map(service -> ServerInterceptors.interceptForward(service, guard, age))
                .toList();
        direct.forEach(service -> publicServices.add(requests.of(AnswerMarshaller.of(service))));
        this.probe = ServerInterceptors.intercept(probe, guard);
        publicServices.add(requests.of(this.probe));
        health = new HealthReporter(
                gateway.readiness(),
                gate.permits(),
                publicServices.stream()
                        .map(service -> service.getServiceDescriptor().getName())
                        .toList());
        for (BindableService endless : List.of(health.service(), ProtoReflectionServiceV1.newInstance())) {
            publicServices.add(requests.of(ServerInterceptors.interceptForward(endless, guard, age)));
        }
    }

    /** Loads what the first call would otherwise have to wait for. */
    public static void prepare() {
        METHODS.has("");
    }

    private static MethodRule openToAnybody(MethodRule.Time time) {
        return new MethodRule(MethodRule.Effect.ANSWERS, MethodRule.Callers.ANYBODY, time);
    }

    public List<ServerServiceDefinition> publicServices() {
        return List.copyOf(publicServices);
    }

    /** Opens the services to another interface. @param watch intercepts every call */
    public DirectCalls directCalls(ServerInterceptor watch) {
        return new DirectCalls(direct, watch, gate, streams.timer());
    }

    /** Counts the connections and streams of the public port. */
    public Gate gate() {
        return gate;
    }

    /** Limits how long streams of the public port last and how many bytes they hold. */
    public ServerStreamTracer.Factory streamWatch() {
        return streams;
    }

    /** The number of open calls and watches on the public port. */
    public long openStreams() {
        return gate.permits().calls() + gate.permits().watches();
    }

    /** The bytes of their requests and answers in memory. */
    public long bytesHeld() {
        return gate.permits().bytesHeld();
    }

    /** The number of requests that could not be decoded. */
    public long unreadableRequests() {
        return requests.unreadable();
    }

    /** Whether the public port accepts calls. False while a limit that all callers share is reached. */
    public boolean takesCalls() {
        return health.takesCalls();
    }

    /** The probe for the peer port, with the same checks as on the public port. */
    public ServerServiceDefinition probe() {
        return probe;
    }

    /** Reports NOT_SERVING from now on. Calls in progress continue. */
    @Override
    public void close() {
        health.close();
        streams.close();
    }
}
