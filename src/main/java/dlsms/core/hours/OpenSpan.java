package dlsms.core.hours;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An opening period on a local day.
 *
 * @param from minutes after midnight
 * @param until minutes after midnight; values above 1,440 are on the next day
 */
public record OpenSpan(int from, int until) {

    public static final OpenSpan WHOLE_DAY = new OpenSpan(0, ClockTime.MINUTES_PER_DAY);

    /** @throws IllegalArgumentException if the span is empty, begins on another day or lasts longer than a day */
    public OpenSpan {
        if (from < 0
                || from >= ClockTime.MINUTES_PER_DAY
                || until <= from
                || until > from + ClockTime.MINUTES_PER_DAY) {
            throw new IllegalArgumentException("no time of opening: minutes " + from + " to " + until);
        }
    }

    /**
     * Creates an opening period. If {@code closes} is not later than {@code opens}, the period ends on the next day.
     */
    public static OpenSpan of(int opens, int closes) {
        return new OpenSpan(opens, closes > opens ? closes : closes + ClockTime.MINUTES_PER_DAY);
    }

    /** Sorts opening times and removes duplicates. */
    public static List<OpenSpan> sorted(List<OpenSpan> spans) {
        return spans.size() < 2 // a fast path, because every reservation calls this
                ? spans
                : spans.stream()
                        .distinct()
                        .sorted(Comparator.comparing(OpenSpan::from).thenComparing(OpenSpan::until))
                        .toList();
    }

    /** Merges two lists of opening times into one sorted list without duplicates. */
    public static List<OpenSpan> merge(List<OpenSpan> first, List<OpenSpan> second) {
        return sorted(Stream.concat(first.stream(), second.stream()).toList());
    }

    /** Returns whether each of the inner periods lies within one of the outer ones. */
    public static boolean covers(List<OpenSpan> outer, List<OpenSpan> inner) {
        return inner.stream()
                .allMatch(span -> outer.stream().anyMatch(each -> each.from <= span.from && span.until <= each.until));
    }

    /** Returns a string such as "08:00-12:00, 14:00-18:00", which is empty for a closed day. */
    public static String format(List<OpenSpan> spans) {
        return spans.stream().map(OpenSpan::toString).collect(Collectors.joining(", "));
    }

    /** Returns the instant at which this period starts on the given day. */
    public Instant start(LocalDate day, ZoneOffsets zone) {
        return zone.toInstant(day.atStartOfDay().plusMinutes(from));
    }

    /** Returns the instant at which this period ends, if it starts on the given day. */
    public Instant end(LocalDate day, ZoneOffsets zone) {
        return zone.toInstant(day.atStartOfDay().plusMinutes(until));
    }

    /** Returns a string such as 08:00-22:00. */
    @Override
    public String toString() {
        return ClockTime.format(from) + "-" + ClockTime.format(until);
    }
}
