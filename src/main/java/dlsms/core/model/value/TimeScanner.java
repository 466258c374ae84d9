package dlsms.core.model.value;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Function;

/**
 * Parses one time stamp for {@link Times}. It avoids regular expressions, because matching a reservation's two times
 * would take longer than checking the booking rules.
 */
final class TimeScanner {

    private static final int FRACTION_DIGITS_MAX = 9;
    private static final int MICROS_DIGITS = 6;

    private final String text;
    private final Function<LocalDateTime, Instant> localToInstant;
    private boolean hasOffset;
    private int position;
    private boolean malformed;

    /** @param localToInstant converts a time that has no offset */
    TimeScanner(String text, Function<LocalDateTime, Instant> localToInstant) {
        this.text = text;
        this.localToInstant = localToInstant;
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
        if (malformed || position < text.length()) {
            return Optional.empty();
        }
        boolean endOfDay = hour == 24 && minute == 0 && second == 0 && micros == 0;
        LocalDateTime time = LocalDateTime.of(year, month, day, endOfDay ? 0 : hour, minute, second, micros * 1_000)
                .plusDays(endOfDay ? 1 : 0);
        return Optional.of(hasOffset ? time.toInstant(offset) : localToInstant.apply(time));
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
        hasOffset = position < text.length();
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
            number = malformed ? 0 : 10 * number + text.charAt(position) - '0';
            position += 1;
        }
        return number;
    }

    private void expect(char expected) {
        malformed |= !skip(expected);
    }

    private boolean skip(char expected) {
        boolean matches = position < text.length() && text.charAt(position) == expected;
        position += matches ? 1 : 0;
        return matches;
    }

    private boolean isDigit() {
        return position < text.length() && text.charAt(position) >= '0' && text.charAt(position) <= '9';
    }
}
