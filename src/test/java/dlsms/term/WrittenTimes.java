package dlsms.term;

import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads times from an English text.
 *
 * @param reference gives the reader's time zone, and the day of a time that has no date
 */
record WrittenTimes(String text, ZonedDateTime reference) {

    private static final String DAY = "\\p{L}+,? (?<day>\\d+) (?<month>\\p{L}+), ";
    private static final String TIME = "(?<time>\\d\\d:\\d\\d)";
    private static final Pattern MOMENT = Pattern.compile("(?:" + DAY + ")?" + TIME);
    private static final Pattern PERIOD = Pattern.compile(DAY + "(?:all day|" + TIME + " – )");

    /** Returns the first time that directly follows these words. */
    Optional<Instant> after(Pattern words) {
        return words.matcher(text)
                .results()
                .flatMap(found -> momentAt(found.end(), reference.toLocalDate()).stream())
                .findFirst()
                .map(ZonedDateTime::toInstant);
    }

    /** Returns the first period, such as "Monday 2 March, 22:00 – 02:00". */
    Optional<Slot> period() {
        Matcher found = PERIOD.matcher(text);
        if (!found.find()) {
            return Optional.empty();
        }
        LocalDate day = dayOf(found);
        if (found.group("time") == null) {
            ZonedDateTime midnight = day.atStartOfDay(reference.getZone());
            return Optional.of(
                    new Slot(midnight.toInstant(), midnight.plusDays(1).toInstant()));
        }
        ZonedDateTime start = timeOf(found, day);
        ZonedDateTime end = momentAt(found.end(), day).orElseThrow();
        return Optional.of(new Slot(start.toInstant(), (end.isBefore(start) ? end.plusDays(1) : end).toInstant()));
    }

    private Optional<ZonedDateTime> momentAt(int position, LocalDate defaultDay) {
        Matcher found = MOMENT.matcher(text).region(position, text.length());
        return found.lookingAt()
                ? Optional.of(timeOf(found, found.group("day") == null ? defaultDay : dayOf(found)))
                : Optional.empty();
    }

    private LocalDate dayOf(Matcher found) {
        return LocalDate.of(
                reference.getYear(),
                Month.valueOf(found.group("month").toUpperCase(Locale.ROOT)),
                Integer.parseInt(found.group("day")));
    }

    private ZonedDateTime timeOf(Matcher found, LocalDate day) {
        return day.atTime(LocalTime.parse(found.group("time"))).atZone(reference.getZone());
    }
}
