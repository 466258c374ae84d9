package dlsms.core.rules.context;

import dlsms.core.hours.Calendar;
import dlsms.core.model.value.Behaviour;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;

/**
 * The time that somebody has to answer an offer, an invitation or a request for approval. Its first hour doesn't run at
 * night. So ten minutes from 23:40 end at 08:10, while a day from 23:40 is still a day.
 *
 * @param earliestEnd the end by the clock
 * @param fairEnd the end that allows for the night
 */
public record AnswerTime(Instant earliestEnd, Instant fairEnd) {

    private static final int DAY_START_MINUTE = 8 * 60;
    private static final int DAY_END_MINUTE = 22 * 60;
    private static final Duration DAYTIME_NEEDED_MAX = Duration.ofHours(1);

    /**
     * @param calendar gives the time zone
     * @param from when the person is told
     */
    public static AnswerTime of(RuleContext context, Calendar calendar, Instant from, Duration length) {
        Instant end = from.plus(length);
        if (!context.has(Behaviour.FAIR_DEADLINES)) {
            return new AnswerTime(end, end);
        }
        Instant afterDaytime = addDaytime(calendar, from, Collections.min(List.of(length, DAYTIME_NEEDED_MAX)));
        return new AnswerTime(end, Collections.max(List.of(end, afterDaytime)));
    }

    private static Instant addDaytime(Calendar calendar, Instant from, Duration length) {
        LocalDate day = calendar.day(from);
        Instant morning = calendar.zone().toInstant(day, DAY_START_MINUTE);
        Instant evening = calendar.zone().toInstant(day, DAY_END_MINUTE);
        Instant start = from.isBefore(morning) ? morning : from;
        Duration leftToday = start.isBefore(evening) ? Duration.between(start, evening) : Duration.ZERO;
        return length.compareTo(leftToday) <= 0
                ? start.plus(length)
                : calendar.zone().toInstant(day.plusDays(1), DAY_START_MINUTE).plus(length.minus(leftToday));
    }

    /** Returns the end, which the night postpones no further than {@code latest}. */
    public Instant endBy(Instant latest) {
        return Collections.max(List.of(earliestEnd, Collections.min(List.of(fairEnd, latest))));
    }
}
