package dlsms.service.grpc;

import dlsms.net.gate.HttpStream;
import dlsms.net.gate.Permit;
import dlsms.service.Failure;
import dlsms.service.HeapGuard;
import dlsms.service.methods.MethodRule;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;

/** Counts one stream of the public port against the limits. Called from several threads. */
final class LimitedStreamTracer extends ServerStreamTracer {

    private final StreamInfo info;
    private final Permit permit;
    private final LongFunction<Optional<Failure.HeapFull>> heapCheck;
    private final MethodRule.Time timeLimit;
    private final Optional<Deadline> deadline;
    private final ScheduledExecutorService timer;
    private volatile Optional<Context.CancellableContext> context = Optional.empty();
    private long wireBytes; // the current request's size; confined to the I/O thread, like the next field
    private long uncompressedBytes;

    /**
     * @param deadline the time at which to end the stream, or empty if gRPC or {@link StreamAgeLimiter} enforces the
     *     time limit
     */
    LimitedStreamTracer(
            StreamInfo info,
            MethodRule.Time timeLimit,
            Optional<Deadline> deadline,
            ScheduledExecutorService timer,
            HeapGuard heapGuard) {
        this.heapCheck = timeLimit == MethodRule.Time.UPLOAD ? heapGuard.beginUpload() : _ -> Optional.empty();
        this.info = info;
        this.permit = info.admission().permit();
        this.timeLimit = timeLimit;
        this.deadline = deadline;
        this.timer = timer;
    }

    // Adds the deadline to the stream's context. gRPC ends the stream when that deadline passes, whatever the stream's
    // state.
    @Override
    public Context filterContext(Context parent) {
        Context contextWithInfo = parent.withValue(StreamInfo.KEY, info);
        Context.CancellableContext streamContext = deadline.map(moment -> contextWithInfo.withDeadline(moment, timer))
                .orElseGet(contextWithInfo::withCancellation);
        context = Optional.of(streamContext);
        return streamContext;
    }

    @Override
    public void inboundMessage(int number) {
        wireBytes = 0;
        uncompressedBytes = 0;
    }

    @Override
    public void inboundWireSize(long byteCount) {
        wireBytes += byteCount;
        addBytes(byteCount);
        checkSize(wireBytes);
        if (permit.isTooLarge()) {
            info.admission().stream().ifPresent(this::abort);
        }
    }

    @Override
    public void inboundUncompressedSize(long byteCount) {
        uncompressedBytes += byteCount;
        if (timeLimit == MethodRule.Time.UPLOAD && uncompressedBytes > wireBytes) {
            addBytes(Math.min(byteCount, uncompressedBytes - wireBytes));
        }
        checkSize(uncompressedBytes);
    }

    // Throws if a size limit is exceeded. gRPC's deframer then ends the call, as it does for its own size limit.
    private void checkSize(long bytes) {
        if (timeLimit == MethodRule.Time.UPLOAD) {
            // Parsing the message holds the file twice.
            permit.exceededByteLimit()
                    .<Failure>map(Failure.Busy::of)
                    .or(() -> heapCheck.apply(2 * bytes))
                    .ifPresent(failure -> {
                        permit.release(); // at once, so that competing uploads are not refused too
                        throw GrpcErrors.of(failure);
                    });
        } else if (bytes > GrpcLimits.REQUEST_BYTES_MAX) {
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription("gRPC message exceeds maximum size " + GrpcLimits.REQUEST_BYTES_MAX + ": " + bytes)
                    .asRuntimeException();
        }
    }

    // Resets the stream and cancels its context. gRPC doesn't notice a reset by the server, and would otherwise keep
    // the partial request in memory.
    private void abort(HttpStream stream) {
        stream.onEnd(
                () -> context.ifPresent(streamContext -> streamContext.cancel(new TimeoutException("broken off"))));
        stream.reset();
    }

    @Override
    public void outboundWireSize(long byteCount) {
        addBytes(byteCount);
    }

    private void addBytes(long byteCount) {
        // Methods with a one-hour limit send their responses in chunks as the caller reads them. Their bytes are not
        // counted, because a response is never held in memory as a whole.
        if (timeLimit != MethodRule.Time.HOUR) {
            permit.addBytes(byteCount);
        }
    }

    // Releases the permit. gRPC doesn't call this method if it refuses the headers; in that case Gate releases the
    // permit when the HTTP/2 stream ends.
    @Override
    public void streamClosed(Status status) {
        permit.release();
        context.ifPresent(streamContext -> streamContext.cancel(null));
    }
}
