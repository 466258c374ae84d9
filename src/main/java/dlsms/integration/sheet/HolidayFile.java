package dlsms.integration.sheet;

import static java.util.regex.Pattern.CASE_INSENSITIVE;
import static java.util.regex.Pattern.MULTILINE;

import biweekly.Biweekly;
import biweekly.ICalendar;
import biweekly.component.VEvent;
import biweekly.property.ValuedProperty;
import biweekly.util.Frequency;
import biweekly.util.Recurrence;
import biweekly.util.com.google.ical.compat.javautil.DateIterator;
import dlsms.core.hours.ZoneOffsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads holidays, which are all-day events, from calendar files (.ics). */
public final class HolidayFile {

    private static final TimeZone UTC = TimeZone.getTimeZone("UTC");

    private static final Pattern BEGIN = Pattern.compile("^BEGIN:VCALENDAR", CASE_INSENSITIVE | MULTILINE);
    private static final Pattern END = Pattern.compile("^END:VCALENDAR", CASE_INSENSITIVE | MULTILINE);

    /** Matches trailing whitespace, except before a continuation line, where it is part of the text. */
    private static final Pattern TRAILING_BLANKS = Pattern.compile("[ \\t]+(?=\\r?\\n[^ \\t])");

    /** The supported recurrence frequencies. All other frequencies are sub-daily and can't apply to all-day events. */
    private static final Set<Frequency> FREQUENCIES =
            Set.of(Frequency.DAILY, Frequency.WEEKLY, Frequency.MONTHLY, Frequency.YEARLY);

    private final List<VEvent> events;
    // The dates of each recurring event's overridden occurrences, by UID.
    private final Map<String, Set<LocalDate>> exceptions = new HashMap<>();
    private final boolean marksHolidays;
    private final Window window;

    private HolidayFile(List<Event> all, Window window) {
        this.window = window;
        this.events = valid(all);
        this.marksHolidays =
                events.stream().anyMatch(event -> HolidayGuess.mark(event).isPresent());
        all.forEach(event -> value(event.entry().getRecurrenceId())
                .ifPresent(date -> exceptions
                        .computeIfAbsent(event.id(), id -> new TreeSet<>())
                        .add(WholeDays.day(date, window.zone()))));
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
     * @param leftOut the number of events skipped because they are not all-day events
     */
    public record Found(List<Day> days, int leftOut) implements Read {}

    /**
     * The file is not a usable calendar.
     *
     * @param why the error message for the user
     */
    public record Unreadable(String why) implements Read {}

    /**
     * One day of an all-day event.
     *
     * @param reason the event's title, which may be empty
     */
    public record Day(LocalDate date, String reason, HolidayGuess guess) {}

    /**
     * The range of days to read.
     *
     * @param zone the library's time zone
     */
    public record Window(LocalDate first, LocalDate last, ZoneOffsets zone) {}

    /** Reads the holidays within a window, including recurring ones. */
    public static Read read(byte[] file, Window window) {
        if (file.length > 1 && file[0] == 'P' && file[1] == 'K') {
            return new Unreadable("this is an archive (.zip): unpack it, and take the calendar (.ics) in it");
        }
        TextFile decoded = TextFile.of(file);
        String text = new String(file, decoded.start(), file.length - decoded.start(), decoded.charset());
        Matcher begin = BEGIN.matcher(text);
        if (!begin.find()) {
            return new Unreadable("this is no calendar file (.ics)");
        }
        if (!END.matcher(text).find()) {
            return new Unreadable("the calendar breaks off: save or download it once more");
        }
        String lines = TRAILING_BLANKS.matcher(text.substring(begin.start())).replaceAll("");
        List<ICalendar> calendars = Biweekly.parse(lines).all();
        List<Event> events = calendars.stream()
                .flatMap(calendar ->
                        calendar.getEvents().stream().map(event -> new Event(event, isCalledOff(calendar, event))))
                .toList();
        return new HolidayFile(events, window).read();
    }

    private static boolean isCalledOff(ICalendar calendar, VEvent event) {
        return event.getStatus() != null && event.getStatus().isCancelled()
                || calendar.getMethod() != null && calendar.getMethod().isCancel();
    }

    /** Removes events that were cancelled or replaced by a newer version. */
    private static List<VEvent> valid(List<Event> all) {
        Map<String, List<Event>> byId = all.stream().collect(Collectors.groupingBy(Event::id));
        return all.stream()
                .filter(event -> !event.isCalledOff())
                .filter(event -> event.id().isEmpty()
                        || byId.get(event.id()).stream()
                                .noneMatch(other -> other.replaces(event) || other.callsOff(event)))
                .map(Event::entry)
                .toList();
    }

    private static <T> Optional<T> value(ValuedProperty<T> property) {
        return Optional.ofNullable(ValuedProperty.getValue(property));
    }

    private Found read() {
        SortedMap<LocalDate, Day> days = new TreeMap<>();
        int leftOut = 0;
        for (VEvent event : events) {
            Optional<WholeDays> whole = WholeDays.of(event, window.zone());
            leftOut += whole.isEmpty() ? 1 : 0;
            whole.ifPresent(
                    each -> days(event, each).forEach(day -> days.merge(day.date(), day, HolidayFile::likelier)));
        }
        return new Found(List.copyOf(days.values()), leftOut);
    }

    /**
     * Chooses between two events on the same day. A working day takes precedence over a holiday, and a holiday over all
     * other kinds.
     */
    private static Day likelier(Day one, Day other) {
        return one.guess() == HolidayGuess.WORKDAY || one.guess().closes() && other.guess() != HolidayGuess.WORKDAY
                ? one
                : other.guess().closes() || other.guess() == HolidayGuess.WORKDAY ? other : one;
    }

    private Stream<Day> days(VEvent event, WholeDays whole) {
        String title = value(event.getSummary()).map(CellText::read).orElse("");
        HolidayGuess guess = HolidayGuess.of(event, title, whole.count(), marksHolidays);
        return begins(event, whole.first()).stream()
                .flatMap(begin -> {
                    LocalDate from = begin.isBefore(window.first()) ? window.first() : begin;
                    LocalDate until = begin.plusDays(whole.count());
                    LocalDate end = until.isAfter(window.last()) ? window.last().plusDays(1) : until;
                    return from.isBefore(end) ? from.datesUntil(end) : Stream.empty();
                })
                .map(date -> new Day(date, title, guess));
    }

    /**
     * Returns the start date of each event occurrence, taking recurrence rules, extra dates and exceptions into
     * account.
     */
    private Set<LocalDate> begins(VEvent event, LocalDate first) {
        Set<LocalDate> begins = new TreeSet<>(Set.of(first));
        value(event.getRecurrenceRule())
                .filter(rule -> event.getRecurrenceId() == null)
                .ifPresent(rule -> addAll(begins, rule, first));
        event.getRecurrenceDates()
                .forEach(added -> Stream.concat(
                                added.getDates().stream(),
                                added.getPeriods().stream().map(period -> period.getStartDate()))
                        .forEach(date -> begins.add(WholeDays.day(date, window.zone()))));
        Set<LocalDate> except = new TreeSet<>();
        event.getExceptionRules().forEach(rule -> addAll(except, rule.getValue(), first));
        event.getExceptionDates().stream()
                .flatMap(dates -> dates.getValues().stream())
                .forEach(date -> except.add(WholeDays.day(date, window.zone())));
        if (event.getRecurrenceId() == null) {
            except.addAll(exceptions.getOrDefault(value(event.getUid()).orElse(""), Set.of()));
        }
        begins.removeAll(except);
        return begins;
    }

    /** Adds the dates of a recurrence rule. Calculates in UTC, where every day has 24 hours. */
    private void addAll(Collection<LocalDate> begins, Recurrence typed, LocalDate first) {
        if (typed.getFrequency() == null || !FREQUENCIES.contains(typed.getFrequency())) {
            return;
        }
        var rule = new Recurrence.Builder(typed);
        if (typed.getUntil() != null) {
            rule.until(midnight(WholeDays.day(typed.getUntil(), window.zone())), true);
        }
        DateIterator dates = rule.build().getDateIterator(midnight(first), UTC);
        while (dates.hasNext()) {
            LocalDate date = LocalDate.ofInstant(dates.next().toInstant(), ZoneOffset.UTC);
            if (date.isAfter(window.last())) {
                break; // some events repeat forever
            }
            begins.add(date);
        }
    }

    private static Date midnight(LocalDate date) {
        return Date.from(date.atStartOfDay(ZoneOffset.UTC).toInstant());
    }
}
