package dlsms.integration.sheet.dates;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.ClockTime;
import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeCellsTest {

    @ParameterizedTest
    @CsvSource({
        "8:00, 08:00",
        "08:30:00, 08:30",
        "8.30 Uhr, 08:30",
        "8, 08:00",
        "8 pm, 20:00",
        "12:15 a.m., 00:15",
        "24:00, 24:00",
        "0.34375, 08:15",
        "1, 24:00"
    })
    void timeOfDayIsParsedInManyFormats(String cell, String time) {
        assertThat(TimeCells.parseMinutes(cell))
                .hasValue(ClockTime.parseMinutes(time).orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(strings = {"25:00", "8:75", "soon", "13 pm", ""})
    void invalidTimesOfDayAreRejected(String cell) {
        assertThat(TimeCells.parseMinutes(cell)).isEmpty();
    }

    @Test
    void weekdaysAreParsedSinglyAndAsListsOrRanges() {
        assertThat(TimeCells.parseWeekdays("Monday")).containsExactly(DayOfWeek.MONDAY);
        assertThat(TimeCells.parseWeekdays("Mo.")).containsExactly(DayOfWeek.MONDAY);
        assertThat(TimeCells.parseWeekdays("星期一")).containsExactly(DayOfWeek.MONDAY);
        assertThat(TimeCells.parseWeekdays("周一至周三"))
                .isEqualTo(List.of(DayOfWeek.MONDAY, DayOfWeek.TUESDAY, DayOfWeek.WEDNESDAY));
        assertThat(TimeCells.parseWeekdays("Tue, Thurs")).containsExactly(DayOfWeek.TUESDAY, DayOfWeek.THURSDAY);
        assertThat(TimeCells.parseWeekdays("Mo-Di, So"))
                .containsExactly(DayOfWeek.MONDAY, DayOfWeek.TUESDAY, DayOfWeek.SUNDAY);
        assertThat(TimeCells.parseWeekdays("täglich")).hasSize(7);
        assertThat(TimeCells.parseWeekdays("Mo-Fr und Feiertage")).isEmpty();
        assertThat(TimeCells.parseWeekdays("Mo–Mi"))
                .isEqualTo(List.of(DayOfWeek.MONDAY, DayOfWeek.TUESDAY, DayOfWeek.WEDNESDAY));
        assertThat(TimeCells.parseWeekdays("Sat - Sun")).containsExactly(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY);
        assertThat(TimeCells.parseWeekdays("Montag bis gestern")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-12-24 08:30",
                "2026-12-24T08:30",
                "24.12.2026 8:30",
                "24.12.2026, 8.30 Uhr",
                "12/24/2026 8:30 am",
                "2026-12-24T09:30+01:00",
                "46380.3541",
                "46380.354166667"
            })
    void dateWithATimeIsParsed(String cell) {
        assertThat(parseDateTime(cell, false)).contains(LocalDateTime.of(2026, 12, 24, 8, 30));
    }

    @Test
    void dateWithoutATimeCoversTheWholeDay() {
        assertThat(parseDateTime("24.12.2026", false)).contains(LocalDateTime.of(2026, 12, 24, 0, 0));
        assertThat(parseDateTime("24.12.2026", true)).contains(LocalDateTime.of(2026, 12, 25, 0, 0));
        assertThat(parseDateTime("tomorrow 8:30", false)).isEmpty();
        assertThat(parseDateTime("8:30", false)).isEmpty();
        assertThat(parseDateTime("2026-12-24 00:00", true)).contains(LocalDateTime.of(2026, 12, 24, 0, 0));
        assertThat(parseDateTime("2026-12-24T08:30:15", true)).contains(LocalDateTime.of(2026, 12, 24, 8, 30, 15));
    }

    private static Optional<LocalDateTime> parseDateTime(String cell, boolean isEnd) {
        return new DateTimeCells()
                .parseInstant(cell, time -> time.toInstant(ZoneOffset.UTC), isEnd)
                .map(instant -> LocalDateTime.ofInstant(instant, ZoneOffset.UTC));
    }
}
