package dlsms.service.grpc;

import dlsms.net.gate.CallerAddress;
import dlsms.service.CallGuard;
import dlsms.service.CallOrigin;
import dlsms.service.CallTimeouts;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Problem;
import dlsms.service.RequestOptions;
import dlsms.service.methods.MethodRule;
import dlsms.service.methods.MethodRules;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Deadline;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Passes each call to the {@link CallGuard} before its method runs. */
final class CallInterceptor implements ServerInterceptor {

    private static final Map<String, Metadata.Key<String>> METADATA_KEYS = Stream.of(
                    CallGuard.AUTHORIZATION,
                    RequestOptions.REQUEST_ID,
                    RequestOptions.CONSISTENCY,
                    RequestOptions.MIN_INDEX,
                    CallOrigin.FORWARDED_FOR)
            .collect(Collectors.toUnmodifiableMap(
                    Function.identity(), name -> Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER)));

    private final CallGuard guard;
    private final Gateway gateway;
    private final MethodRules methodRules;

    CallInterceptor(CallGuard guard, Gateway gateway, MethodRules methodRules) {
        this.guard = guard;
        this.gateway = gateway;
        this.methodRules = methodRules;
    }

    /** Builds gRPC metadata from a lookup function. This is the inverse of {@link #readHeader}. */
    static Metadata buildMetadata(Function<String, Optional<String>> headerLookup) {
        var headers = new Metadata();
        METADATA_KEYS.forEach((name, key) -> headerLookup.apply(name).ifPresent(text -> headers.put(key, text)));
        return headers;
    }

    /** Returns the value of one of the metadata keys in {@link #METADATA_KEYS}. */
    static Optional<String> readHeader(Metadata headers, String key) {
        return Optional.ofNullable(headers.get(METADATA_KEYS.get(key)));
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String name = call.getMethodDescriptor().getFullMethodName();
        MethodRule method = methodRules.of(name);
        Optional<StreamInfo> stream = StreamInfo.current();
        var origin = new CallOrigin(
                stream.map(info -> info.admission().caller()).orElse(CallerAddress.UNKNOWN),
                Optional.ofNullable(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)),
                readHeader(headers, CallOrigin.FORWARDED_FOR));
        var indexedCall = new IndexedCall<>(
                call,
                gateway,
                problem -> guard.logRefusal(name, problem, readHeader(headers, CallGuard.AUTHORIZATION), origin));
        Optional<Failure.Busy> overload = guard.checkOverload(
                method, stream.flatMap(info -> info.admission().permit().refusingLimit()));
        if (overload.isPresent()) {
            return refuse(indexedCall, overload.get());
        }
        Optional<Failure> protocolError = stream.filter(StreamInfo::hasInvalidTimeout)
                .map(invalid ->
                        RequestOptions.invalidValue("grpc-timeout", "1 to 8 digits and one of H, M, S, m, u, n"));
        CallGuard.Admitted admitted;
        try {
            admitted = guard.admit(method, key -> readHeader(headers, key), origin.address(), protocolError);
        } catch (FailureException e) {
            return refuse(indexedCall, e.failure());
        }
        var callContext = new CallContext(guard, admitted, origin, currentDeadline(), Context.current());
        indexedCall.attach(callContext);
        return Contexts.interceptCall(
                Context.current().withValue(CallContext.KEY, callContext), indexedCall, headers, next);
    }

    private static <Q> ServerCall.Listener<Q> refuse(ServerCall<Q, ?> call, Failure failure) {
        Problem problem = Problem.of(failure);
        call.close(GrpcErrors.statusOf(problem), GrpcErrors.trailersOf(problem));
        return new ServerCall.Listener<>() {};
    }

    private static Deadline currentDeadline() {
        // The context has a deadline unless the server was built without StreamLimiter.
        Deadline deadline = Context.current().getDeadline();
        return deadline == null ? Deadline.after(CallTimeouts.DEFAULT.toNanos(), TimeUnit.NANOSECONDS) : deadline;
    }
}
