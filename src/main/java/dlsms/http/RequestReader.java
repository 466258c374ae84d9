package dlsms.http;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import dlsms.core.model.value.Times;
import io.vertx.ext.web.RoutingContext;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringReader;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Builds a request message from the path, the query and the JSON body. Refuses unknown fields and names them in the
 * error, because a misspelled filter would otherwise be silently ignored.
 */
public final class RequestReader {

    private final Message.Builder message;
    private final boolean ignoresUnknownFields;
    private final Function<LocalDateTime, Instant> localTimeResolver;

    /** @param localTimeResolver converts a time that has no zone */
    RequestReader(Message.Builder message, Function<LocalDateTime, Instant> localTimeResolver) {
        this(message, false, localTimeResolver);
    }

    /**
     * Creates a reader for the original system's clients. It ignores unknown fields in the body and takes a time
     * without a zone as UTC.
     */
    public static RequestReader lenient(Message.Builder message) {
        return new RequestReader(message, true, Times.ASSUME_UTC);
    }

    private RequestReader(
            Message.Builder message, boolean ignoresUnknownFields, Function<LocalDateTime, Instant> localTimeResolver) {
        this.message = message;
        this.ignoresUnknownFields = ignoresUnknownFields;
        this.localTimeResolver = localTimeResolver;
    }

    /**
     * Reads a path or query parameter.
     *
     * @throws BadInputException if the parameter is invalid
     */
    void readParameter(String name, List<String> texts) {
        FieldDescriptor field = findField(message.getDescriptorForType(), name).orElseThrow(() -> unknownField(name));
        if (field.isRepeated()) {
            texts.forEach(
                    text -> message.addRepeatedField(field, FieldValues.parse(field, name, text, localTimeResolver)));
        } else if (texts.size() > 1) {
            throw new BadInputException(name, name + " stands there twice");
        } else {
            message.setField(field, FieldValues.parse(field, name, texts.getFirst(), localTimeResolver));
        }
    }

    /**
     * Reads the request's JSON body, if the method takes one.
     *
     * @throws BadInputException if the body is invalid
     */
    public void readBody(RoutingContext context, HttpBinding binding) {
        if (!binding.body().isEmpty() && !RequestBodies.isEmpty(context)) {
            readBody(RequestBodies.text(context), binding.body());
            RequestBodies.takeFile(context)
                    .ifPresent(file -> message.setField(
                            message.getDescriptorForType().findFieldByName(UploadBody.FILE_FIELD), file));
        }
    }

    /** @param target the field that receives the JSON body, or {@code *} for the whole message */
    private void readBody(String json, String target) {
        var reader = new JsonReader(new StringReader(json));
        reader.setStrictness(Strictness.STRICT);
        try {
            if (target.equals("*")) {
                readObject(reader, message, "");
            } else {
                FieldDescriptor field = message.getDescriptorForType().findFieldByName(target);
                Message.Builder part = message.newBuilderForField(field);
                Set<FieldDescriptor> presentFields = readObject(reader, part, "");
                message.setField(field, part.build());
                setDefaultMask(presentFields);
            }
            if (reader.peek() != JsonToken.END_DOCUMENT) {
                throw new BadInputException("", "more stands after the JSON object");
            }
        } catch (EOFException e) {
            throw new BadInputException("", "the JSON ends too early");
        } catch (MalformedJsonException | IllegalStateException e) {
            throw new BadInputException("", "the body is not valid JSON " + errorPosition(reader, e));
        } catch (IOException e) {
            throw new IllegalStateException("a text can always be read", e);
        }
    }

    // Sets the update mask to the fields that are present in the body. This is only a default, which the caller can
    // override with a query parameter.
    private void setDefaultMask(Set<FieldDescriptor> presentFields) {
        FieldDescriptor mask = message.getDescriptorForType().findFieldByName("update_mask");
        if (mask != null) {
            message.setField(
                    mask,
                    FieldMask.newBuilder()
                            .addAllPaths(presentFields.stream()
                                    .map(FieldDescriptor::getName)
                                    .toList())
                            .build());
        }
    }

    // Extracts the position, such as "at line 1 column 5 path $.a", from Gson's error message.
    private static String errorPosition(JsonReader reader, Exception failure) {
        String text = String.valueOf(failure.getMessage());
        int from = text.indexOf("at line");
        int to = text.indexOf('\n', Math.max(from, 0));
        return from < 0 ? "at " + reader.getPath() : text.substring(from, to < 0 ? text.length() : to);
    }

    /** @return the fields that were given a non-null value */
    private Set<FieldDescriptor> readObject(JsonReader json, Message.Builder target, String path) throws IOException {
        if (json.peek() != JsonToken.BEGIN_OBJECT) {
            throw new BadInputException(path, (path.isEmpty() ? "the body" : path) + " must be a JSON object");
        }
        Set<FieldDescriptor> seen = new HashSet<>();
        Set<FieldDescriptor> presentFields = new LinkedHashSet<>();
        json.beginObject();
        while (json.hasNext()) {
            String key = json.nextName();
            String name = path.isEmpty() ? key : path + "." + key;
            Optional<FieldDescriptor> knownField = findField(target.getDescriptorForType(), key);
            if (knownField.isEmpty() && ignoresUnknownFields) {
                json.skipValue();
                continue;
            }
            FieldDescriptor field = knownField.orElseThrow(() -> unknownField(name));
            if (!seen.add(field)) {
                throw new BadInputException(name, name + " stands there twice");
            }
            if (json.peek() == JsonToken.NULL) {
                json.nextNull(); // treated like a missing field
                continue;
            }
            presentFields.add(field);
            if (field.isMapField()) {
                readMap(json, target, field, name);
            } else if (field.isRepeated()) {
                readList(json, target, field, name);
            } else {
                target.setField(field, readValue(json, target, field, name));
            }
        }
        json.endObject();
        return presentFields;
    }

    private void readMap(JsonReader json, Message.Builder target, FieldDescriptor field, String name)
            throws IOException {
        if (json.peek() != JsonToken.BEGIN_OBJECT) {
            throw new BadInputException(name, name + " must be a JSON object");
        }
        FieldDescriptor keyField = field.getMessageType().findFieldByName("key");
        FieldDescriptor valueField = field.getMessageType().findFieldByName("value");
        Set<String> seen = new HashSet<>();
        json.beginObject();
        while (json.hasNext()) {
            String key = json.nextName();
            String path = name + "." + key;
            if (!seen.add(key)) {
                throw new BadInputException(path, path + " occurs twice");
            }
            Message.Builder entry = target.newBuilderForField(field);
            entry.setField(keyField, FieldValues.parse(keyField, path, key))
                    .setField(valueField, readValue(json, entry, valueField, path));
            target.addRepeatedField(field, entry.build());
        }
        json.endObject();
    }

    private void readList(JsonReader json, Message.Builder target, FieldDescriptor field, String name)
            throws IOException {
        if (json.peek() != JsonToken.BEGIN_ARRAY) {
            throw new BadInputException(name, name + " must be a list");
        }
        json.beginArray();
        while (json.hasNext()) {
            target.addRepeatedField(field, readValue(json, target, field, name));
        }
        json.endArray();
    }

    private Object readValue(JsonReader json, Message.Builder target, FieldDescriptor field, String name)
            throws IOException {
        if (!FieldValues.isText(field)) {
            Message.Builder part = target.newBuilderForField(field);
            readObject(json, part, name);
            return part.build();
        }
        return switch (json.peek()) {
            case STRING, NUMBER -> FieldValues.parse(field, name, json.nextString(), localTimeResolver);
            case BOOLEAN -> FieldValues.parse(field, name, Boolean.toString(json.nextBoolean()));
            default -> throw new BadInputException(name, name + " must be a single value");
        };
    }

    private static Optional<FieldDescriptor> findField(Descriptor type, String key) {
        return Optional.ofNullable(type.findFieldByName(key))
                .or(() -> type.getFields().stream()
                        .filter(each -> each.getJsonName().equals(key))
                        .findFirst());
    }

    private static BadInputException unknownField(String name) {
        return new BadInputException(name, "there is no field " + name);
    }
}
