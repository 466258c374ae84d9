package dlsms.integration.projection;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Converts values to a form that PostgreSQL accepts, so that record contents can never stall the projector. */
final class Cells {

    /** The earliest storable time. Client tools support only the years 1 to 9999; PostgreSQL also has limits. */
    private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");

    private static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999999Z");

    private static final char REPLACEMENT = '\uFFFD';

    private Cells() {}

    /** Replaces NUL characters and unpaired surrogates, which PostgreSQL rejects, with U+FFFD. */
    static String text(String text) {
        return text.codePoints().allMatch(Cells::isStorable)
                ? text
                : text.codePoints()
                        .map(point -> isStorable(point) ? point : REPLACEMENT)
                        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                        .toString();
    }

    private static boolean isStorable(int point) {
        return point != 0 && (point < Character.MIN_SURROGATE || point > Character.MAX_SURROGATE);
    }

    /** Clamps the moment to the years 1 to 9999 and truncates it to microseconds. */
    static Instant moment(Instant moment) {
        Instant within = moment.isBefore(FIRST) ? FIRST : moment.isAfter(LAST) ? LAST : moment;
        return within.truncatedTo(ChronoUnit.MICROS);
    }

    /** Clamps the moment and converts it to the JDBC driver's type. */
    static OffsetDateTime time(Instant moment) {
        return moment(moment).atOffset(ZoneOffset.UTC);
    }

    static Optional<OffsetDateTime> time(Optional<Instant> moment) {
        return moment.map(Cells::time);
    }
}
