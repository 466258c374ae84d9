package dlsms.core.hours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CalendarTest {

    private static final ZoneOffsets BERLIN = new ZoneOffsets(
            "Europe/Berlin",
            "2025b",
            List.of(
                    new ZoneOffsets.Change(Instant.parse("2026-01-01T00:00:00Z"), 3_600),
                    new ZoneOffsets.Change(Instant.parse("2026-03-29T01:00:00Z"), 7_200),
                    new ZoneOffsets.Change(Instant.parse("2026-10-25T01:00:00Z"), 3_600)),
            Instant.MAX);

    private static final OpenSpan DAYTIME = new OpenSpan(8 * 60, 22 * 60);
    private static final OpenSpan LATE = OpenSpan.of(20 * 60, 2 * 60);

    private static Hours week(Map<DayOfWeek, List<OpenSpan>> week) {
        return new Hours(new TreeMap<>(week), new TreeMap<>());
    }

    private static Hours special(String date, OpenSpan... open) {
        var days = new TreeMap<>(Map.of(LocalDate.parse(date), new SpecialDay(List.of(open), "Holiday")));
        return new Hours(new TreeMap<>(), days);
    }

    private static Instant at(String time) {
        return Instant.parse(time);
    }

    private static Instant until(Calendar calendar, String moment) {
        return calendar.openUntil(at(moment), at("2026-12-31T00:00:00Z"));
    }

    @Test
    void calendarWithoutHoursIsAlwaysOpen() {
        assertThat(Calendar.ALWAYS_OPEN.openUntil(at("2026-03-02T03:00:00Z"), at("2030-03-02T03:00:00Z")))
                .isEqualTo(at("2030-03-02T03:00:00Z"));
        assertThat(Calendar.ALWAYS_OPEN.nextOpening(at("2026-03-02T03:00:00Z"))).isEmpty();
    }

    @Test
    void nextStepIsTheFirstMatchingLocalMinuteEvenWhenTheClocksChange() {
        var calendar = new Calendar(BERLIN, List.of());
        for (String eve : List.of("2026-03-28T20:00:00.5Z", "2026-10-24T20:00:00.5Z")) {
            for (int step : List.of(1, 15, 25, 90, 120, 1_000)) {
                for (int minutes = 0; minutes < 420; minutes += 7) {
                    Instant moment = at(eve).plus(Duration.ofMinutes(minutes));
                    Instant expected = Stream.iterate(moment.plusMillis(59_500), next -> next.plusSeconds(60))
                            .filter(next -> calendar.toLocal(next).get(ChronoField.MINUTE_OF_DAY) % step == 0)
                            .findFirst()
                            .orElseThrow();

                    assertThat(calendar.nextStep(moment, step)).isEqualTo(expected);
                    assertThat(calendar.nextStep(expected, step)).isEqualTo(expected);
                }
            }
        }
    }

    @Test
    void openingHoursFollowLocalTime() {
        var calendar = new Calendar(
                BERLIN, List.of(week(Map.of(DayOfWeek.FRIDAY, List.of(DAYTIME), DayOfWeek.MONDAY, List.of(DAYTIME)))));
        assertThat(until(calendar, "2026-03-27T07:00:00Z")).isEqualTo(at("2026-03-27T21:00:00Z"));
        assertThat(until(calendar, "2026-03-27T06:59:59Z")).as("closed").isEqualTo(at("2026-03-27T06:59:59Z"));
        assertThat(calendar.nextOpening(at("2026-03-27T21:00:00Z")))
                .as("in summer time")
                .contains(at("2026-03-30T06:00:00Z"));
    }

    @Test
    void openingHoursDoNotDependOnTheOrderOfLookups() {
        var calendar = new Calendar(BERLIN, List.of(week(Map.of(DayOfWeek.FRIDAY, List.of(DAYTIME)))));
        var days = new ArrayList<>(
                LocalDate.of(2026, 1, 1).datesUntil(LocalDate.of(2028, 1, 1)).toList());
        Collections.shuffle(days, new Random(1));
        for (LocalDate day : days) {
            Instant noon = BERLIN.toInstant(day.atTime(12, 0));
            assertThat(calendar.day(noon)).isEqualTo(day);
            assertThat(calendar.isOpen(noon, noon.plusSeconds(60))).isEqualTo(day.getDayOfWeek() == DayOfWeek.FRIDAY);
        }
    }

    @Test
    void overnightHoursEndOnTheNextDay() {
        var calendar = new Calendar(BERLIN, List.of(week(Map.of(DayOfWeek.FRIDAY, List.of(DAYTIME, LATE)))));
        assertThat(until(calendar, "2026-03-27T08:00:00Z")).isEqualTo(at("2026-03-28T01:00:00Z"));
        assertThat(until(calendar, "2026-03-28T00:30:00Z")).isEqualTo(at("2026-03-28T01:00:00Z"));
    }

    @Test
    void specialDaysAndNarrowerScopesTakePrecedence() {
        Hours usual = week(Map.of(DayOfWeek.FRIDAY, List.of(DAYTIME)));
        LocalDate friday = LocalDate.parse("2026-12-25");
        assertThat(new Calendar(BERLIN, List.of(usual, special("2026-12-25"))).openSpans(friday))
                .isEmpty();
        assertThat(new Calendar(BERLIN, List.of(special("2026-12-25", LATE), usual, special("2026-12-25")))
                        .openSpans(friday))
                .containsExactly(LATE);
        assertThat(new Calendar(BERLIN, List.of(usual)).openSpans(friday)).containsExactly(DAYTIME);
        assertThat(new Calendar(BERLIN, List.of(usual)).openSpans(friday.plusDays(1)))
                .isEmpty();
    }

    @Test
    void dayHas23To25Hours() {
        var calendar = new Calendar(BERLIN, List.of());
        LocalDate spring = LocalDate.parse("2026-03-29");
        LocalDate autumn = LocalDate.parse("2026-10-25");
        assertThat(Duration.between(calendar.startOfDay(spring), calendar.startOfDay(spring.plusDays(1))))
                .isEqualTo(Duration.ofHours(23));
        assertThat(Duration.between(calendar.startOfDay(autumn), calendar.startOfDay(autumn.plusDays(1))))
                .isEqualTo(Duration.ofHours(25));
        assertThat(calendar.wallClockDuration(calendar.startOfDay(autumn), calendar.startOfDay(autumn.plusDays(1))))
                .isEqualTo(Duration.ofHours(24));
    }

    @Test
    void ambiguousLocalTimeUsesTheEarlierInstantAndSkippedTimeMovesForward() {
        assertThat(BERLIN.toInstant(LocalDateTime.parse("2026-10-25T02:30"))).isEqualTo(at("2026-10-25T00:30:00Z"));
        assertThat(BERLIN.toInstant(LocalDateTime.parse("2026-10-25T03:00"))).isEqualTo(at("2026-10-25T02:00:00Z"));
        assertThat(BERLIN.toInstant(LocalDateTime.parse("2026-03-29T02:30"))).isEqualTo(at("2026-03-29T01:30:00Z"));
        assertThat(BERLIN.toInstant(LocalDateTime.parse("2026-03-29T03:00"))).isEqualTo(at("2026-03-29T01:00:00Z"));
        assertThat(BERLIN.toLocal(at("2026-03-29T01:00:00Z"))).isEqualTo(LocalDateTime.parse("2026-03-29T03:00"));
    }

    @Test
    void openForFindsTheNextOpenPeriodThatIsLongEnough() {
        var noon = new OpenSpan(12 * 60, 13 * 60);
        var calendar = new Calendar(
                BERLIN, List.of(week(Map.of(DayOfWeek.FRIDAY, List.of(noon), DayOfWeek.SATURDAY, List.of(DAYTIME)))));
        Instant friday = at("2026-03-27T11:30:00Z");
        assertThat(calendar.findOpenPeriodStart(Duration.ofMinutes(30), friday)).contains(friday);
        assertThat(calendar.findOpenPeriodStart(Duration.ofHours(2), friday)).contains(at("2026-03-28T07:00:00Z"));
        assertThat(calendar.findOpenPeriodStart(Duration.ofHours(15), friday))
                .as("never")
                .isEmpty();
    }

    @Test
    void timesOfDayAreParsedAndFormatted() {
        assertThat(ClockTime.parseMinutes("8:05")).hasValue(485);
        assertThat(ClockTime.parseMinutes(" 24:00")).hasValue(1_440);
        for (String wrong : List.of("", "8", "24:01", "12:60", "-1:00", "08:00:00")) {
            assertThat(ClockTime.parseMinutes(wrong)).as(wrong).isEmpty();
        }
        assertThat(OpenSpan.of(8 * 60, 24 * 60)).hasToString("08:00-24:00");
        assertThat(LATE).hasToString("20:00-02:00");
        assertThatThrownBy(() -> new OpenSpan(60, 60)).isInstanceOf(IllegalArgumentException.class);
    }
}
