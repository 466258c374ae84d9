package dlsms.http;

import com.google.protobuf.Message;
import dlsms.service.CallGuard;
import dlsms.service.CallTerms;
import dlsms.service.grpc.DirectCalls;
import dlsms.service.grpc.IdentityCache;
import io.vertx.core.Context;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Calls the services' methods for HTTP requests and writes all answers in the same format. */
public final class MethodCaller {

    static final String IDEMPOTENCY_KEY = "Idempotency-Key";

    private static final int REMEMBERED = 4;

    private final DirectCalls calls;
    private final Function<Message, EncodedMessage> encode;
    private final IdentityCache<Message, EncodedMessage> answers;
    private final IdentityCache<Message, StreamEvent> events;

    /** Uses protobuf's JSON format for answers. */
    MethodCaller(DirectCalls calls) {
        this(calls, EncodedMessage::of, StreamEvent::of);
    }

    private MethodCaller(
            DirectCalls calls, Function<Message, EncodedMessage> encode, Function<Message, StreamEvent> event) {
        this.calls = calls;
        this.encode = encode;
        this.answers = new IdentityCache<>(REMEMBERED, encode);
        this.events = new IdentityCache<>(REMEMBERED, event);
    }

    /**
     * Uses another format for answers.
     *
     * @param json encodes an answer
     * @param event encodes one event of a stream
     */
    public static MethodCaller of(DirectCalls calls, Function<Message, String> json, Function<Message, String> event) {
        return new MethodCaller(
                calls,
                message -> EncodedMessage.of(json.apply(message)),
                message -> StreamEvent.of(event.apply(message)));
    }

    /** Creates an empty request for a method. */
    public Message.Builder emptyRequest(HttpBinding binding) {
        return calls.emptyRequest(binding.name()).newBuilderForType();
    }

    /**
     * Calls a method and sends its answer or the reason of its failure. Only for the event loop.
     *
     * @param status status code of a successful answer that is not a stream
     * @param request called after the caller was authorized; a {@link BadInputException} is reported to the caller
     */
    public void call(HttpBinding binding, int status, RoutingContext context, Supplier<Message> request) {
        Context thread = context.vertx().getOrCreateContext();
        DirectCalls.Caller caller = caller(context, thread);
        try {
            if (binding.streams()) {
                var stream = new StreamAnswer(context, thread, events);
                stream.isOf(calls.begin(binding.name(), request, caller, stream));
            } else {
                var usual = new UnaryAnswer(context, thread, answers, encode, status);
                var answer =
                        binding.takesLong() ? new SlowAnswer(context, thread, usual, StreamAnswer.ALIVE_MILLIS) : usual;
                DirectCalls.Call call = calls.begin(binding.name(), request, caller, answer);
                context.response().closeHandler(gone -> call.cancel());
            }
        } catch (BadInputException e) {
            Responses.problem(context, Problems.of(e));
        }
    }

    static DirectCalls.Caller caller(RoutingContext context, Context thread) {
        return new DirectCalls.Caller(
                RemoteAddress.address(context.request()),
                key -> metadata(context, key),
                task -> thread.runOnContext(nothing -> task.run()));
    }

    /** Finds the HTTP header for a key of gRPC's metadata. */
    private static Optional<String> metadata(RoutingContext context, String key) {
        HttpServerRequest request = context.request();
        return switch (key) {
            case CallGuard.AUTHORIZATION ->
                Optional.ofNullable(request.getHeader(HttpHeaders.AUTHORIZATION))
                        .or(() -> SessionCookie.token(request).map(token -> "Bearer " + token));
            case CallTerms.REQUEST_ID ->
                Optional.ofNullable(request.getHeader(IDEMPOTENCY_KEY))
                        .or(() -> Optional.ofNullable(request.getHeader(key)));
            default -> Optional.ofNullable(request.getHeader(key));
        };
    }
}
