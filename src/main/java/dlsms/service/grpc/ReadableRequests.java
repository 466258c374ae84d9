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
import io.grpc.StatusRuntimeException;
import java.util.concurrent.atomic.LongAdder;

/**
 * Answers with an error if a request is not a message of the method or contains text that isn't UTF-8. gRPC would
 * report that as a failure of the service.
 */
final class ReadableRequests implements ServerInterceptor {

    private final LongAdder unreadable = new LongAdder();

    /** Returns the service with this check. */
    ServerServiceDefinition of(ServerServiceDefinition service) {
        return ServerInterceptors.intercept(ServerInterceptors.useInputStreamMessages(service), this);
    }

    /** The number of refused requests. */
    long unreadable() {
        return unreadable.sum();
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {

            private boolean refused;

            @Override
            public void onMessage(Q message) {
                try {
                    super.onMessage(message);
                } catch (StatusRuntimeException e) {
                    if (!(e.getCause() instanceof InvalidProtocolBufferException why)) {
                        throw e;
                    }
                    refused = true;
                    unreadable.increment();
                    Problem problem =
                            Problem.unreadable(call.getMethodDescriptor().getFullMethodName(), why.getMessage());
                    call.close(Errors.statusOf(problem), Errors.trailersOf(problem));
                }
            }

            @Override
            public void onHalfClose() {
                if (!refused) {
                    super.onHalfClose();
                }
            }
        };
    }
}
