package dlsms.core.model;

import dlsms.core.hours.LocalDays;
import dlsms.core.model.value.Figure;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;

/**
 * The period for which somebody got no seat, as the daily totals store it.
 *
 * @param key the key in {@link Figure#UNMET_REQUESTS}. Its last four digits are the length in minutes, and the others
 *     are the minutes from the start of the day to the start of the period
 */
public record UnmetRequest(LocalDate day, int key) {

    private static final int KEYS_PER_START = 10_000;

    /** Rounds the period down to whole minutes, but to no less than one. */
    public static UnmetRequest of(Slot period, LocalDays days) {
        Slot rounded = period.truncatedToMinutes();
        LocalDate day = days.day(period.start());
        int startMinute =
                (int) Duration.between(days.startOfDay(day), period.start()).toMinutes();
        return new UnmetRequest(
                day, startMinute * KEYS_PER_START + Math.clamp(rounded.length().toMinutes(), 1, KEYS_PER_START - 1));
    }

    public Slot period(LocalDays days) {
        Instant start = days.startOfDay(day).plus(Duration.ofMinutes(key / KEYS_PER_START));
        return new Slot(start, start.plus(Duration.ofMinutes(key % KEYS_PER_START)));
    }
}
