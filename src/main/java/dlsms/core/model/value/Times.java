package dlsms.core.model.value;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Function;

/** Parses and formats the times in requests and responses. Times are in UTC, with microsecond precision. */
public final class Times {

    private static final int CHARS_MAX = 40;
    private static final Instant RANGE_START = Instant.parse("0001-01-01T00:00:00Z");
    private static final Instant RANGE_LAST = Instant.parse("9999-12-31T23:59:59.999999Z");

    private static final String FORMAT_TEMPLATE = "0000-00-00 00:00:00.000000";
    private static final int LENGTH_WITHOUT_FRACTION = 19;

    /** Interprets a time without an offset as UTC. */
    public static final Function<LocalDateTime, Instant> ASSUME_UTC = time -> time.toInstant(ZoneOffset.UTC);

    private Times() {}

    /**
     * Parses ISO 8601: a date, then {@code T} or a space and the time. The seconds, the fraction, the offset or the
     * whole time may be omitted. 24:00 is the end of the day. No offset means UTC. Digits beyond microseconds are
     * truncated. Years range from 1 to 9999.
     *
     * @return the time, or empty if the text is invalid
     */
    public static Optional<Instant> parse(String text) {
        return parse(text, ASSUME_UTC);
    }

    /**
     * Like {@link #parse(String)}, but with a custom interpretation of times that have no offset.
     *
     * @param localToInstant converts a time without an offset
     */
    public static Optional<Instant> parse(String text, Function<LocalDateTime, Instant> localToInstant) {
        if (text.length() > CHARS_MAX) {
            return Optional.empty();
        }
        try {
            return new TimeScanner(text, localToInstant).read().filter(Times::isInRange);
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Returns the error message for a field that {@link #parse} rejected. */
    public static String errorMessage(String field) {
        return field + " is not a time: ISO 8601 expected, such as 2025-10-11T14:00:00";
    }

    /**
     * Formats a time as {@code 2025-10-11 14:00:00}, plus {@code .123456} if it has a fraction. It is first
     * {@linkplain #clamp clamped}.
     */
    public static String format(Instant unclamped) {
        Instant moment = clamp(unclamped);
        LocalDateTime time = LocalDateTime.ofEpochSecond(moment.getEpochSecond(), moment.getNano(), ZoneOffset.UTC);
        int micros = time.getNano() / 1_000;
        byte[] buffer = FORMAT_TEMPLATE.getBytes(StandardCharsets.ISO_8859_1);
        putDigits(buffer, 4, time.getYear());
        putDigits(buffer, 7, time.getMonthValue());
        putDigits(buffer, 10, time.getDayOfMonth());
        putDigits(buffer, 13, time.getHour());
        putDigits(buffer, 16, time.getMinute());
        putDigits(buffer, 19, time.getSecond());
        putDigits(buffer, 26, micros);
        int length = micros == 0 ? LENGTH_WITHOUT_FRACTION : FORMAT_TEMPLATE.length();
        return new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
    }

    /** Returns whether the time is in the years 1 to 9999, which are all that the API can represent. */
    public static boolean isInRange(Instant moment) {
        return !moment.isBefore(RANGE_START) && !moment.isAfter(RANGE_LAST);
    }

    /** Returns the nearest time in range. One that is derived from input, such as its day's end, may lie outside. */
    public static Instant clamp(Instant moment) {
        if (isInRange(moment)) {
            return moment;
        }
        return moment.isBefore(RANGE_START) ? RANGE_START : RANGE_LAST;
    }

    /** Writes the number's digits right-aligned into the buffer, ending just before the index {@code end}. */
    private static void putDigits(byte[] buffer, int end, int number) {
        int index = end;
        for (int rest = number; rest > 0; rest /= 10) {
            index -= 1;
            buffer[index] = (byte) ('0' + rest % 10);
        }
    }
}
