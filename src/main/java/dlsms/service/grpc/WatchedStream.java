package dlsms.service.grpc;

import dlsms.net.gate.HttpStream;
import dlsms.net.gate.Permit;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeoutException;

/** A stream of the public port, which counts against the limits. Called by several threads. */
final class WatchedStream extends ServerStreamTracer {

    private final StreamInfo info;
    private final Permit permit;
    private final boolean countsBytes;
    private final Optional<Deadline> deadline;
    private final ScheduledExecutorService timer;
    private volatile Optional<Context.CancellableContext> context = Optional.empty();

    /** @param deadline ends the stream; absent if something else does */
    WatchedStream(StreamInfo info, boolean countsBytes, Optional<Deadline> deadline, ScheduledExecutorService timer) {
        this.info = info;
        this.permit = info.arrival().permit();
        this.countsBytes = countsBytes;
        this.deadline = deadline;
        this.timer = timer;
    }

    // gRPC ends a stream in any state when the deadline of its context passes.
    @Override
    public Context filterContext(Context parent) {
        Context known = parent.withValue(StreamInfo.KEY, info);
        Context.CancellableContext limited =
                deadline.map(moment -> known.withDeadline(moment, timer)).orElseGet(known::withCancellation);
        context = Optional.of(limited);
        return limited;
    }

    @Override
    public void inboundWireSize(long more) {
        hold(more);
        if (permit.isTooLarge()) {
            info.arrival().stream().ifPresent(this::breakOff);
        }
    }

    // gRPC doesn't notice that this side resets a stream and would keep what it has received of the request.
    private void breakOff(HttpStream stream) {
        stream.whenOver(() -> context.ifPresent(limited -> limited.cancel(new TimeoutException("broken off"))));
        stream.reset();
    }

    @Override
    public void outboundWireSize(long more) {
        hold(more);
    }

    private void hold(long more) {
        if (countsBytes) {
            permit.hold(more);
        }
    }

    // Not called if gRPC refuses the headers. Then Gate gives the permit back when the HTTP/2 stream ends.
    @Override
    public void streamClosed(Status status) {
        permit.giveBack();
        context.ifPresent(limited -> limited.cancel(null));
    }
}
