package dlsms.http;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.FieldMaskUtil;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Prints messages in protobuf's JSON format, with the original field names and with default values. To avoid
 * reflection, it converts the serialized bytes directly. This relies on generated code writing fields in field number
 * order.
 */
final class JsonPrinter {

    private static final Map<Descriptor, List<Field>> FIELDS_BY_TYPE = new ConcurrentHashMap<>();

    private final byte[] wireBytes;
    private final int offset;
    private final CodedInputStream in;
    private final JsonBytes out;

    /** The tag of the next field, or 0 at the end of the current message. */
    private int tag;

    /** The properties of a field that are too slow to look up for each value. */
    static final class Field {
        private final FieldDescriptor descriptor;
        private final int number;
        private final FieldDescriptor.Type type;
        private final boolean isRepeated;
        private final byte[] key;
        private final byte[] defaultJson;

        private Field(FieldDescriptor field) {
            descriptor = field;
            number = field.getNumber();
            type = field.getType();
            isRepeated = field.isRepeated();
            String name = "\"" + field.getName() + "\":";
            key = name.getBytes(StandardCharsets.UTF_8);
            defaultJson =
                    (field.hasPresence() ? "" : name + defaultValue(field) + ",").getBytes(StandardCharsets.UTF_8);
        }

        int number() {
            return number;
        }

        private static String defaultValue(FieldDescriptor field) {
            if (field.isRepeated()) {
                return field.isMapField() ? "{}" : "[]";
            }
            return switch (field.getJavaType()) {
                case INT, FLOAT, DOUBLE, BOOLEAN -> field.getDefaultValue().toString();
                case LONG, ENUM -> "\"" + field.getDefaultValue() + "\"";
                case STRING, BYTE_STRING -> "\"\"";
                case MESSAGE -> "{}";
            };
        }
    }

    private JsonPrinter(byte[] wireBytes, int from, int to, JsonBytes out) {
        this.wireBytes = wireBytes;
        this.offset = from;
        this.in = CodedInputStream.newInstance(wireBytes, from, to - from);
        this.out = out;
    }

    static JsonBytes print(Message message, JsonBytes out) {
        byte[] wireBytes = message.toByteArray();
        try {
            new JsonPrinter(wireBytes, 0, wireBytes.length, out).printObject(message.getDescriptorForType());
            return out;
        } catch (IOException e) {
            throw parseFailure(e);
        }
    }

    /**
     * Prints one field, followed by a comma. The bytes of {@code wireBytes} between {@code from} and {@code to} hold
     * all values of the field. This range may be empty.
     */
    static JsonBytes print(Field field, byte[] wireBytes, int from, int to, JsonBytes out) {
        try {
            var printer = new JsonPrinter(wireBytes, from, to, out);
            printer.readNextTag();
            printer.printField(field);
            return out;
        } catch (IOException e) {
            throw parseFailure(e);
        }
    }

    static IllegalStateException parseFailure(IOException cause) {
        return new IllegalStateException("a message that was just serialized can't be read", cause);
    }

    /** Returns the fields of a message type, ordered by number. */
    static List<Field> fields(Descriptor type) {
        return FIELDS_BY_TYPE.computeIfAbsent(
                type,
                key -> key.getFields().stream()
                        .map(Field::new)
                        .sorted(Comparator.comparingInt(Field::number))
                        .toList());
    }

    private void printObject(Descriptor type) throws IOException {
        out.add('{');
        readNextTag();
        for (Field field : fields(type)) {
            printField(field);
        }
        out.closeWith('}');
    }

    private void readNextTag() throws IOException {
        tag = in.readTag();
    }

    private void printField(Field field) throws IOException {
        if (WireFormat.getTagFieldNumber(tag) != field.number) {
            out.add(field.defaultJson);
            return;
        }
        out.add(field.key);
        if (!field.isRepeated) {
            printValue(field);
            readNextTag();
        } else if (field.descriptor.isMapField()) {
            printMap(field);
        } else {
            printList(field);
        }
        out.add(',');
    }

    private void printMap(Field field) throws IOException {
        List<Field> entry = fields(field.descriptor.getMessageType());
        out.add('{');
        for (; WireFormat.getTagFieldNumber(tag) == field.number; readNextTag()) {
            in.readRawVarint32(); // the length is not needed, because an entry always has both fields
            readNextTag();
            printValue(entry.getFirst());
            out.add(':');
            readNextTag();
            printValue(entry.getLast());
            out.add(',');
        }
        out.closeWith('}');
    }

    private void printList(Field field) throws IOException {
        boolean isPacked = field.descriptor.isPacked();
        out.add('[');
        for (; WireFormat.getTagFieldNumber(tag) == field.number; readNextTag()) {
            int packedEnd = isPacked ? in.readRawVarint32() + in.getTotalBytesRead() : 0;
            do {
                printValue(field);
                out.add(',');
            } while (in.getTotalBytesRead() < packedEnd);
        }
        out.closeWith(']');
    }

    private void printValue(Field field) throws IOException {
        switch (field.type) {
            case INT32 -> out.add(Integer.toString(in.readInt32()));
            case INT64 -> out.addQuoted(Long.toString(in.readInt64()));
            case BOOL -> out.add(Boolean.toString(in.readBool()));
            case DOUBLE -> printDouble(in.readDouble());
            case STRING -> printString(in.readRawVarint32());
            case BYTES -> out.addQuoted(Base64.getEncoder().encodeToString(in.readByteArray()));
            case ENUM -> printEnum(field, in.readEnum());
            case MESSAGE -> printMessage(field.descriptor.getMessageType());
            // JsonPrinterTest fails when the API starts to use one of these types.
            case FLOAT, UINT32, UINT64, SINT32, SINT64, FIXED32, FIXED64, SFIXED32, SFIXED64, GROUP ->
                throw new IllegalArgumentException(field.descriptor + " has the unsupported type " + field.type);
        }
    }

    private void printDouble(double value) {
        if (Double.isFinite(value)) {
            out.add(Double.toString(value));
        } else {
            out.addQuoted(Double.toString(value));
        }
    }

    private void printString(int length) throws IOException {
        int from = offset + in.getTotalBytesRead();
        in.skipRawBytes(length);
        out.addEscaped(wireBytes, from, from + length);
    }

    private void printEnum(Field field, int number) {
        EnumValueDescriptor enumValue = field.descriptor.getEnumType().findValueByNumber(number);
        if (enumValue == null) {
            out.add(Integer.toString(number));
        } else {
            out.addQuoted(enumValue.getName());
        }
    }

    private void printMessage(Descriptor type) throws IOException {
        int outerLimit = in.pushLimit(in.readRawVarint32());
        switch (type.getFullName()) {
            case "google.protobuf.Timestamp" -> printTimestamp();
            case "google.protobuf.Duration" -> out.addQuoted(Durations.toString(Duration.parseFrom(in)));
            case "google.protobuf.FieldMask" -> out.addQuoted(FieldMaskUtil.toJsonString(FieldMask.parseFrom(in)));
            default -> printObject(type);
        }
        in.skipRawBytes(in.getBytesUntilLimit()); // unknown fields
        in.popLimit(outerLimit);
    }

    private void printTimestamp() throws IOException {
        readNextTag();
        out.addTime(readInteger(1), (int) readInteger(2));
    }

    private long readInteger(int fieldNumber) throws IOException {
        if (WireFormat.getTagFieldNumber(tag) != fieldNumber) {
            return 0;
        }
        long value = in.readInt64();
        readNextTag();
        return value;
    }
}
