package dlsms.http;

import com.google.api.FieldBehavior;
import com.google.api.FieldBehaviorProto;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Generates the message schemas of the OpenAPI document. A message used in both responses and requests gets a schema
 * for each use, because a response always contains fields that are optional in a request.
 */
final class OpenApiSchemas {

    private static final String REF_PREFIX = "#/components/schemas/";

    /** The reference to the error response schema. */
    static final String PROBLEM = REF_PREFIX + "Problem";

    /** The contexts in which a message is used, each with its schema name suffix. */
    enum Use {
        ANSWER(""),
        REQUEST("Input"),
        /** A partial update, in which no field is required. */
        CHANGE("Change");

        private final String suffix;

        Use(String suffix) {
            this.suffix = suffix;
        }
    }

    private record Schema(Descriptor message, Use use) {}

    private final ApiComments comments;
    private final JsonObject done = new JsonObject();
    private final Set<Descriptor> answers = new HashSet<>();
    private final Set<String> known = new TreeSet<>();
    private final Queue<Schema> pending = new ArrayDeque<>();

    /** @param methods the API methods; the schemas of their response messages get no suffix */
    OpenApiSchemas(ApiComments comments, List<HttpBinding> methods) {
        this.comments = comments;
        methods.forEach(binding -> addAnswer(binding.method().getOutputType()));
    }

    private void addAnswer(Descriptor message) {
        if (answers.add(message)) {
            message.getFields().stream()
                    .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                    .forEach(field -> addAnswer(field.getMessageType()));
        }
    }

    /** Returns all schemas that have been referenced, directly or through other schemas. */
    JsonObject all() {
        while (!pending.isEmpty()) {
            Schema next = pending.remove();
            done.add(name(next.message(), next.use()), inline(next.message(), next.use(), List.of()));
        }
        done.add("Problem", problem());
        return done;
    }

    JsonObject reference(Descriptor message, Use use) {
        String name = name(message, use);
        if (known.add(name)) {
            pending.add(new Schema(message, use));
        }
        return OpenApi.object("$ref", REF_PREFIX + name);
    }

    private String name(Descriptor message, Use use) {
        return answers.contains(message) ? name(message) + use.suffix : name(message);
    }

    /** Returns a message's schema name in responses. That of a nested message includes the enclosing message's name. */
    static String name(Descriptor message) {
        return message.getFullName()
                .substring(message.getFile().getPackage().length() + 1)
                .replace('.', '_');
    }

    /** @param without the fields to omit, because they are passed in the path */
    JsonObject inline(Descriptor message, Use use, List<String> without) {
        JsonObject schema = OpenApi.object("type", "object");
        String comment = comments.of(message.getFullName());
        if (!comment.isEmpty()) {
            schema.addProperty("description", comment);
        }
        var properties = new JsonObject();
        var required = new JsonArray();
        for (FieldDescriptor field : message.getFields()) {
            if (!without.contains(field.getName())) {
                JsonObject property = of(field, use);
                property.addProperty("description", comments.of(field.getFullName()));
                properties.add(field.getName(), property);
                if (isRequired(field, use)) {
                    required.add(field.getName());
                }
            }
        }
        schema.add("properties", properties);
        if (!required.isEmpty()) {
            schema.add("required", required);
        }
        if (use == Use.ANSWER) {
            allowLaterFields(schema);
        }
        return schema;
    }

    // This is the default of JSON Schema, but openapi-generator's clients refuse unknown fields unless it is explicit.
    private static void allowLaterFields(JsonObject schema) {
        schema.addProperty("additionalProperties", true);
    }

    /** Returns whether the field is mandatory in a request, or always present in a response. */
    static boolean isRequired(FieldDescriptor field, Use use) {
        boolean isMarked = field.getOptions()
                .getExtension(FieldBehaviorProto.fieldBehavior)
                .contains(FieldBehavior.REQUIRED);
        return switch (use) {
            case ANSWER -> isMarked || !field.hasPresence();
            case REQUEST -> isMarked;
            case CHANGE -> false;
        };
    }

    JsonObject of(FieldDescriptor field, Use use) {
        if (field.isMapField()) {
            JsonObject map = OpenApi.object("type", "object");
            map.add("additionalProperties", single(field.getMessageType().findFieldByName("value"), use));
            return map;
        }
        if (field.isRepeated()) {
            JsonObject list = OpenApi.object("type", "array");
            list.add("items", single(field, use));
            return list;
        }
        return single(field, use);
    }

    private JsonObject single(FieldDescriptor field, Use use) {
        return switch (field.getJavaType()) {
            case INT -> OpenApi.object("type", "integer", "format", "int32");
            // A string, because JavaScript numbers can't represent all 64-bit integers.
            case LONG -> OpenApi.object("type", "string", "format", "int64");
            case FLOAT, DOUBLE -> OpenApi.object("type", "number");
            case BOOLEAN -> OpenApi.object("type", "boolean");
            case STRING -> OpenApi.object("type", "string");
            case BYTE_STRING -> OpenApi.object("type", "string", "format", "byte");
            case ENUM -> values(field.getEnumType());
            case MESSAGE ->
                switch (field.getMessageType().getFullName()) {
                    case "google.protobuf.Timestamp" -> OpenApi.object("type", "string", "format", "date-time");
                    case "google.protobuf.Duration", "google.protobuf.FieldMask" -> OpenApi.object("type", "string");
                    default -> reference(field.getMessageType(), use);
                };
        };
    }

    private JsonObject values(EnumDescriptor type) {
        JsonObject schema = OpenApi.object("type", "string");
        var names = new JsonArray();
        type.getValues().stream().filter(value -> value.getNumber() != 0).forEach(value -> names.add(value.getName()));
        schema.add("enum", names);
        schema.addProperty(
                "description",
                type.getValues().stream()
                        .filter(value -> value.getNumber() != 0)
                        .map(value -> value.getName() + ": " + comments.of(type.getFullName() + "." + value.getName()))
                        .collect(Collectors.joining(" ")));
        return schema;
    }

    private static JsonObject problem() {
        JsonObject schema = OpenApi.object("type", "object", "description", "Why something was not done (RFC 9457).");
        var properties = new JsonObject();
        properties.add("title", OpenApi.object("type", "string", "description", "The status in words."));
        properties.add("status", OpenApi.object("type", "integer", "description", "The status code."));
        properties.add("detail", OpenApi.object("type", "string", "description", "One sentence for people."));
        properties.add("reason", OpenApi.object("type", "string", "description", "The reason for programs."));
        JsonObject details = OpenApi.object("type", "object", "description", "What is in the way, by name.");
        details.add("additionalProperties", OpenApi.object("type", "string"));
        properties.add("details", details);
        properties.add(
                "retry_after_ms",
                OpenApi.object("type", "integer", "description", "After how many milliseconds to try again."));
        schema.add("properties", properties);
        schema.add("required", OpenApi.texts(List.of("title", "status", "detail", "reason")));
        allowLaterFields(schema);
        return schema;
    }
}
