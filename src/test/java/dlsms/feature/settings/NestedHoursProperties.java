package dlsms.feature.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.value.Level;
import dlsms.core.rules.Library;
import dlsms.tier.Tier;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Edits the hours of nested places at random. */
@Tier.All
class NestedHoursProperties {

    private static final LocalDate FIRST_DAY = LocalDate.parse("2026-03-09");
    private static final int DAYS = 12;
    private static final int EDITS = 25;

    private static final List<Scope> PLACES = List.of(
            Scope.ALL,
            new Scope("City", ""),
            new Scope("City", "Hall"),
            new Scope("City", "Night"),
            new Scope("Park", ""),
            new Scope("Park", "Lab"));

    private static final List<List<OpenSpan>> HOURS = List.of(
            List.of(),
            List.of(),
            List.of(OpenSpan.WHOLE_DAY),
            List.of(OpenSpan.of(480, 1_320)),
            List.of(OpenSpan.of(420, 120)),
            List.of(OpenSpan.of(1_200, 240)),
            List.of(OpenSpan.of(480, 480)),
            List.of(OpenSpan.of(480, 720), OpenSpan.of(840, 1_080)));

    @Property(tries = 200)
    void noEditOpensAPlaceOrAClosedDayThatThePreviewDidNotList(@ForAll long seed) {
        var random = new Random(seed);
        Library library = withPlaces(Level.NEWEST);
        for (int count = 0; count < EDITS; count++) {
            Calendars before = library.state.calendars();
            LibraryCommand.SetOpeningHours edit = randomEdit(random);
            var choices = new HoursChoices(random.nextBoolean(), Map.of(), new TreeMap<>());
            HoursPlan preview = HoursPlan.of(library.state, edit, choices);
            assertThat(library.does(preview.command())).isInstanceOf(Outcome.Changed.class);

            Calendars after = library.state.calendars();
            for (LocalDate date : allDays()) {
                if (edit.usual().isEmpty()) {
                    checkClosedDay(preview, before, after, date);
                }
                PLACES.stream()
                        .filter(edit.scope()::strictlyEncloses)
                        .forEach(place -> checkPlace(preview, before, after, place, date));
            }
        }
    }

    private static void checkClosedDay(HoursPlan preview, Calendars before, Calendars after, LocalDate date) {
        Scope place = preview.command().scope();
        List<OpenSpan> open = before.at(place).openSpans(date);
        boolean wasClosed = open.isEmpty() || before.at(place).specialDay(date).isPresent();
        boolean isListedAsOpened =
                preview.closedDays().stream().anyMatch(day -> day.date().equals(date) && !day.isKept());
        if (wasClosed && !isListedAsOpened) {
            BitSet added = minutesBeforeMidnight(after.at(place).openSpans(date));
            added.andNot(minutesBeforeMidnight(open));
            assertThat(added.isEmpty()).as("%s on %s", place, date).isTrue();
        }
    }

    /** A place that has no hours of its own on a day simply has those of the place around it. */
    private static void checkPlace(HoursPlan preview, Calendars before, Calendars after, Scope place, LocalDate date) {
        var own = before.ownHours(place);
        var change = new InnerPlace.DayChange(
                before.at(place).openSpans(date), after.at(place).openSpans(date));
        if (own.week().isEmpty() && own.specialDay(date).isEmpty() || change.isUnchanged()) {
            return;
        }
        assertThat(preview.places())
                .as("%s on %s", place, date)
                .anyMatch(listed -> listed.scope().equals(place)
                        && listed.dates().getOrDefault(change, List.of()).contains(date));
        if (preview.command().special().containsKey(date)) {
            // The time after midnight may be part of the next day's hours.
            BitSet added = minutesBeforeMidnight(change.after());
            added.andNot(minutesBeforeMidnight(own.specialDay(date)
                    .map(SpecialDay::open)
                    .orElseGet(() -> own.week().getOrDefault(date.getDayOfWeek(), List.of()))));
            assertThat(added.isEmpty()).as("%s on %s: %s", place, date, change).isTrue();
        }
    }

    @Property(tries = 200)
    void raisingTheLevelChangesNoPlacesHours(@ForAll long seed) {
        var random = new Random(seed);
        Library library = withPlaces(Level.SIX);
        for (int count = 0; count < EDITS; count++) {
            library.does(randomEdit(random));
        }
        Calendars before = library.state.calendars();

        library.does(new LibraryCommand.RaiseLevel(Level.NEWEST, 0));

        Calendars after = library.restarted(Policy.DEFAULT).state.calendars();
        assertThat(after.shortensPlacesWithin()).isTrue();
        for (Scope place : PLACES) {
            assertThat(allDays().stream().map(after.at(place)::openSpans))
                    .as("%s", place)
                    .isEqualTo(
                            allDays().stream().map(before.at(place)::openSpans).toList());
        }
    }

    private static Library withPlaces(Level level) {
        Library library = Library.openAt(level);
        PLACES.stream()
                .filter(place -> !place.area().isEmpty())
                .forEach(area ->
                        library.does(new LibraryCommand.AddSeat(area.branch(), area.area(), false, false, false)));
        return library;
    }

    private static List<LocalDate> allDays() {
        return FIRST_DAY.minusDays(2).datesUntil(FIRST_DAY.plusDays(2 * DAYS)).toList();
    }

    private static LibraryCommand.SetOpeningHours randomEdit(Random random) {
        var special = new TreeMap<LocalDate, SpecialDay>();
        var usualAgain = new TreeSet<LocalDate>();
        Optional<LibraryCommand.UsualHours> usual = Optional.empty();
        LocalDate first = FIRST_DAY.plusDays(random.nextInt(DAYS));
        List<LocalDate> period =
                first.datesUntil(first.plusDays(random.nextInt(1, 8))).toList();
        var day = new SpecialDay(oneOf(HOURS, random), oneOf(List.of("", "Holiday", "Works"), random));
        switch (random.nextInt(5)) {
            case 0 -> usual = Optional.of(new LibraryCommand.UsualHours(Optional.empty(), randomWeek(random)));
            case 1 -> usualAgain.addAll(period);
            default -> period.forEach(date -> special.put(date, day));
        }
        return new LibraryCommand.SetOpeningHours(oneOf(PLACES, random), usual, special, usualAgain, true);
    }

    private static TreeMap<DayOfWeek, List<OpenSpan>> randomWeek(Random random) {
        var week = new TreeMap<DayOfWeek, List<OpenSpan>>();
        if (random.nextInt(6) > 0) {
            List<OpenSpan> usual = oneOf(HOURS, random);
            for (DayOfWeek day : DayOfWeek.values()) {
                week.put(day, random.nextInt(4) == 0 ? oneOf(HOURS, random) : usual);
            }
        }
        return week;
    }

    private static <T> T oneOf(List<T> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }

    private static BitSet minutesBeforeMidnight(List<OpenSpan> spans) {
        var minutes = new BitSet();
        spans.forEach(span -> minutes.set(span.from(), Math.min(span.until(), 1_440)));
        return minutes;
    }
}
