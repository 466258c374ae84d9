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
    private boolean isMalformed;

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
        if (tryConsume('T') || tryConsume('t') || tryConsume(' ')) {
            hour = number(2);
            expect(':');
            minute = number(2);
            if (tryConsume(':')) {
                second = number(2);
                micros = tryConsume('.') || tryConsume(',') ? readFractionMicros() : 0;
            }
            offset = readOffset();
        }
        if (isMalformed || position < text.length()) {
            return Optional.empty();
        }
        boolean isEndOfDay = hour == 24 && minute == 0 && second == 0 && micros == 0;
        LocalDateTime time = LocalDateTime.of(year, month, day, isEndOfDay ? 0 : hour, minute, second, micros * 1_000)
                .plusDays(isEndOfDay ? 1 : 0);
        return Optional.of(hasOffset ? time.toInstant(offset) : localToInstant.apply(time));
    }

    /** Reads the fraction of a second as microseconds. Further digits are truncated. */
    private int readFractionMicros() {
        int micros = 0;
        int digitCount = 0;
        while (digitCount < FRACTION_DIGITS_MAX && isAtDigit()) {
            int digit = number(1);
            micros = digitCount < MICROS_DIGITS ? 10 * micros + digit : micros;
            digitCount += 1;
        }
        isMalformed |= digitCount == 0;
        for (int i = digitCount; i < MICROS_DIGITS; i++) {
            micros *= 10;
        }
        return micros;
    }

    private ZoneOffset readOffset() {
        hasOffset = position < text.length();
        if (!hasOffset || tryConsume('Z') || tryConsume('z')) {
            return ZoneOffset.UTC;
        }
        int sign = tryConsume('-') ? -1 : 1;
        if (sign > 0) {
            expect('+');
        }
        int hours = number(2);
        int minutes = tryConsume(':') || isAtDigit() ? number(2) : 0;
        return isMalformed ? ZoneOffset.UTC : ZoneOffset.ofHoursMinutes(sign * hours, sign * minutes);
    }

    /** Reads a number with exactly this many digits. */
    private int number(int digitCount) {
        int number = 0;
        for (int digit = 0; digit < digitCount; digit++) {
            isMalformed |= !isAtDigit();
            number = isMalformed ? 0 : 10 * number + text.charAt(position) - '0';
            position += 1;
        }
        return number;
    }

    private void expect(char expected) {
        isMalformed |= !tryConsume(expected);
    }

    private boolean tryConsume(char expected) {
        boolean matches = position < text.length() && text.charAt(position) == expected;
        position += matches ? 1 : 0;
        return matches;
    }

    private boolean isAtDigit() {
        return position < text.length() && text.charAt(position) >= '0' && text.charAt(position) <= '9';
    }
}
