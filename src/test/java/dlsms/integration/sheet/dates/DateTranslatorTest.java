package dlsms.integration.sheet.dates;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.icu.text.DateFormat;
import com.ibm.icu.util.TimeZone;
import com.ibm.icu.util.ULocale;
import dlsms.integration.sheet.text.CellText;
import dlsms.tier.Tier;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DateTranslatorTest {

    /** The languages into which MRBS is translated. */
    private static final String MRBS = "ca cs da de el en es eu fi fr gl he hu id it ja ko ms nb nl nn"
            + " pl pt ro ru sk sl sr-Latn sv th tr zh zh-Hant";

    private final DateTimeCells moments = new DateTimeCells();

    private Optional<Instant> read(String cell) {
        return moments.parse(CellText.clean(cell)).map(moment -> moment.toInstant(LocalDate.EPOCH, ZoneOffset.UTC));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "21:00 - Tuesday 03 November 2026",
                "21:00:00 - Tuesday 03 November 2026",
                "09:00pm - Tuesday 03 November 2026",
                "21:00 - mardi 03 novembre 2026",
                "21:00 - wtorek 03 listopada 2026",
                "mardi 3 novembre 2026 à 21:00",
                "mar. 3 nov. 2026 21 h 00",
                "martes, 3 de noviembre de 2026, 9:00 p. m.",
                "2026. 11. 3. 오후 9:00",
                "03-NOV-26 09.00.00.000000 PM",
                "03-févr.-26 21:00"
            })
    void timeMayPrecedeOrFollowADateInAnyLanguage(String cell) {
        assertThat(read(cell))
                .contains(Instant.parse(cell.contains("févr") ? "2026-02-03T21:00:00Z" : "2026-11-03T21:00:00Z"));
    }

    @Test
    @Tier.All
    void fullDatesOfAllLanguagesAreNeverMisreadAndThoseOfMrbsAreRead() {
        List<String> wrong = new ArrayList<>();
        for (ULocale locale : ULocale.getAvailableLocales()) {
            boolean isRequired = List.of(MRBS.split(" ")).contains(locale.toLanguageTag());
            for (int month = 1; month <= 12 && locale.getCountry().isEmpty(); month += isRequired ? 1 : 10) {
                Instant time = LocalDate.of(2026, month, 3).atTime(21, 30).toInstant(ZoneOffset.UTC);
                DateFormat format = DateFormat.getDateTimeInstance(
                        DateFormat.FULL, DateFormat.SHORT, locale.setKeywordValue("calendar", "gregorian"));
                format.setTimeZone(TimeZone.GMT_ZONE);
                String cell = format.format(Date.from(time));
                if (!read(cell).map(time::equals).orElse(!isRequired)) {
                    wrong.add(locale + ": " + cell + " as " + read(cell));
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void monthThatDiffersBetweenLanguagesNeedsItsWeekday() {
        assertThat(DateCells.parseDate("3 listopada 2026")).isEmpty();
        assertThat(DateCells.errorMessage("3 listopada 2026")).contains("two different dates");
        assertThat(DateCells.parseDate("subota, 3. listopada 2026.")).contains(LocalDate.of(2026, 10, 3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"lundi 3 novembre 2026", "vers le 3 novembre 2026", "avant 3 novembre 2026"})
    void wrongWeekdayOrAnyOtherWordIsRefused(String cell) {
        assertThat(DateCells.parseDate(cell)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "13:00 EST, EST",
        "2026-11-03 1:00 PM EST, EST",
        "2026-11-03 13:00:00 Europe/Berlin, Europe/Berlin",
        "Tue Nov 03 13:00:00 CET 2026, CET",
        "Tue Nov 03 2026 13:00:00 GMT+0100 (CET), GMT+0100"
    })
    void namedTimeZoneIsGivenAsTheCause(String cell, String zone) {
        assertThat(read(cell)).isEmpty();
        assertThat(moments.errorMessage(cell)).contains("names the time zone " + zone + ", which can't be read");
    }

    @Test
    void timeZoneIsNeverTakenForAWeekday() {
        for (String zone : "EST CET PST MST CST MEZ MESZ BST IST JST EDT CEST AST WET MET EET MSK SGT HST".split(" ")) {
            for (int day = 2; day <= 8; day++) {
                assertThat(read("2026-11-0" + day + " 09:00 " + zone)).as(zone).isEmpty();
            }
        }
        assertThat(read("2026-11-07 09:00 SAT")).isPresent();
    }

    @Test
    void weekdaysAreReadInOtherLanguages() {
        assertThat(TimeCells.parseWeekdays("lundi-mercredi")).hasSize(3).startsWith(DayOfWeek.MONDAY);
        assertThat(TimeCells.parseWeekdays("Sábado, domingo")).containsExactly(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY);
    }
}
