package dlsms.feature.settings;

import static java.util.function.Predicate.not;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.command.SpecialDays;
import dlsms.core.model.state.LibraryState;
import dlsms.integration.sheet.calendar.HolidayFile;
import dlsms.integration.sheet.text.TextFile;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.nio.charset.Charset;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Closes places on the holidays listed in a calendar file. Thread-safe. */
public final class Holidays {

    /** How many days ahead a calendar file is read. Users reserve a year ahead, and calendars cover a year or two. */
    private static final int LOOKAHEAD_DAYS = 800;

    private final Gateway gateway;
    private final OpeningSettings settings;

    Holidays(Gateway gateway, OpeningSettings settings) {
        this.gateway = gateway;
        this.settings = settings;
    }

    /** @param encoding the file's encoding, unless it has a byte order mark; empty for UTF-8 */
    public record CalendarUpload(byte[] file, String encoding) {}

    /**
     * The days that the events of a calendar cover, from today on.
     *
     * @param leftOut the number of events skipped because they do not cover whole days
     */
    public record HolidayList(List<Day> days, int leftOut) {}

    /**
     * A day with an event in a calendar.
     *
     * @param category the calendar's own name for this sort of day, which may be empty
     * @param kind the guessed kind of event, as named in the API
     * @param isLikelyHoliday whether libraries are usually closed on such a day
     * @param isClosedByDefault whether an import that lists no dates closes this day. True for a likely holiday, unless
     *     staff have set opening hours for that date
     */
    public record Day(
            LocalDate date,
            String reason,
            String category,
            String kind,
            boolean isLikelyHoliday,
            boolean isClosedByDefault) {

        private static final String KIND_EXPLICITLY_OPEN = "OPENED";

        private static Day of(HolidayFile.Day day, Set<LocalDate> opened) {
            boolean isOpened = opened.contains(day.date());
            boolean looksClosed = day.guess().closes();
            String kind = isOpened ? KIND_EXPLICITLY_OPEN : day.guess().name();
            return new Day(day.date(), day.reason(), day.category(), kind, looksClosed, looksClosed && !isOpened);
        }
    }

    /** Returns the possible holidays in a calendar file, without changing anything. */
    public HolidayList find(Call call, Scope scope, CalendarUpload calendar) {
        Inputs.check(Inputs.place(scope));
        PlaceCalendar place = gateway.read(call, state -> placeCalendar(state, scope))
                .orElseThrow(() -> new FailureException(Refusal.BRANCH_UNKNOWN));
        return readSerially(call, place, calendar);
    }

    /** @param explicitlyOpenDays the special days for which staff have set opening hours */
    private record PlaceCalendar(
            List<String> branchNames, List<String> otherNames, Calendar calendar, Set<LocalDate> explicitlyOpenDays) {}

    private static Optional<PlaceCalendar> placeCalendar(LibraryState state, Scope input) {
        List<String> branches =
                state.seats().stream().map(Seat::branch).distinct().toList();
        return state.places()
                .find(input)
                .map(scope -> new PlaceCalendar(
                        namesOf(state, branches.stream().filter(branchOf(branches, scope)::equals)),
                        namesOf(state, branches.stream().filter(not(branchOf(branches, scope)::equals))),
                        state.calendars().at(scope),
                        state.calendars().get(scope).stream()
                                .flatMap(set -> set.hours().special().entrySet().stream())
                                .filter(day -> !day.getValue().isClosed())
                                .map(day -> day.getKey())
                                .collect(Collectors.toSet())));
    }

    /** Returns all that a calendar may call the branches: their names, the translations, and their ids. */
    private static List<String> namesOf(LibraryState state, Stream<String> branches) {
        return branches.filter(id -> !id.isEmpty())
                .flatMap(id -> Stream.concat(
                        state.places().detailsOf(new Scope(id, "")).allNames(),
                        Stream.of(id).filter(name -> !state.places().directory().isNameTaken(new Scope(id, ""), name))))
                .distinct()
                .toList();
    }

    /**
     * Returns the place's branch. If the place is the whole library and there is only one branch, returns that branch.
     */
    private static String branchOf(List<String> branches, Scope scope) {
        return scope.branch().isEmpty() && branches.size() == 1 ? branches.getFirst() : scope.branch();
    }

    /** Parses a calendar file, unless the call was cancelled while waiting. Synchronized to limit memory use. */
    private synchronized HolidayList readSerially(Call call, PlaceCalendar place, CalendarUpload calendar) {
        if (call.isCancelled().getAsBoolean()) {
            throw new FailureException(new Failure.Busy("importsMax"));
        }
        return Blocking.compute(() -> read(place, calendar));
    }

    private HolidayList read(PlaceCalendar place, CalendarUpload calendar) {
        Optional<Charset> encoding;
        try {
            encoding = TextFile.charsetNamed(calendar.encoding());
        } catch (IllegalArgumentException _) {
            throw Inputs.badValue("encoding", "nobody knows the encoding " + calendar.encoding());
        }
        LocalDate today = place.calendar().day(gateway.now());
        var window = new HolidayFile.Window(
                today,
                today.plusDays(LOOKAHEAD_DAYS),
                place.calendar().zone(),
                place.branchNames(),
                place.otherNames());
        return switch (HolidayFile.read(calendar.file(), encoding, window)) {
            case HolidayFile.WrongEncoding(String problem) -> throw Inputs.badValue("encoding", problem);
            case HolidayFile.Unreadable(String problem) -> throw Inputs.badValue("file", problem);
            case HolidayFile.Found(List<HolidayFile.Day> days, int leftOut) -> {
                if (days.isEmpty()) {
                    throw Inputs.badValue("file", "the calendar has no event that lasts whole days from today on");
                }
                yield new HolidayList(
                        days.stream()
                                .map(day -> Day.of(day, place.explicitlyOpenDays()))
                                .toList(),
                        leftOut);
            }
        };
    }

    /**
     * Closes a place on days that are listed in a calendar file.
     *
     * @param dates the days to close; if empty, all probable holidays for which staff have set no opening hours
     * @param cancelReservations whether to cancel reservations on these days; otherwise any such reservation causes a
     *     refusal
     */
    public OpeningHours close(
            Call call,
            Scope scope,
            CalendarUpload calendar,
            SortedSet<LocalDate> dates,
            HoursChoices choices,
            boolean cancelReservations) {
        SortedMap<LocalDate, SpecialDay> days = selectDays(find(call, scope, calendar), dates);
        return settings.setSpecialDays(
                call, new SpecialDays(scope, days, new TreeSet<>()).toCommand(cancelReservations), choices);
    }

    private static SortedMap<LocalDate, SpecialDay> selectDays(HolidayList found, SortedSet<LocalDate> dates) {
        SortedMap<LocalDate, SpecialDay> selectedDays = new TreeMap<>();
        found.days().stream()
                .filter(day -> dates.isEmpty() ? day.isClosedByDefault() : dates.contains(day.date()))
                .forEach(day -> selectedDays.put(day.date(), new SpecialDay(List.of(), day.reason())));
        Optional<LocalDate> unknownDate =
                dates.stream().filter(date -> !selectedDays.containsKey(date)).findFirst();
        if (unknownDate.isPresent()) {
            throw Inputs.badValue("dates", "the calendar has no event on " + unknownDate.get());
        }
        if (found.days().stream().noneMatch(day -> dates.contains(day.date()) || day.isLikelyHoliday())) {
            throw Inputs.badValue(
                    "dates", "no event of the calendar looks like a holiday: say on which dates it is closed");
        }
        return selectedDays;
    }
}
