package dlsms.feature.messages.delivery;

import static dlsms.core.rules.Campus.ANNEX_DESK;
import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.MessageDefaults;
import dlsms.core.model.MessagePreferences;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import dlsms.feature.messages.SampleMessages;
import dlsms.feature.messages.mail.CalendarUpdate;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks who is told again when their next step changes. The clock starts at 08:00. */
class ChangedStepsTest {

    private static final Kind CHANGED = Kind.NEXT_STEP_CHANGED;

    private final Campus campus = new Campus();
    private final Mailbox mailbox = new Mailbox(campus);
    private final Student ann = campus.ann;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {no_check_in: true}          | You don’t need to check in.
            {no_shows_max: 3}            | Missing this deadline counts as a no-show.
            {check_in_early_minutes: 30} | You can check in from 13:30.
            {presence: 'desk'}           | Check in at the library desk or the gate.
            """)
    void newRulesAreToldToThoseWhoHaveReserved(String rules, String sentence) {
        ann.reserves(DESK, campus.from("14:00", "16:00"));

        campus.sets(rules);

        assertThat(mailbox.of(ann, CHANGED)).hasSize(1);
        assertThat(mailbox.text(ann, CHANGED)).contains("Monday 2 March, 14:00 – 16:00", sentence);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{no_shows_max: 5}",
                "{no_shows_max: 3, check_in_late_minutes: 5}",
                "{no_shows_max: 3, minutes_max: 60}",
                "{branch: 'Annex', no_check_in: true}",
                "{group: 'Staff', no_check_in: true}"
            })
    void rulesThatLeaveTheStepAloneAreNotTold(String rules) {
        campus.sets("{no_shows_max: 3}");
        ann.reserves(DESK, campus.from("14:00", "16:00"));

        campus.sets(rules);

        assertThat(mailbox.of(ann, CHANGED)).isEmpty();
    }

    @Test
    void checkInThatIsNeededAgainIsToldOnlyToThoseWhoNeedIt() {
        ann.reserves(DESK, campus.from("14:00", "16:00"));
        campus.sets("{no_check_in: true}");
        campus.ben.reserves(ANNEX_DESK, campus.from("14:00", "16:00")); // keeps the rule under which it was made

        campus.sets("{}");

        assertThat(mailbox.text(ann, CHANGED)).contains("Check in by 14:15");
        assertThat(mailbox.of(campus.ben, CHANGED)).isEmpty();
    }

    @Test
    void seriesGetsOneMessageAndGuestsGetTheirOwn() {
        ann.reservesSeveral(DESK, campus.from("2026-03-03 10:00", "12:00"), campus.from("2026-03-10 10:00", "12:00"));
        campus.cem.confirms(accepted(campus.ben.reserves(ROOM, campus.from("08:30", "10:00"), campus.cem)));

        campus.sets("{no_check_in: true}");

        assertThat(mailbox.of(ann, CHANGED)).hasSize(1);
        assertThat(mailbox.text(ann, CHANGED)).contains("Tuesday 10 March, 10:00 – 12:00 · no check-in needed");
        assertThat(mailbox.of(campus.cem, CHANGED)).hasSize(1);
    }

    @Test
    void dateOfASeriesWithOtherRulesHasItsWholeStep() {
        campus.sets("{first_day: '2026-03-10', last_day: '2026-03-10', presence: 'desk', no_shows_max: 1}");

        ann.reservesSeveral(DESK, campus.from("2026-03-03 10:00", "12:00"), campus.from("2026-03-10 10:00", "12:00"));

        assertThat(mailbox.text(ann, Kind.OWN_RESERVED))
                .contains("Tuesday 3 March, 10:00 – 12:00 · check in by 10:15")
                .contains("Tuesday 10 March, 10:00 – 12:00 · Check in by 10:15, or the seat will be released. Missing"
                        + " this deadline counts as a no-show. Check in at the library desk or the gate.");
    }

    @Test
    void newGroupIsToldOnlyIfItsRulesChangeTheStep() {
        campus.sets("{group: 'External', presence: 'desk'}");
        ann.reserves(DESK, campus.from("14:00", "16:00"));
        campus.ben.reserves(ANNEX_DESK, campus.from("14:00", "16:00"));

        ann.joins("External");
        campus.ben.joins("Alumni");

        assertThat(mailbox.text(ann, CHANGED)).contains("Check in at the library desk");
        assertThat(mailbox.of(campus.ben, CHANGED)).isEmpty();
    }

    @Test
    void rulesOfTheAreaToWhichASeatMovesAreTold() {
        campus.sets("{branch: 'Main', area: 'Groups', no_shows_max: 1}");
        ann.reserves(DESK, campus.from("14:00", "16:00"));

        campus.changes(DESK, SeatChange.builder().area("Groups").build());

        assertThat(mailbox.text(ann, CHANGED)).contains("counts as a no-show");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            no_shows_max: 1, late_return_counts: true  | counts as a no-show
            presence: 'desk', presence_on_return: true | Check in at the library desk
            """)
    void newRulesForReturningAreToldDuringABreak(String rules, String sentence) {
        campus.sets("{away_minutes: 30}");
        ann.stepsAway(accepted(ann.sitsDown(DESK, campus.at("12:00"))));
        campus.sets("{away_minutes: 30, minutes_max: 600}");
        assertThat(mailbox.of(ann, CHANGED)).isEmpty();

        campus.sets("{away_minutes: 30, " + rules + "}");

        assertThat(mailbox.text(ann, CHANGED)).contains("Be back", sentence);
    }

    @Test
    void breakThatAGateStartsShortlyBeforeTheNextReservationIsToldAtOnce() {
        campus.sets("{away_minutes: 30}");
        ann.sitsDown(DESK, campus.at("10:00"));
        ann.reserves(DESK, campus.from("10:00", "12:00"));
        campus.waitsUntil("09:55");

        campus.passes(ann, false, "09:55");

        assertThat(mailbox.text(ann, CHANGED)).startsWith("Be back at seat 1 by 10:25");
    }

    @Test
    void breakThatAGateStartsIsToldButAnOwnBreakIsNot() {
        campus.sets("{away_minutes: 30}");
        ann.sitsDown(DESK, campus.at("12:00"));
        campus.ben.stepsAway(accepted(campus.ben.sitsDown(ANNEX_DESK, campus.at("12:00"))));
        campus.waitsUntil("08:20");

        campus.passes(ann, false, "08:20");

        assertThat(mailbox.text(ann, CHANGED)).startsWith("Be back at seat 1 by 08:50");
        assertThat(mailbox.buttons(ann, CHANGED)).containsExactly("Check in");
        assertThat(mailbox.of(campus.ben, CHANGED)).isEmpty();
    }

    @Test
    void deadlineThatAnOutagePostponesIsTold() {
        ann.reserves(DESK, campus.from("08:30", "12:00"));

        campus.library.outage(Duration.ofHours(1));
        campus.library.tick();

        assertThat(mailbox.text(ann, CHANGED)).contains("Check in by 09:15");
    }

    @Test
    void offerThatAnOutageExtendsIsSentAgain() {
        campus.sets("{hold_minutes: 10}");
        Reservation taken = accepted(campus.ben.reserves(DESK, campus.from("14:00", "16:00")));
        ann.waitsFor(DESK, campus.from("14:00", "16:00"));
        campus.ben.cancels(taken);

        campus.library.outage(Duration.ofHours(1));
        campus.library.tick();

        assertThat(mailbox.text(ann, Kind.SEAT_FREE)).contains("Accept by 09:15");
    }

    @Test
    void guestLearnsTheDeadlineThatAnOutagePostpones() {
        campus.sets("{confirmations_min: 1, confirm_minutes: 10}");
        accepted(ann.reserves(ROOM, campus.from("14:00", "16:00"), campus.ben));

        campus.library.outage(Duration.ofHours(1));
        campus.library.tick();

        assertThat(mailbox.text(campus.ben, CHANGED)).contains("confirm by 09:15");
        assertThat(mailbox.buttons(campus.ben, CHANGED)).contains("Confirm");
    }

    @Test
    void deadlineThatLongerHoursBringForwardIsTold() {
        opensAt(11);
        campus.library.does(new LibraryCommand.Reserve(ann.id(), DESK, campus.from("10:00", "14:00")));
        campus.ben.reserves(ANNEX_DESK, campus.from("11:00", "14:00"));

        opensAt(9);

        assertThat(mailbox.text(ann, Kind.RESERVED)).contains("Check in by 11:15");
        assertThat(mailbox.text(ann, CHANGED)).contains("Check in by 10:15");
        assertThat(mailbox.of(campus.ben, CHANGED)).isEmpty();
    }

    @Test
    void deadlineThatASpecialDayBringsForwardIsTold() {
        opensAt(11);
        campus.library.does(new LibraryCommand.Reserve(ann.id(), DESK, campus.from("2026-03-16 10:00", "14:00")));

        var longer = new SpecialDay(List.of(OpenSpan.of(9 * 60, 22 * 60)), "");
        campus.library.does(new LibraryCommand.SetOpeningHours(
                Scope.ALL,
                Optional.empty(),
                new TreeMap<>(Map.of(LocalDate.parse("2026-03-16"), longer)),
                new TreeSet<>(),
                true));

        assertThat(mailbox.text(ann, CHANGED)).contains("10:15");
    }

    private void opensAt(int hour) {
        var week = new TreeMap<>(Map.of(DayOfWeek.MONDAY, List.of(OpenSpan.of(hour * 60, 22 * 60))));
        campus.library.does(new LibraryCommand.SetOpeningHours(
                Scope.ALL,
                Optional.of(new LibraryCommand.UsualHours(Optional.empty(), week)),
                new TreeMap<>(),
                new TreeSet<>(),
                true));
    }

    @Test
    void guestWhoHasNotAnsweredIsToldIfAnApprovalLeavesLessTime() {
        campus.sets("{confirmations_min: 2, confirm_minutes: 600, approval_hours: 24}");
        Reservation room = accepted(ann.reserves(ROOM, campus.from("10:00", "12:00"), campus.ben, campus.cem));
        campus.cem.confirms(room);

        campus.decides(room, true);

        assertThat(mailbox.text(campus.ben, Kind.INVITED)).contains("confirm by 12:00");
        assertThat(mailbox.text(campus.ben, CHANGED))
                .startsWith("Your meeting has been updated")
                .contains("Please confirm or decline", "confirm by 10:15");
        assertThat(mailbox.buttons(campus.ben, CHANGED)).containsExactly("Confirm", "Decline");
        assertThat(CalendarUpdate.of(mailbox.of(campus.ben, CHANGED).getFirst()))
                .isEmpty();
        assertThat(mailbox.of(campus.cem, CHANGED)).isEmpty();
    }

    @Test
    void approvalThatLeavesTheTimeToAnswerIsNotToldToThoseWhoHaveNotAnswered() {
        campus.sets("{confirmations_min: 1, approval_hours: 24}");
        Reservation room = accepted(ann.reserves(ROOM, campus.from("10:00", "12:00"), campus.ben));

        campus.decides(room, true);

        assertThat(mailbox.of(campus.ben, CHANGED)).isEmpty();
    }

    @Test
    void checkInThatDidNotCarryOverIsToldAsAChange() {
        Reservation first = accepted(ann.sitsDown(DESK, campus.at("10:00")));
        ann.reserves(DESK, campus.from("10:00", "12:00"));
        campus.waitsUntil("09:50");
        ann.checksOut(first);

        campus.waitsUntil("10:00");

        assertThat(mailbox.text(ann, Kind.OWN_RESERVED)).contains("you don’t need to check in again");
        assertThat(mailbox.text(ann, CHANGED)).contains("Check in by 10:15");
        assertThat(mailbox.buttons(ann, CHANGED)).containsExactly("Check in");
    }

    @Test
    void breakThatNoLongerCarriesOverIsTold() {
        campus.sets("{away_minutes: 90}");
        Reservation first = accepted(ann.sitsDown(DESK, campus.at("10:00")));
        campus.waitsUntil("09:10");
        ann.stepsAway(first);
        ann.reserves(DESK, campus.from("10:00", "12:00"));
        assertThat(mailbox.text(ann, Kind.OWN_RESERVED)).contains("Be back and check in again by 10:40");

        ann.checksOut(first);

        assertThat(mailbox.text(ann, CHANGED)).contains("Check in by 10:15");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gate", "page"})
    void hostIsToldWhenAGuestEndsABreakThatWouldHaveCarriedOver(String way) {
        leavesRoomBeforeNextReservation();

        if (way.equals("gate")) {
            campus.passes(campus.ben, true, "09:50");
        } else {
            accepted(campus.ben.checksIn(campus.open(ann).getFirst()));
        }

        assertThat(mailbox.text(ann, CHANGED)).contains("10:00 – 12:00", "Check in by 10:15");
    }

    @Test
    void hostWhoEndsTheirOwnBreakIsNotTold() {
        leavesRoomBeforeNextReservation();

        accepted(ann.checksIn(campus.open(ann).getFirst()));

        assertThat(mailbox.of(ann, CHANGED)).isEmpty();
    }

    /** Ben is a guest until 10:00 only. Ann may stay away until 10:50. */
    private void leavesRoomBeforeNextReservation() {
        campus.sets("{away_minutes: 60}");
        Reservation first = accepted(ann.reserves(ROOM, campus.from("08:00", "10:00"), campus.ben));
        accepted(campus.ben.confirms(first));
        accepted(ann.checksIn(first));
        accepted(ann.reserves(ROOM, campus.from("10:00", "12:00")));
        campus.waitsUntil("09:50");
        accepted(ann.stepsAway(first));
    }

    @Test
    void breakThatCarriesOverIsToldAtTheStart() {
        campus.sets("{away_minutes: 30}");
        Reservation first = accepted(ann.sitsDown(DESK, campus.at("10:00")));
        ann.reserves(DESK, campus.from("10:00", "12:00"));
        campus.waitsUntil("09:50");
        accepted(ann.stepsAway(first));

        campus.waitsUntil("10:00");

        assertThat(mailbox.text(ann, CHANGED)).startsWith("Be back at seat 1 by 10:20");
    }

    @Test
    void changesUseTheChannelsOfChangesByStaffAndWebhooksMustAskForThem() {
        assertThat(MessagePreferences.channelsFor(SampleMessages.reader("en"), CHANGED, MessageDefaults.BUILT_IN))
                .containsExactly(MessageChannel.MAIL, MessageChannel.PHONE);
        assertThat(CHANGED.isOptIn()).isTrue();
    }
}
