package dlsms.http;

import com.google.api.HttpBody;
import com.google.protobuf.Message;
import dlsms.service.Blocking;
import dlsms.service.grpc.DirectCalls;
import dlsms.service.grpc.IdentityCache;
import dlsms.wire.v1.Session;
import io.vertx.core.Context;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Function;

/** A response that consists of a single message. */
final class UnaryResponder implements DirectCalls.Responder {

    /**
     * The maximum size of a message that is encoded on the event loop. Larger messages are encoded on another thread to
     * avoid blocking the loop, and all callers share the result.
     */
    private static final int INLINE_ENCODING_BYTES_MAX = 16 << 10;

    private static final String JSON = "application/json";

    private final RoutingContext context;
    private final Context eventLoop;
    private final IdentityCache<Message, ResponseBody> cache;
    private final Function<Message, ResponseBody> encoder;
    private final int status;
    private final boolean isCacheable;
    private Optional<Message> message = Optional.empty();

    /**
     * @param cache encodes and caches large messages
     * @param encoder encodes small messages
     * @param status the HTTP status of a successful response
     * @param isCacheable whether browsers may cache the response; true only if it contains no personal data
     */
    UnaryResponder(
            RoutingContext context,
            Context eventLoop,
            IdentityCache<Message, ResponseBody> cache,
            Function<Message, ResponseBody> encoder,
            int status,
            boolean isCacheable) {
        this.context = context;
        this.eventLoop = eventLoop;
        this.cache = cache;
        this.encoder = encoder;
        this.status = status;
        this.isCacheable = isCacheable;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void send(Message result) {
        message = Optional.of(result);
    }

    @Override
    public void end(DirectCalls.Completion completion) {
        if (message.isPresent()
                && !(message.get() instanceof HttpBody)
                && message.get().getSerializedSize() > INLINE_ENCODING_BYTES_MAX) {
            // Don't cache the response to a POST. No other caller could reuse it, so caching would only waste memory.
            boolean isShared = context.request().method() != HttpMethod.POST;
            Blocking.startComputing(() -> {
                ResponseBody body = isShared ? cache.get(message.get()) : encoder.apply(message.get());
                if (Responses.acceptsGzip(context)) {
                    body.gzip();
                }
                body.etag();
                eventLoop.runOnContext(nothing -> respond(completion, body));
            });
        } else {
            eventLoop.runOnContext(nothing -> respond(completion));
        }
    }

    /**
     * Runs the action once the response no longer occupies memory. For a file download, this is when the download has
     * ended. For any other response, the action runs immediately. That includes pictures, because all callers share one
     * copy of a picture.
     */
    @Override
    public void whenSent(Runnable action) {
        if (message.isPresent() && message.get() instanceof HttpBody file && !Responses.isPicture(file)) {
            eventLoop.runOnContext(nothing -> {
                if (context.response().ended() || context.response().closed()) {
                    action.run();
                } else {
                    context.addEndHandler(over -> action.run());
                }
            });
        } else {
            action.run();
        }
    }

    private void respond(DirectCalls.Completion completion) {
        if (completion.problem().isPresent()) {
            setHeaders(completion);
            Responses.sendProblem(context, completion.problem().get());
        } else if (message.orElseThrow() instanceof HttpBody file) {
            setHeaders(completion);
            Responses.sendFile(context, file);
        } else {
            Message result = message.orElseThrow();
            respond(
                    completion,
                    encoder.apply(
                            result instanceof Session session
                                    ? SessionCookie.moveTokenToCookie(context, session)
                                    : result));
        }
    }

    private void respond(DirectCalls.Completion completion, ResponseBody body) {
        setHeaders(completion);
        if (context.response().ended() || context.response().closed()) {
            return; // the caller has disconnected
        }
        boolean isRead = context.request().method() == HttpMethod.GET
                || context.request().method() == HttpMethod.HEAD;
        if (isRead) {
            boolean isPublic = context.request().path().equals(CorsPolicy.FREE_SEATS_PATH);
            Responses.sendCacheable(
                    context,
                    JSON,
                    body,
                    isPublic ? "public, max-age=10" : isCacheable ? "private, no-cache" : "no-store");
        } else {
            context.response().putHeader("Cache-Control", "no-store");
            Responses.send(context, status, JSON, body);
        }
    }

    private void setHeaders(DirectCalls.Completion completion) {
        HttpServerResponse response = context.response();
        if (!completion.index().isEmpty()) {
            response.putHeader("X-Dlsms-Index", completion.index());
        }
        if (completion.replayed()) {
            response.putHeader("Idempotency-Replayed", "true");
        }
    }
}
