package dlsms.http;

import com.google.protobuf.Message;
import dlsms.service.CallGuard;
import dlsms.service.CallTerms;
import dlsms.service.Problem;
import dlsms.service.grpc.DirectCalls;
import dlsms.service.grpc.IdentityCache;
import io.vertx.core.Context;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Calls gRPC service methods on behalf of HTTP requests and encodes their responses. */
public final class MethodCaller {

    static final String IDEMPOTENCY_KEY = "Idempotency-Key";

    private static final int CACHE_SIZE = 4;

    /** The services whose responses contain no personal data. */
    private static final Set<String> IMPERSONAL = Set.of(
            "SeatService",
            "LibraryService",
            "OpeningHoursService",
            "BookingRulesService",
            "TextService",
            "TermsService");

    private final DirectCalls calls;
    private final Function<Message, Optional<EncodedMessage>> encodeRead;
    private final Function<Message, Optional<EncodedMessage>> encodeWrite;
    private final IdentityCache<Message, Optional<EncodedMessage>> answers;
    private final IdentityCache<Message, StreamEvent> events;

    /** Creates a caller that encodes responses in protobuf's JSON format. */
    MethodCaller(DirectCalls calls) {
        this(calls, always(new FieldCache()::encode), always(EncodedMessage::of), StreamEvent::of);
    }

    private MethodCaller(
            DirectCalls calls,
            Function<Message, Optional<EncodedMessage>> encodeRead,
            Function<Message, Optional<EncodedMessage>> encodeWrite,
            Function<Message, StreamEvent> event) {
        this.calls = calls;
        this.encodeRead = encodeRead;
        this.encodeWrite = encodeWrite;
        this.answers = new IdentityCache<>(CACHE_SIZE, encodeRead);
        this.events = new IdentityCache<>(CACHE_SIZE, event);
    }

    /**
     * Creates a caller with a custom response format.
     *
     * @param json encodes a response
     * @param event encodes one event of a stream
     */
    public static MethodCaller of(DirectCalls calls, Function<Message, String> json, Function<Message, String> event) {
        var encode = always(message -> EncodedMessage.of(json.apply(message)));
        return new MethodCaller(calls, encode, encode, message -> StreamEvent.of(event.apply(message)));
    }

    /** Creates a caller for old clients. It has its own caches, because the same message has another encoding. */
    static MethodCaller of(DirectCalls calls, OldClients clients) {
        Function<Message, Optional<EncodedMessage>> encode =
                message -> clients.print(message).map(EncodedMessage::of);
        return new MethodCaller(
                calls,
                encode,
                encode,
                message -> clients.print(message)
                        .map(json -> StreamEvent.of(message, json))
                        .orElse(StreamEvent.ALIVE));
    }

    /** Adapts an encoding that can represent every message. */
    private static Function<Message, Optional<EncodedMessage>> always(Function<Message, EncodedMessage> encode) {
        return encode.andThen(Optional::of);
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
        Context thread = context.vertx().getOrCreateContext();
        DirectCalls.Caller caller = caller(context, thread);
        if (!binding.streams() && !binding.takesLong()) { // a late cookie could undo a sign-out
            SessionCookie.renew(context, token -> calls.renewedToken(binding.name(), token));
        }
        try {
            if (binding.streams()) {
                var stream = new StreamAnswer(context, thread, events);
                stream.isOf(calls.begin(binding.name(), request, caller, stream));
            } else {
                var encode = binding.verb() == HttpMethod.GET ? encodeRead : encodeWrite;
                var usual = new UnaryAnswer(context, thread, answers, encode, status, isImpersonal(binding.name()));
                var answer = binding.isPadded()
                        ? new SlowAnswer(context, thread, usual, encodeWrite, StreamAnswer.ALIVE_MILLIS)
                        : usual;
                DirectCalls.Call call = calls.begin(binding.name(), request, caller, answer);
                context.response().closeHandler(gone -> call.cancel());
            }
        } catch (BadInputException e) {
            Responses.problem(context, Problems.of(e));
        }
    }

    private static boolean isImpersonal(String method) {
        return IMPERSONAL.contains(method.substring(method.lastIndexOf('.') + 1, method.indexOf('/')));
    }

    /**
     * Calls a unary method for the sender of a request, without answering that request. Must be called on the event
     * loop, where one of the two consumers runs later.
     */
    static void callInternally(
            DirectCalls calls,
            String method,
            Message request,
            RoutingContext context,
            Consumer<Message> onResponse,
            Consumer<Problem> onProblem) {
        Context thread = context.vertx().getOrCreateContext();
        calls.begin(method, request, caller(context, thread), new DirectCalls.Answers() {
            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public void send(Message response) {
                thread.runOnContext(nothing -> onResponse.accept(response));
            }

            @Override
            public void end(DirectCalls.End end) {
                end.problem().ifPresent(problem -> thread.runOnContext(nothing -> onProblem.accept(problem)));
            }
        });
    }

    static DirectCalls.Caller caller(RoutingContext context, Context thread) {
        return new DirectCalls.Caller(
                RemoteAddress.address(context.request()),
                key -> metadata(context, key),
                task -> thread.runOnContext(nothing -> task.run()));
    }

    /** Returns the value of the HTTP header that corresponds to a gRPC metadata key. */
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
