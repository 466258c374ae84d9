package dlsms.http;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Converts the response schemas of an OpenAPI document to the notation that {@link OldClients} reads. */
final class PinnedSchemas {

    private final JsonObject schemas;
    private final SortedMap<String, String> lines = new TreeMap<>();

    private PinnedSchemas(JsonObject document) {
        schemas = document.getAsJsonObject("components").getAsJsonObject("schemas");
    }

    /** Returns one line for each schema, ordered by name. */
    static List<String> of(JsonObject document) {
        var pinned = new PinnedSchemas(document);
        pinned.add("Problem");
        for (JsonElement path : document.getAsJsonObject("paths").asMap().values()) {
            for (JsonElement operation : path.getAsJsonObject().asMap().values()) {
                JsonObject content = operation
                        .getAsJsonObject()
                        .getAsJsonObject("responses")
                        .getAsJsonObject("200")
                        .getAsJsonObject("content");
                content.asMap()
                        .values()
                        .forEach(media -> pinned.type(media.getAsJsonObject().getAsJsonObject("schema")));
            }
        }
        return List.copyOf(pinned.lines.values());
    }

    /** Returns the lines that are pinned for a release. */
    static List<String> ofRelease(String release) {
        return OldClients.readPinnedSchemas(release)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    private void add(String name) {
        if (lines.putIfAbsent(name, "") != null) {
            return;
        }
        JsonObject schema = schemas.getAsJsonObject(name);
        List<String> required = OpenApiValidator.required(schema).asList().stream()
                .map(JsonElement::getAsString)
                .toList();
        var line = new StringJoiner(" ").add(name);
        schema.getAsJsonObject("properties")
                .asMap()
                .forEach((field, type) ->
                        line.add(field + (required.contains(field) ? "" : "?") + type(type.getAsJsonObject())));
        lines.put(name, line.toString());
    }

    private String type(JsonObject type) {
        if (type.has("$ref")) {
            String name = type.get("$ref").getAsString().replaceAll(".*/", "");
            add(name);
            return ":" + name;
        }
        if (type.has("enum")) {
            return type.getAsJsonArray("enum").asList().stream()
                    .map(JsonElement::getAsString)
                    .collect(Collectors.joining(",", "=", ""));
        }
        if (type.has("items")) {
            return type(type.getAsJsonObject("items"));
        }
        return type.has("additionalProperties") ? "{}" + type(type.getAsJsonObject("additionalProperties")) : "";
    }
}
