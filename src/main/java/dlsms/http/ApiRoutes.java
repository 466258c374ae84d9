package dlsms.http;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dlsms.core.model.value.Times;
import dlsms.service.Blocking;
import dlsms.service.FailureException;
import dlsms.service.LocalTimeResolver;
import dlsms.service.Problem;
import dlsms.service.grpc.DirectCalls;
import io.vertx.core.Context;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * The HTTP routes of all API methods. Each route converts the HTTP request to a protobuf request and calls the method.
 */
final class ApiRoutes {

    static final String LAST_EVENT_ID = "Last-Event-ID";
    private static final String JSON = "application/json";

    private final MethodCaller methodCaller;
    private final LocalTimeResolver timeResolver;

    ApiRoutes(DirectCalls calls, LocalTimeResolver timeResolver) {
        this.methodCaller = new MethodCaller(calls);
        this.timeResolver = timeResolver;
    }

    List<Route> createRoutes() {
        return HttpBinding.all().stream()
                .map(binding -> new Route(binding, (context, pathParameters) -> call(binding, context, pathParameters)))
                .toList();
    }

    private void call(HttpBinding binding, RoutingContext context, Map<String, String> pathParameters) {
        if (!binding.body().isEmpty() && hasNonJsonBody(context)) {
            String text = "The body must be JSON, with Content-Type: " + JSON;
            Responses.sendProblem(context, 415, "UNSUPPORTED_MEDIA_TYPE", text);
            return;
        }
        var hasLocalTime = new AtomicBoolean();
        parseOrRefuse(binding, context, pathParameters, time -> {
                    hasLocalTime.set(true);
                    return Times.ASSUME_UTC.apply(time);
                })
                .ifPresent(request -> {
                    if (hasLocalTime.get()) {
                        reparseInLocalZone(binding, context, pathParameters, request);
                    } else {
                        call(binding, context, request);
                    }
                });
    }

    /**
     * Reparses the request, interpreting local times in the time zone of the branch or seat it refers to. That zone is
     * known only after the first parse.
     */
    private void reparseInLocalZone(
            HttpBinding binding, RoutingContext context, Map<String, String> pathParameters, Message request) {
        Context eventLoop = context.vertx().getOrCreateContext();
        Blocking.start(() -> {
            try {
                Function<LocalDateTime, Instant> zone = timeResolver.forSubject(RequestSubjects.of(request));
                eventLoop.runOnContext(_ -> parseOrRefuse(binding, context, pathParameters, zone)
                        .ifPresent(reparsed -> call(binding, context, reparsed)));
            } catch (FailureException e) {
                eventLoop.runOnContext(_ -> Responses.sendProblem(context, Problem.of(e.failure())));
            }
        });
    }

    /** Parses the request. If it is invalid, sends an error response and returns empty. */
    private Optional<Message> parseOrRefuse(
            HttpBinding binding,
            RoutingContext context,
            Map<String, String> pathParameters,
            Function<LocalDateTime, Instant> localTimeResolver) {
        try {
            return Optional.of(buildRequest(binding, context, pathParameters, localTimeResolver));
        } catch (BadInputException e) {
            Responses.sendProblem(context, ProblemJson.of(e));
            return Optional.empty();
        }
    }

    private void call(HttpBinding binding, RoutingContext context, Message originalRequest) {
        Message request = AccountLinkCookie.addTokenTo(context, originalRequest);
        SessionCookie.prepare(context, request);
        methodCaller.call(binding, 200, context, () -> request);
    }

    private Message buildRequest(
            HttpBinding binding,
            RoutingContext context,
            Map<String, String> pathParameters,
            Function<LocalDateTime, Instant> localTimeResolver) {
        Message.Builder message = methodCaller.emptyRequest(binding);
        var reader = new RequestReader(message, localTimeResolver);
        reader.readBody(context, binding);
        if (context.request().query() != null) {
            MultiMap query = context.queryParams();
            for (String name : query.names()) {
                var texts = new ArrayList<>(query.getAll(name));
                texts.replaceAll(text -> FieldValues.restorePlusSign(name, text));
                reader.readParameter(name, texts);
            }
        }
        pathParameters.forEach((field, text) -> reader.readParameter(field, List.of(text)));
        binding.resumeField().ifPresent(field -> setResumePosition(context.request(), message, field));
        return message.build();
    }

    private static void setResumePosition(HttpServerRequest request, Message.Builder message, FieldDescriptor field) {
        String lastEventId = request.getHeader(LAST_EVENT_ID);
        if (lastEventId != null && !lastEventId.isEmpty()) {
            message.setField(field, FieldValues.parse(field, LAST_EVENT_ID, lastEventId));
        }
    }

    // Returns whether the request has a body that is not JSON. Such requests are refused, because browsers let other
    // sites send them without a CORS preflight.
    private static boolean hasNonJsonBody(RoutingContext context) {
        String type = Optional.ofNullable(context.request().getHeader(HttpHeaders.CONTENT_TYPE))
                .map(text -> text.split(";", 2)[0].strip())
                .orElse("");
        return !RequestBodies.isEmpty(context) && !type.equalsIgnoreCase(JSON);
    }
}
