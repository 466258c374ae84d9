package dlsms.http;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.zip.CRC32;

/**
 * Encodes responses, and caches the JSON, hash and compressed form of their larger fields. A field whose value is the
 * same for all users is thus encoded only once, even if the rest of the response is personal.
 *
 * <p>The cache key is the field's content. An entry therefore cannot become outdated, and cannot expose one caller's
 * data to another caller. Thread-safe.
 */
final class FieldCache {

    /** The limit on the cached JSON. Above it, the least recently used fields are evicted. */
    static final int CACHED_BYTES_MAX = 2 << 20;

    // Only fields whose size in the wire format is in this range are cached.
    private static final int FIELD_BYTES_MIN = 128;
    private static final int FIELD_BYTES_MAX = 128 << 10;

    // Guarded by this.
    private final LinkedHashMap<FieldValue, List<BodyPart>> cachedParts = new LinkedHashMap<>(16, 0.75f, true);
    private int cachedBytes;

    /** A field with its values in the wire format. */
    private record FieldValue(JsonPrinter.Field field, byte[] wire) {

        @Override
        public boolean equals(Object other) {
            return other instanceof FieldValue content
                    && field.equals(content.field)
                    && Arrays.equals(wire, content.wire);
        }

        @Override
        public int hashCode() {
            var checksum = new CRC32(); // fast even before the JIT compiler has run
            checksum.update(wire);
            return (int) checksum.getValue();
        }
    }

    ResponseBody encode(Message message) {
        return message.getSerializedSize() < FIELD_BYTES_MIN
                ? ResponseBody.of(message)
                : new ResponseBody(encodeParts(message));
    }

    List<BodyPart> encodeParts(Message message) {
        byte[] wire = message.toByteArray();
        var parts = new ArrayList<BodyPart>();
        JsonBytes uncachedJson = new JsonBytes().add('{');
        int from = 0;
        for (JsonPrinter.Field field : JsonPrinter.fields(message.getDescriptorForType())) {
            int to = findFieldEnd(field, wire, from);
            if (to - from < FIELD_BYTES_MIN || to - from > FIELD_BYTES_MAX) {
                JsonPrinter.print(field, wire, from, to, uncachedJson);
            } else {
                parts.addAll(uncachedJson.takeParts());
                parts.addAll(cachedParts(new FieldValue(field, Arrays.copyOfRange(wire, from, to))));
                uncachedJson.add(',');
            }
            from = to;
        }
        parts.addAll(uncachedJson.closeWith('}').takeParts());
        return parts;
    }

    private static int findFieldEnd(JsonPrinter.Field field, byte[] wire, int from) {
        CodedInputStream in = CodedInputStream.newInstance(wire, from, wire.length - from);
        int end = from;
        try {
            while (WireFormat.getTagFieldNumber(in.readTag()) == field.number()) {
                in.skipField(in.getLastTag());
                end = from + in.getTotalBytesRead();
            }
        } catch (IOException e) {
            throw JsonPrinter.parseFailure(e);
        }
        return end;
    }

    private synchronized List<BodyPart> cachedParts(FieldValue content) {
        List<BodyPart> existingParts = cachedParts.get(content);
        if (existingParts != null) {
            return existingParts;
        }
        JsonBytes json = JsonPrinter.print(content.field(), content.wire(), 0, content.wire().length, new JsonBytes());
        List<BodyPart> parts = json.dropTrailingComma().takeParts();
        cachedParts.put(content, parts);
        cachedBytes += BodyPart.sizeOf(parts);
        while (cachedBytes > CACHED_BYTES_MAX) {
            cachedBytes -= BodyPart.sizeOf(cachedParts.pollFirstEntry().getValue());
        }
        return parts;
    }
}
