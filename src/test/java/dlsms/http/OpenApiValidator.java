package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates responses against the OpenAPI document. */
final class OpenApiValidator {

    static final JsonObject DOCUMENT = JsonParser.parseString(OpenApi.text()).getAsJsonObject();

    /** Ordered by the number of parameters, so that the first match is the most specific one. */
    private static final List<PathItem> PATHS = DOCUMENT.getAsJsonObject("paths").entrySet().stream()
            .sorted(Comparator.comparing(each -> each.getKey().split("\\{").length))
            .map(each -> new PathItem(
                    Pattern.compile(each.getKey().replaceAll("\\{[a-z_]+}", "[^/:]+") + "/?"),
                    each.getValue().getAsJsonObject()))
            .toList();

    private record PathItem(Pattern pattern, JsonObject operations) {}

    private OpenApiValidator() {}

    /** Validates a response of the v1 API. Ignores responses that the document doesn't cover, such as 304. */
    static void check(HttpRequest request, HttpResponse<String> response) {
        String type = response.headers().firstValue("Content-Type").orElse("").replaceAll(";.*", "");
        if (response.body().isEmpty() || !response.uri().getPath().startsWith("/v1/")) {
            return;
        }
        String about = request.method() + " " + request.uri() + " " + response.statusCode();
        operation(request.method(), response.uri().getRawPath()).ifPresent(operation -> {
            JsonObject answers = operation.getAsJsonObject("responses");
            String status = Integer.toString(response.statusCode());
            JsonObject content = resolve(answers.getAsJsonObject(answers.has(status) ? status : "default"))
                    .getAsJsonObject("content");
            assertThat(content.keySet()).as(about).contains(type);
            if (type.endsWith("json")) {
                check(
                        content.getAsJsonObject(type).getAsJsonObject("schema"),
                        JsonParser.parseString(response.body()),
                        about);
            }
        });
    }

    static Optional<JsonObject> operation(String verb, String path) {
        return PATHS.stream()
                .filter(each -> each.pattern().matcher(path).matches())
                .findFirst()
                .map(each -> each.operations().getAsJsonObject(verb.toLowerCase(Locale.ROOT)));
    }

    static JsonObject resolve(JsonObject schema) {
        if (!schema.has("$ref")) {
            return schema;
        }
        JsonObject found = DOCUMENT;
        for (String part :
                schema.get("$ref").getAsString().substring("#/".length()).split("/")) {
            found = found.getAsJsonObject(part);
        }
        return found;
    }

    private static void check(JsonObject described, JsonElement value, String at) {
        JsonObject schema = resolve(described);
        switch (schema.get("type").getAsString()) {
            case "object" -> checkObject(schema, value.getAsJsonObject(), at);
            case "array" -> {
                for (JsonElement each : value.getAsJsonArray()) {
                    check(schema.getAsJsonObject("items"), each, at + "[]");
                }
            }
            case "string" -> {
                assertThat(value.getAsJsonPrimitive().isString()).as(at).isTrue();
                if (schema.has("enum")) {
                    assertThat(schema.getAsJsonArray("enum")).as(at).contains(value);
                }
            }
            case "boolean" ->
                assertThat(value.getAsJsonPrimitive().isBoolean()).as(at).isTrue();
            case "integer", "number" ->
                assertThat(value.getAsJsonPrimitive().isNumber()).as(at).isTrue();
            default -> throw new AssertionError(at + " has an unknown type: " + schema);
        }
    }

    private static void checkObject(JsonObject schema, JsonObject value, String at) {
        // The schemas allow further fields for the sake of later versions. Today's responses must not have any.
        if (!schema.has("properties")) {
            value.asMap()
                    .forEach(
                            (key, each) -> check(schema.getAsJsonObject("additionalProperties"), each, at + "." + key));
            return;
        }
        JsonObject properties = schema.getAsJsonObject("properties");
        value.asMap().forEach((key, each) -> {
            assertThat(properties.has(key)).as(at + "." + key).isTrue();
            check(properties.getAsJsonObject(key), each, at + "." + key);
        });
        for (JsonElement each : required(schema)) {
            assertThat(value.has(each.getAsString())).as(at + "." + each).isTrue();
        }
    }

    static JsonArray required(JsonObject schema) {
        return schema.has("required") ? schema.getAsJsonArray("required") : new JsonArray();
    }

    /** Returns a sample value for a field. */
    static JsonElement sample(String field, Map<String, String> samples) {
        return Optional.ofNullable(samples.get(field))
                .<JsonElement>map(JsonParser::parseString)
                .orElseGet(() -> new JsonPrimitive("Sample " + field));
    }
}
