package dlsms.original;

import com.google.gson.FormattingStyle;
import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import dlsms.core.model.value.Times;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Writes responses of the protobuf package {@code library} in the original system's JSON format: nested messages are
 * flattened, missing values are null, and times follow RFC 3339.
 */
final class OriginalJson {

    /** Fields that the original system didn't have. They are omitted when unset. */
    private static final Set<String> ADDED_FIELDS = Set.of("notified_at");

    /** JSON names that differ from the protobuf field names. */
    private static final Map<String, String> JSON_NAMES = Map.of("entries", "waitlist");

    private static final FormattingStyle SPACED_STYLE = FormattingStyle.COMPACT.withSpaceAfterSeparators(true);

    private static final Map<Descriptor, List<Field>> FIELDS_BY_TYPE = new ConcurrentHashMap<>();

    /** The properties of a field that are too slow to look up for each of 20,000 seats. */
    private record Field(
            FieldDescriptor descriptor,
            String name,
            JavaType type,
            boolean isList,
            boolean hasPresence,
            boolean isAdded,
            boolean isTime) {

        static Field of(FieldDescriptor field) {
            String name = field.getName();
            return new Field(
                    field,
                    JSON_NAMES.getOrDefault(name, name),
                    field.getJavaType(),
                    field.isRepeated(),
                    field.hasPresence(),
                    ADDED_FIELDS.contains(name),
                    name.endsWith("_time") || name.endsWith("_at") || name.equals("timestamp"));
        }
    }

    private OriginalJson() {}

    static void writeResponse(Message response, Writer text) {
        write(new JsonWriter(text), json -> writeFields(json, response));
    }

    /** Formats one server-sent event. The event's type is the name of the oneof field that is set. */
    static String formatEvent(Message event) {
        OneofDescriptor oneof = event.getDescriptorForType().getOneofs().getFirst();
        FieldDescriptor type = event.getOneofFieldDescriptor(oneof);
        var text = new StringWriter();
        var writer = new JsonWriter(text);
        writer.setFormattingStyle(SPACED_STYLE);
        write(writer, json -> {
            json.name("type").value(type.getName());
            writeFields(json, (Message) event.getField(type));
        });
        Object id = event.getField(event.getDescriptorForType().findFieldByName("id"));
        return "id: " + id + "\ndata: " + text + "\n\n";
    }

    private interface FieldWriter {
        void writeTo(JsonWriter json) throws IOException;
    }

    private static void write(JsonWriter json, FieldWriter content) {
        try {
            json.beginObject();
            content.writeTo(json);
            json.endObject();
        } catch (IOException e) {
            throw new IllegalStateException("a text can always be written", e);
        }
    }

    private static void writeFields(JsonWriter json, Message message) throws IOException {
        for (Field field : fields(message.getDescriptorForType())) {
            if (field.isAdded() && !message.hasField(field.descriptor())) {
                continue;
            }
            Object value = message.getField(field.descriptor());
            if (field.isList()) {
                writeList(json.name(field.name()), (List<?>) value);
            } else if (field.type() == JavaType.MESSAGE) {
                writeFields(json, (Message) value);
            } else if (field.hasPresence() && !message.hasField(field.descriptor())) {
                json.name(field.name()).nullValue();
            } else {
                writeValue(json.name(field.name()), field, value);
            }
        }
    }

    private static List<Field> fields(Descriptor type) {
        return FIELDS_BY_TYPE.computeIfAbsent(
                type, key -> key.getFields().stream().map(Field::of).toList());
    }

    private static void writeList(JsonWriter json, List<?> list) throws IOException {
        json.beginArray();
        for (Object each : list) {
            write(json, object -> writeFields(object, (Message) each));
        }
        json.endArray();
    }

    private static void writeValue(JsonWriter json, Field field, Object value) throws IOException {
        switch (field.type()) {
            case STRING ->
                json.value(
                        field.isTime()
                                ? Times.parse((String) value)
                                        .map(Instant::toString)
                                        .orElse(null)
                                : (String) value);
            case INT, LONG, FLOAT, DOUBLE -> json.value((Number) value);
            case BOOLEAN -> json.value((boolean) value);
            case BYTE_STRING, ENUM, MESSAGE -> throw new IllegalStateException(field.name() + " can't be written");
        }
    }
}
