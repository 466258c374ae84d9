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
    static final String PROBLEM_REF = REF_PREFIX + "Problem";

    /** The contexts in which a message is used, each with its schema name suffix. */
    enum Usage {
        ANSWER(""),
        REQUEST("Input"),
        /** A partial update, in which no field is required. */
        CHANGE("Change");

        private final String suffix;

        Usage(String suffix) {
            this.suffix = suffix;
        }
    }

    private record Schema(Descriptor message, Usage usage) {}

    private final ApiComments comments;
    private final JsonObject generatedSchemas = new JsonObject();
    private final Set<Descriptor> responseTypes = new HashSet<>();
    private final Set<String> referencedNames = new TreeSet<>();
    private final Queue<Schema> pendingSchemas = new ArrayDeque<>();

    /**
     * @param methods the API methods, used to find out which messages occur in responses. Response schemas are named
     *     after their message, without a suffix
     */
    OpenApiSchemas(ApiComments comments, List<HttpBinding> methods) {
        this.comments = comments;
        methods.forEach(binding -> addResponseType(binding.method().getOutputType()));
    }

    private void addResponseType(Descriptor message) {
        if (responseTypes.add(message)) {
            message.getFields().stream()
                    .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                    .forEach(field -> addResponseType(field.getMessageType()));
        }
    }

    /** Returns all schemas that have been referenced, directly or through other schemas. */
    JsonObject generateAll() {
        while (!pendingSchemas.isEmpty()) {
            Schema next = pendingSchemas.remove();
            generatedSchemas.add(
                    name(next.message(), next.usage()), inlineSchema(next.message(), next.usage(), List.of()));
        }
        generatedSchemas.add("Problem", problemSchema());
        return generatedSchemas;
    }

    JsonObject reference(Descriptor message, Usage usage) {
        String name = name(message, usage);
        if (referencedNames.add(name)) {
            pendingSchemas.add(new Schema(message, usage));
        }
        return OpenApi.object("$ref", REF_PREFIX + name);
    }

    private String name(Descriptor message, Usage usage) {
        return responseTypes.contains(message) ? SchemaNames.of(message) + usage.suffix : SchemaNames.of(message);
    }

    /** @param omittedFields the fields to omit, because they are passed in the path */
    JsonObject inlineSchema(Descriptor message, Usage usage, List<String> omittedFields) {
        JsonObject schema = OpenApi.object("type", "object");
        String comment = comments.commentOf(message.getFullName());
        if (!comment.isEmpty()) {
            schema.addProperty("description", comment);
        }
        var properties = new JsonObject();
        var required = new JsonArray();
        for (FieldDescriptor field : message.getFields()) {
            if (!omittedFields.contains(field.getName())) {
                JsonObject property = fieldSchema(field, usage);
                property.addProperty("description", comments.commentOf(field.getFullName()));
                properties.add(field.getName(), property);
                if (isRequired(field, usage)) {
                    required.add(field.getName());
                }
            }
        }
        schema.add("properties", properties);
        if (!required.isEmpty()) {
            schema.add("required", required);
        }
        if (usage == Usage.ANSWER) {
            allowUnknownFields(schema);
        }
        return schema;
    }

    // JSON Schema allows unknown fields by default, but openapi-generator's clients refuse them unless the schema says
    // so explicitly.
    private static void allowUnknownFields(JsonObject schema) {
        schema.addProperty("additionalProperties", true);
    }

    /** Returns whether the field is mandatory in a request, or always present in a response. */
    static boolean isRequired(FieldDescriptor field, Usage usage) {
        boolean isMarkedRequired = field.getOptions()
                .getExtension(FieldBehaviorProto.fieldBehavior)
                .contains(FieldBehavior.REQUIRED);
        return switch (usage) {
            case ANSWER -> isMarkedRequired || !field.hasPresence();
            case REQUEST -> isMarkedRequired;
            case CHANGE -> false;
        };
    }

    JsonObject fieldSchema(FieldDescriptor field, Usage usage) {
        if (field.isMapField()) {
            JsonObject map = OpenApi.object("type", "object");
            map.add("additionalProperties", elementSchema(field.getMessageType().findFieldByName("value"), usage));
            return map;
        }
        if (field.isRepeated()) {
            JsonObject list = OpenApi.object("type", "array");
            list.add("items", elementSchema(field, usage));
            return list;
        }
        return elementSchema(field, usage);
    }

    private JsonObject elementSchema(FieldDescriptor field, Usage usage) {
        return switch (field.getJavaType()) {
            case INT -> OpenApi.object("type", "integer", "format", "int32");
            // A string, because JavaScript numbers can't represent all 64-bit integers.
            case LONG -> OpenApi.object("type", "string", "format", "int64");
            case FLOAT, DOUBLE -> OpenApi.object("type", "number");
            case BOOLEAN -> OpenApi.object("type", "boolean");
            case STRING -> OpenApi.object("type", "string");
            case BYTE_STRING -> OpenApi.object("type", "string", "format", "byte");
            case ENUM -> enumSchema(field.getEnumType());
            case MESSAGE ->
                switch (field.getMessageType().getFullName()) {
                    case "google.protobuf.Timestamp" -> OpenApi.object("type", "string", "format", "date-time");
                    case "google.protobuf.Duration", "google.protobuf.FieldMask" -> OpenApi.object("type", "string");
                    default -> reference(field.getMessageType(), usage);
                };
        };
    }

    private JsonObject enumSchema(EnumDescriptor type) {
        JsonObject schema = OpenApi.object("type", "string");
        var names = new JsonArray();
        type.getValues().stream().filter(value -> value.getNumber() != 0).forEach(value -> names.add(value.getName()));
        schema.add("enum", names);
        schema.addProperty(
                "description",
                type.getValues().stream()
                        .filter(value -> value.getNumber() != 0)
                        .map(value ->
                                value.getName() + ": " + comments.commentOf(type.getFullName() + "." + value.getName()))
                        .collect(Collectors.joining(" ")));
        return schema;
    }

    private static JsonObject problemSchema() {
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
        schema.add("required", OpenApi.stringArray(List.of("title", "status", "detail", "reason")));
        allowUnknownFields(schema);
        return schema;
    }
}
