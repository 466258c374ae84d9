package dlsms.core.hours;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The opening hours and the time zone of a place: the library, a branch or an area. Immutable. */
public final class Calendar {

    /** The calendar of a place without opening hours, which is always open. */
    public static final Calendar ALWAYS_OPEN = new Calendar(ZoneOffsets.UTC, List.of());

    /** The number of days to search for the next opening time. */
    private static final int SEARCH_DAYS_MAX = 100;

    private static final long MILLIS_PER_MINUTE = 60_000;

    private static final long SECONDS_PER_DAY = 86_400;

    private static final long MILLIS_PER_DAY = SECONDS_PER_DAY * 1_000;

    /** The day cache's size. It holds a series that lasts a year, whose quotas look at its dates again and again. */
    private static final int DAY_CACHE_SIZE = 512;

    private final ZoneOffsets zone;
    private final List<Hours> hoursNarrowestFirst;
    private final boolean specialDaysOverride;

    // The cache of computed days. It needs no lock, because entries are immutable and all threads compute equal values.
    private final Day[] cachedDays = new Day[DAY_CACHE_SIZE];

    private record Span(Instant from, Instant until) {}

    /** A local day, numbered by epoch day, with the opening periods that start on it, in order. */
    private record Day(long number, LocalDate date, Instant begin, Span[] spans) {}

    /** @param hoursNarrowestFirst the place's own opening hours, followed by those of the enclosing places */
    public Calendar(ZoneOffsets zone, List<Hours> hoursNarrowestFirst) {
        this(zone, hoursNarrowestFirst, false);
    }

    /** @param specialDaysOverride whether a special day replaces the weekly hours of a place within, as at level 6 */
    public Calendar(ZoneOffsets zone, List<Hours> hoursNarrowestFirst, boolean specialDaysOverride) {
        this.zone = zone;
        this.hoursNarrowestFirst =
                hoursNarrowestFirst.stream().filter(hours -> !hours.isEmpty()).toList();
        this.specialDaysOverride = specialDaysOverride;
    }

    public ZoneOffsets zone() {
        return zone;
    }

    /** Returns whether no opening hours are set. */
    public boolean isAlwaysOpen() {
        return hoursNarrowestFirst.isEmpty();
    }

    /** Returns the local date of {@code moment}. */
    public LocalDate day(Instant moment) {
        return dayOf(moment).date();
    }

    /** Returns the moment at which a local day begins. */
    public Instant startOfDay(LocalDate day) {
        return dayOfEpochDay(day.toEpochDay()).begin();
    }

    /**
     * Returns the opening day that contains the moment. Hours after midnight belong to the day on which the place
     * opened.
     */
    public LocalDate openingDay(Instant moment) {
        Day day = dayOf(moment);
        Day previousDay = dayOfEpochDay(day.number() - 1);
        for (Span span : previousDay.spans()) {
            if (span.until().isAfter(moment) && !isAlwaysOpen()) {
                return previousDay.date();
            }
        }
        return day.date();
    }

    /**
     * Returns when an opening day begins. This is midnight, unless the previous day's opening hours run past midnight,
     * in which case it is the end of those hours.
     */
    public Instant startOfOpeningDay(LocalDate day) {
        Instant begin = startOfDay(day);
        return isAlwaysOpen() ? begin : latestClosingTime(dayOfEpochDay(day.toEpochDay() - 1), begin, begin);
    }

    /**
     * Returns the first instant at or after {@code moment} whose local minute of the day is a multiple of {@code
     * minutes}.
     */
    public Instant nextStep(Instant moment, int minutes) {
        long step = Duration.ofMinutes(minutes).toMillis();
        long millisOfDay = millisOfDay(moment);
        if (millisOfDay % step == 0) {
            return moment;
        }
        long stepMillis = Math.min(Math.ceilDiv(millisOfDay, step) * step, MILLIS_PER_DAY);
        Instant direct = moment.plusMillis(stepMillis - millisOfDay).truncatedTo(ChronoUnit.MILLIS);
        if (millisOfDay(direct) == stepMillis % MILLIS_PER_DAY) { // the offset hasn't changed
            return direct;
        }
        Instant next = moment;
        while (millisOfDay(next) % step != 0) { // the offset may change at any minute
            next = next.plusMillis(MILLIS_PER_MINUTE - millisOfDay(next) % MILLIS_PER_MINUTE)
                    .truncatedTo(ChronoUnit.MILLIS);
        }
        return next;
    }

    private long millisOfDay(Instant moment) {
        return Math.floorMod(zone.localSecond(moment), SECONDS_PER_DAY) * 1_000 + moment.getNano() / 1_000_000;
    }

    /** Returns the wall-clock duration, in which a day has 24 hours even if daylight saving time begins or ends. */
    public Duration wallClockDuration(Instant from, Instant until) {
        return Duration.between(zone.toLocal(from), zone.toLocal(until));
    }

    /**
     * Returns the day's special opening hours, if it has any. They are those of the narrowest place that has some,
     * except that they can only shorten the weekly hours of a narrower place.
     */
    public Optional<SpecialDay> specialDay(LocalDate day) {
        Hours narrowerWeek = null;
        for (Hours hours : hoursNarrowestFirst) {
            Optional<SpecialDay> special = hours.specialDay(day);
            if (special.isPresent()) {
                return narrowerWeek == null || specialDaysOverride ? special : narrowerWeek.shortenedBy(hours, day);
            }
            if (narrowerWeek == null && !hours.week().isEmpty()) {
                narrowerWeek = hours;
            }
        }
        return Optional.empty();
    }

    /** Returns the opening periods that start on a day, in order: its special hours, or else the narrowest week's. */
    public List<OpenSpan> openSpans(LocalDate day) {
        return OpenSpan.sorted(specialDay(day)
                .map(SpecialDay::open)
                .or(() -> hoursNarrowestFirst.stream()
                        .flatMap(hours -> hours.regularSpans(day).stream())
                        .findFirst())
                .orElse(List.of(OpenSpan.WHOLE_DAY)));
    }

    /**
     * Returns when the place next closes, or {@code moment} itself if it is already closed.
     *
     * @param limit the time at which the search stops
     */
    public Instant openUntil(Instant moment, Instant limit) {
        if (isAlwaysOpen()) {
            return limit;
        }
        Instant until = moment;
        while (until.isBefore(limit)) {
            Day day = dayOf(until);
            Instant end =
                    latestClosingTime(day, until, latestClosingTime(dayOfEpochDay(day.number() - 1), until, until));
            if (end.equals(until)) {
                return until;
            }
            until = end;
        }
        return limit;
    }

    /**
     * Returns the latest closing time among the day's opening periods that have started by {@code moment}. The result
     * is never earlier than {@code minimumEnd}.
     */
    private static Instant latestClosingTime(Day day, Instant moment, Instant minimumEnd) {
        Instant end = minimumEnd;
        for (Span span : day.spans()) {
            if (!span.from().isAfter(moment) && span.until().isAfter(end)) {
                end = span.until();
            }
        }
        return end;
    }

    /**
     * Returns the first moment at or after {@code start} from which the place stays open for {@code length}, or empty
     * if there is no such moment in the next few months.
     */
    public Optional<Instant> findOpenPeriodStart(Duration length, Instant start) {
        Optional<Instant> from = Optional.of(start);
        while (from.isPresent()
                && openUntil(from.get(), from.get().plus(length))
                        .isBefore(from.get().plus(length))) {
            from = nextOpening(from.get()).filter(next -> next.isBefore(start.plus(Duration.ofDays(SEARCH_DAYS_MAX))));
        }
        return from;
    }

    /**
     * Returns the next opening time after {@code moment}, or empty if the place stays closed for the next few months.
     */
    public Optional<Instant> nextOpening(Instant moment) {
        LocalDate day = day(moment);
        return isAlwaysOpen()
                ? Optional.empty()
                : Stream.iterate(day, next -> next.plusDays(1))
                        .limit(SEARCH_DAYS_MAX)
                        .flatMap(each ->
                                Stream.of(dayOfEpochDay(each.toEpochDay()).spans()))
                        .map(Span::from)
                        .filter(from -> from.isAfter(moment))
                        .findFirst();
    }

    private Day dayOf(Instant moment) {
        return dayOfEpochDay(Math.floorDiv(zone.localSecond(moment), SECONDS_PER_DAY));
    }

    private Day dayOfEpochDay(long number) {
        int cacheIndex = Math.floorMod(number, DAY_CACHE_SIZE);
        Day day = cachedDays[cacheIndex];
        if (day == null || day.number() != number) {
            LocalDate date = LocalDate.ofEpochDay(number);
            day = new Day(number, date, zone.toInstant(date, 0), spansOf(date).toArray(Span[]::new));
            cachedDays[cacheIndex] = day;
        }
        return day;
    }

    private Stream<Span> spansOf(LocalDate day) {
        return openSpans(day).stream()
                .map(span -> new Span(span.start(day, zone), span.end(day, zone)))
                .filter(span -> span.from().isBefore(span.until()))
                .sorted((one, other) -> one.from().compareTo(other.from()));
    }

    /** Returns whether the place is open for the whole period. */
    public boolean isOpen(Instant from, Instant until) {
        return !openUntil(from, until).isBefore(until);
    }

    /** Converts a moment to local time, for display. */
    public LocalDateTime toLocal(Instant moment) {
        return zone.toLocal(moment);
    }
}
