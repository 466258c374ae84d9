package dlsms.http;

import com.google.protobuf.Message;
import dlsms.service.CallGuard;
import dlsms.service.Problem;
import dlsms.service.RequestOptions;
import dlsms.service.grpc.DirectCalls;
import dlsms.service.grpc.IdentityCache;
import io.vertx.core.Context;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.io.Writer;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Calls gRPC service methods on behalf of HTTP requests and encodes their responses. */
public final class MethodCaller {

    static final String IDEMPOTENCY_KEY = "Idempotency-Key";

    private static final int CACHE_SIZE = 4;

    /** The services whose responses contain no personal data. */
    private static final Set<String> NON_PERSONAL_SERVICES = Set.of(
            "SeatService",
            "LibraryService",
            "OpeningHoursService",
            "BookingRulesService",
            "TextService",
            "TermsService");

    private final DirectCalls calls;
    private final Function<Message, ResponseBody> readResponseEncoder;
    private final Function<Message, ResponseBody> writeResponseEncoder;
    private final IdentityCache<Message, ResponseBody> responseCache;
    private final IdentityCache<Message, StreamEvent> eventCache;

    /** Creates a caller that encodes responses in protobuf's JSON format. */
    MethodCaller(DirectCalls calls) {
        this(calls, new FieldCache()::encode, ResponseBody::of, StreamEvent::of);
    }

    private MethodCaller(
            DirectCalls calls,
            Function<Message, ResponseBody> readResponseEncoder,
            Function<Message, ResponseBody> writeResponseEncoder,
            Function<Message, StreamEvent> eventEncoder) {
        this.calls = calls;
        this.readResponseEncoder = readResponseEncoder;
        this.writeResponseEncoder = writeResponseEncoder;
        this.responseCache = new IdentityCache<>(CACHE_SIZE, readResponseEncoder);
        this.eventCache = new IdentityCache<>(CACHE_SIZE, eventEncoder);
    }

    /**
     * Creates a caller with a custom response format.
     *
     * @param json writes a response
     * @param eventEncoder encodes one event of a stream
     */
    public static MethodCaller of(
            DirectCalls calls, BiConsumer<Message, Writer> json, Function<Message, String> eventEncoder) {
        Function<Message, ResponseBody> encode = message -> {
            var text = new JsonBytes();
            json.accept(message, text.asWriter());
            return new ResponseBody(text.takeParts());
        };
        return new MethodCaller(calls, encode, encode, message -> StreamEvent.of(eventEncoder.apply(message)));
    }

    /** Creates an empty request for a method. */
    public Message.Builder emptyRequest(HttpBinding binding) {
        return calls.emptyRequest(binding.name()).newBuilderForType();
    }

    /**
     * Calls a method and sends its response or error. Must be called on the event loop.
     *
     * @param status the HTTP status of a successful unary response
     * @param request builds the request once the caller is authorized; a {@link BadInputException} from it is sent to
     *     the caller
     */
    public void call(HttpBinding binding, int status, RoutingContext context, Supplier<Message> request) {
        Context eventLoop = context.vertx().getOrCreateContext();
        DirectCalls.Caller caller = callerOf(context, eventLoop);
        if (!binding.isStreaming() && !binding.isLongRunning()) { // a late cookie could undo a sign-out
            SessionCookie.renew(context, token -> calls.renewedToken(binding.name(), token));
        }
        try {
            if (binding.isStreaming()) {
                var stream = new StreamingResponder(context, eventLoop, eventCache);
                stream.attach(calls.start(binding.name(), request, caller, stream));
            } else {
                var encode = binding.verb() == HttpMethod.GET ? readResponseEncoder : writeResponseEncoder;
                var unary = new UnaryResponder(
                        context, eventLoop, responseCache, encode, status, isNonPersonal(binding.name()));
                var responder = binding.allowsKeepalivePadding()
                        ? new KeepaliveResponder(
                                context,
                                eventLoop,
                                unary,
                                writeResponseEncoder,
                                StreamingResponder.KEEPALIVE_INTERVAL_MILLIS)
                        : unary;
                DirectCalls.Call call = calls.start(binding.name(), request, caller, responder);
                // Don't use the response's closeHandler here. Vert.x runs all end handlers from its own close handler,
                // and setting another one would replace it.
                context.addEndHandler(ended -> call.cancel());
            }
        } catch (BadInputException e) {
            Responses.sendProblem(context, ProblemJson.of(e));
        }
    }

    private static boolean isNonPersonal(String method) {
        return NON_PERSONAL_SERVICES.contains(method.substring(method.lastIndexOf('.') + 1, method.indexOf('/')));
    }

    /**
     * Calls a unary method with the credentials of an HTTP request, but passes the result to a callback instead of
     * sending it. Must be called on the event loop. The callbacks also run there.
     */
    public static void callInternally(
            DirectCalls calls,
            String method,
            Message request,
            RoutingContext context,
            Consumer<Message> onResponse,
            Consumer<Problem> onProblem) {
        Context eventLoop = context.vertx().getOrCreateContext();
        calls.start(method, request, callerOf(context, eventLoop), new DirectCalls.Responder() {
            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public void send(Message response) {
                eventLoop.runOnContext(nothing -> onResponse.accept(response));
            }

            @Override
            public void end(DirectCalls.Completion end) {
                end.problem().ifPresent(problem -> eventLoop.runOnContext(nothing -> onProblem.accept(problem)));
            }
        });
    }

    static DirectCalls.Caller callerOf(RoutingContext context, Context eventLoop) {
        return new DirectCalls.Caller(
                RemoteAddress.of(context.request()),
                key -> metadata(context, key),
                task -> eventLoop.runOnContext(nothing -> task.run()));
    }

    /** Returns the value of the HTTP header that corresponds to a gRPC metadata key. */
    private static Optional<String> metadata(RoutingContext context, String key) {
        HttpServerRequest request = context.request();
        return switch (key) {
            case CallGuard.AUTHORIZATION ->
                Optional.ofNullable(request.getHeader(HttpHeaders.AUTHORIZATION))
                        .or(() -> SessionCookie.token(request).map(token -> "Bearer " + token));
            case RequestOptions.REQUEST_ID ->
                Optional.ofNullable(request.getHeader(IDEMPOTENCY_KEY))
                        .or(() -> Optional.ofNullable(request.getHeader(key)));
            default -> Optional.ofNullable(request.getHeader(key));
        };
    }
}
