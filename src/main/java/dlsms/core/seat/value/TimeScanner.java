package dlsms.core.seat.value;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Function;

/**
 * Parses one time stamp for {@link Times}. It is hand-written because each reservation has two times, and a regular
 * expression would take longer than the rules themselves.
 */
final class TimeScanner {

    private static final int FRACTION_DIGITS_MAX = 9;
    private static final int MICROS_DIGITS = 6;

    private final String text;
    private final Function<LocalDateTime, Instant> local;
    private boolean hasOffset;
    private int at;
    private boolean malformed;

    /** @param local converts a time that has no offset */
    TimeScanner(String text, Function<LocalDateTime, Instant> local) {
        this.text = text;
        this.local = local;
    }

    /**
     * Returns the parsed time, or empty if the text is malformed.
     *
     * @throws DateTimeException if the text is well-formed but a field is out of range
     */
    Optional<Instant> read() {
        int year = number(4);
        expect('-');
        int month = number(2);
        expect('-');
        int day = number(2);
        int hour = 0;
        int minute = 0;
        int second = 0;
        int micros = 0;
        ZoneOffset offset = ZoneOffset.UTC;
        if (skip('T') || skip('t') || skip(' ')) {
            hour = number(2);
            expect(':');
            minute = number(2);
            if (skip(':')) {
                second = number(2);
                micros = skip('.') || skip(',') ? fraction() : 0;
            }
            offset = offset();
        }
        if (malformed || at < text.length()) {
            return Optional.empty();
        }
        boolean endOfDay = hour == 24 && minute == 0 && second == 0 && micros == 0;
        LocalDateTime time = LocalDateTime.of(year, month, day, endOfDay ? 0 : hour, minute, second, micros * 1_000)
                .plusDays(endOfDay ? 1 : 0);
        return Optional.of(hasOffset ? time.toInstant(offset) : local.apply(time));
    }

    /** Reads the fraction of a second as microseconds. Further digits are truncated. */
    private int fraction() {
        int micros = 0;
        int digits = 0;
        while (digits < FRACTION_DIGITS_MAX && isDigit()) {
            int digit = number(1);
            micros = digits < MICROS_DIGITS ? 10 * micros + digit : micros;
            digits += 1;
        }
        malformed |= digits == 0;
        for (int missing = digits; missing < MICROS_DIGITS; missing++) {
            micros *= 10;
        }
        return micros;
    }

    private ZoneOffset offset() {
        hasOffset = at < text.length();
        if (!hasOffset || skip('Z') || skip('z')) {
            return ZoneOffset.UTC;
        }
        int sign = skip('-') ? -1 : 1;
        if (sign > 0) {
            expect('+');
        }
        int hours = number(2);
        int minutes = skip(':') || isDigit() ? number(2) : 0;
        return malformed ? ZoneOffset.UTC : ZoneOffset.ofHoursMinutes(sign * hours, sign * minutes);
    }

    /** Reads a number with exactly this many digits. */
    private int number(int digits) {
        int number = 0;
        for (int digit = 0; digit < digits; digit++) {
            malformed |= !isDigit();
            number = malformed ? 0 : 10 * number + text.charAt(at) - '0';
            at += 1;
        }
        return number;
    }

    private void expect(char wanted) {
        malformed |= !skip(wanted);
    }

    private boolean skip(char wanted) {
        boolean there = at < text.length() && text.charAt(at) == wanted;
        at += there ? 1 : 0;
        return there;
    }

    private boolean isDigit() {
        return at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9';
    }
}
