package dlsms.http;

import com.google.gson.JsonObject;
import java.util.Arrays;

/** The error responses in the OpenAPI document. Every method can return any of them. */
enum OpenApiProblems {
    BAD_REQUEST("400", "The request can't be read, or the rules forbid it."),
    UNAUTHENTICATED("401", "There is no token, it is no longer good, or the password is wrong: sign in."),
    NOT_ALLOWED("403", "The caller may not do this."),
    NOT_FOUND("404", "Something that the request names is not there."),
    CONFLICT("409", "Something is in the way, such as another reservation."),
    TOO_MUCH("429", "Too many requests, or a limit is reached. Try again after `retry_after_ms`, where it is there."),
    UNAVAILABLE("503", "No answer is possible now. Try again, with the same `Idempotency-Key`."),
    OTHER("default", "Another problem, such as a body that is too large or no JSON.");

    private final String status;
    private final String description;

    OpenApiProblems(String status, String description) {
        this.status = status;
        this.description = description;
    }

    static JsonObject all() {
        var all = new JsonObject();
        Arrays.stream(values()).forEach(each -> all.add(each.name(), each.response()));
        return all;
    }

    private JsonObject response() {
        JsonObject response = OpenApi.object("description", description + " `reason` says why.");
        response.add(
                "content",
                OpenApi.content(ProblemJson.CONTENT_TYPE, OpenApi.object("$ref", OpenApiSchemas.PROBLEM_REF)));
        return response;
    }

    static void addTo(JsonObject responses) {
        Arrays.stream(values())
                .forEach(each ->
                        responses.add(each.status, OpenApi.object("$ref", "#/components/responses/" + each.name())));
    }
}
