package dlsms.http;

import com.google.gson.JsonObject;
import dlsms.service.Problem;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Map;

/** Converts a {@link Problem} to a status code and a JSON object as defined by RFC 9457. */
final class ProblemJson {

    static final String CONTENT_TYPE = "application/problem+json";

    private ProblemJson() {}

    static int httpStatus(Problem problem) {
        return switch (problem.kind()) {
            case UNAUTHENTICATED -> 401;
            case PERMISSION -> 403;
            case INVALID, PRECONDITION -> 400;
            case NOT_FOUND -> 404;
            case EXISTS, NOT_NOW -> 409;
            case EXHAUSTED -> 429;
            case UNAVAILABLE -> 503;
            case INTERNAL -> 500;
        };
    }

    static Problem of(BadInputException exception) {
        Map<String, String> details = exception.field().isEmpty() ? Map.of() : Map.of("field", exception.field());
        return new Problem(Problem.Kind.INVALID, exception.reason(), exception.getMessage(), details, 0);
    }

    /** Returns the JSON for an error that occurred before the request was routed to a method. */
    static String toJson(int status, String reason, String text) {
        return object(status, reason, text).toString();
    }

    static String toJson(Problem problem) {
        JsonObject object = object(httpStatus(problem), problem.reason(), problem.text());
        if (!problem.details().isEmpty()) {
            var details = new JsonObject();
            problem.isoDetails().forEach(details::addProperty);
            object.add("details", details);
        }
        if (problem.retryMillis() > 0) {
            object.addProperty("retry_after_ms", problem.retryMillis());
        }
        return object.toString();
    }

    private static JsonObject object(int status, String reason, String text) {
        var object = new JsonObject();
        object.addProperty("title", HttpResponseStatus.valueOf(status).reasonPhrase());
        object.addProperty("status", status);
        object.addProperty("detail", text);
        object.addProperty("reason", reason);
        return object;
    }
}
