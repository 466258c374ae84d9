package dlsms.integration.sheet;

import biweekly.Biweekly;
import biweekly.ICalendar;
import biweekly.component.VEvent;
import biweekly.property.RawProperty;
import biweekly.property.ValuedProperty;
import dlsms.core.hours.ZoneOffsets;
import java.io.IOException;
import java.io.StringReader;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads holidays, which are events that cover whole days, from calendar files (.ics). */
public final class HolidayFile {

    /** A longer title is cut off, because each day of the event repeats it. */
    private static final int TITLE_CHARS_MAX = 1_000;

    private final List<VEvent> events;
    // The dates of each recurring event's overridden occurrences, by UID.
    private final Map<String, Set<LocalDate>> exceptions = new HashMap<>();
    private final HolidayGuess.Source source;
    private final Window window;
    private final ClosureTitles place;
    private final ReadBudget budget;

    private HolidayFile(List<Event> all, String name, Window window, ReadBudget budget) {
        this.budget = budget;
        this.window = window;
        this.place = new ClosureTitles(window.branch());
        this.events = valid(all);
        this.source = HolidayGuess.Source.of(name, events);
        all.forEach(event -> value(event.entry().getRecurrenceId())
                .ifPresent(date -> exceptions
                        .computeIfAbsent(event.id(), id -> new TreeSet<>())
                        .add(WholeDays.toDate(date, window.zone()))));
    }

    private record Event(VEvent entry, boolean isCalledOff) {

        /** Returns the event's UID, or an empty string if it has none. */
        String id() {
            return value(entry.getUid()).orElse("");
        }

        boolean replaces(Event older) {
            return value(entry.getRecurrenceId()).equals(value(older.entry.getRecurrenceId()))
                    && value(entry.getSequence()).orElse(0)
                            > value(older.entry.getSequence()).orElse(0);
        }

        boolean callsOff(Event other) {
            return isCalledOff
                    && value(entry.getRecurrenceId()).equals(value(other.entry.getRecurrenceId()))
                    && value(entry.getDateStart()).equals(value(other.entry.getDateStart()));
        }
    }

    /** The result of reading a file. */
    public sealed interface Read {}

    /**
     * The holidays found in a file.
     *
     * @param days the days in order, without duplicates
     * @param leftOut the number of events skipped because they cover no whole day
     */
    public record Found(List<Day> days, int leftOut) implements Read {}

    /**
     * The file is not a usable calendar.
     *
     * @param why the error message for the user
     */
    public record Unreadable(String why) implements Read {}

    /**
     * One day of an event.
     *
     * @param reason the event's title, which may be empty
     */
    public record Day(LocalDate date, String reason, HolidayGuess guess) {}

    /**
     * The range of days to read, and the branch that they apply to.
     *
     * @param zone the library's time zone
     * @param branch the name of the branch to be closed, or empty for the whole library
     */
    public record Window(LocalDate first, LocalDate last, ZoneOffsets zone, String branch) {

        /** Creates a window for the whole library. */
        public Window(LocalDate first, LocalDate last, ZoneOffsets zone) {
            this(first, last, zone, "");
        }
    }

    /**
     * Reads the holidays within a window, including recurring ones. A file that is malformed or exceeds a {@link
     * FileLimit} is unreadable.
     *
     * @throws java.util.concurrent.CancellationException if the thread is interrupted
     */
    public static Read read(byte[] file, Window window) {
        if (ZipParts.isArchive(file)) {
            return new Unreadable("this is an archive (.zip): unpack it, and take the calendar (.ics) in it");
        }
        try {
            FileLimit.CALENDAR_BYTES.check(file.length);
            return read(TextFile.detect(file), window, new ReadBudget());
        } catch (FileLimit.Exceeded e) {
            return new Unreadable(e.getMessage());
        } catch (TextFile.UnknownEncodingException e) {
            return new Unreadable(e.getMessage() + ": save the calendar in UTF-8");
        } catch (IOException e) {
            return new Unreadable("the calendar is damaged: save or download it once more");
        } catch (DateTimeException e) {
            return new Unreadable("the calendar has an invalid date: " + e.getMessage());
        }
    }

    private static Read read(TextFile file, Window window, ReadBudget budget) throws IOException {
        var lines = new CalendarPrefilter(file, budget);
        String text = lines.text();
        if (text.isEmpty()) {
            return new Unreadable("this is no calendar file (.ics)");
        }
        if (!lines.hasEnd()) {
            return new Unreadable("the calendar breaks off: save or download it once more");
        }
        List<ICalendar> calendars = parse(text);
        List<Event> events = calendars.stream()
                .flatMap(calendar ->
                        calendar.getEvents().stream().map(event -> new Event(event, isCalledOff(calendar, event))))
                .toList();
        return new HolidayFile(events, calendars.size() == 1 ? name(calendars.getFirst()) : "", window, budget).read();
    }

    private static String name(ICalendar calendar) {
        return Optional.ofNullable(calendar.getExperimentalProperty("X-WR-CALNAME"))
                .map(RawProperty::getValue)
                .or(() -> calendar.getNames().stream().findFirst().flatMap(HolidayFile::value))
                .orElse("");
    }

    private static List<ICalendar> parse(String text) throws IOException {
        var interruptible = new StringReader(text) {
            @Override
            public int read() throws IOException {
                ReadBudget.throwIfInterrupted();
                return super.read();
            }
        };
        try {
            return Biweekly.parse(interruptible).all();
        } catch (CancellationException e) {
            throw e;
        } catch (RuntimeException e) {
            // biweekly skips most malformed values, but throws various unchecked exceptions for the others.
            throw new IOException(e);
        }
    }

    private static boolean isCalledOff(ICalendar calendar, VEvent event) {
        return event.getStatus() != null && event.getStatus().isCancelled()
                || calendar.getMethod() != null && calendar.getMethod().isCancel();
    }

    /** Removes events that were cancelled or replaced by a newer version. */
    private List<VEvent> valid(List<Event> all) {
        Map<String, List<Event>> byId = all.stream().collect(Collectors.groupingBy(Event::id));
        return all.stream()
                .filter(event -> !event.isCalledOff())
                .filter(event -> event.id().isEmpty()
                        || byId.get(event.id()).stream().noneMatch(other -> supersedes(other, event)))
                .map(Event::entry)
                .toList();
    }

    private boolean supersedes(Event other, Event event) {
        budget.consume(FileLimit.CALENDAR_STEPS, 1);
        return other.replaces(event) || other.callsOff(event);
    }

    private static <T> Optional<T> value(ValuedProperty<T> property) {
        return Optional.ofNullable(ValuedProperty.getValue(property));
    }

    private Found read() {
        SortedMap<LocalDate, Candidate> days = new TreeMap<>();
        int leftOut = 0;
        for (VEvent event : events) {
            Optional<WholeDays> whole = WholeDays.of(event, window.zone());
            leftOut += whole.isEmpty() ? 1 : 0;
            whole.ifPresent(each -> days(event, each)
                    .forEach(day -> days.merge(
                            day.date(),
                            new Candidate(day, day.guess().precedence(day.reason(), each.count())),
                            Candidate::likelier)));
        }
        return new Found(days.values().stream().map(Candidate::day).toList(), leftOut);
    }

    /** One of several events on the same day. */
    private record Candidate(Day day, int precedence) {

        Candidate likelier(Candidate other) {
            return other.precedence > precedence ? other : this;
        }
    }

    private Stream<Day> days(VEvent event, WholeDays whole) {
        String title = value(event.getSummary())
                .map(text -> CellText.clean(text.substring(0, Math.min(text.length(), TITLE_CHARS_MAX))))
                .orElse("");
        HolidayGuess guess = HolidayGuess.of(event, title, whole.count(), source, place);
        return begins(event, whole.first()).stream().flatMap(begin -> {
            LocalDate from = begin.isBefore(window.first()) ? window.first() : begin;
            LocalDate until = begin.plusDays(whole.count());
            LocalDate end = until.isAfter(window.last()) ? window.last().plusDays(1) : until;
            budget.consume(FileLimit.CALENDAR_STEPS, Math.max(0, end.toEpochDay() - from.toEpochDay()));
            Stream<LocalDate> dates = from.isBefore(end) ? from.datesUntil(end) : Stream.empty();
            return dates.map(date -> new Day(
                    date, title, whole.isPartial(ChronoUnit.DAYS.between(begin, date)) ? HolidayGuess.PARTIAL : guess));
        });
    }

    /**
     * Returns the start date of each event occurrence, taking recurrence rules, extra dates and exceptions into
     * account.
     */
    private Set<LocalDate> begins(VEvent event, LocalDate first) {
        var recurring = new RecurringDays(window, budget);
        Set<LocalDate> begins = new TreeSet<>(Set.of(first));
        if (event.getRecurrenceId() == null) {
            value(event.getRecurrenceRule()).ifPresent(rule -> recurring.expand(rule, first, begins::add));
        }
        event.getRecurrenceDates()
                .forEach(added -> Stream.concat(
                                added.getDates().stream(),
                                added.getPeriods().stream().map(period -> period.getStartDate()))
                        .forEach(date -> begins.add(WholeDays.toDate(date, window.zone()))));
        event.getExceptionRules().forEach(rule -> recurring.expand(rule.getValue(), first, begins::remove));
        event.getExceptionDates().stream()
                .flatMap(dates -> dates.getValues().stream())
                .forEach(date -> begins.remove(WholeDays.toDate(date, window.zone())));
        if (event.getRecurrenceId() == null) {
            begins.removeAll(exceptions.getOrDefault(value(event.getUid()).orElse(""), Set.of()));
        }
        return begins;
    }
}
