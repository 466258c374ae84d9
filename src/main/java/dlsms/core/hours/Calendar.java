package dlsms.core.hours;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The opening hours and local days of a place. Immutable. */
public final class Calendar {

    /** The calendar of a place without opening hours, which is always open. */
    public static final Calendar ALWAYS = new Calendar(ZoneOffsets.UTC, List.of());

    /** How many days ahead the next opening is searched for. */
    private static final int SEARCH_DAYS = 100;

    private static final long MINUTE_MILLIS = 60_000;

    private static final long DAY_SECONDS = 86_400;

    /** A calendar keeps at most 64 computed days, because people seldom reserve further ahead. */
    private static final int DAYS_KEPT = 64;

    private final ZoneOffsets zone;
    private final List<Hours> nearestFirst;

    // Threads need no lock for these, because a day is immutable and all threads compute the same one.
    private final Day[] kept = new Day[DAYS_KEPT];

    private record Span(Instant from, Instant until) {}

    /** A local day, numbered from 1970 on, with the opening times that begin on it, in order. */
    private record Day(long number, LocalDate date, Instant begin, Span[] spans) {}

    /** @param nearestFirst opening hours of the place itself, followed by those of the places around it */
    public Calendar(ZoneOffsets zone, List<Hours> nearestFirst) {
        this.zone = zone;
        this.nearestFirst =
                nearestFirst.stream().filter(hours -> !hours.isEmpty()).toList();
    }

    /** The time zone of the place. */
    public ZoneOffsets zone() {
        return zone;
    }

    /** Whether no opening hours are set. */
    public boolean isAlwaysOpen() {
        return nearestFirst.isEmpty();
    }

    /** The local day of a moment. */
    public LocalDate day(Instant moment) {
        return dayOf(moment).date();
    }

    /** The moment when a local day begins and the previous one ends. */
    public Instant begin(LocalDate day) {
        return numbered(day.toEpochDay()).begin();
    }

    /** The day to which visitors assign a moment: a night belongs to the day on which the place opened. */
    public LocalDate openingDay(Instant moment) {
        Day day = dayOf(moment);
        Day before = numbered(day.number() - 1);
        for (Span span : before.spans()) {
            if (span.until().isAfter(moment) && !isAlwaysOpen()) {
                return before.date();
            }
        }
        return day.date();
    }

    /**
     * Returns the first moment, from {@code moment} on, at which local clocks show a multiple of {@code minutes} after
     * midnight.
     */
    public Instant nextStep(Instant moment, int minutes) {
        long step = Duration.ofMinutes(minutes).toMillis();
        Instant next = moment;
        while (millisOfDay(next) % step != 0) { // clocks may be changed at any minute
            next = next.plusMillis(MINUTE_MILLIS - millisOfDay(next) % MINUTE_MILLIS)
                    .truncatedTo(ChronoUnit.MILLIS);
        }
        return next;
    }

    private long millisOfDay(Instant moment) {
        return Math.floorMod(zone.localSecond(moment), DAY_SECONDS) * 1_000 + moment.getNano() / 1_000_000;
    }

    /** The duration as local clocks show it. A day always has 24 hours, even if the clocks are changed. */
    public Duration onTheWall(Instant from, Instant until) {
        return Duration.between(zone.local(from), zone.local(until));
    }

    /** The special day, if the day is one. */
    public Optional<SpecialDay> special(LocalDate day) {
        return nearestFirst.stream()
                .flatMap(hours -> hours.special(day).stream())
                .findFirst();
    }

    /**
     * The opening times that begin on a day, in order. Special days have precedence over weekly hours, then the nearest
     * place counts.
     */
    public List<OpenSpan> open(LocalDate day) {
        return OpenSpan.inOrder(special(day)
                .map(SpecialDay::open)
                .or(() -> nearestFirst.stream()
                        .flatMap(hours -> hours.usually(day).stream())
                        .findFirst())
                .orElse(List.of(OpenSpan.WHOLE_DAY)));
    }

    /**
     * Returns until when the place stays open without a break; {@code moment} itself if it is closed then.
     *
     * @param enough the search ends here
     */
    public Instant openUntil(Instant moment, Instant enough) {
        if (isAlwaysOpen()) {
            return enough;
        }
        Instant until = moment;
        while (until.isBefore(enough)) {
            Day day = dayOf(until);
            Instant end = latestEnd(day, until, latestEnd(numbered(day.number() - 1), until, until));
            if (end.equals(until)) {
                return until;
            }
            until = end;
        }
        return enough;
    }

    /** The latest end of the day's opening times that have begun at the moment, but at least {@code known}. */
    private static Instant latestEnd(Day day, Instant moment, Instant known) {
        Instant end = known;
        for (Span span : day.spans()) {
            if (!span.from().isAfter(moment) && span.until().isAfter(end)) {
                end = span.until();
            }
        }
        return end;
    }

    /**
     * Returns the first moment from {@code start} on at which the place stays open for {@code length}. Empty if there
     * is none in the next months.
     */
    public Optional<Instant> openFor(Duration length, Instant start) {
        Optional<Instant> from = Optional.of(start);
        while (from.isPresent()
                && openUntil(from.get(), from.get().plus(length))
                        .isBefore(from.get().plus(length))) {
            from = nextOpening(from.get()).filter(next -> next.isBefore(start.plus(Duration.ofDays(SEARCH_DAYS))));
        }
        return from;
    }

    /** Returns when the place opens next after {@code moment}. Empty if it doesn't in the next months. */
    public Optional<Instant> nextOpening(Instant moment) {
        LocalDate day = day(moment);
        return isAlwaysOpen()
                ? Optional.empty()
                : Stream.iterate(day, next -> next.plusDays(1))
                        .limit(SEARCH_DAYS)
                        .flatMap(each -> Stream.of(numbered(each.toEpochDay()).spans()))
                        .map(Span::from)
                        .filter(from -> from.isAfter(moment))
                        .findFirst();
    }

    private Day dayOf(Instant moment) {
        return numbered(Math.floorDiv(zone.localSecond(moment), DAY_SECONDS));
    }

    private Day numbered(long number) {
        int place = Math.floorMod(number, DAYS_KEPT);
        Day day = kept[place];
        if (day == null || day.number() != number) {
            LocalDate date = LocalDate.ofEpochDay(number);
            day = new Day(number, date, zone.instant(date, 0), spansOf(date).toArray(Span[]::new));
            kept[place] = day;
        }
        return day;
    }

    private Stream<Span> spansOf(LocalDate day) {
        return open(day).stream()
                .map(span -> new Span(span.begin(day, zone), span.end(day, zone)))
                .filter(span -> span.from().isBefore(span.until()))
                .sorted((one, other) -> one.from().compareTo(other.from()));
    }

    /** Whether the place is open for the whole period. */
    public boolean isOpen(Instant from, Instant until) {
        return !openUntil(from, until).isBefore(until);
    }

    /** The local time of a moment, for display. */
    public LocalDateTime local(Instant moment) {
        return zone.local(moment);
    }
}
