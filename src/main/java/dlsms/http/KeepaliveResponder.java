package dlsms.http;

import com.google.protobuf.Message;
import dlsms.service.Blocking;
import dlsms.service.grpc.DirectCalls;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Function;

/**
 * Sends the response of a unary call that may take up to an hour. Until the message is ready, spaces are sent as
 * keepalives, because proxies, phones and this server close idle connections.
 *
 * <p>A success status is sent with the first space and cannot be changed afterwards. If the call then fails, the
 * response is aborted.
 */
final class KeepaliveResponder implements DirectCalls.Responder {

    private final RoutingContext context;
    private final Context eventLoop;
    private final DirectCalls.Responder delegate;
    private final Function<Message, ResponseBody> encoder;
    private final long timerId;
    private volatile Optional<Message> message = Optional.empty();

    /**
     * Must be called on the event loop.
     *
     * @param delegate sends the response if the call ends before the first space is sent
     */
    KeepaliveResponder(
            RoutingContext context,
            Context eventLoop,
            DirectCalls.Responder delegate,
            Function<Message, ResponseBody> encoder,
            long intervalMillis) {
        this.context = context;
        this.eventLoop = eventLoop;
        this.delegate = delegate;
        this.encoder = encoder;
        this.timerId = context.vertx().setPeriodic(intervalMillis, now -> sendSpace());
    }

    private void sendSpace() {
        HttpServerResponse response = context.response();
        if (response.ended() || response.closed() || Responses.isHead(context)) {
            context.vertx().cancelTimer(timerId);
            return;
        }
        if (!response.headWritten()) {
            Responses.beginChunked(response, Responses.JSON);
        }
        response.write(" ");
    }

    @Override
    public boolean isReady() {
        return delegate.isReady();
    }

    @Override
    public void send(Message result) {
        message = Optional.of(result);
        delegate.send(result);
    }

    @Override
    public void end(DirectCalls.Completion completion) {
        eventLoop.runOnContext(nothing -> {
            context.vertx().cancelTimer(timerId);
            HttpServerResponse response = context.response();
            if (!response.headWritten()) {
                delegate.end(completion);
            } else if (completion.problem().isPresent()) {
                response.reset();
            } else if (!response.closed()) {
                // The message may be too large to encode on the event loop.
                Blocking.startComputing(() -> {
                    Buffer json = encoder.apply(message.orElseThrow()).plain();
                    eventLoop.runOnContext(encoded -> response.end(json));
                });
            }
        });
    }
}
