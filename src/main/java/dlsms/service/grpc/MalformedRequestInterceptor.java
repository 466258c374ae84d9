package dlsms.service.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import dlsms.service.Problem;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * Returns a client error if a request can't be parsed as the method's message, contains invalid UTF-8, or exceeds a
 * limit when it is decompressed. gRPC itself would report a server error.
 */
final class MalformedRequestInterceptor implements ServerInterceptor {

    private final LongAdder malformedCount = new LongAdder();

    /** Returns the service wrapped with this interceptor. */
    ServerServiceDefinition wrap(ServerServiceDefinition service) {
        return ServerInterceptors.intercept(ServerInterceptors.useInputStreamMessages(service), this);
    }

    /** Returns the number of requests that could not be parsed. */
    long malformedCount() {
        return malformedCount.sum();
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {

            private boolean isRefused;

            @Override
            public void onMessage(Q message) {
                try {
                    super.onMessage(message);
                } catch (StatusRuntimeException e) {
                    if (e.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED) {
                        isRefused = true;
                        call.close(
                                e.getStatus(),
                                Optional.ofNullable(e.getTrailers()).orElseGet(Metadata::new));
                        return;
                    }
                    if (!(e.getCause() instanceof InvalidProtocolBufferException cause)) {
                        throw e;
                    }
                    isRefused = true;
                    malformedCount.increment();
                    Problem problem = Problem.malformedRequest(
                            call.getMethodDescriptor().getFullMethodName(), cause.getMessage());
                    call.close(GrpcErrors.statusOf(problem), GrpcErrors.trailersOf(problem));
                }
            }

            @Override
            public void onHalfClose() {
                if (!isRefused) {
                    super.onHalfClose();
                }
            }
        };
    }
}
