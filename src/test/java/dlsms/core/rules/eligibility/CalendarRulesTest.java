package dlsms.core.rules.eligibility;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests slots, terms and suspensions across day, year and daylight saving boundaries. All times are in UTC. */
class CalendarRulesTest {

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;

    /** Sets the time zone to Berlin: UTC+1, and UTC+2 from 29 March until 25 October. */
    private void useBerlinTime() {
        var berlin = new ZoneOffsets(
                "Europe/Berlin",
                "",
                List.of(
                        new ZoneOffsets.Change(campus.at("2026-01-01 00:00"), 3_600),
                        new ZoneOffsets.Change(campus.at("2026-03-29 01:00"), 7_200),
                        new ZoneOffsets.Change(campus.at("2026-10-25 01:00"), 3_600)),
                Instant.MAX);
        var hours = new LibraryCommand.UsualHours(Optional.of(berlin), new TreeMap<>());
        campus.library.does(new LibraryCommand.SetOpeningHours(
                Scope.ALL, Optional.of(hours), new TreeMap<>(), new TreeSet<>(), false));
    }

    @Test
    void slotCanEndOnTheNextDay() {
        campus.sets("{slots: '06:00-12:00, 18:00-22:00, 22:00-06:00'}");
        campus.library.allowManySeats();
        refused(Refusal.NOT_A_SLOT, ann.reserves(DESK, campus.from("22:00", "00:00")));
        accepted(ann.reserves(DESK, campus.from("22:00", "06:00")));
        accepted(ann.reserves(OTHER_DESK, campus.from("18:00", "12:00")));
        // the slots have a gap from 12:00 to 18:00
        refused(Refusal.NOT_A_SLOT, ann.reserves(TABLE, campus.from("2026-03-03 06:00", "22:00")));
        campus.waitsUntil("2026-03-03 02:10");
        accepted(campus.ben.sitsDown(TABLE, campus.at("06:00")));
    }

    @Test
    void slotsFollowLocalTimeAcrossDaylightSavingChanges() {
        useBerlinTime();
        campus.sets("{slots: '08:00-13:00, 22:00-08:00'}");
        accepted(ann.reserves(DESK, campus.from("2026-03-28 07:00", "12:00")));
        accepted(ann.reserves(DESK, campus.from("2026-03-28 21:00", "06:00"))); // lasts nine hours
        accepted(ann.reserves(DESK, campus.from("2026-03-29 06:00", "11:00")));
        refused(Refusal.NOT_A_SLOT, ann.reserves(OTHER_DESK, campus.from("2026-03-29 07:00", "12:00")));
        refused(Refusal.NOT_A_SLOT, ann.reserves(DESK, campus.from("2026-10-24 20:00", "06:00")));
        accepted(ann.reserves(DESK, campus.from("2026-10-24 20:00", "07:00"))); // lasts eleven hours
    }

    @Test
    void skippedSlotLeavesNoGapAndRepeatedSlotLastsTwiceAsLong() {
        useBerlinTime();
        campus.sets("{slots: '01:00-02:00, 02:00-03:00, 03:00-04:00'}");
        accepted(ann.reserves(DESK, campus.from("2026-03-29 00:00", "02:00")));
        refused(Refusal.NOT_A_SLOT, ann.reserves(DESK, campus.from("2026-10-25 00:00", "01:00")));
        accepted(ann.reserves(DESK, campus.from("2026-10-25 00:00", "02:00")));
    }

    @Test
    void twoHourStepsCountFromLocalMidnight() {
        useBerlinTime();
        campus.sets("{start_step_minutes: 120}");
        accepted(ann.reserves(DESK, campus.from("2026-03-28 07:00", "09:00")));
        assertThat(refused(Refusal.START_BETWEEN_STEPS, ann.reserves(DESK, campus.from("2026-03-29 07:00", "09:00")))
                        .possibleFrom())
                .contains(campus.at("2026-03-29 08:00"));
    }

    @Test
    void datesAndMonthsBeginAtLocalMidnight() {
        useBerlinTime();
        campus.sets(
                "[{month_reservations_max: 1}, {first_day: '2026-04-01', last_day: '2026-04-01', minutes_max: 30}]");
        campus.library.allowManySeats();
        accepted(ann.reserves(DESK, campus.from("2026-03-31 21:00", "22:00")));
        refused(Refusal.MONTH_HAS_ENOUGH, ann.reserves(TABLE, campus.from("2026-03-31 21:59", "23:00")));
        refused(Refusal.LONGER_THAN_ALLOWED, ann.reserves(DESK, campus.from("2026-03-31 22:00", "23:00")));
        accepted(ann.reserves(DESK, campus.from("2026-03-31 22:00", "22:30")));
    }

    @Test
    void termCanSpanTwoCalendarYears() {
        campus.sets("{term_minutes_max: 180, term_starts: '10-01, 04-01'}");
        campus.uses(ann, DESK, campus.from("2026-09-30 09:00", "12:00"));
        campus.uses(ann, DESK, campus.from("2026-12-30 09:00", "11:00"));
        campus.waitsUntil("2027-01-04 08:00");
        assertThat(refused(Refusal.TERM_TOO_LONG, ann.reserves(DESK, campus.from("09:00", "11:00")))
                        .possibleFrom())
                .contains(campus.at("2027-04-01 00:00"));
        accepted(ann.reserves(DESK, campus.from("2027-03-31 23:30", "00:30")));
        accepted(ann.reserves(DESK, campus.from("2027-04-01 09:00", "12:00")));
    }

    @Test
    void termDefaultsToTheCalendarYear() {
        campus.sets("{term_reservations_max: 1}");
        campus.uses(ann, DESK, campus.from("09:00", "10:00"));
        refused(Refusal.TERM_HAS_ENOUGH, ann.reserves(DESK, campus.from("2026-12-31 09:00", "10:00")));
        accepted(ann.reserves(DESK, campus.from("2027-01-01 09:00", "10:00")));
    }

    @Test
    void usageBeforeALimitWasSetDoesNotCount() {
        campus.uses(ann, DESK, campus.from("09:00", "10:00"));
        campus.sets("{month_reservations_max: 1}");
        accepted(ann.reserves(DESK, campus.from("11:00", "12:00")));
    }

    @Test
    void repeatSuspensionWithinAYearIsLonger() {
        campus.sets("{no_shows_max: 1, pause_days: 1, further_pause_days: '10'}");
        misses("2026-03-02");
        assertThat(ann.details().pausedUntil()).contains(campus.at("2026-03-03 09:15"));
        misses("2027-03-02");
        assertThat(ann.details().pausedUntil()).contains(campus.at("2027-03-12 09:15"));
        misses("2028-03-12");
        assertThat(ann.details().pausedUntil()).contains(campus.at("2028-03-13 09:15"));
    }

    private void misses(String day) {
        campus.waitsUntil(day + " 08:00");
        accepted(ann.reserves(DESK, campus.from("09:00", "10:00")));
        campus.waitsUntil("09:15");
    }
}
