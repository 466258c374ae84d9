package dlsms.http;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.FieldMaskUtil;
import dlsms.core.model.value.Times;
import java.math.BigDecimal;
import java.text.ParseException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses text from a path, a query or a JSON body into the value of a protobuf field. In JSON, strings and numbers are
 * interchangeable. A time may omit the seconds and the zone, and 24:00 means the end of the day.
 */
public final class FieldValues {

    /** Matches a time in which the plus sign of the UTC offset has become a space, as in {@code T10:00 01:00}. */
    private static final Pattern OFFSET_WITHOUT_PLUS =
            Pattern.compile("([T ]\\d\\d:?\\d\\d\\S*) (\\d\\d(?::?\\d\\d)?)$");

    /** Matches whitespace in Base64 text, because many encoders insert line breaks. */
    private static final Pattern WHITESPACE = Pattern.compile("\\s");

    private static final int NUMBER_CHARS_MAX = 40;

    private static final List<Descriptor> TEXT_TYPES =
            List.of(Timestamp.getDescriptor(), Duration.getDescriptor(), FieldMask.getDescriptor());

    private FieldValues() {}

    /**
     * Parses a single value of the field. A time without a zone is taken as UTC.
     *
     * @throws BadInputException if the text is not valid for the field
     */
    public static Object parse(FieldDescriptor field, String name, String text) {
        return parse(field, name, text, Times.ASSUME_UTC);
    }

    /**
     * Parses a single value of the field.
     *
     * @param name the field name to use in error messages
     * @param localTimeResolver converts a time that has no zone
     * @throws BadInputException if the text is not valid for the field
     */
    static Object parse(
            FieldDescriptor field, String name, String text, Function<LocalDateTime, Instant> localTimeResolver) {
        try {
            return switch (field.getJavaType()) {
                case INT -> isPlainInteger(text) ? Integer.parseInt(text) : new BigDecimal(text).intValueExact();
                case LONG -> isPlainInteger(text) ? Long.parseLong(text) : new BigDecimal(text).longValueExact();
                case FLOAT -> Float.parseFloat(text);
                case DOUBLE -> Double.parseDouble(text);
                case BOOLEAN -> parseBoolean(name, text);
                case STRING -> text;
                case ENUM -> parseEnum(field, name, text);
                case MESSAGE -> parseMessage(field, name, text, localTimeResolver);
                case BYTE_STRING -> parseBytes(name, text);
            };
        } catch (NumberFormatException e) {
            throw new BadInputException(name, name + " is not a number, or too large: " + abbreviate(text));
        } catch (ArithmeticException e) {
            throw new BadInputException(name, name + " is not a whole number, or too large: " + abbreviate(text));
        }
    }

    // Returns whether to parse the text as a plain integer. Other forms need BigDecimal, because 33, 33.0 and 3.3e1 are
    // the same number in JSON.
    private static boolean isPlainInteger(String text) {
        return text.length() > NUMBER_CHARS_MAX
                || (text.indexOf('.') < 0 && text.indexOf('e') < 0 && text.indexOf('E') < 0);
    }

    /**
     * Returns the value of a query parameter, restoring the plus sign in times. In a query, + means a space, so {@code
     * 10:00+01:00} arrives as {@code 10:00 01:00}.
     */
    public static String restorePlusSign(String name, String text) {
        return name.endsWith("_time") || name.endsWith("Time")
                ? OFFSET_WITHOUT_PLUS.matcher(text).replaceFirst("$1+$2")
                : text;
    }

    /** Returns whether the field's values are written as plain text rather than as JSON objects. */
    static boolean isText(FieldDescriptor field) {
        if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            return true;
        }
        return TEXT_TYPES.contains(field.getMessageType());
    }

    static ByteString parseBytes(String name, String text) {
        try {
            String standardBase64 =
                    WHITESPACE.matcher(text).replaceAll("").replace('-', '+').replace('_', '/');
            return ByteString.copyFrom(Base64.getDecoder().decode(standardBase64));
        } catch (IllegalArgumentException e) {
            throw new BadInputException(name, name + " is not in Base64: " + abbreviate(text));
        }
    }

    private static boolean parseBoolean(String name, String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new BadInputException(name, name + " is true or false, not " + abbreviate(text));
        };
    }

    private static EnumValueDescriptor parseEnum(FieldDescriptor field, String name, String text) {
        EnumValueDescriptor value = field.getEnumType().findValueByName(text);
        if (value != null && value.getNumber() != 0) {
            return value;
        }
        String allowedValues = field.getEnumType().getValues().stream()
                .filter(each -> each.getNumber() != 0)
                .map(EnumValueDescriptor::getName)
                .collect(Collectors.joining(", "));
        throw new BadInputException(name, name + " is one of " + allowedValues + ", not " + abbreviate(text));
    }

    private static Object parseMessage(
            FieldDescriptor field, String name, String text, Function<LocalDateTime, Instant> localTimeResolver) {
        return switch (field.getMessageType().getFullName()) {
            case "google.protobuf.Timestamp" -> parseTimestamp(name, text, localTimeResolver);
            case "google.protobuf.Duration" -> parseDuration(name, text);
            case "google.protobuf.FieldMask" -> FieldMaskUtil.fromJsonString(text);
            default -> throw new BadInputException(name, name + " is an object and can't be given here");
        };
    }

    private static Timestamp parseTimestamp(
            String name, String text, Function<LocalDateTime, Instant> localTimeResolver) {
        Instant moment = Times.parse(text, localTimeResolver)
                .orElseThrow(() ->
                        BadInputException.invalidTime(name, Times.errorMessage(name) + ", not " + abbreviate(text)));
        return Timestamp.newBuilder()
                .setSeconds(moment.getEpochSecond())
                .setNanos(moment.getNano())
                .build();
    }

    private static Duration parseDuration(String name, String text) {
        try {
            return Durations.parse(text);
        } catch (ParseException e) {
            throw new BadInputException(name, name + " is a number of seconds such as 1.5s, not " + abbreviate(text));
        }
    }

    private static String abbreviate(String text) {
        int charsMax = 40;
        return "'" + (text.length() > charsMax ? text.substring(0, charsMax) + "…" : text) + "'";
    }
}
