package dlsms.integration.sheet.calendar;

import static dlsms.integration.sheet.calendar.HolidayFileTest.WINDOW;
import static dlsms.integration.sheet.calendar.HolidayFileTest.calendar;
import static dlsms.integration.sheet.calendar.HolidayFileTest.event;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests for which places a title is preselected. An empty branch stands for the whole library. */
class ClosureTitlesTest {

    private static boolean closes(String calendarName, String title, String branch) {
        String file = calendar(
                "X-WR-CALNAME:" + calendarName + "\r\n",
                event("DTSTART;VALUE=DATE:20270110", "SUMMARY:" + title.replace(",", "\\,")));
        var otherBranches = Stream.of("Oak Hall", "Medicine")
                .filter(other -> !other.equals(branch))
                .toList();
        List<String> names = branch.isEmpty() ? List.of() : List.of(branch);
        var window = new HolidayFile.Window(WINDOW.first(), WINDOW.last(), WINDOW.zone(), names, otherBranches);
        var found =
                (HolidayFile.Found) HolidayFile.read(file.getBytes(StandardCharsets.UTF_8), Optional.empty(), window);
        return found.days().getFirst().guess().closes();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Closed",
                "LIBRARY CLOSED!",
                "The library is closed",
                "The Library will be closed all day",
                "All libraries closed",
                "Both libraries closed",
                "All branches closed",
                "University Library closed",
                "University closed",
                "Library Closed Staff Meeting",
                "Library closed Dec 24 through Jan 2",
                "Please note: library closed",
                "Closed for maintenance",
                "Library closed for staff training",
                "Library closed due to flooding",
                "Christmas Day Library Closed",
                "New Year Library Closed",
                "Closed - Christmas Eve",
                "Library closed (Thanksgiving)",
                "Libraries closed in observance of Martin Luther King Jr. Day",
                "Summer bank holiday: library closed",
                "Winter break closure",
                "Library closed Dec 24-26",
                "Library closed on Monday, 3rd May 2027",
                "Closed, reopens 4 January at 9am",
                "Library Closed - Day After Thanksgiving",
                "Closed for the Fourth of July",
                "Library closed - 4th of July",
                "MLK Jr. Day - Closed",
                "Library closed over Christmas",
                "Library closed for Easter weekend",
                "Library closed due to inclement weather",
                "All library locations closed",
                "We are closed",
                "Christmas closure, reopens 4 January",
                "Erster Weihnachtsfeiertag - geschlossen",
                "Fermeture de la bibliothèque",
                "寒假闭馆",
                "黄金周 (休)",
                "Geschlossen",
                "Die Bibliothek bleibt heute geschlossen",
                "Bitte beachten: Bibliothek geschlossen",
                "Universitätsbibliothek geschlossen",
                "Alle Standorte geschlossen",
                "Bibliothek Silvester geschlossen",
                "Fronleichnam: Bibliothek geschlossen",
                "Tag der Deutschen Einheit – geschlossen",
                "2. Weihnachtsfeiertag (geschlossen)",
                "Wegen Wasserschaden geschlossen",
                "Schließtag (Betriebsausflug)",
                "Weihnachtsschließung vom 24.12. bis 1.1.2027",
                "Bibliothek am 12.10. geschlossen",
                "Geschlossen vom 24. bis 26.12.",
                "Geschlossen am 24., 25. und 26.12.",
                "Geschlossen 24.12 - 2.1",
                "Bibliothek am 3. Oktober ganztägig geschlossen",
                "Bibliothèque fermée pour travaux",
                "Biblioteca de la Universidad cerrada",
                "春节图书馆闭馆",
                "国庆节（休）"
            })
    void closureOfTheLibraryOrWithoutASubjectClosesEveryPlace(String title) {
        assertThat(closes("Events", title, "")).isTrue();
        assertThat(closes("Events", title, "Law Library")).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Law Library closed | Law Library",
                "Closed: law library | Law Library",
                "Law Library closed | Law",
                "Please note: Law Library closed | Law Library",
                "Main Library closed for maintenance | Main",
                "Oak Hall closed | Oak Hall",
                "Music Reading Room closed (Easter Monday) | Music Reading Room",
                "St. Mary's (East) closed | St. Mary's (East)",
                "Library 2 closed | Library 2",
                "North branch closed | North",
                "Law Library: Christmas Day | Law Library",
                "Bitte beachten: Teilbibliothek Recht geschlossen | Teilbibliothek Recht",
                "Teilbibliothek Recht geschlossen | Recht",
                "Bibliothek Recht geschlossen | Recht",
                "ZENTRALBIBLIOTHEK SÜD wegen Umbau geschlossen | Zentralbibliothek Süd",
                "Bibliothèque de droit fermée | Bibliothèque de droit",
                "法学分馆闭馆 | 法学分馆"
            })
    void closureOfABranchClosesOnlyThatBranch(String title, String branch) {
        assertThat(closes("Holidays", title, branch)).isTrue();
        assertThat(closes("Holidays", title, "")).isFalse();
        assertThat(closes("Holidays", title, "Medicine")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Royal visit: Law Library closed | Main Library",
                "Library closed - please use Law Library | Law Library",
                "Law Library closed - please use Main Library | Main Library",
                "All libraries closed except Law Library | Law Library",
                "Library closed, Law Library open | Law Library",
                "Law Library closed for maintenance | Main",
                "Law Library closed | Smith Law Library",
                "Smith Law Library closed | Law Library",
                "Law School closed | Law",
                "Library 12 closed | Library 1",
                "Main entrance closed | Main",
                "Library café closed | Main",
                "Library catalogue shutdown | Main",
                "Library closed to visitors | Main",
                "Library closed next Monday | Main",
                "Library closed AM | Main",
                "Closed AM for staff training | Main",
                "Closed 1/2 day | Main",
                "Library closure postponed | Main",
                "Library closed? | Main",
                "Library closed 10-14 | Main",
                "Library closed until 10. | Main",
                "Library closed from 2. | Main",
                "Geschlossen ab 14.30 | Recht",
                "Bibliothek ab 12.10 geschlossen | Recht",
                "Public Library closed | Main",
                "Staff library closed | Main",
                "Sports centre closed on Christmas Day | Main",
                "Road closure | Main",
                "Winter closure hours | Main",
                "Winter closure hours: Monday | Main",
                "Library closed - Summer hours | Main",
                "Bibliothek geschlossen, bitte Teilbibliothek Recht nutzen | Recht",
                "Alle Bibliotheken außer Recht geschlossen | Recht",
                "Teilbibliothek Rechtsgeschichte geschlossen | Recht",
                "Teilbibliothek geschlossen | Recht",
                "Stadtbibliothek geschlossen | Recht",
                "Wegen Umbau Lesesaal geschlossen | Recht",
                "Ausleihe geschlossen | Recht",
                "Bibliothek für Externe geschlossen | Recht",
                "Schließung der Tiefgarage | Recht",
                "Weihnachtsmarkt geschlossen | Recht"
            })
    void titleThatSaysAnythingElseClosesNothing(String title, String branch) {
        assertThat(closes("Holidays", title, branch)).isFalse();
        assertThat(closes("Holidays", title, "")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "Thanksgiving, true",
        "Early May bank holiday, true",
        "May Day, true",
        "Public holiday – National Day, true",
        "Public holiday – Diwali, true",
        "Holiday crafts, false",
        "Day before Spring Bank Holiday, false",
        "Second Christmas Day, true",
        "Day before Thanksgiving, false",
        "Day After Thanksgiving, true",
        "Christmas and New Year, true",
        "Juneteenth National Independence Day, true",
        "Christi Himmelfahrt, true",
        "Lundi de Pâques, true",
        "Law Library: Christmas Day, true",
        "Library Thanksgiving, false",
        "Library inventory, true",
        "Christmas in July, false",
        "Christmas in the Library, false",
        "Boxing Day in lieu, true",
        "Christmas break, false",
        "Christmas holidays, false",
        "Staff Christmas, false",
        "Campus Christmas, false",
        "Campus closed, true",
        "Film: Independence Day, false",
        "Christmas/New Year book sale, false",
        "The First Thanksgiving, false",
        "喜迎国庆, false",
        "Basteln für Ostern, false"
    })
    void holidayClosesButAnEventNamedAfterItDoesNot(String title, boolean closes) {
        assertThat(closes("Events", title, "Law Library")).isEqualTo(closes);
    }

    @ParameterizedTest
    @CsvSource({
        "Christmas Eve, true",
        "Inventur, true",
        "Thanksgiving break, true",
        "Spring Break, true",
        "Law Library, true",
        "Oak Hall, false"
    })
    void everyTitleInACalendarOfClosuresIsReadAsAClosure(String title, boolean closes) {
        assertThat(closes("Library closures", title, "Law Library")).isEqualTo(closes);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Reopening",
                "Library reopening",
                "Summer hours",
                "Staff meeting",
                "Library hours",
                "Staff Christmas party",
                "Christmas Eve 9-1",
                "Closing at 3"
            })
    void titleThatNamesNoClosureClosesNothingInAnyCalendar(String title) {
        assertThat(closes("Library closures", title, "")).isFalse();
        assertThat(closes("Library Holidays", title, "")).isFalse();
    }
}
