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

/** Counts one stream of the public port against the limits. Called from several threads. */
final class WatchedStream extends ServerStreamTracer {

    private final StreamInfo info;
    private final Permit permit;
    private final boolean countsBytes;
    private final Optional<Deadline> deadline;
    private final ScheduledExecutorService timer;
    private volatile Optional<Context.CancellableContext> context = Optional.empty();

    /** @param deadline the time at which to end the stream, or empty if something else ends it */
    WatchedStream(StreamInfo info, boolean countsBytes, Optional<Deadline> deadline, ScheduledExecutorService timer) {
        this.info = info;
        this.permit = info.arrival().permit();
        this.countsBytes = countsBytes;
        this.deadline = deadline;
        this.timer = timer;
    }

    // Adds the deadline to the stream's context. gRPC ends the stream when that deadline passes, whatever the stream's
    // state.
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
            info.arrival().stream().ifPresent(this::abort);
        }
    }

    // Resets the stream and cancels its context. gRPC doesn't notice a reset by the server, and would otherwise keep
    // the partial request in memory.
    private void abort(HttpStream stream) {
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

    // Releases the permit. gRPC doesn't call this method if it refuses the headers; in that case Gate releases the
    // permit when the HTTP/2 stream ends.
    @Override
    public void streamClosed(Status status) {
        permit.giveBack();
        context.ifPresent(limited -> limited.cancel(null));
    }
}
