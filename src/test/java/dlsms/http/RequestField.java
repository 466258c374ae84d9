package dlsms.http;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A field of a request, or of a message within it, that holds a single value in JSON.
 *
 * @param path the fields that lead to it, ending with the field itself
 */
record RequestField(List<FieldDescriptor> path) {

    static List<RequestField> allOf(Descriptor request) {
        return below(request, List.of()).toList();
    }

    private static Stream<RequestField> below(Descriptor type, List<FieldDescriptor> parents) {
        return type.getFields().stream()
                .filter(field -> !parents.contains(field))
                .flatMap(field -> {
                    var path = Stream.concat(parents.stream(), Stream.of(field)).toList();
                    return FieldValues.isText(field)
                            ? Stream.of(new RequestField(path))
                            : below(field.getMessageType(), path);
                });
    }

    FieldDescriptor field() {
        return path.getLast();
    }

    /** Sets the field in a request. Of a list, it changes the first element. A map gets the text as key and value. */
    void set(JsonObject request, String text) {
        JsonObject parent = request;
        for (FieldDescriptor step : path.subList(0, path.size() - 1)) {
            if (!parent.has(step.getName())) {
                parent.add(step.getName(), step.isMapField() ? new JsonObject() : wrapped(step, new JsonObject()));
            }
            JsonElement child = parent.get(step.getName());
            if (step.isMapField()) {
                boolean isKey = field().getName().equals("key");
                child.getAsJsonObject().addProperty(isKey ? text : "en", isKey ? "true" : text);
                return;
            }
            parent = (step.isRepeated() ? child.getAsJsonArray().get(0) : child).getAsJsonObject();
        }
        parent.add(field().getName(), wrapped(field(), new JsonPrimitive(text)));
    }

    private static JsonElement wrapped(FieldDescriptor field, JsonElement value) {
        var list = new JsonArray();
        list.add(value);
        return field.isRepeated() ? list : value;
    }

    @Override
    public String toString() {
        return path.stream().map(FieldDescriptor::getName).collect(Collectors.joining("."));
    }
}
