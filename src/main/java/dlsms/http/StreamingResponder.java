package dlsms.http;

import com.google.api.HttpBody;
import com.google.protobuf.Message;
import dlsms.service.grpc.DirectCalls;
import dlsms.service.grpc.IdentityCache;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** A streamed response: either server-sent events or the bytes of a file. */
final class StreamingResponder implements DirectCalls.Responder {

    /** The keepalive interval. Proxies and phones close connections that are idle for 30 seconds or more. */
    static final long KEEPALIVE_INTERVAL_MILLIS = 15_000;

    private final RoutingContext context;
    private final HttpServerResponse response;
    private final Context eventLoop;
    private final IdentityCache<Message, StreamEvent> eventCache;
    private final boolean usesGzip;
    private final AtomicInteger queuedMessageCount = new AtomicInteger();

    /** True if {@link #isReady} returned false, so the sender must be notified when it can continue. */
    private volatile boolean isSenderWaiting;

    private Optional<DirectCalls.Call> call = Optional.empty();
    private long keepaliveTimerId;

    /** Incomplete while a long event is written in parts. Everything that follows waits for it. */
    private Future<Void> lastWrite = Future.succeededFuture();

    StreamingResponder(RoutingContext context, Context eventLoop, IdentityCache<Message, StreamEvent> eventCache) {
        this.context = context;
        this.response = context.response();
        this.eventLoop = eventLoop;
        this.eventCache = eventCache;
        this.usesGzip = Responses.acceptsGzip(context);
    }

    /** Attaches the call that produces this response. Must be called on the event loop. */
    void attach(DirectCalls.Call startedCall) {
        call = Optional.of(startedCall);
        response.drainHandler(nothing -> startedCall.onReady());
        context.addEndHandler(ended -> {
            context.vertx().cancelTimer(keepaliveTimerId);
            startedCall.cancel();
        });
    }

    @Override
    public boolean isReady() {
        if (hasCapacity()) {
            return true;
        }
        isSenderWaiting = true;
        return hasCapacity(); // the queue may have drained just before the flag was set
    }

    // Returns whether another message can be sent. Also counts the messages that are still queued for the event loop,
    // which the response's write queue doesn't include yet.
    private boolean hasCapacity() {
        return queuedMessageCount.get() == 0 && !response.writeQueueFull();
    }

    @Override
    public void send(Message message) {
        queuedMessageCount.incrementAndGet();
        if (message instanceof HttpBody body) {
            Buffer data = Buffer.buffer(body.getData().toByteArray());
            enqueue(body.getContentType(), () -> {
                response.write(data);
                return Future.succeededFuture();
            });
        } else {
            StreamEvent event = eventCache.get(message);
            enqueue("text/event-stream", () -> event.writeTo(response, usesGzip));
        }
    }

    private void enqueue(String type, Supplier<Future<Void>> writer) {
        eventLoop.runOnContext(nothing -> lastWrite = lastWrite.compose(_ -> write(type, writer)));
    }

    private Future<Void> write(String type, Supplier<Future<Void>> writer) {
        if (response.ended() || response.closed()) {
            return Future.succeededFuture();
        }
        if (!response.headWritten()) {
            begin(type);
        }
        return Responses.isHead(context) ? response.end() : writer.get().onSuccess(_ -> onWritten());
    }

    private void onWritten() {
        queuedMessageCount.decrementAndGet();
        if (isSenderWaiting && hasCapacity()) {
            isSenderWaiting = false;
            call.ifPresent(DirectCalls.Call::onReady);
        }
    }

    private void begin(String type) {
        Responses.beginChunked(response, type);
        if (!type.equals("text/event-stream")) {
            response.putHeader(HttpHeaders.CONTENT_DISPOSITION, "attachment");
            return;
        }
        if (usesGzip) {
            response.putHeader(HttpHeaders.CONTENT_ENCODING, "gzip");
        }
        keepaliveTimerId = context.vertx().setPeriodic(KEEPALIVE_INTERVAL_MILLIS, timer -> {
            if (lastWrite.isComplete() && !response.writeQueueFull()) {
                StreamEvent.KEEPALIVE.writeTo(response, usesGzip);
            }
        });
    }

    @Override
    public void end(DirectCalls.Completion completion) {
        eventLoop.runOnContext(nothing -> lastWrite.onComplete(_ -> endResponse(completion)));
    }

    private void endResponse(DirectCalls.Completion completion) {
        context.vertx().cancelTimer(keepaliveTimerId);
        if (response.ended() || response.closed()) {
            return;
        }
        if (response.headWritten()) {
            finish(completion);
        } else if (completion.problem().isPresent()) {
            Responses.sendProblem(context, completion.problem().get());
        } else {
            response.end();
        }
    }

    // Ends the stream. Aborts a failed file download, so that the file doesn't look complete. An event stream ends
    // normally, because its clients reconnect automatically.
    private void finish(DirectCalls.Completion completion) {
        boolean isFile = !"text/event-stream".equals(response.headers().get(HttpHeaders.CONTENT_TYPE));
        if (isFile && completion.problem().isPresent()) {
            response.reset();
        } else {
            response.end();
        }
    }
}
