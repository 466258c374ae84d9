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
 * stream. A stream whose caller has been signed out is closed instead of sending its next message.
 */
final class StreamAgeLimiter implements ServerInterceptor {

    /**
     * The maximum random jitter, as a fraction of the maximum age. It keeps clients that connected together from
     * reconnecting together.
     */
    private static final double JITTER_MAX = 0.1;

    private final MethodRules methods;
    private final Duration max;
    private final ScheduledExecutorService timer;

    StreamAgeLimiter(MethodRules methods, Duration max, ScheduledExecutorService timer) {
        this.methods = methods;
        this.max = max;
        this.timer = timer;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (methods.of(call.getMethodDescriptor().getFullMethodName()).time() != MethodRule.Time.ENDLESS) {
            return next.startCall(call, headers);
        }
        var aging = new Aging<>(call, Optional.ofNullable(CallContext.current()));
        var listener = next.startCall(aging, headers);
        long nanos = (long)
                (max.toNanos() * (1 + JITTER_MAX * ThreadLocalRandom.current().nextDouble()));
        return new Ending<>(
                listener, aging, timer.schedule(() -> aging.end(Problem.STREAM_TOO_OLD), nanos, TimeUnit.NANOSECONDS));
    }

    /** Synchronizes the service's responses with the stream's expiry, because they come from different threads. */
    private static final class Aging<Q, R> extends SimpleForwardingServerCall<Q, R> {

        private final Optional<CallContext> caller;
        private boolean isOld;
        private boolean isClosed;

        Aging(ServerCall<Q, R> call, Optional<CallContext> caller) {
            super(call);
            this.caller = caller;
        }

        synchronized void end(Problem why) {
            if (!isClosed && !isOld) {
                isOld = true;
                super.close(Errors.statusOf(why), Errors.trailersOf(why));
            }
        }

        synchronized boolean isOld() {
            return isOld;
        }

        @Override
        public synchronized void sendHeaders(Metadata headers) {
            if (!isOld) {
                super.sendHeaders(headers);
            }
        }

        @Override
        public synchronized void sendMessage(R message) {
            if (caller.filter(CallContext::isRevoked).isPresent()) {
                end(Problem.of(new Failure.Unauthenticated(Failure.Credentials.TOKEN_EXPIRED)));
            }
            if (!isOld) {
                super.sendMessage(message);
            }
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            if (!isOld) {
                isClosed = true;
                super.close(status, trailers);
            }
        }
    }

    /** Reports the stream's expiry to the service as a cancellation, so that the service releases the stream. */
    private static final class Ending<Q> extends SimpleForwardingServerCallListener<Q> {

        private final Aging<Q, ?> aging;
        private final Future<?> end;

        Ending(ServerCall.Listener<Q> listener, Aging<Q, ?> aging, Future<?> end) {
            super(listener);
            this.aging = aging;
            this.end = end;
        }

        @Override
        public void onMessage(Q message) {
            if (!aging.isOld()) {
                super.onMessage(message);
            }
        }

        @Override
        public void onHalfClose() {
            if (!aging.isOld()) {
                super.onHalfClose();
            }
        }

        @Override
        public void onCancel() {
            end.cancel(false);
            super.onCancel();
        }

        @Override
        public void onComplete() {
            end.cancel(false);
            if (aging.isOld()) {
                super.onCancel();
            } else {
                super.onComplete();
            }
        }
    }
}
