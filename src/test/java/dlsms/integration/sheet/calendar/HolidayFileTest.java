package dlsms.integration.sheet.calendar;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.ZoneOffsets;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HolidayFileTest {

    private static final ZoneOffsets BERLIN = new ZoneOffsets(
            "Europe/Berlin",
            "",
            List.of(
                    new ZoneOffsets.Change(Instant.EPOCH, 3_600),
                    new ZoneOffsets.Change(Instant.parse("2027-03-28T01:00:00Z"), 7_200),
                    new ZoneOffsets.Change(Instant.parse("2027-10-31T01:00:00Z"), 3_600)),
            Instant.MAX);

    static final HolidayFile.Window WINDOW =
            new HolidayFile.Window(LocalDate.parse("2026-12-01"), LocalDate.parse("2028-12-31"), BERLIN);

    static String event(String... lines) {
        return "BEGIN:VEVENT\r\n" + String.join("\r\n", lines) + "\r\nEND:VEVENT\r\n";
    }

    static String calendar(String... events) {
        return "BEGIN:VCALENDAR\r\nVERSION:2.0\r\n" + String.join("", events) + "END:VCALENDAR\r\n";
    }

    private static HolidayFile.Found found(byte[] file) {
        return (HolidayFile.Found) HolidayFile.read(file, Optional.empty(), WINDOW);
    }

    private static HolidayFile.Found found(String file) {
        return found(file.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the dates on which these events close the library. The calendar lists closures unless it is named. */
    private static List<String> closed(String... events) {
        String name = events[0].startsWith("X-WR-CALNAME") ? "" : "X-WR-CALNAME:Library closures\r\n";
        return found(calendar(name + String.join("", events))).days().stream()
                .filter(day -> day.guess().closes())
                .map(day -> day.date().toString())
                .toList();
    }

    @Test
    void holidayWithAListOfPlacesIsRegional() {
        String event = event("DTSTART;VALUE=DATE:20270815", "SUMMARY:Assumption", "LOCATION:Bavaria\\, Saarland");
        String file = calendar(event).replace("BEGIN:VEVENT", "X-WR-CALNAME:Germany Holidays\r\nBEGIN:VEVENT");
        assertThat(found(file).days()).extracting(HolidayFile.Day::guess).containsExactly(HolidayGuess.REGIONAL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Main Library\\, 12 High St", "Unter den Linden 8\\, Berlin", "High Street\\, Oxford"})
    void addressIsNoListOfRegions(String address) {
        String event = event("DTSTART;VALUE=DATE:20270815", "SUMMARY:Assumption", "LOCATION:" + address);
        assertThat(closed("X-WR-CALNAME:Holidays\r\n", event)).containsExactly("2027-08-15");
    }

    @Test
    void allDayEventsAreHolidaysExcludingTheirEndDate() {
        HolidayFile.Found found = found(calendar(
                event("DTSTART;VALUE=DATE:20261224", "DTEND;VALUE=DATE:20261227", "SUMMARY:Weihnachten\\, frei"),
                event("DTSTART;VALUE=DATE:20250101", "SUMMARY:Long ago"),
                event("DTSTART:20261210T100000Z", "DTEND:20261210T120000Z", "SUMMARY:A guided tour")));
        assertThat(found.days())
                .extracting(day -> day.date().toString())
                .containsExactly("2026-12-24", "2026-12-25", "2026-12-26");
        assertThat(found.days()).extracting(HolidayFile.Day::reason).containsOnly("Weihnachten, frei");
        assertThat(found.leftOut()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DTSTART;VALUE=DATE:20261224|DURATION:P3D",
                "DTSTART;VALUE=DATE:20261224|DTEND;VALUE=DATE:20261227",
                "DTSTART;TZID=Europe/Berlin:20261224T000000|DTEND;TZID=Europe/Berlin:20261227T000000",
                "DTSTART;TZID=W. Europe Standard Time:20261224T000000|DURATION:P3D",
                "DTSTART:20261224T000000|DTEND:20261226T235900",
                "DTSTART:20261224T000000|DTEND:20261226T235959",
                "DTSTART:20261224T000000|DURATION:P3D",
                "DTSTART:20261223T230000Z|DTEND:20261226T230000Z",
                "DTSTART:20261224T000000Z|DTEND:20261227T000000Z",
                "DTSTART:20261224T050000Z|DTEND:20261227T050000Z|X-MICROSOFT-CDO-ALLDAYEVENT:TRUE",
                "DTSTART;VALUE=DATE:20261224|RDATE;VALUE=DATE:20261225,20261226",
                "DTSTART:20261224|DTEND:20261227",
                "DTSTART;VALUE=DATE:20261224 |RRULE:FREQ=DAILY;COUNT=3 |SUMMARY:Closed ",
                "DTSTART;VALUE=DATE:20261224|RRULE:FREQ=DAILY;COUNT=3",
                "DTSTART;VALUE=DATE:20261224|RRULE:FREQ=DAILY;UNTIL=20261226",
                "DTSTART:20261224T000000|DURATION:P1D|RRULE:FREQ=DAILY;UNTIL=20261225T230000Z",
                "DTSTART;VALUE=DATE:20261224|RRULE:FREQ=DAILY;COUNT=4|EXDATE;VALUE=DATE:20261227",
                "DTSTART;VALUE=DATE:20261223|RRULE:FREQ=DAILY;COUNT=4|EXDATE:20261222T230000Z",
                "DTSTART;VALUE=DATE:20261223|RRULE:FREQ=DAILY;COUNT=4|EXDATE;TZID=Europe/Berlin:20261223T000000"
            })
    void threeDayEventIsParsedInManyNotations(String lines) {
        assertThat(closed(event(lines.split("\\|")))).containsExactly("2026-12-24", "2026-12-25", "2026-12-26");
    }

    @Test
    void yearlyEventIsExpandedForEachYear() {
        assertThat(closed(event("DTSTART;VALUE=DATE:20200501", "RRULE:FREQ=YEARLY", "SUMMARY:May Day")))
                .containsExactly("2027-05-01", "2028-05-01");
        assertThat(closed(event(
                        "DTSTART;TZID=Europe/Berlin:20200501T000000",
                        "DTEND;TZID=Europe/Berlin:20200502T000000",
                        "RRULE:FREQ=YEARLY;UNTIL=20270430T220000Z")))
                .containsExactly("2027-05-01");
        assertThat(closed(event("DTSTART;VALUE=DATE:20201126", "RRULE:FREQ=YEARLY;BYMONTH=11;BYDAY=4TH")))
                .containsExactly("2027-11-25", "2028-11-23");
    }

    @Test
    void cancelledEventClosesNoDay() {
        String strike = "DTSTART;VALUE=DATE:20270105";
        assertThat(closed(event("UID:1", strike, "STATUS:CANCELLED"))).isEmpty();
        assertThat(closed(event("UID:1", strike), event("UID:1", strike, "STATUS:CANCELLED")))
                .isEmpty();
        assertThat(closed(
                        event("UID:1", strike, "SEQUENCE:1"), event("UID:1", strike, "SEQUENCE:2", "STATUS:CANCELLED")))
                .isEmpty();
        assertThat(closed(event("UID:1", strike, "SUMMARY:Canceled: Strike"))).isEmpty();
        assertThat(closed("METHOD:CANCEL\r\n" + event("UID:1", strike))).isEmpty();
    }

    @Test
    void rescheduledEventClosesItsNewDay() {
        String yearly = event("UID:1", "DTSTART;VALUE=DATE:20250501", "RRULE:FREQ=YEARLY");
        String moved = event("UID:1", "RECURRENCE-ID;VALUE=DATE:20270501", "DTSTART;VALUE=DATE:20270503");
        assertThat(closed(yearly, moved)).containsExactly("2027-05-03", "2028-05-01");
        assertThat(found(calendar(yearly) + calendar(moved)).days()).hasSize(2);
        String calledOff =
                event("UID:1", "RECURRENCE-ID;VALUE=DATE:20270501", "DTSTART;VALUE=DATE:20270501", "STATUS:CANCELLED");
        assertThat(closed(yearly, calledOff)).containsExactly("2028-05-01");
        assertThat(closed(
                        event("UID:1", "SEQUENCE:0", "DTSTART;VALUE=DATE:20270105"),
                        event("UID:1", "SEQUENCE:1", "DTSTART;VALUE=DATE:20270107")))
                .containsExactly("2027-01-07");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "HOLIDAY | New Year's Day | DESCRIPTION:Public holiday",
                "HOLIDAY | Tag der Arbeit | DESCRIPTION:Gesetzlicher Feiertag",
                "HOLIDAY | Thanksgiving Day | CATEGORIES:Holiday",
                "HOLIDAY | Betriebsferien | DURATION:P30D",
                "HOLIDAY | 国庆节（休） | X-APPLE-SPECIAL-DAY:WORK-HOLIDAY",
                "REGIONAL | Heilige Drei Könige (regionaler Feiertag) | TRANSP:TRANSPARENT",
                "REGIONAL | Epiphany | DESCRIPTION:Public holiday in Baden-Württemberg\\, Bavaria",
                "OBSERVANCE | Valentine's Day | DESCRIPTION:Observance\\nTo hide observances\\, go to",
                "OBSERVANCE | Muttertag | TRANSP:TRANSPARENT",
                "OBSERVANCE | 立春 | TRANSP:TRANSPARENT",
                "WORKDAY | 国庆节（班） | TRANSP:TRANSPARENT",
                "WORKDAY | 国庆节 | X-APPLE-SPECIAL-DAY:ALTERNATE-WORKDAY",
                "WORKDAY | Special Working Day | DESCRIPTION:Public holiday",
                "WORKDAY | 国庆节上班 | TRANSP:TRANSPARENT",
                "HOLIDAY | 春节放假，2月14日上班 | TRANSP:TRANSPARENT",
                "TERM | Vorlesungsbeginn | TRANSP:TRANSPARENT",
                "TERM | Semesterbeginn | TRANSP:TRANSPARENT",
                "OTHER_HOURS | Library open 10-14 | TRANSP:TRANSPARENT",
                "OTHER_HOURS | Extended hours | CATEGORIES:Holidays",
                "OTHER_HOURS | Closed from 2 pm | TRANSP:TRANSPARENT",
                "OTHER_HOURS | Library not closed | TRANSP:TRANSPARENT",
                "OTHER_HOURS | Verkürzte Öffnungszeiten | TRANSP:TRANSPARENT",
                "HOLIDAY | Closed from 17:00 on Friday | DURATION:P3D",
                "HOLIDAY | Closed (staff training) | TRANSP:TRANSPARENT",
                "HOLIDAY | Boxing Day (substitute day) | TRANSP:TRANSPARENT",
                "HOLIDAY | 2. Weihnachtsfeiertag | TRANSP:TRANSPARENT",
                "HOLIDAY | Pfingstmontag | TRANSP:TRANSPARENT",
                "HOLIDAY | Fronleichnam | DESCRIPTION:Public holiday in Austria",
                "REGIONAL | Dreikönigstag (BW\\, BY\\, ST) | TRANSP:TRANSPARENT",
                "REGIONAL | Dreikönigstag (ST) | DESCRIPTION:Gesetzlicher Feiertag",
                "HOLIDAY | Święto Państwowe (Święto Pracy) | CATEGORIES:Holidays",
                "HOLIDAY | Święto Pracy (1 Maja) | DESCRIPTION:Public holiday",
                "REGIONAL | Founders Day (Wyoming) | TRANSP:TRANSPARENT",
                "REGIONAL | State Holiday [Georgia] | TRANSP:TRANSPARENT",
                "REGIONAL | St Andrew's Day - Scotland | TRANSP:TRANSPARENT",
                "REGIONAL | Frauentag | DESCRIPTION:Feiertag in Berlin",
                "OBSERVANCE | Carnival [Not a public holiday] | CATEGORIES:Holidays",
                "OBSERVANCE | Rosenmontag | DESCRIPTION:Kein gesetzlicher Feiertag",
                "REGIONAL | All Saints Day | DESCRIPTION:Bavaria\\, North Rhine-Westphalia. A Christian feast",
                "HOLIDAY | Good Friday | DESCRIPTION:Friday before Easter Sunday. A Christian feast",
                "TERM | Spring break | DURATION:P7D",
                "OTHER_HOURS | Library open - university closed | TRANSP:TRANSPARENT",
                "UNCLEAR | Closed stacks tour | TRANSP:TRANSPARENT",
                "OBSERVANCE | Cinco de Mayo | CATEGORIES:Holidays",
                "OBSERVANCE | 妇女节 | CATEGORIES:Holidays",
                "OBSERVANCE | Mardi gras | DESCRIPTION:Journée d'observance",
                "UNCLEAR | Book sale | TRANSP:TRANSPARENT",
                "UNCLEAR | Christmas party | TRANSP:TRANSPARENT",
                "UNCLEAR | Café closed | TRANSP:TRANSPARENT",
                "HOLIDAY | No classes: library closed | TRANSP:TRANSPARENT",
                "TERM | Easter holidays | DURATION:P16D",
                "HOLIDAY | Summer bank holiday | TRANSP:TRANSPARENT",
                "HOLIDAY | Martin Luther King Jr. Day | TRANSP:TRANSPARENT",
                "HOLIDAY | Christmas Day | TRANSP:TRANSPARENT",
                "OBSERVANCE | Fête des Mères | DESCRIPTION:Journée d'observance\\nVoir Paramètres Google Agenda",
                "OBSERVANCE | 節分 | DESCRIPTION:祭日\\n非表示にするにはGoogle カレンダーの設定",
                "HOLIDAY | Good Friday | DESCRIPTION:Join with Google Meet: https://meet.google.com/abc",
                "HOLIDAY | Good Friday | DESCRIPTION:See https://sites.google.com/library",
                "HOLIDAY | Library closed\\, reopens 9am Tuesday | TRANSP:TRANSPARENT",
                "HOLIDAY | Closed (regular hours resume Monday) | TRANSP:TRANSPARENT",
                "HOLIDAY | Holiday hours: closed | TRANSP:TRANSPARENT",
                "HOLIDAY | Geschlossen\\, ab Dienstag 9 Uhr wieder geöffnet | TRANSP:TRANSPARENT",
                "OTHER_HOURS | Closed\\, reopens at 2pm | TRANSP:TRANSPARENT",
                "OTHER_HOURS | Holiday hours: closed from 2pm | TRANSP:TRANSPARENT",
                "OTHER_HOURS | Library reopens after closure | TRANSP:TRANSPARENT",
                "OBSERVANCE | Miller's Day | DESCRIPTION:Local Observance - A public holiday in former times.",
                "OBSERVANCE | Miller's Day | CATEGORIES:Holidays,United Nations observance",
                "OBSERVANCE | Silvester | DESCRIPTION:Christlicher Feiertag. Nicht arbeitsfrei.",
                "REGIONAL | Miller's Day | DESCRIPTION:Local Bank Holiday - People remember the miller.",
                "REGIONAL | Civic Day (ON) | CATEGORIES:Holidays",
                "REGIONAL | Civic Day | DESCRIPTION:Bank Holiday - Only in Scotland",
                "HOLIDAY | Substitute Day | DESCRIPTION:Bank Holiday - A day off only in some years.",
                "UNCLEAR | Substitute Day | DESCRIPTION:A day off only in some years.",
                "HOLIDAY | Charter Day | DESCRIPTION:Federal Holiday - It began as a state holiday in Albany\\, NY.",
                "UNCLEAR | Charter Day | DESCRIPTION:Observance of the charter's anniversary",
                "HOLIDAY | Public holiday – National Day | TRANSP:TRANSPARENT",
                "HOLIDAY | Public holiday – Diwali | TRANSP:TRANSPARENT",
                "HOLIDAY | Feiertag - Fronleichnam | TRANSP:TRANSPARENT",
                "HOLIDAY | Charter Day | DESCRIPTION:Public holiday – National Day",
                "HOLIDAY | Christmas Day | LOCATION:Oxford\\, England",
                "HOLIDAY | Christmas Day | DESCRIPTION:Merry Christmas\\, Everyone",
                "UNCLEAR | Non-working day | TRANSP:TRANSPARENT",
                "HOLIDAY | Christmas Day | DESCRIPTION:Religious observance",
                "HOLIDAY | Veterans Day | CATEGORIES:Federal observance",
                "OBSERVANCE | Ash Wednesday | DESCRIPTION:Religious observance",
                "OBSERVANCE | Easter Sunday | DESCRIPTION:Observance",
                "REGIONAL | Founders Day | DESCRIPTION:Local Observance",
                "UNCLEAR | Poetry slam | CATEGORIES:Events",
                "LONG | Sommerferien | DURATION:P44D"
            })
    void holidayKindIsGuessedFromTheEvent(HolidayGuess guess, String title, String line) {
        assertThat(found(calendar(event("DTSTART;VALUE=DATE:20270110", "SUMMARY:" + title, line)))
                        .days())
                .extracting(HolidayFile.Day::guess)
                .containsOnly(guess);
    }

    @ParameterizedTest
    @CsvSource({
        "School closures, Snow Day, 0",
        "Road closures, Maintenance, 0",
        "Academic calendar and closures, Summer, 0",
        "Schulferien und Schließtage, Brückentag, 0",
        "Library closures, Snow Day, 1",
        "Holidays and Closures, Early May Bank Holiday, 1",
        "Holidays and Closures, Boxing Day (substitute day), 1",
        "Holidays and Closures, Fourth of July, 1",
        "Holidays and Closures, Family Day, 1",
        "Holidays and Closures, Lift maintenance, 0",
        "Feiertage und Schließtage, Erster Weihnachtstag, 1"
    })
    void nameOfTheCalendarDecidesWhetherABareTitleCloses(String name, String title, int days) {
        String event = event("DTSTART;VALUE=DATE:20270503", "SUMMARY:" + title);

        assertThat(closed("X-WR-CALNAME:" + name + "\r\n", event)).hasSize(days);
    }

    /** Returns the days of a calendar whose events are on consecutive days. Each begins with its title. */
    private static List<HolidayFile.Day> days(String name, String... events) {
        var file = new StringBuilder("X-WR-CALNAME:" + name + "\r\n");
        for (int i = 0; i < events.length; i++) {
            file.append(event("DTSTART;VALUE=DATE:202705%02d".formatted(i + 1), "SUMMARY:" + events[i]));
        }
        return found(calendar(file.toString())).days();
    }

    private static List<String> closedTitles(String name, String... events) {
        return days(name, events).stream()
                .filter(day -> day.guess().closes())
                .map(HolidayFile.Day::reason)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Library closures", "Schließtermine der Hochschulbibliothek"})
    void ownCalendarClosesAllButWhatIsClearlyNoClosure(String name) {
        String[] closures = {
            "Inventory",
            "Between the years",
            "Christmas Day",
            "Staff training day",
            "Winter break",
            "Library move",
            "Year-end closure",
            "Umzug (Magazin)",
            "Maintenance (all day)",
            "Święto"
        };
        String[] others = {"Lectures begin", "Open day", "Reduced hours", "Cancelled: Strike", "Café closed"};

        assertThat(closedTitles(
                        name, Stream.of(closures, others).flatMap(Stream::of).toArray(String[]::new)))
                .containsExactly(closures);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Research Day", "Pancake Day", "Ann's birthday", "Ann on holiday", "Campus Christmas"})
    void unknownTitleStaysOpenBesideAHolidayOrAClosure(String title) {
        assertThat(closedTitles("", title, "Christmas Day")).containsExactly("Christmas Day");
        assertThat(closedTitles("Main Library", title, "Library closed")).containsExactly("Library closed");
    }

    @Test
    void unknownTitleIsUnclearInACalendarThatDoesNotSayWhatItLists() {
        assertThat(days("Vrije dagen", "Studiedag", "Between the years"))
                .extracting(HolidayFile.Day::guess)
                .containsOnly(HolidayGuess.UNCLEAR);
        assertThat(closedTitles("", "Between the years", "Christmas", "Good Friday", "Inventory"))
                .containsExactly("Christmas", "Good Friday", "Inventory");
    }

    @ParameterizedTest
    @CsvSource({
        "Vrije dagen, TRANSP:OPAQUE",
        "Vakanties en feestdagen, TRANSP:OPAQUE",
        ", DESCRIPTION:Holiday",
        ", CATEGORIES:Holidays"
    })
    void weekOfSchoolHolidaysIsUnclear(String name, String line) {
        String event = event("DTSTART;VALUE=DATE:20270219", "DURATION:P9D", "SUMMARY:Krokusvakantie scholen", line);

        assertThat(found(calendar("X-WR-CALNAME:" + name + "\r\n", event)).days())
                .extracting(HolidayFile.Day::guess)
                .containsOnly(HolidayGuess.UNCLEAR);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r\nDESCRIPTION:", "\r\nCATEGORIES:"})
    void daysThatTheFileLabelsAsPublicCloseInAnyLanguage(String label) {
        String[] events = {
            "Heilige Drei Könige" + label + "public",
            "Christtag" + label + "PUBLIC",
            "Children's Day" + label + "Public holiday",
            "Vatertag" + label + "observance",
            "Karfreitag" + label + "optional",
            "Leopoldi" + label + "school"
        };

        for (String name : List.of("", "Feiertage")) {
            assertThat(closedTitles(name, events))
                    .containsExactly("Heilige Drei Könige", "Christtag", "Children's Day");
        }
        assertThat(closedTitles("Events", "Poetry slam" + label + "Public")).isEmpty();
    }

    @Test
    void otherDaysCloseIfTheCalendarMarksItsObservances() {
        assertThat(closedTitles(
                        "Státní svátky", "Den vítězství", "Den matek\r\nDESCRIPTION:Skryjete v Kalendáři Google"))
                .containsExactly("Den vítězství");
    }

    @Test
    void mixedCalendarClosesOnlyOnHolidaysAndClosures() {
        String[] titles = {"Homecoming", "Labor Day", "Library closed", "Classes begin", "Exams", "Halloween"};

        assertThat(closedTitles("Registrar", titles)).containsExactly("Labor Day", "Library closed");
        assertThat(closedTitles("Events", "Pancake Day", "Ann's birthday", "Ann on holiday", "Pool closure"))
                .isEmpty();
        assertThat(closedTitles("School holidays", "Święto Konstytucji")).isEmpty();
        assertThat(closedTitles("Holidays in Poland", "Święto Konstytucji", "Halloween", "Earth Day", "Mother's Day"))
                .containsExactly("Święto Konstytucji");
    }

    @Test
    void daysAreGroupedByCategoryOrElseByTheFirstPhraseOfTheDescription() {
        String first = "A\r\nCATEGORIES:Holidays\r\nDESCRIPTION:Bank Holiday - The first Monday of May.";
        String second = "B\r\nCATEGORIES:Holidays\r\nDESCRIPTION:Observance\\nTo hide observances";
        String prose = "C\r\nCATEGORIES:Holidays\r\nDESCRIPTION:" + "word ".repeat(20);

        assertThat(days("", first, second, prose))
                .extracting(HolidayFile.Day::category)
                .containsExactly("Bank Holiday", "Observance", "Holidays");
        assertThat(days("", first, "D\r\nCATEGORIES:Works\r\nDESCRIPTION:New carpets", "E"))
                .extracting(HolidayFile.Day::category)
                .containsExactly("Holidays", "Works", "");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DTSTART;TZID=Europe/Berlin:20261223T170000|DTEND;TZID=Europe/Berlin:20270103T080000",
                "DTSTART:20261223T160000Z|DTEND:20270103T070000Z",
                "DTSTART:20251223T170000|DURATION:P10DT15H|RRULE:FREQ=YEARLY;COUNT=2"
            })
    void closureWithTimesClosesTheDaysThatItCoversCompletely(String lines) {
        String event = event((lines + "|SUMMARY:Library closed").split("\\|"));

        assertThat(closed(event)).hasSize(10).startsWith("2026-12-24").endsWith("2027-01-02");
        assertThat(found(calendar(event)).days())
                .filteredOn(day -> day.guess() == HolidayGuess.PARTIAL)
                .extracting(day -> day.date().toString())
                .containsExactly("2026-12-23", "2027-01-03");
    }

    @Test
    void hoursForOneDayOverrideAHolidayButHoursForAWeekDoNot() {
        String start = "DTSTART;VALUE=DATE:20270101";
        String holiday = event(start, "SUMMARY:New Year's Day");

        assertThat(closed(holiday, event(start, "SUMMARY:Library open 10-14"))).isEmpty();
        assertThat(closed(event(start, "DURATION:P7D", "SUMMARY:Reduced hours"), holiday))
                .containsExactly("2027-01-01");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Open mic night", "Yoga 10am", "Café open 10-14", "Volunteer work day"})
    void unrelatedEventDoesNotReplaceAClosure(String title) {
        String start = "DTSTART;VALUE=DATE:20270111";
        String other = event(start, "SUMMARY:" + title);

        assertThat(closed(other, event(start, "SUMMARY:Library closed"))).hasSize(1);
        assertThat(closed(event(start, "DURATION:P3D", "SUMMARY:Library closed"), other))
                .hasSize(3);
    }

    @Test
    void unmarkedEventsAreNotHolidaysIfTheCalendarMarksHolidays() {
        assertThat(closed(
                        event("DTSTART;VALUE=DATE:20270217", "SUMMARY:春节（休）", "X-APPLE-SPECIAL-DAY:WORK-HOLIDAY"),
                        event("DTSTART;VALUE=DATE:20270220", "SUMMARY:春节（班）", "X-APPLE-SPECIAL-DAY:ALTERNATE-WORKDAY"),
                        event("DTSTART;VALUE=DATE:20270308", "SUMMARY:妇女节")))
                .containsExactly("2027-02-17");
    }

    @Test
    void calendarIsParsedWithVariousEncodingsAndLineEndings() {
        String file = calendar(event("DTSTART;VALUE=DATE:20270106", "SUMMARY:Heilige Drei K", " önige"));
        for (String text : new String[] {
            "\ufeff" + file, file + "\r\nthe end\r\n", "\r\n\r\n" + file, file.replace("\r\n", "\n"), file + file
        }) {
            assertThat(found(text).days()).extracting(HolidayFile.Day::reason).containsExactly("Heilige Drei Könige");
        }
        Charset western = Charset.forName("windows-1252");
        assertThat(HolidayFile.read(file.getBytes(western), Optional.empty(), WINDOW))
                .isInstanceOf(HolidayFile.WrongEncoding.class);
        assertThat(HolidayFile.read(file.getBytes(western), Optional.of(western), WINDOW))
                .isEqualTo(found(file));
    }

    @Test
    void lineMayBeFoldedBetweenTheBytesOfACharacter() {
        String file = calendar(event("DTSTART;VALUE=DATE:20270106", "SUMMARY:Heilige Drei K\u00c3", " \u00b6nige"));
        assertThat(found(file.getBytes(StandardCharsets.ISO_8859_1)).days())
                .extracting(HolidayFile.Day::reason)
                .containsExactly("Heilige Drei Könige");
    }

    @Test
    void invalidCalendarFileIsRejectedWithAnExplanation() {
        assertThat(HolidayFile.read("id,name".getBytes(StandardCharsets.UTF_8), Optional.empty(), WINDOW)
                        .toString())
                .contains("no calendar file");
        assertThat(HolidayFile.read(new byte[] {'P', 'K', 3, 4}, Optional.empty(), WINDOW)
                        .toString())
                .contains("unpack it");
        String half = calendar(event("DTSTART;VALUE=DATE:20270106")).replace("END:VCALENDAR", "");
        assertThat(HolidayFile.read(half.getBytes(StandardCharsets.UTF_8), Optional.empty(), WINDOW)
                        .toString())
                .contains("breaks off");
    }
}
