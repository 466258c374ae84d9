package dlsms.http;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.FieldDescriptor;
import dlsms.http.OpenApiSchemas.Usage;
import dlsms.wire.v1.MethodRule;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * Generates the API's OpenAPI 3.1 document from proto/, the single source of all paths, fields and comments.
 *
 * <p>It reads the same bindings as the routes, so it describes the HTTP port's error bodies, event streams and
 * downloads. A protoc plugin would see only proto/, and add a Go program to the build.
 */
final class OpenApi {

    private static final String VERSION = "1.1";

    private static final String JSON = "application/json";

    private final ApiComments comments = ApiComments.read();
    private final List<HttpBinding> bindings = HttpBinding.all();
    private final OpenApiSchemas schemas = new OpenApiSchemas(comments, bindings);

    private OpenApi() {}

    static String text() {
        return new OpenApi().document().toString();
    }

    private JsonObject document() {
        JsonObject info = object("title", "DL-SMS", "version", VERSION);
        info.addProperty(
                "description",
                "Seats of a library: find, reserve, check in. Send a token as Authorization: Bearer TOKEN. "
                        + "Send an Idempotency-Key of your choice with what changes something: then it is done once, "
                        + "however often you repeat it. Later versions add fields and enum values to responses: "
                        + "clients must accept those that they don't know.");
        var document = object("openapi", "3.1.0");
        document.add("info", info);
        document.add("servers", array(List.of(object("url", "/"))));
        var tags = new JsonArray();
        var paths = new JsonObject();
        Set<String> services = new TreeSet<>();
        for (HttpBinding binding : bindings) {
            var service = binding.method().getService();
            if (services.add(service.getName())) {
                tags.add(object("name", service.getName(), "description", comments.commentOf(service.getFullName())));
            }
            if (!paths.has(binding.path())) {
                paths.add(binding.path(), new JsonObject());
            }
            paths.getAsJsonObject(binding.path())
                    .add(binding.verb().name().toLowerCase(Locale.ROOT), operation(binding));
        }
        document.add("tags", tags);
        document.add("paths", paths);
        document.add("components", components());
        return document;
    }

    private JsonObject components() {
        var components = new JsonObject();
        components.add("schemas", schemas.generateAll());
        components.add("responses", OpenApiProblems.all());
        var schemes = new JsonObject();
        schemes.add("token", object("type", "http", "scheme", "bearer"));
        schemes.add("cookie", object("type", "apiKey", "in", "cookie", "name", SessionCookie.NAME));
        components.add("securitySchemes", schemes);
        return components;
    }

    private JsonObject operation(HttpBinding binding) {
        var method = binding.method();
        String comment = comments.commentOf(method.getFullName());
        JsonObject operation = object("operationId", method.getName());
        operation.addProperty("summary", comment.replaceAll("(?<=[.]) .*", ""));
        operation.addProperty("description", comment);
        operation.add("tags", stringArray(List.of(method.getService().getName())));
        operation.add("security", security(binding.rule()));
        operation.add("parameters", parameters(binding));
        if (!binding.body().isEmpty()) {
            var body = new JsonObject();
            JsonObject schema = bodySchema(binding);
            body.addProperty("required", schema.has("required"));
            body.add("content", content(JSON, schema));
            operation.add("requestBody", body);
        }
        operation.add("responses", responses(binding));
        return operation;
    }

    private static JsonArray security(MethodRule rule) {
        var security = new JsonArray();
        if (rule.getCallers() != MethodRule.Callers.ANYBODY) {
            for (String scheme : List.of("token", "cookie")) {
                var requirement = new JsonObject();
                requirement.add(scheme, new JsonArray());
                security.add(requirement);
            }
        }
        return security;
    }

    private JsonArray parameters(HttpBinding binding) {
        var parameters = new JsonArray();
        List<String> pathFields = binding.pathFields();
        for (FieldDescriptor field : binding.method().getInputType().getFields()) {
            boolean isPath = pathFields.contains(field.getName());
            if (isPath || !binding.body().equals("*") && !binding.body().equals(field.getName())) {
                JsonObject parameter = object("name", field.getName(), "in", isPath ? "path" : "query");
                parameter.addProperty("description", comments.commentOf(field.getFullName()));
                parameter.addProperty("required", isPath || OpenApiSchemas.isRequired(field, usageOf(binding)));
                parameter.add("schema", schemas.fieldSchema(field, usageOf(binding)));
                parameters.add(parameter);
            }
        }
        if (binding.takesRequestId()) {
            parameters.add(headerParameter(
                    MethodCaller.IDEMPOTENCY_KEY,
                    "Up to 64 characters of your choice, new for each action, best a UUID. Where the same request comes"
                            + " again with it, nothing is done twice: the answer is the first one."));
        }
        if (binding.resumeField().isPresent()) {
            parameters.add(headerParameter(ApiRoutes.LAST_EVENT_ID, "The id of the last event, to go on after it."));
        }
        return parameters;
    }

    private static JsonObject headerParameter(String name, String description) {
        JsonObject header = object("name", name, "in", "header", "description", description);
        header.addProperty("required", false);
        header.add("schema", object("type", "string"));
        return header;
    }

    private static Usage usageOf(HttpBinding binding) {
        return binding.verb() == HttpMethod.PATCH ? Usage.CHANGE : Usage.REQUEST;
    }

    private JsonObject bodySchema(HttpBinding binding) {
        var input = binding.method().getInputType();
        return binding.body().equals("*")
                ? schemas.inlineSchema(input, usageOf(binding), binding.pathFields())
                : schemas.fieldSchema(input.findFieldByName(binding.body()), usageOf(binding));
    }

    private JsonObject responses(HttpBinding binding) {
        JsonObject success = object("description", "Done");
        success.add("content", content(binding));
        var responses = new JsonObject();
        responses.add("200", success);
        OpenApiProblems.addTo(responses);
        return responses;
    }

    private JsonObject content(HttpBinding binding) {
        if (binding.rule().getFilesCount() == 0) {
            return content(
                    binding.isStreaming() ? "text/event-stream" : JSON,
                    schemas.reference(binding.method().getOutputType(), Usage.ANSWER));
        }
        var content = new JsonObject();
        for (String type : binding.rule().getFilesList()) {
            JsonObject file = object("type", "string");
            if (!type.startsWith("text/")) {
                file.addProperty("format", "binary");
            }
            content.add(type, content(type, file).get(type));
        }
        return content;
    }

    static JsonObject content(String type, JsonElement schema) {
        var media = new JsonObject();
        media.add("schema", schema);
        var content = new JsonObject();
        content.add(type, media);
        return content;
    }

    static JsonArray stringArray(List<String> texts) {
        return array(texts.stream().map(JsonPrimitive::new).toList());
    }

    private static JsonArray array(List<? extends JsonElement> elements) {
        var array = new JsonArray();
        elements.forEach(array::add);
        return array;
    }

    /**
     * Creates a JSON object with string values.
     *
     * @param namesAndValues alternating names and values
     */
    static JsonObject object(String... namesAndValues) {
        var object = new JsonObject();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            object.addProperty(namesAndValues[i], namesAndValues[i + 1]);
        }
        return object;
    }
}
