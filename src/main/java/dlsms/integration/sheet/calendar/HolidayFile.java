package dlsms.integration.sheet.calendar;

import biweekly.Biweekly;
import biweekly.ICalendar;
import biweekly.component.VEvent;
import biweekly.property.RawProperty;
import biweekly.property.ValuedProperty;
import dlsms.core.hours.ZoneOffsets;
import dlsms.integration.sheet.limits.FileLimit;
import dlsms.integration.sheet.limits.ReadBudget;
import dlsms.integration.sheet.text.TextFile;
import dlsms.integration.sheet.workbook.ZipParts;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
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

/**
 * Reads holidays, which are events that cover whole days, from calendar files (.ics).
 *
 * <p>A calendar is reduced before it is parsed, so that no time zone definition is expanded.
 */
public final class HolidayFile {

    private final List<VEvent> events;
    // The dates of each recurring event's overridden occurrences, by UID.
    private final Map<String, Set<LocalDate>> overriddenDatesByUid = new HashMap<>();
    private final HolidayGuess.CalendarKind calendarKind;
    private final boolean categoriesDiffer;
    private final Window window;
    private final ClosureTitles closureTitles;
    private final ReadBudget budget;

    private HolidayFile(List<Event> allEvents, String name, Window window, ReadBudget budget) {
        this.budget = budget;
        this.window = window;
        this.closureTitles = new ClosureTitles(window);
        this.events = removeObsoleteEvents(allEvents);
        Map<Boolean, List<EventTexts>> textsByIsTimed = events.stream()
                .collect(Collectors.partitioningBy(
                        event -> WholeDays.of(event, window.zone()).isEmpty(),
                        Collectors.mapping(EventTexts::of, Collectors.toList())));
        List<EventTexts> texts = textsByIsTimed.get(false);
        this.calendarKind = HolidayGuess.CalendarKind.of(EventTexts.truncate(name), texts, textsByIsTimed.get(true));
        this.categoriesDiffer =
                texts.stream().map(EventTexts::categories).distinct().count() > 1;
        allEvents.forEach(event -> valueOf(event.entry().getRecurrenceId())
                .ifPresent(date -> overriddenDatesByUid
                        .computeIfAbsent(event.id(), id -> new TreeSet<>())
                        .add(WholeDays.toDate(date, window.zone()))));
    }

    private record Event(VEvent entry, boolean isCalledOff) {

        /** Returns the event's UID, or an empty string if it has none. */
        String id() {
            return valueOf(entry.getUid()).orElse("");
        }

        boolean replaces(Event older) {
            return valueOf(entry.getRecurrenceId()).equals(valueOf(older.entry.getRecurrenceId()))
                    && valueOf(entry.getSequence()).orElse(0)
                            > valueOf(older.entry.getSequence()).orElse(0);
        }

        boolean cancels(Event other) {
            return isCalledOff
                    && valueOf(entry.getRecurrenceId()).equals(valueOf(other.entry.getRecurrenceId()))
                    && valueOf(entry.getDateStart()).equals(valueOf(other.entry.getDateStart()));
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

    /** The caller has to name another encoding, for the reason in {@code why}. */
    public record WrongEncoding(String why) implements Read {}

    /**
     * One day of an event.
     *
     * @param reason the event's title, which may be empty
     * @param category the calendar's own name for this sort of event, which may be empty
     */
    public record Day(LocalDate date, String reason, String category, HolidayGuess guess) {}

    /**
     * The range of days to read, and the branch that they apply to.
     *
     * @param zone the library's time zone
     * @param branchNames the names of the branch to be closed, or empty for the whole library
     * @param otherBranches the names of the other branches, whose events don't close this place
     */
    public record Window(
            LocalDate first, LocalDate last, ZoneOffsets zone, List<String> branchNames, List<String> otherBranches) {

        /** Creates a window for the whole library. */
        public Window(LocalDate first, LocalDate last, ZoneOffsets zone) {
            this(first, last, zone, List.of(), List.of());
        }
    }

    /**
     * Reads the holidays within a window, including recurring ones. A file that is malformed or exceeds a {@link
     * FileLimit} is unreadable.
     *
     * @throws java.util.concurrent.CancellationException if the thread is interrupted
     */
    public static Read read(byte[] file, Optional<Charset> encoding, Window window) {
        if (ZipParts.isArchive(file)) {
            return new Unreadable("this is an archive (.zip): unpack it, and take the calendar (.ics) in it");
        }
        try {
            FileLimit.CALENDAR_BYTES.check(file.length);
            return read(TextFile.of(CalendarPrefilter.joinSplitCharacters(file), encoding), window, new ReadBudget());
        } catch (FileLimit.Exceeded e) {
            return new Unreadable(e.getMessage());
        } catch (TextFile.UndecodableException e) {
            return e.needsEncoding() ? new WrongEncoding(e.getMessage()) : new Unreadable(e.getMessage());
        } catch (IOException e) {
            return new Unreadable("the calendar is damaged: save or download it once more");
        } catch (DateTimeException e) {
            return new Unreadable("the calendar has an invalid date: " + e.getMessage());
        }
    }

    private static Read read(TextFile file, Window window, ReadBudget budget) throws IOException {
        var prefilter = new CalendarPrefilter(file, budget);
        String text = prefilter.text();
        if (text.isEmpty()) {
            return new Unreadable("this is no calendar file (.ics)");
        }
        if (!prefilter.hasCalendarEnd()) {
            return new Unreadable("the calendar breaks off: save or download it once more");
        }
        List<ICalendar> calendars = parse(text);
        List<Event> events = calendars.stream()
                .flatMap(calendar ->
                        calendar.getEvents().stream().map(event -> new Event(event, isCancelled(calendar, event))))
                .toList();
        return new HolidayFile(
                        events, calendars.size() == 1 ? readCalendarName(calendars.getFirst()) : "", window, budget)
                .read();
    }

    private static String readCalendarName(ICalendar calendar) {
        return Optional.ofNullable(calendar.getExperimentalProperty("X-WR-CALNAME"))
                .map(RawProperty::getValue)
                .or(() -> calendar.getNames().stream().findFirst().flatMap(HolidayFile::valueOf))
                .orElse("");
    }

    private static List<ICalendar> parse(String text) throws IOException {
        var interruptibleReader = new StringReader(text) {
            @Override
            public int read() throws IOException {
                ReadBudget.throwIfInterrupted();
                return super.read();
            }
        };
        try {
            return Biweekly.parse(interruptibleReader).all();
        } catch (CancellationException e) {
            throw e;
        } catch (RuntimeException e) {
            // biweekly skips most malformed values, but throws various unchecked exceptions for the others.
            throw new IOException(e);
        }
    }

    private static boolean isCancelled(ICalendar calendar, VEvent event) {
        return event.getStatus() != null && event.getStatus().isCancelled()
                || calendar.getMethod() != null && calendar.getMethod().isCancel();
    }

    /** Removes events that were cancelled or replaced by a newer version. */
    private List<VEvent> removeObsoleteEvents(List<Event> allEvents) {
        Map<String, List<Event>> byId = allEvents.stream().collect(Collectors.groupingBy(Event::id));
        return allEvents.stream()
                .filter(event -> !event.isCalledOff())
                .filter(event -> event.id().isEmpty()
                        || byId.get(event.id()).stream().noneMatch(other -> supersedes(other, event)))
                .map(Event::entry)
                .toList();
    }

    private boolean supersedes(Event other, Event event) {
        budget.consume(FileLimit.CALENDAR_STEPS, 1);
        return other.replaces(event) || other.cancels(event);
    }

    private static <T> Optional<T> valueOf(ValuedProperty<T> property) {
        return Optional.ofNullable(ValuedProperty.getValue(property));
    }

    private Found read() {
        SortedMap<LocalDate, Candidate> days = new TreeMap<>();
        int leftOut = 0;
        for (VEvent event : events) {
            Optional<WholeDays> wholeDays = WholeDays.of(event, window.zone());
            leftOut += wholeDays.isEmpty() ? 1 : 0;
            wholeDays.ifPresent(each -> expandToDays(event, each)
                    .forEach(day -> days.merge(
                            day.date(),
                            new Candidate(day, day.guess().precedence(day.reason(), each.count())),
                            Candidate::higherPrecedence)));
        }
        return new Found(days.values().stream().map(Candidate::day).toList(), leftOut);
    }

    /** One of several events on the same day. */
    private record Candidate(Day day, int precedence) {

        Candidate higherPrecedence(Candidate other) {
            return other.precedence > precedence ? other : this;
        }
    }

    private Stream<Day> expandToDays(VEvent event, WholeDays wholeDays) {
        var texts = EventTexts.of(event);
        String category = texts.category(categoriesDiffer);
        HolidayGuess guess = HolidayGuess.of(texts, wholeDays.count(), calendarKind, closureTitles);
        return findStartDates(event, wholeDays.first()).stream().flatMap(startDate -> {
            LocalDate from = startDate.isBefore(window.first()) ? window.first() : startDate;
            LocalDate until = startDate.plusDays(wholeDays.count());
            LocalDate end = until.isAfter(window.last()) ? window.last().plusDays(1) : until;
            budget.consume(FileLimit.CALENDAR_STEPS, Math.max(0, end.toEpochDay() - from.toEpochDay()));
            Stream<LocalDate> dates = from.isBefore(end) ? from.datesUntil(end) : Stream.empty();
            return dates.map(date -> new Day(
                    date,
                    texts.title(),
                    category,
                    wholeDays.isPartial(ChronoUnit.DAYS.between(startDate, date)) ? HolidayGuess.PARTIAL : guess));
        });
    }

    /**
     * Returns the start date of each event occurrence, taking recurrence rules, extra dates and exceptions into
     * account.
     */
    private Set<LocalDate> findStartDates(VEvent event, LocalDate first) {
        var recurrences = new RecurringDays(window, budget);
        Set<LocalDate> startDates = new TreeSet<>(Set.of(first));
        if (event.getRecurrenceId() == null) {
            valueOf(event.getRecurrenceRule()).ifPresent(rule -> recurrences.expand(rule, first, startDates::add));
        }
        event.getRecurrenceDates()
                .forEach(extraDates -> Stream.concat(
                                extraDates.getDates().stream(),
                                extraDates.getPeriods().stream().map(period -> period.getStartDate()))
                        .forEach(date -> startDates.add(WholeDays.toDate(date, window.zone()))));
        event.getExceptionRules().forEach(rule -> recurrences.expand(rule.getValue(), first, startDates::remove));
        event.getExceptionDates().stream()
                .flatMap(dates -> dates.getValues().stream())
                .forEach(date -> startDates.remove(WholeDays.toDate(date, window.zone())));
        if (event.getRecurrenceId() == null) {
            startDates.removeAll(
                    overriddenDatesByUid.getOrDefault(valueOf(event.getUid()).orElse(""), Set.of()));
        }
        return startDates;
    }
}
