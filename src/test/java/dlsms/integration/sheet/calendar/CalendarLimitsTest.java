package dlsms.integration.sheet.calendar;

import static dlsms.integration.sheet.calendar.HolidayFileTest.calendar;
import static dlsms.integration.sheet.calendar.HolidayFileTest.event;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.integration.sheet.limits.FileLimit;
import dlsms.tier.Tier;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that oversized or malformed calendars are refused, and that no calendar takes unbounded work. */
class CalendarLimitsTest {

    private static final String START = "DTSTART;VALUE=DATE:20261224";

    private static HolidayFile.Read read(String content) {
        return HolidayFile.read(
                calendar(content).getBytes(StandardCharsets.UTF_8), Optional.empty(), HolidayFileTest.WINDOW);
    }

    private static List<HolidayFile.Day> days(String content) {
        return ((HolidayFile.Found) read(content)).days();
    }

    private static void assertRefused(FileLimit limit, String content) {
        assertThat(read(content)).isEqualTo(new HolidayFile.Unreadable(limit.errorMessage()));
    }

    @Test
    void oversizedCalendarsAreRefused() {
        assertRefused(FileLimit.CALENDAR_BYTES, " ".repeat(4 << 20));
        assertRefused(FileLimit.CALENDAR_EVENTS, event(START).repeat(5_001));
        assertRefused(
                FileLimit.CALENDAR_VALUES,
                event("CATEGORIES:" + ",".repeat(60_000)).repeat(2));
        assertRefused(FileLimit.CALENDAR_LINE_CHARS, event("SUMMARY:" + "x\r\n ".repeat(100_000)));
        assertRefused(FileLimit.CALENDAR_DEPTH, "BEGIN:VEVENT\r\n".repeat(16));
    }

    @Test
    @Tier.All
    void excessiveRepetitionIsRefused() {
        assertRefused(FileLimit.RULE_OCCURRENCES, event("DTSTART:16010101", "RRULE:FREQ=DAILY"));
        assertRefused(FileLimit.RULE_INTERVAL, event(START, "RRULE:FREQ=WEEKLY;INTERVAL=2147483647"));
        assertRefused(FileLimit.RULE_CHARS, event(START, "RRULE:FREQ=DAILY;BYDAY=" + "MO,".repeat(200)));
        assertRefused(
                FileLimit.CALENDAR_STEPS,
                event(START, "DURATION:P999D", "RRULE:FREQ=DAILY").repeat(10));
        assertRefused(FileLimit.CALENDAR_STEPS, event("UID:1", START).repeat(1_500));
    }

    @ParameterizedTest
    @ValueSource(strings = {"A\\, ", "A ", "(", "closed on ", "a"})
    void longTextsAreMatchedWithoutOverflowingTheStack(String word) {
        String text = word.repeat(2_000);
        assertThat(days(event(
                        START, "SUMMARY:" + text, "DESCRIPTION:" + text, "LOCATION:" + text, "CATEGORIES:" + text)))
                .singleElement()
                .satisfies(day -> assertThat(day.category()).isEmpty());
    }

    @Test
    void ruleThatNeverMatchesEnds() {
        assertThat(days(event(START, "RRULE:FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30")))
                .hasSize(1);
    }

    @Test
    void timesOfDayInARuleAreIgnored() {
        assertThat(days(event(START, "RRULE:FREQ=DAILY;COUNT=3;BYHOUR=1,2;BYMINUTE=1,2;BYSECOND=1,2")))
                .hasSize(3);
    }

    @Test
    void timeZoneRulesAreNotExpanded() {
        String zone = """
                BEGIN:VTIMEZONE
                TZID:Busy
                BEGIN:STANDARD
                DTSTART:16010101T000000
                RRULE:FREQ=SECONDLY
                TZOFFSETFROM:+0200
                TZOFFSETTO:+0100
                END:STANDARD
                END:VTIMEZONE
                """;
        assertThat(days(zone + event("DTSTART;TZID=Busy:20261224T000000", "DURATION:P2D")))
                .hasSize(2);
    }

    @Test
    void alarmsAreSkippedAndQuotedPrintableLinesAreJoined() {
        assertThat(days(event(
                        START,
                        "BEGIN:VALARM",
                        "DURATION:P5D",
                        "END:VALARM",
                        "SUMMARY;ENCODING=QUOTED-PRINTABLE:A=20=",
                        "day")))
                .extracting(HolidayFile.Day::reason)
                .containsExactly("A day");
    }

    @ParameterizedTest
    @ValueSource(strings = {"DTEND:20261340", "EXDATE:20261224T250000", "RRULE:FREQ=YEARLY;BYMONTH=2000000000"})
    void invalidDatesAreRefused(String line) {
        assertThat(read(event(START, line)).toString()).contains("invalid date");
    }

    @Test
    void parserFailureIsARefusal() {
        assertThat(read(event(START, "RRULE:FREQ=DAILY;BYDAY=99999999999MO")).toString())
                .contains("damaged");
    }

    @Test
    void interruptCancelsReading() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> read(event(START))).isInstanceOf(CancellationException.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void fuzzSeedsAreCalendars() {
        assertThat(CalendarFuzzer.seeds())
                .allMatch(seed ->
                        HolidayFile.read(seed, Optional.empty(), HolidayFileTest.WINDOW) instanceof HolidayFile.Found);
    }
}
