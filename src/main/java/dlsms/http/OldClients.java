package dlsms.http;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import dlsms.core.model.value.TypedText;
import dlsms.wire.v1.BookingRules;
import dlsms.wire.v1.ListBookingRulesResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes from responses the fields and enum values that old clients would reject as unknown. Old clients are the Java
 * clients that were generated from version 1 of the OpenAPI document. The schemas that they know are stored ("pinned")
 * in one resource per release. Thread-safe.
 */
public final class OldClients {

    static final String USER_AGENT = "OpenAPI-Generator/1/java";

    /** The releases whose document had version 1, oldest first. */
    private static final List<String> RELEASES = List.of("0.3", "0.4");

    /**
     * Restricts error responses for all old clients. One instance is enough, because releases 0.3 and 0.4 have the same
     * error schema.
     */
    private static final OldClients ERROR_SCHEMAS = of(RELEASES.getLast());

    private final Supplier<Map<String, Map<String, Field>>> schemas;
    private final LongAdder callCount = new LongAdder();

    /**
     * A field of a pinned schema. Its text format is documented in the schemas-*.txt resources.
     *
     * @param schema the schema of the field's objects, or empty if it has none
     * @param enumValues the enum values, or empty if the field is not an enum
     */
    private record Field(String name, boolean isRequired, boolean isMap, String schema, List<String> enumValues) {

        static Field parse(String text) {
            String[] parts = text.split("[:=]");
            return new Field(
                    parts[0].replaceAll("\\W", ""),
                    !text.contains("?"),
                    text.contains("{}"),
                    text.contains(":") ? parts[1] : "",
                    text.contains("=") ? List.of(parts[1].split(",")) : List.of());
        }
    }

    /** @param schemaSource returns the text of the schemas, which is needed only once an old client calls */
    OldClients(Supplier<String> schemaSource) {
        schemas = new LazyValue<>(() -> schemaSource
                .get()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" "))
                .collect(Collectors.toMap(
                        words -> words[0],
                        words -> Stream.of(words)
                                .skip(1)
                                .map(Field::parse)
                                .collect(Collectors.toMap(Field::name, field -> field)))));
    }

    public static OldClients of(String release) {
        return new OldClients(() -> readPinnedSchemas(release));
    }

    /**
     * Validates a release number and returns it unchanged.
     *
     * @throws IllegalArgumentException if no schemas are stored for the release
     */
    public static String checkRelease(String release) {
        if (!RELEASES.contains(release)) {
            throw new IllegalArgumentException(
                    "the release must be " + String.join(" or ", RELEASES) + ", not '" + release + "'");
        }
        return release;
    }

    static String readPinnedSchemas(String release) {
        try (InputStream file = OldClients.class.getResourceAsStream("schemas-" + release + ".txt")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static boolean isFromOldClient(HttpServerRequest request) {
        return USER_AGENT.equals(request.getHeader(HttpHeaders.USER_AGENT));
    }

    void countCall() {
        callCount.increment();
    }

    /** Returns the number of calls that old clients have made. */
    public long callCount() {
        return callCount.sum();
    }

    /** Restricts an error's JSON to the pinned schema if the request is from an old client. */
    static String restrictProblem(HttpServerRequest request, String json) {
        return isFromOldClient(request)
                ? ERROR_SCHEMAS.restrict("Problem", json).orElse(json)
                : json;
    }

    /**
     * Completes the booking rules that an old client has sent by adding the stored rules that old clients don't know.
     * Without this step, the request would delete those rules, because it replaces all rules of its scope.
     */
    BookingRules withHiddenRules(BookingRules requestedRules, ListBookingRulesResponse storedRules) {
        Map<String, Field> visibleFields = schemas.get().get("BookingRules");
        var mergedRules = requestedRules.toBuilder();
        storedRules.getBookingRulesList().stream()
                .filter(rules -> scopeKey(rules).equals(scopeKey(requestedRules)))
                .flatMap(rules -> rules.getAllFields().entrySet().stream())
                .filter(rule -> !visibleFields.containsKey(rule.getKey().getName()))
                .filter(rule -> !requestedRules.getAllFields().containsKey(rule.getKey()))
                .forEach(rule -> mergedRules.setField(rule.getKey(), rule.getValue()));
        return mergedRules.build();
    }

    private static List<String> scopeKey(BookingRules rules) {
        return Stream.of(rules.getBranch(), rules.getArea(), rules.getGroup(), rules.getFirstDay(), rules.getLastDay())
                .map(TypedText::comparisonKey)
                .toList();
    }

    /** Returns the JSON of a message, or empty if the pinned schemas can't represent it. */
    Optional<String> restrictedJsonOf(Message message) {
        String json = ResponseBody.of(message).plain().toString();
        return restrict(SchemaNames.of(message.getDescriptorForType()), json);
    }

    Optional<String> restrict(String schema, String json) {
        return schemas.get().containsKey(schema)
                ? restrictObject(schema, JsonParser.parseString(json).getAsJsonObject())
                        .map(JsonElement::toString)
                : Optional.of(json); // the response of a method that the release did not have
    }

    // Removes everything from a JSON object that the old client's schema doesn't allow. A field with an unknown enum
    // value is removed, because any other value would be wrong. Returns empty if a required field had to be removed.
    // The whole object is then removed from its parent, which may in turn lose a required field.
    private Optional<JsonElement> restrictObject(String schema, JsonObject object) {
        Map<String, Field> fields = schemas.get().get(schema);
        var restrictedJson = new JsonObject();
        object.asMap()
                .forEach((name, value) -> Optional.ofNullable(fields.get(name))
                        .flatMap(field -> field.isMap()
                                ? restrictMap(field, value.getAsJsonObject())
                                : restrictValue(field, value))
                        .ifPresent(kept -> restrictedJson.add(name, kept)));
        boolean isComplete =
                fields.values().stream().allMatch(field -> !field.isRequired() || restrictedJson.has(field.name()));
        return isComplete ? Optional.of(restrictedJson) : Optional.empty();
    }

    private Optional<JsonElement> restrictMap(Field field, JsonObject map) {
        var restrictedJson = new JsonObject();
        map.asMap()
                .forEach((key, value) -> restrictValue(field, value).ifPresent(kept -> restrictedJson.add(key, kept)));
        return Optional.of(restrictedJson);
    }

    private Optional<JsonElement> restrictValue(Field field, JsonElement value) {
        if (value instanceof JsonArray list) {
            var restrictedJson = new JsonArray();
            list.forEach(element -> restrictValue(field, element).ifPresent(restrictedJson::add));
            return Optional.of(restrictedJson);
        }
        if (!field.schema().isEmpty()) {
            return restrictObject(field.schema(), value.getAsJsonObject());
        }
        boolean isKnown = field.enumValues().isEmpty() || field.enumValues().contains(value.getAsString());
        return isKnown ? Optional.of(value) : Optional.empty();
    }
}
