package dlsms.core.rules.eligibility;

import static dlsms.core.model.Refusal.ONLY_FOR_NOW;
import static dlsms.core.model.Refusal.SEAT_TURNOVER;
import static dlsms.core.model.Refusal.START_BETWEEN_STEPS;
import static dlsms.core.rules.Campus.OTHER_ROOM;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import dlsms.core.rules.administration.ImportConflicts;
import dlsms.core.rules.administration.RuleTrial;
import dlsms.core.rules.presence.DoorAccess;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code turnover_minutes}, with 15 minutes for the two rooms of the main branch. */
class TurnoverTest {

    private static final String RULE = "{branch: Main, area: Rooms, turnover_minutes: 15}";

    private final Campus campus = new Campus();
    private final LibraryState state = campus.library.state;
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Student cem = campus.cem;

    @BeforeEach
    void setRule() {
        campus.sets(RULE);
    }

    private Reservation has(Student student, SeatId seat, String start, String end) {
        return accepted(student.reserves(seat, campus.from(start, end)));
    }

    private Reservation staffGive(Student student, SeatId seat, String start, String end) {
        return accepted(campus.library.does(new LibraryCommand.Reserve(student.id(), seat, campus.from(start, end))));
    }

    private Optional<Slot> offerTo(Student student) {
        return state.waitlistOf(student.id()).getFirst().offer().map(offer -> offer.slot());
    }

    @Test
    void refusalNamesTheBlockedPeriodAndTheNextStart() {
        has(ann, ROOM, "10:00", "12:00");
        has(cem, ROOM, "13:00", "14:00");

        Outcome.Rejected refusal = SEAT_TURNOVER.rejected(campus.from("09:45", "12:15"), 15);
        assertThat(ben.reserves(ROOM, campus.from("12:00", "12:30")))
                .isEqualTo(refusal.retryableFrom(campus.at("12:15")));
        assertThat(ben.reserves(ROOM, campus.from("09:00", "10:00")))
                .isEqualTo(refusal.retryableFrom(campus.at("14:15")));
        has(ben, ROOM, "12:15", "12:45");
        has(ben, ROOM, "09:00", "09:45");
    }

    @Test
    void nextStartFollowsTheSteps() {
        campus.sets("{start_step_minutes: 30}");
        has(ann, ROOM, "10:00", "12:00");
        has(cem, ROOM, "13:30", "14:00");

        assertThat(ben.reserves(ROOM, campus.from("12:00", "13:00")))
                .isEqualTo(SEAT_TURNOVER
                        .rejected(campus.from("09:45", "12:15"), 15)
                        .retryableFrom(campus.at("14:30")));
        has(ben, ROOM, "14:30", "15:30");
    }

    @Test
    void nextStartIsAFixedSlotOfTheSameLength() {
        campus.sets("{slots: '10:00-12:00, 12:00-14:00, 14:00-16:00, 16:00-17:00'}");
        has(ann, ROOM, "10:00", "12:00");

        Outcome.Rejected refusal = SEAT_TURNOVER.rejected(campus.from("09:45", "12:15"), 15);
        assertThat(ben.reserves(ROOM, campus.from("12:00", "14:00")))
                .isEqualTo(refusal.retryableFrom(campus.at("14:00")));
        has(ben, ROOM, "14:00", "16:00");
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void refusalNamesNoNextStartIfNoFixedSlotBeginsOnAStep() {
        has(ann, ROOM, "10:00", "12:00");
        campus.sets("{start_step_minutes: 30, slots: '12:10-14:00, 14:15-16:05'}");

        assertThat(ben.reserves(ROOM, campus.from("12:10", "14:00")))
                .isEqualTo(SEAT_TURNOVER.rejected(campus.from("09:45", "12:15"), 15));
    }

    @Test
    void onlyTheUserWithTheOfferMayStartBetweenTheSteps() {
        campus.sets("{start_step_minutes: 60}");
        Reservation first = accepted(ann.sitsDown(ROOM, campus.at("12:00")));
        ben.waitsFor(ROOM, campus.from("09:00", "12:00"));
        cem.waitsFor(ROOM, campus.from("09:00", "12:00"));
        campus.waitsUntil("09:05");

        accepted(ann.checksOut(first));

        refused(START_BETWEEN_STEPS, cem.reserves(ROOM, campus.from("09:20", "12:00")));
        has(ben, ROOM, "09:20", "12:00");
    }

    @Test
    void offerWaitsForAnotherUsersOfferInsideTheTurnover() {
        campus.sets("{offer_minutes: 0}");
        Reservation first = accepted(ann.sitsDown(ROOM, campus.at("09:00")));
        ann.waitsFor(ROOM, campus.from("09:00", "09:05"));
        ben.waitsFor(ROOM, campus.from("08:30", "12:00"));

        campus.waitsUntil("09:00");
        assertThat(campus.status(first)).isEqualTo(Reservation.Status.COMPLETED);
        assertThat(offerTo(ann)).isPresent();
        assertThat(offerTo(ben)).isEmpty();

        campus.waitsUntil("09:05");
        assertThat(offerTo(ben)).contains(campus.from("09:15", "12:00"));
    }

    @Test
    void ownReservationsAndOtherAreasNeedNoneAndNoQuotaCountsIt() {
        campus.sets("{day_minutes_max: 120, open_minutes_max: 120}");
        has(ann, ROOM, "10:00", "11:00");
        has(ann, ROOM, "11:00", "12:00");
        has(ben, TABLE, "10:00", "11:00");
        has(cem, TABLE, "11:00", "12:00");
    }

    @Test
    void everyWayToGetTheRoomKeepsIt() {
        Reservation cancelled = has(ben, ROOM, "12:00", "13:00");
        accepted(ben.cancels(cancelled));
        has(ann, ROOM, "10:00", "12:00");
        Reservation elsewhere = has(ben, OTHER_ROOM, "12:00", "13:00");
        Reservation early = has(cem, ROOM, "09:00", "09:30");

        refused(SEAT_TURNOVER, ben.undoes(cancelled));
        refused(SEAT_TURNOVER, ben.moves(elsewhere, ROOM));
        refused(SEAT_TURNOVER, ben.sitsDown(ROOM, campus.at("08:50")));
        refused(SEAT_TURNOVER, ben.reservesSeveral(ROOM, campus.from("15:00", "16:00"), campus.from("12:10", "13:00")));
        refused(SEAT_TURNOVER, cem.changesEnd(early, campus.at("09:46")));
        refused(
                SEAT_TURNOVER,
                cem.does(new LibraryCommand.Move(
                        early.id(), ROOM, Optional.empty(), Optional.of(campus.from("09:30", "10:00")))));
        refused(SEAT_TURNOVER, cem.changesEnd(early, campus.at("10:30")));
        accepted(cem.changesEnd(early, campus.at("09:45")));
    }

    @Test
    void staffOverrideItAndTheUserKeepsThatTime() {
        Reservation first = has(ann, ROOM, "10:00", "12:00");
        Reservation given = staffGive(ben, ROOM, "12:00", "13:00");

        campus.sets("{branch: Main, area: Rooms, turnover_minutes: 90}");

        assertThat(campus.open(ann)).containsExactly(first);
        Reservation longer = accepted(ben.does(new LibraryCommand.Move(
                given.id(), ROOM, Optional.empty(), Optional.of(campus.from("12:00", "12:45")))));
        assertThat(longer.slot()).isEqualTo(campus.from("12:00", "12:45"));
    }

    @Test
    void anySeatSkipsARoomInItsTurnoverEvenForStaff() {
        has(ann, ROOM, "10:00", "12:00");

        campus.library.does(new LibraryCommand.ReserveAny(
                ben.criteria(campus.from("12:00", "13:00"), anyIn("Rooms", "group_room")), 1, false));

        assertThat(campus.open(ben)).extracting(Reservation::seat).containsExactly(OTHER_ROOM);
    }

    @Test
    void replacementForAReportedRoomKeepsIt() {
        Reservation reported = accepted(ann.sitsDown(ROOM, campus.at("10:00")));
        has(ben, OTHER_ROOM, "10:00", "11:00");

        campus.library.does(new LibraryCommand.ReportProblem(reported.id(), SeatProblem.Kind.BROKEN, Optional.empty()));

        assertThat(state.seat(ROOM).orElseThrow().details().report()).isPresent();
        assertThat(campus.open(ann)).extracting(Reservation::seat).doesNotContain(OTHER_ROOM);
    }

    @Test
    void closureMovesNoTwoUsersBackToBack() {
        has(ann, ROOM, "10:00", "12:00");
        staffGive(ben, ROOM, "12:00", "13:00");

        campus.library.does(new LibraryCommand.ChangeSeat(
                ROOM, SeatChanges.closed(campus.from("09:00", "18:00"), "Painting"), LibraryCommand.WhenReserved.MOVE));

        assertThat(campus.open(ann)).extracting(Reservation::seat).containsExactly(OTHER_ROOM);
        assertThat(campus.open(ben)).isEmpty();
    }

    @Test
    void drawKeepsItBetweenWinners() {
        campus.sets("{ahead_days_max: 1, ahead_from: '18:00', daily_draw: true}");
        ann.entersDraw(campus.from("2026-03-03 10:00", "12:00"), anyIn("Rooms", "group_room"));
        ben.entersDraw(campus.from("2026-03-03 12:00", "14:00"), anyIn("Rooms", "group_room"));

        campus.draws();

        assertThat(List.of(
                        campus.open(ann).getFirst().seat(),
                        campus.open(ben).getFirst().seat()))
                .containsExactlyInAnyOrder(ROOM, OTHER_ROOM);
    }

    @Test
    void cancellationFreesItForTheWaitlist() {
        Reservation first = has(ann, ROOM, "10:00", "12:00");
        ben.waitsFor(ROOM, campus.from("12:00", "13:00"));
        assertThat(offerTo(ben)).isEmpty();

        accepted(ann.cancels(first));

        assertThat(offerTo(ben)).contains(campus.from("12:00", "13:00"));
    }

    @Test
    void afterACheckOutTheRestOfTheAwaitedPeriodIsOfferedWhateverTheSteps() {
        campus.sets("{start_step_minutes: 60, length_step_minutes: 60}");
        Reservation first = accepted(ann.sitsDown(ROOM, campus.at("12:00")));
        ben.waitsFor(ROOM, campus.from("09:00", "12:00"));
        campus.waitsUntil("09:04:30");

        accepted(ann.checksOut(first));

        WaitlistEntry entry = state.waitlistOf(ben.id()).getFirst();
        assertThat(LibraryRules.offeredPeriod(state, entry, campus.library.now()))
                .contains(campus.from("09:20", "12:00"));
        has(ben, ROOM, "09:20", "12:00");
    }

    @Test
    void accessibleDeskIsSparedIfOnlyItsTurnoverMakesThePeriodShortEnough() {
        campus.changes(Campus.DESK, SeatChanges.equipped(SeatFeature.ACCESSIBLE, 1));
        Reservation accessible = accepted(ann.sitsDown(Campus.DESK, campus.at("12:00")));
        Reservation ordinary = accepted(cem.sitsDown(Campus.OTHER_DESK, campus.at("12:00")));
        ben.reservesAny(
                campus.from("08:00", "12:00"),
                anyIn(campus.library.state.seat(Campus.DESK).orElseThrow().area()));
        campus.sets("{turnover_minutes: 15, minutes_max: 120}");
        campus.waitsUntil("09:00");
        accepted(cem.checksOut(ordinary));
        campus.waitsUntil("09:50");

        accepted(ann.checksOut(accessible));

        assertThat(ben.offeredSeats()).containsExactly(Campus.OTHER_DESK);
        has(ben, Campus.OTHER_DESK, "10:05", "12:00");
    }

    @Test
    void accessibleDeskIsSparedIfOnlyItsTurnoverGivesEnoughNotice() {
        campus.changes(Campus.DESK, SeatChanges.equipped(SeatFeature.ACCESSIBLE, 1));
        Reservation accessible = accepted(ann.sitsDown(Campus.DESK, campus.at("12:00")));
        Reservation ordinary = has(cem, Campus.OTHER_DESK, "09:00", "12:00");
        ben.reservesAny(
                campus.from("09:00", "12:00"),
                anyIn(state.seat(Campus.DESK).orElseThrow().area()));
        campus.waitsUntil("09:05");
        campus.sets("{turnover_minutes: 15, start_step_minutes: 30, reserve_before_minutes: 5}");
        accepted(cem.cancels(ordinary));
        campus.waitsUntil("09:10");
        assertThat(ben.offeredSeats()).isEmpty();

        accepted(ann.checksOut(accessible));

        assertThat(ben.offeredSeats()).containsExactly(Campus.OTHER_DESK);
        assertThat(ben.reserves(Campus.OTHER_DESK, campus.from("09:26", "12:00")))
                .isInstanceOf(Outcome.Rejected.class);
        has(ben, Campus.OTHER_DESK, "09:25", "12:00");
    }

    @Test
    void runningStayMovesToAnOfferedSeatOnlyAfterTheTurnover() {
        campus.sets("{turnover_minutes: 15, day_minutes_max: 240, offer_minutes: 30}");
        campus.library.allowManySeats();
        Reservation first = accepted(ann.sitsDown(Campus.DESK, campus.at("11:00")));
        accepted(ben.sitsDown(Campus.OTHER_DESK, campus.at("11:00")));
        ben.waitsFor(Campus.DESK);
        campus.waitsUntil("09:00");
        accepted(ann.checksOut(first));

        refused(SEAT_TURNOVER, ben.reserves(Campus.DESK, campus.from("09:15", "11:00")));

        campus.waitsUntil("09:15");
        has(ben, Campus.DESK, "09:15", "11:00");
    }

    @Test
    void entryWithoutAPeriodIsOfferedTheTimeBetweenTheTurnovers() {
        Reservation first = accepted(ann.sitsDown(ROOM, campus.at("12:00")));
        has(cem, ROOM, "12:15", "13:00");
        ben.does(new LibraryCommand.JoinWaitlist(ben.id(), Optional.of(ROOM), "", Optional.empty(), Optional.empty())
                .keepingPosition());
        campus.waitsUntil("09:00");

        accepted(ann.checksOut(first));

        assertThat(offerTo(ben)).contains(campus.from("09:15", "12:00"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"start_step_minutes: 60", "slots: '08:00-12:00'", "only_for_now: true"})
    void offerThatATurnoverDelaysCanBeTakenWhateverTheRulesForTheStart(String rule) {
        Reservation first = accepted(ann.sitsDown(ROOM, campus.at("12:00")));
        campus.sets("{" + rule + ", offer_minutes: 10}");
        ben.waitsFor(ROOM);
        campus.waitsUntil("09:10");

        accepted(ann.checksOut(first));

        Slot offered = campus.from("09:25", "12:00");
        assertThat(offerTo(ben)).map(Slot::start).contains(offered.start());
        assertThat(cem.reserves(ROOM, offered)).isInstanceOf(Outcome.Rejected.class);
        assertThat(ben.reserves(ROOM, campus.from("09:26", "12:00"))).isInstanceOf(Outcome.Rejected.class);
        accepted(ben.reserves(ROOM, offered));
    }

    @Test
    void restOfAnAwaitedPeriodIsOfferedWhereReservationsMustStartNow() {
        campus.sets("{only_for_now: true}");
        Reservation first = accepted(ann.sitsDown(ROOM, campus.at("12:00")));
        ben.waitsFor(ROOM, campus.from("08:00", "12:00"));
        campus.waitsUntil("09:10");

        accepted(ann.checksOut(first));
        campus.waitsUntil("09:15");

        Slot offered = campus.from("09:25", "12:00");
        assertThat(offerTo(ben)).contains(offered);
        refused(ONLY_FOR_NOW, cem.reserves(ROOM, offered));
        refused(ONLY_FOR_NOW, ben.reserves(OTHER_ROOM, offered));
        refused(ONLY_FOR_NOW, ben.reserves(ROOM, campus.from("10:00", "12:00")));
        accepted(ben.reserves(ROOM, offered));
    }

    @Test
    void offerEndsIfSomebodyReservesNextToItUnlessItIsHeld() {
        ben.waitsFor(ROOM, campus.from("12:00", "13:00"));
        Reservation next = has(ann, ROOM, "13:00", "14:00");
        assertThat(offerTo(ben)).isEmpty();

        campus.sets("{hold_minutes: 30}");
        accepted(ann.cancels(next));

        refused(SEAT_TURNOVER, cem.reserves(ROOM, campus.from("13:00", "14:00")));
        has(ben, ROOM, "12:00", "13:00");
    }

    @Test
    void timetableFollowsTheRuleOfEachDayAndIgnoresGroups() {
        has(ann, ROOM, "10:00", "12:00");
        has(ann, ROOM, "2026-03-03 10:00", "12:00");
        assertThat(room().isTaken(campus.from("12:14", "13:00"))).isTrue();
        assertThat(room().occupancyAt(campus.at("12:05")).period()).isEqualTo(campus.from("12:00", "12:15"));

        campus.sets("{branch: Main, area: Rooms, weekdays: [MONDAY], turnover_minutes: 0}");
        campus.sets("{group: doctoral, turnover_minutes: 60}");
        ben.joins("doctoral");

        assertThat(room().isTaken(campus.from("12:00", "13:00"))).isFalse();
        assertThat(room().isTaken(campus.from("2026-03-03 12:14", "13:00"))).isTrue();
        has(ben, ROOM, "2026-03-03 12:15", "13:00");
    }

    @Test
    void groupIsShownTheTurnoverThatAppliesToIt() {
        campus.sets("{group: doctoral, turnover_minutes: 0, minutes_max: 600}");

        BookingRules shown = state.rules().at(new Scope("Main", "Rooms", "doctoral"), campus.library.now());

        assertThat(shown.value(BookingRule.TURNOVER_MINUTES)).contains(15);
        assertThat(shown.value(BookingRule.MINUTES_MAX)).contains(600);
    }

    private SeatSchedule room() {
        return state.timetable().seat(ROOM).orElseThrow();
    }

    @Test
    void doorOpensEarlyOnlyAfterThePreviousUsersTurnover() {
        campus.sets("{check_in_early_minutes: 30}");
        has(ben, ROOM, "09:20", "10:00");
        accepted(ann.sitsDown(ROOM, campus.at("09:00")));

        campus.waitsUntil("09:10");
        assertThat(doorFor(ben)).isNotEqualTo(DoorAccess.Reason.RESERVED);
        campus.waitsUntil("09:15");
        assertThat(doorFor(ben)).isEqualTo(DoorAccess.Reason.RESERVED);
    }

    private DoorAccess.Reason doorFor(Student student) {
        return DoorAccess.of(state, room(), state.user(student.id()), campus.library.now())
                .reason();
    }

    @Test
    void importReportsRowsNextToAReservationOrAnotherRow() {
        Reservation stored = has(ann, ROOM, "10:00", "12:00");
        ImportReservations.Row row = rowOf(ben, "12:00", "13:00");

        assertThat(conflictOf(row, Set.of(), List.of())).isPresent();
        assertThat(conflictOf(row, Set.of(stored), List.of(rowOf(ben, "13:00", "14:00"))))
                .isEmpty();
        assertThat(conflictOf(row, Set.of(stored), List.of(rowOf(cem, "13:00", "14:00"))))
                .isPresent();
    }

    private ImportReservations.Row rowOf(Student student, String start, String end) {
        return new ImportReservations.Row(
                student.id(),
                ROOM,
                campus.from(start, end),
                Reservation.Status.CONFIRMED,
                campus.library.now(),
                Optional.empty(),
                Optional.of(start),
                ImportReservations.Extras.NONE);
    }

    private Optional<Outcome.Rejected> conflictOf(
            ImportReservations.Row row, Set<Reservation> withdrawn, List<ImportReservations.Row> earlierRows) {
        var withdrawnIds = Set.copyOf(withdrawn.stream().map(Reservation::id).toList());
        return ImportConflicts.checkTurnovers(state, campus.library.now(), row, withdrawnIds, earlierRows);
    }

    @Test
    void trialFindsReservationsThatFollowAnotherUsers() {
        var past = new Campus();
        var trial = new RuleTrial(state);

        assertThat(trial.replay(accepted(past.ann.reserves(ROOM, campus.from("09:00", "10:00")))))
                .isEmpty();
        assertThat(trial.replay(accepted(past.ann.reserves(ROOM, campus.from("10:00", "11:00")))))
                .isEmpty();
        assertThat(trial.replay(accepted(past.ben.reserves(ROOM, campus.from("11:00", "12:00")))))
                .map(Outcome.Rejected::refusal)
                .contains(SEAT_TURNOVER);
    }
}
