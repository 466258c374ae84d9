package dlsms.service.grpc;

import dlsms.service.Failure;
import dlsms.service.Problem;
import dlsms.service.methods.MethodRule;
import dlsms.service.methods.MethodRules;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Closes open-ended streams when they reach their maximum age, with a status that tells the client to open a new
 * stream. Also checks before each message whether the caller has been signed out, and if so closes the stream.
 */
final class StreamAgeLimiter implements ServerInterceptor {

    /**
     * The maximum random jitter, as a fraction of the maximum age. It keeps clients that connected together from
     * reconnecting together.
     */
    private static final double JITTER_FRACTION_MAX = 0.1;

    private final MethodRules methodRules;
    private final Duration ageMax;
    private final ScheduledExecutorService timer;

    StreamAgeLimiter(MethodRules methodRules, Duration ageMax, ScheduledExecutorService timer) {
        this.methodRules = methodRules;
        this.ageMax = ageMax;
        this.timer = timer;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (methodRules.of(call.getMethodDescriptor().getFullMethodName()).time() != MethodRule.Time.ENDLESS) {
            return next.startCall(call, headers);
        }
        var expiringCall = new ExpiringCall<>(call, Optional.ofNullable(CallContext.current()));
        var listener = next.startCall(expiringCall, headers);
        long lifetimeNanos = (long) (ageMax.toNanos()
                * (1 + JITTER_FRACTION_MAX * ThreadLocalRandom.current().nextDouble()));
        return new ExpiryListener<>(
                listener,
                expiringCall,
                timer.schedule(() -> expiringCall.expire(Problem.STREAM_TOO_OLD), lifetimeNanos, TimeUnit.NANOSECONDS));
    }

    /** Synchronizes the service's responses with the stream's expiry, because they come from different threads. */
    private static final class ExpiringCall<Q, R> extends SimpleForwardingServerCall<Q, R> {

        private final Optional<CallContext> caller;
        private boolean isExpired;
        private boolean isClosed;

        ExpiringCall(ServerCall<Q, R> call, Optional<CallContext> caller) {
            super(call);
            this.caller = caller;
        }

        synchronized void expire(Problem problem) {
            if (!isClosed && !isExpired) {
                isExpired = true;
                super.close(GrpcErrors.statusOf(problem), GrpcErrors.trailersOf(problem));
            }
        }

        synchronized boolean isExpired() {
            return isExpired;
        }

        @Override
        public synchronized void sendHeaders(Metadata headers) {
            if (!isExpired) {
                super.sendHeaders(headers);
            }
        }

        @Override
        public synchronized void sendMessage(R message) {
            if (caller.filter(CallContext::isRevoked).isPresent()) {
                expire(Problem.of(new Failure.Unauthenticated(Failure.CredentialsError.TOKEN_EXPIRED)));
            }
            if (!isExpired) {
                super.sendMessage(message);
            }
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            if (!isExpired) {
                isClosed = true;
                super.close(status, trailers);
            }
        }
    }

    /** Reports the stream's expiry to the service as a cancellation, so that the service releases the stream. */
    private static final class ExpiryListener<Q> extends SimpleForwardingServerCallListener<Q> {

        private final ExpiringCall<Q, ?> expiringCall;
        private final Future<?> expiryTask;

        ExpiryListener(ServerCall.Listener<Q> listener, ExpiringCall<Q, ?> expiringCall, Future<?> expiryTask) {
            super(listener);
            this.expiringCall = expiringCall;
            this.expiryTask = expiryTask;
        }

        @Override
        public void onMessage(Q message) {
            if (!expiringCall.isExpired()) {
                super.onMessage(message);
            }
        }

        @Override
        public void onHalfClose() {
            if (!expiringCall.isExpired()) {
                super.onHalfClose();
            }
        }

        @Override
        public void onCancel() {
            expiryTask.cancel(false);
            super.onCancel();
        }

        @Override
        public void onComplete() {
            expiryTask.cancel(false);
            if (expiringCall.isExpired()) {
                super.onCancel();
            } else {
                super.onComplete();
            }
        }
    }
}
