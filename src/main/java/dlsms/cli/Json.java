package dlsms.cli;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** Formats the JSON output of commands: an object on one line, or an array with one line per element. */
final class Json {

    private Json() {}

    static String format(JsonElement value) {
        return value instanceof JsonArray list
                ? StreamSupport.stream(list.spliterator(), false)
                        .map(JsonElement::toString)
                        .collect(Collectors.joining(",\n ", "[", "]"))
                : value.toString();
    }

    static <T> JsonArray list(List<T> elements, Function<T, JsonElement> json) {
        var list = new JsonArray(elements.size());
        elements.forEach(element -> list.add(json.apply(element)));
        return list;
    }

    static JsonArray stringArray(List<String> texts) {
        return list(texts, JsonPrimitive::new);
    }

    /** Converts a protobuf message to JSON. Uses the field names in proto/, as the HTTP API does. */
    static JsonElement of(Message message) {
        try {
            return JsonParser.parseString(JsonFormat.printer()
                    .preservingProtoFieldNames()
                    .alwaysPrintFieldsWithNoPresence()
                    .print(message));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a message of ours can always be written", e);
        }
    }
}
