package dlsms.core.rules.eligibility;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.PartyRequest;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import dlsms.feature.settings.TimeZones;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Checks periods that touch several days. */
class MultiDayPeriodTest {

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;

    @Test
    void everyDayDecidesWhoMayReserve() {
        campus.sets("[{check_in_late_minutes: 15}, "
                + "{first_day: '2026-03-03', last_day: '2026-03-20', groups_only: 'student'}]");

        refused(Refusal.ONLY_FOR_GROUPS, ann.reserves(DESK, campus.from("23:59", "20:00")));
        campus.waitsUntil("2026-03-03 09:00");
        refused(Refusal.ONLY_FOR_GROUPS, ann.reserves(DESK, campus.from("2026-03-02 23:59", "20:00")));
    }

    @Test
    void approvalAppliesOnEachDayOfAMeeting() {
        campus.sets("{weekdays: ['TUESDAY'], branch: 'Main', area: 'Rooms', approval_hours: 24, people_min: 4}");

        refused(Refusal.TOO_FEW_PEOPLE, ann.reserves(Campus.ROOM, campus.from("23:59", "04:00")));
        assertThat(accepted(ann.reservesFor(4, Campus.ROOM, campus.from("23:59", "04:00")))
                        .isPending())
                .isTrue();
    }

    @Test
    void roomIsNotOfferedToTooFewPeopleForTheNextDay() {
        campus.changes(Campus.OTHER_ROOM, SeatChange.builder().area("Large").build());
        campus.sets("[{hold_minutes: 10}, {weekdays: ['TUESDAY'], branch: 'Main', area: 'Large', people_min: 3}]");
        Slot night = campus.from("23:00", "04:00");
        accepted(campus.ben.reservesFor(3, Campus.ROOM, night));
        Reservation other = accepted(campus.cem.reservesFor(3, Campus.OTHER_ROOM, night));
        ann.does(new LibraryCommand.ReserveAny(
                ann.criteria(night, anyIn("")).with(new PartyRequest(2, List.of())), 1, true));

        accepted(campus.cem.cancels(other));

        assertThat(library.waitlist())
                .singleElement()
                .matches(entry -> entry.notified().isEmpty());
    }

    @Test
    void changesFollowTheRoomRulesOfTheNextDay() {
        campus.sets("{weekdays: ['TUESDAY'], branch: 'Main', area: 'Rooms', people_min: 4}");
        Reservation alone = accepted(campus.ben.reserves(Campus.OTHER_ROOM, campus.from("23:00", "23:59")));
        Reservation four = accepted(ann.reservesFor(4, Campus.ROOM, campus.from("23:00", "04:00")));
        var extension = new LibraryCommand.ChangeEnd(alone.id(), four.slot().end());

        refused(Refusal.TOO_FEW_PEOPLE, campus.ben.does(extension));
        refused(Refusal.TOO_FEW_PEOPLE, ann.does(new PartyCommand.ChangeParty(four.id(), PartyRequest.ALONE)));

        campus.sets("{weekdays: ['TUESDAY'], branch: 'Main', area: 'Rooms', approval_hours: 24}");
        refused(Refusal.APPROVAL_NEEDED, campus.ben.does(extension));
    }

    @Test
    void dailyLimitOfOneWeekdayDoesNotCountTheNextDay() {
        campus.sets("{weekdays: ['MONDAY'], day_minutes_max: 60}");

        refused(Refusal.DAY_TOO_LONG, ann.reserves(DESK, campus.from("22:30", "03:00")));
        accepted(ann.reserves(DESK, campus.from("23:30", "03:00")));
    }

    @Test
    void everyDayMustBeReleased() {
        campus.sets("{first_day: '2026-03-04', last_day: '2026-03-20', "
                + "ahead_days_max: 1, ahead_from: '18:00', daily_draw: true}");

        assertThat(refused(Refusal.DAY_NOT_OPEN_YET, ann.reserves(DESK, campus.from("2026-03-03 23:59", "20:00")))
                        .possibleFrom())
                .contains(campus.at("2026-03-03 18:00"));
    }

    @Test
    void startBeforeTodayClaimsNothingOfYesterday() {
        campus.sets("{check_in_late_minutes: 15}");

        assertThat(accepted(ann.reserves(DESK, campus.from("2026-03-01 23:59", "12:00")))
                        .slot())
                .isEqualTo(campus.from("00:00", "12:00"));
    }

    @Test
    void eveningEntryLeavesTheNextDaysEntry() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        ann.entersDraw(campus.from("2026-03-05 09:00", "17:00"), anyIn(""));

        ann.entersDraw(campus.from("2026-03-04 20:00", "01:00"), anyIn(""));
        campus.draws();

        assertThat(campus.open(ann)).hasSize(2);
    }

    @Test
    void overnightEntryRepeatsAfterAWeek() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        ann.does(new DrawCommand.EnterDraw(
                ann.criteria(campus.from("2026-03-03 20:00", "02:00"), anyIn("")), List.of(DayOfWeek.TUESDAY)));

        campus.draws();

        assertThat(nextPeriod()).isEqualTo(campus.from("2026-03-10 20:00", "02:00"));
    }

    @Test
    void repeatingEntryReturnsToItsTimeAfterTheClocksChange() {
        enterDailyBeforeClocksGoForward("05:00");

        campus.draws();
        assertThat(nextPeriod())
                .as("03:30, because 02:30 is skipped")
                .isEqualTo(campus.from("2026-03-29 01:30", "04:00"));
        campus.draws();
        assertThat(nextPeriod()).as("02:30 again").isEqualTo(campus.from("2026-03-30 00:30", "04:00"));
    }

    @Test
    void repeatingEntrySkipsTheDayOnWhichItsPeriodDoesNotExist() {
        enterDailyBeforeClocksGoForward("02:00");

        campus.draws();

        assertThat(nextPeriod()).isEqualTo(campus.from("2026-03-30 00:30", "01:00"));
    }

    /** Enters the draw from 02:30 in Berlin. */
    private void enterDailyBeforeClocksGoForward(String endUtc) {
        var berlin =
                new LibraryCommand.UsualHours(TimeZones.offsetTable("Europe/Berlin", library.now()), new TreeMap<>());
        library.does(new LibraryCommand.SetOpeningHours(
                Scope.ALL, Optional.of(berlin), new TreeMap<>(), new TreeSet<>(), false));
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        campus.waitsUntil("2026-03-27 08:00");
        ann.does(new DrawCommand.EnterDraw(
                ann.criteria(campus.from("2026-03-28 01:30", endUtc), anyIn("")), List.of(DayOfWeek.values())));
    }

    private Slot nextPeriod() {
        return library.state.draws().entriesOf(ann.id()).getFirst().criteria().slot();
    }
}
