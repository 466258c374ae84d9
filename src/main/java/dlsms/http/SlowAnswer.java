package dlsms.http;

import com.google.protobuf.Message;
import dlsms.service.grpc.DirectCalls;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Function;

/**
 * A unary response that may take up to an hour. Sends spaces as keepalives until the message is ready, because proxies,
 * phones and this server close idle connections. The first space commits the response to a success status; if the call
 * fails after that, the response is aborted.
 */
final class SlowAnswer implements DirectCalls.Answers {

    private final RoutingContext context;
    private final Context thread;
    private final DirectCalls.Answers usual;
    private final Function<Message, Optional<EncodedMessage>> encode;
    private final long timer;
    private volatile Optional<Message> message = Optional.empty();

    /**
     * Must be called on the event loop.
     *
     * @param usual sends the response if the call ends before the first space is sent
     * @param encode returns empty if the client could not read the message, which aborts the response too
     */
    SlowAnswer(
            RoutingContext context,
            Context thread,
            DirectCalls.Answers usual,
            Function<Message, Optional<EncodedMessage>> encode,
            long aliveMillis) {
        this.context = context;
        this.thread = thread;
        this.usual = usual;
        this.encode = encode;
        this.timer = context.vertx().setPeriodic(aliveMillis, now -> sendSpace());
    }

    private void sendSpace() {
        HttpServerResponse response = context.response();
        if (response.ended() || response.closed()) {
            context.vertx().cancelTimer(timer);
            return;
        }
        if (!response.headWritten()) {
            Responses.begin(response, Responses.JSON);
        }
        response.write(" ");
    }

    @Override
    public boolean isReady() {
        return usual.isReady();
    }

    @Override
    public void send(Message answer) {
        message = Optional.of(answer);
        usual.send(answer);
    }

    @Override
    public void end(DirectCalls.End end) {
        thread.runOnContext(nothing -> {
            context.vertx().cancelTimer(timer);
            HttpServerResponse response = context.response();
            if (!response.headWritten()) {
                usual.end(end);
            } else if (end.problem().isPresent()) {
                response.reset();
            } else if (!response.closed()) {
                // The message may be too large to encode on the event loop.
                Thread.startVirtualThread(() -> {
                    Optional<Buffer> json = encode.apply(message.orElseThrow()).map(EncodedMessage::plain);
                    thread.runOnContext(encoded -> json.ifPresentOrElse(response::end, response::reset));
                });
            }
        });
    }
}
