package dlsms.http;

import com.google.api.HttpBody;
import com.google.protobuf.Message;
import dlsms.service.grpc.DirectCalls;
import dlsms.service.grpc.IdentityCache;
import dlsms.wire.v1.Session;
import io.vertx.core.Context;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Function;

/** A response that consists of a single message. */
final class UnaryAnswer implements DirectCalls.Answers {

    /**
     * The maximum size of a message that is encoded on the event loop. Larger messages are encoded on another thread to
     * avoid blocking the loop, and all callers share the result.
     */
    private static final int ON_LOOP_BYTES_MAX = 16 << 10;

    private static final String JSON = "application/json";
    private static final String TOO_OLD =
            "The call succeeded, but this client can't read the response: generate it again from /v1/openapi.json";

    private final RoutingContext context;
    private final Context thread;
    private final IdentityCache<Message, Optional<EncodedMessage>> latest;
    private final Function<Message, Optional<EncodedMessage>> encode;
    private final int status;
    private final boolean mayStore;
    private Optional<Message> message = Optional.empty();

    /**
     * @param latest encodes and caches large messages
     * @param encode encodes small messages; returns empty if the client could not read the message
     * @param status the HTTP status of a successful response
     * @param mayStore whether browsers may keep the response, because it contains no personal data
     */
    UnaryAnswer(
            RoutingContext context,
            Context thread,
            IdentityCache<Message, Optional<EncodedMessage>> latest,
            Function<Message, Optional<EncodedMessage>> encode,
            int status,
            boolean mayStore) {
        this.context = context;
        this.thread = thread;
        this.latest = latest;
        this.encode = encode;
        this.status = status;
        this.mayStore = mayStore;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void send(Message answer) {
        message = Optional.of(answer);
    }

    @Override
    public void end(DirectCalls.End end) {
        if (message.isPresent()
                && !(message.get() instanceof HttpBody)
                && message.get().getSerializedSize() > ON_LOOP_BYTES_MAX) {
            // The response to a POST is for one caller, and the cache would keep it in memory.
            boolean isShared = context.request().method() != HttpMethod.POST;
            Thread.startVirtualThread(() -> {
                Optional<EncodedMessage> encoded = isShared ? latest.of(message.get()) : encode.apply(message.get());
                encoded.ifPresent(EncodedMessage::prepared);
                thread.runOnContext(nothing -> answer(end, encoded));
            });
        } else {
            thread.runOnContext(nothing -> answer(end));
        }
    }

    /** A download lasts until the caller has read it. Pictures are exempt, because their callers share one copy. */
    @Override
    public void whenSent(Runnable action) {
        if (message.isPresent() && message.get() instanceof HttpBody file && !Responses.isPicture(file)) {
            thread.runOnContext(nothing -> {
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

    private void answer(DirectCalls.End end) {
        if (end.problem().isPresent()) {
            headers(end);
            Responses.problem(context, end.problem().get());
        } else if (message.orElseThrow() instanceof HttpBody file) {
            headers(end);
            Responses.file(context, file);
        } else {
            Message answer = message.orElseThrow();
            answer(
                    end,
                    encode.apply(answer instanceof Session session ? SessionCookie.moved(context, session) : answer));
        }
    }

    private void answer(DirectCalls.End end, Optional<EncodedMessage> encoded) {
        headers(end);
        if (context.response().ended() || context.response().closed()) {
            return; // the caller has disconnected
        }
        encoded.ifPresentOrElse(this::succeed, () -> Responses.problem(context, 406, "CLIENT_TOO_OLD", TOO_OLD));
    }

    private void succeed(EncodedMessage encoded) {
        boolean reads = context.request().method() == HttpMethod.GET
                || context.request().method() == HttpMethod.HEAD;
        if (reads) {
            boolean isPublic = context.request().path().equals(CorsPolicy.FREE_SEATS);
            if (isPublic) { // a shared cache must keep the responses for old clients apart
                context.response().headers().add(HttpHeaders.VARY, "User-Agent");
            }
            Responses.cacheable(
                    context,
                    JSON,
                    encoded,
                    isPublic ? "public, max-age=10" : mayStore ? "private, no-cache" : "no-store");
        } else {
            context.response().putHeader("Cache-Control", "no-store");
            Responses.send(context, status, JSON, encoded);
        }
    }

    private void headers(DirectCalls.End end) {
        HttpServerResponse response = context.response();
        if (!end.index().isEmpty()) {
            response.putHeader("X-Dlsms-Index", end.index());
        }
        if (end.replayed()) {
            response.putHeader("Idempotency-Replayed", "true");
        }
    }
}
