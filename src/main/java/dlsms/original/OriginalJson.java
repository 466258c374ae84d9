package dlsms.original;

import com.google.gson.FormattingStyle;
import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import dlsms.core.model.value.Times;
import java.io.IOException;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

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

    private OriginalJson() {}

    static String formatResponse(Message response) {
        var text = new StringWriter();
        write(new JsonWriter(text), json -> writeFields(json, response));
        return text.toString();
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
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (ADDED_FIELDS.contains(field.getName()) && !message.hasField(field)) {
                continue;
            }
            Object value = message.getField(field);
            if (value instanceof Message nested) {
                writeFields(json, nested);
                continue;
            }
            json.name(JSON_NAMES.getOrDefault(field.getName(), field.getName()));
            if (value instanceof List<?> list) {
                writeList(json, list);
            } else if (field.hasPresence() && !message.hasField(field)) {
                json.nullValue();
            } else {
                writeValue(json, field.getName(), value);
            }
        }
    }

    private static void writeList(JsonWriter json, List<?> list) throws IOException {
        json.beginArray();
        for (Object each : list) {
            write(json, object -> writeFields(object, (Message) each));
        }
        json.endArray();
    }

    private static void writeValue(JsonWriter json, String name, Object value) throws IOException {
        switch (value) {
            case String text
            when isTimeField(name) ->
                json.value(Times.parse(text).map(Instant::toString).orElse(null));
            case String text -> json.value(text);
            case Number number -> json.value(number);
            case Boolean flag -> json.value(flag);
            default -> throw new IllegalStateException(name + " can't be written");
        }
    }

    private static boolean isTimeField(String name) {
        return name.endsWith("_time") || name.endsWith("_at") || name.equals("timestamp");
    }
}
