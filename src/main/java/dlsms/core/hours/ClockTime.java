package dlsms.core.hours;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats times of day such as 8:00, 08:30 and 24:00. */
public final class ClockTime {

    static final int MINUTES_PER_HOUR = 60;
    static final int MINUTES_PER_DAY = 24 * MINUTES_PER_HOUR;

    private static final Pattern PATTERN = Pattern.compile("([0-9]{1,2}):([0-9]{2})");

    private ClockTime() {}

    /** Parses a time of day as minutes after midnight. Returns empty if the input is not a time. */
    public static OptionalInt parseMinutes(String text) {
        Matcher time = PATTERN.matcher(text.strip());
        if (!time.matches()) {
            return OptionalInt.empty();
        }
        int minutes = MINUTES_PER_HOUR * Integer.parseInt(time.group(1)) + Integer.parseInt(time.group(2));
        return Integer.parseInt(time.group(2)) < MINUTES_PER_HOUR && minutes <= MINUTES_PER_DAY
                ? OptionalInt.of(minutes)
                : OptionalInt.empty();
    }

    /** Formats minutes after midnight as a time such as 08:00. Values past 24:00 wrap around to the next day. */
    public static String format(int minutes) {
        int minuteOfDay = minutes > MINUTES_PER_DAY ? minutes - MINUTES_PER_DAY : minutes;
        return twoDigits(minuteOfDay / MINUTES_PER_HOUR) + ":" + twoDigits(minuteOfDay % MINUTES_PER_HOUR);
    }

    private static String twoDigits(int number) {
        return (number < 10 ? "0" : "") + number;
    }
}
