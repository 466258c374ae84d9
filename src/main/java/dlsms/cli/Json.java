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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** Formats the JSON output of commands: an object on one line, or an array with one line per element. */
final class Json {

    /** Matches a whole JSON escape sequence, so that an escaped backslash is not taken as the start of another one. */
    private static final Pattern ESCAPE_SEQUENCE = Pattern.compile("\\\\(u202[89]|.)");

    private Json() {}

    static String format(JsonElement value) {
        String text = value instanceof JsonArray list
                ? StreamSupport.stream(list.spliterator(), false)
                        .map(JsonElement::toString)
                        .collect(Collectors.joining(",\n ", "[", "]"))
                : value.toString();
        return ESCAPE_SEQUENCE
                .matcher(text)
                .replaceAll(escaped -> Matcher.quoteReplacement(toLegacyEscape(escaped.group())));
    }

    /**
     * Converts a Gson escape sequence to the first release's format, because scripts may compare output verbatim. That
     * format writes control characters as numeric escapes and doesn't escape line or paragraph separators.
     */
    private static String toLegacyEscape(String escaped) {
        return switch (escaped) {
            case "\\b" -> "\\u0008";
            case "\\t" -> "\\u0009";
            case "\\n" -> "\\u000a";
            case "\\f" -> "\\u000c";
            case "\\r" -> "\\u000d";
            case "\\u2028" -> "\u2028";
            case "\\u2029" -> "\u2029";
            default -> escaped;
        };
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
