package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.api.HttpBody;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class JsonPrinterTest {

    /** The printer of the released versions. */
    private static final JsonFormat.Printer REFERENCE = JsonFormat.printer()
            .preservingProtoFieldNames()
            .alwaysPrintFieldsWithNoPresence()
            .omittingInsignificantWhitespace();

    private static final UnknownFieldSet UNKNOWN = UnknownFieldSet.newBuilder()
            .addField(9_999, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
            .build();

    private final Random random = new Random(47);

    @Test
    void everyMessageOfTheApiIsPrintedExactlyAsByJsonFormat() throws Exception {
        var cache = new FieldCache();
        List<Descriptor> types = HttpBinding.all().stream()
                .flatMap(each ->
                        Stream.of(each.method().getInputType(), each.method().getOutputType()))
                .filter(type -> !type.equals(HttpBody.getDescriptor()))
                .distinct()
                .toList();
        assertThat(types).hasSizeGreaterThan(100);
        for (Descriptor type : types) {
            for (int percent = 0; percent <= 100; percent += 10) {
                Message message = filled(empty(type).newBuilderForType(), percent);
                var expected =
                        new String(REFERENCE.print(message).getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
                for (ResponseBody encoded : List.of(ResponseBody.of(message), cache.encode(message))) {
                    assertThat(encoded.plain().toString()).as(type.getName()).isEqualTo(expected);
                    try (var gzip = new GZIPInputStream(
                            new ByteArrayInputStream(encoded.gzip().getBytes()))) {
                        assertThat(gzip.readAllBytes())
                                .isEqualTo(encoded.plain().getBytes());
                    }
                }
            }
        }
    }

    private static Message empty(Descriptor type) throws ReflectiveOperationException {
        String name = type.getFile().getOptions().getJavaPackage() + "." + type.getName();
        return (Message) Class.forName(name).getMethod("getDefaultInstance").invoke(null);
    }

    /** @param percent the probability that a field is set */
    private Message filled(Message.Builder message, int percent) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (random.nextInt(100) >= percent) {
                continue;
            }
            if (!field.isRepeated()) {
                message.setField(field, value(message, field, percent));
                continue;
            }
            for (int left = 1 + random.nextInt(2); left > 0; left--) {
                message.addRepeatedField(field, value(message, field, percent));
            }
        }
        return (random.nextInt(10) == 0 ? message.setUnknownFields(UNKNOWN) : message).build();
    }

    private Object value(Message.Builder parent, FieldDescriptor field, int percent) {
        return switch (field.getJavaType()) {
            case INT -> oneOf(List.of(0, 7, Integer.MIN_VALUE, random.nextInt()));
            case LONG -> oneOf(List.of(0L, 7L, Long.MIN_VALUE, random.nextLong()));
            case FLOAT -> random.nextFloat();
            case DOUBLE -> oneOf(List.of(0.0, 12.5, 1e-9, Double.NaN, Double.NEGATIVE_INFINITY));
            case BOOLEAN -> random.nextBoolean();
            case STRING ->
                parent.getDescriptorForType().getOptions().getMapEntry() ? text() + random.nextInt() : text();
            case BYTE_STRING -> ByteString.copyFromUtf8(text());
            case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(random.nextInt(8));
            case MESSAGE -> message(parent, field, percent);
        };
    }

    private Message message(Message.Builder parent, FieldDescriptor field, int percent) {
        long seconds = random.nextLong(Timestamps.MIN_VALUE.getSeconds(), Timestamps.MAX_VALUE.getSeconds());
        return switch (field.getMessageType().getFullName()) {
            case "google.protobuf.Timestamp" ->
                Timestamp.newBuilder()
                        .setSeconds(oneOf(List.of(0L, seconds)))
                        .setNanos(random.nextInt(1_000) * oneOf(List.of(0, 1, 1_000, 1_000_000)))
                        .build();
            case "google.protobuf.Duration" -> Durations.fromMillis(random.nextInt());
            case "google.protobuf.FieldMask" ->
                FieldMask.newBuilder().addPaths("start_time").addPaths("name").build();
            default -> filled(parent.newBuilderForField(field), field.isMapField() ? 100 : percent - 5);
        };
    }

    private String text() {
        var text = new StringBuilder();
        for (int left = random.nextInt(8); left > 0; left--) {
            text.appendCodePoint(
                    oneOf(List.of(random.nextInt(256), random.nextInt(0x2020, 0x2030), random.nextInt(0x20000))));
        }
        return text.toString();
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
