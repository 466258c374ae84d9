package dlsms.service.grpc;

import dlsms.net.gate.Gate;
import dlsms.net.gate.Permits;
import dlsms.service.CallOrigin;
import dlsms.service.CallTimeouts;
import dlsms.service.HeapGuard;
import dlsms.service.methods.MethodRule;
import dlsms.service.methods.MethodRules;
import dlsms.threads.Threads;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Counts each public-port stream against the limits, from its first byte to its last, and ends streams that take too
 * long. This bounds how long a stalled client (one that never finishes its request or never reads the response) can
 * hold resources. If the caller's own timeout is within the maximum, gRPC enforces that timeout instead.
 */
final class StreamLimiter extends ServerStreamTracer.Factory implements AutoCloseable {

    private static final Metadata.Key<String> TIMEOUT_KEY =
            Metadata.Key.of("grpc-timeout", Metadata.ASCII_STRING_MARSHALLER);

    /** The format of {@code grpc-timeout}, as defined by the gRPC protocol. */
    private static final Pattern TIMEOUT_PATTERN = Pattern.compile("[0-9]{1,8}[HMSmun]");

    private final Gate gate;
    private final HeapGuard heapGuard;
    private final MethodRules methodRules;
    private final ScheduledExecutorService timer;

    StreamLimiter(Gate gate, MethodRules methodRules, HeapGuard heapGuard) {
        this.heapGuard = heapGuard;
        this.gate = gate;
        this.methodRules = methodRules;
        var executor =
                new ScheduledThreadPoolExecutor(1, Threads.named("stream-watch").factory());
        executor.setRemoveOnCancelPolicy(true);
        timer = executor;
    }

    /** Returns the timer that ends calls and streams at their deadlines. */
    ScheduledExecutorService timer() {
        return timer;
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String name, Metadata headers) {
        MethodRule method = methodRules.of(name);
        var admission = gate.admit(permitKind(method), CallInterceptor.readHeader(headers, CallOrigin.FORWARDED_FOR));
        Optional<Deadline> deadline = computeDeadline(method.time(), headers);
        String timeout = headers.get(TIMEOUT_KEY);
        boolean hasInvalidTimeout =
                timeout != null && !TIMEOUT_PATTERN.matcher(timeout).matches();
        if (hasInvalidTimeout) {
            // Drop the header, or gRPC would end the stream without an error. CallInterceptor reports the error.
            headers.discardAll(TIMEOUT_KEY);
        }
        return new LimitedStreamTracer(
                new StreamInfo(admission, hasInvalidTimeout), method.time(), deadline, timer, heapGuard);
    }

    static Permits.Kind permitKind(MethodRule method) {
        boolean isAnonymous = method.callers() == MethodRule.Callers.ANYBODY;
        return switch (method.time()) {
            case ENDLESS -> isAnonymous ? Permits.Kind.WATCH : Permits.Kind.LIVE;
            case USUAL, HOUR -> isAnonymous ? Permits.Kind.ANONYMOUS_CALL : Permits.Kind.CALL;
            case UPLOAD -> Permits.Kind.UPLOAD;
        };
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    private static Optional<Deadline> computeDeadline(MethodRule.Time time, Metadata headers) {
        return switch (time) {
            case USUAL -> computeDeadline(headers);
            case HOUR, UPLOAD -> Optional.of(deadlineAfter(CallTimeouts.LONG_RUNNING));
            case ENDLESS -> Optional.empty(); // StreamAgeLimiter ends such streams
        };
    }

    private static Optional<Deadline> computeDeadline(Metadata headers) {
        String timeout = headers.get(TIMEOUT_KEY);
        if (timeout == null) {
            return Optional.of(deadlineAfter(CallTimeouts.DEFAULT));
        }
        return isAllowedTimeout(timeout) ? Optional.empty() : Optional.of(deadlineAfter(CallTimeouts.MAX));
    }

    /** Returns whether the string is a valid timeout that doesn't exceed the maximum. */
    private static boolean isAllowedTimeout(String timeout) {
        if (!TIMEOUT_PATTERN.matcher(timeout).matches()) {
            return false;
        }
        int digitCount = timeout.length() - 1;
        return Long.parseLong(timeout, 0, digitCount, 10) <= timeoutMaxIn(timeout.charAt(digitCount));
    }

    /** Returns the maximum timeout in the given unit, or -1 for an unknown unit. */
    private static long timeoutMaxIn(char unit) {
        return switch (unit) {
            case 'n' -> CallTimeouts.MAX.toNanos();
            case 'u' -> TimeUnit.NANOSECONDS.toMicros(CallTimeouts.MAX.toNanos());
            case 'm' -> CallTimeouts.MAX.toMillis();
            case 'S' -> CallTimeouts.MAX.toSeconds();
            case 'M' -> CallTimeouts.MAX.toMinutes();
            case 'H' -> CallTimeouts.MAX.toHours();
            default -> -1;
        };
    }

    private static Deadline deadlineAfter(Duration time) {
        return Deadline.after(time.toNanos(), TimeUnit.NANOSECONDS);
    }
}
