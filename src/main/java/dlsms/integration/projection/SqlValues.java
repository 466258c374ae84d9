package dlsms.integration.projection;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;

/** Converts values to a form that PostgreSQL accepts, so that record contents can never stall the projector. */
final class SqlValues {

    /** The earliest storable time. Client tools support only the years 1 to 9999; PostgreSQL also has limits. */
    private static final Instant INSTANT_MIN = Instant.parse("0001-01-01T00:00:00Z");

    private static final Instant INSTANT_MAX = Instant.parse("9999-12-31T23:59:59.999999Z");

    private static final char REPLACEMENT_CHARACTER = '\uFFFD';

    private SqlValues() {}

    /** Replaces NUL characters and unpaired surrogates, which PostgreSQL rejects, with U+FFFD. */
    static String sanitize(String text) {
        return text.codePoints().allMatch(SqlValues::isStorable)
                ? text
                : text.codePoints()
                        .map(codePoint -> isStorable(codePoint) ? codePoint : REPLACEMENT_CHARACTER)
                        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                        .toString();
    }

    private static boolean isStorable(int codePoint) {
        return codePoint != 0 && (codePoint < Character.MIN_SURROGATE || codePoint > Character.MAX_SURROGATE);
    }

    /** Clamps the moment to the years 1 to 9999 and truncates it to microseconds. */
    static Instant clamp(Instant moment) {
        Instant clamped =
                moment.isBefore(INSTANT_MIN) ? INSTANT_MIN : moment.isAfter(INSTANT_MAX) ? INSTANT_MAX : moment;
        return clamped.truncatedTo(ChronoUnit.MICROS);
    }

    /** Clamps the moment and converts it to the JDBC driver's type. */
    static OffsetDateTime toTimestamp(Instant moment) {
        return clamp(moment).atOffset(ZoneOffset.UTC);
    }
}
