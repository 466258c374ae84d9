package dlsms.core.rules.presence;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.NextStep;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.value.Proof;
import dlsms.core.rules.Campus;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.context.RuleContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks a break across the end of a reservation. Ann has a desk from 08:00 to 10:00, and from 10:00 to 12:00. */
class CarriedBreaksTest {

    private static final String RULES = "{away_minutes: 30, check_in_late_minutes: 5, no_shows_max: 1}";

    private final Campus campus = new Campus();
    private Reservation first;
    private Reservation next;

    @Test
    void userKeepsTheDeskUntilTheBreakEnds() {
        stepsAwayAt("09:55", RULES);
        campus.waitsUntil("10:00");
        campus.waitsUntil("10:24");

        assertThat(campus.ann.checksIn(next)).isInstanceOf(Outcome.CheckedIn.class);
        assertThat(isSuspended()).isFalse();
    }

    @Test
    void nextReservationStartsOnTheBreakAsExpected() {
        stepsAwayAt("09:55", RULES);
        Optional<Reservation> expected = expected();
        assertThat(current(next)).isEqualTo(next);
        campus.waitsUntil("10:00");

        assertThat(expected).contains(current(next));
        assertThat(campus.status(first)).isEqualTo(Status.COMPLETED);
        assertThat(current(next).isAway()).isTrue();
        assertThat(current(next).checkInDeadline()).contains(campus.at("10:25"));
    }

    @Test
    void bothReservationsAskToComeBackByTheEndOfTheBreak() {
        stepsAwayAt("09:55", RULES);

        NextStep step = LibraryRules.nextStep(campus.library.state, next);

        assertThat(step.kind()).isEqualTo(NextStep.Kind.RETURN);
        assertThat(step.by()).contains(campus.at("10:25"));
        assertThat(LibraryRules.nextStep(campus.library.state, current(first))).isEqualTo(step);
    }

    @Test
    void laterCheckInDeadlineStillApplies() {
        stepsAwayAt("09:32", RULES);
        campus.waitsUntil("10:00");

        assertThat(current(next).checkInDeadline()).contains(campus.at("10:05"));
    }

    @Test
    void breakThatEndsEarlierDoesNotCarryOver() {
        stepsAwayAt("09:29", RULES);
        assertThat(expected()).isEmpty();
        campus.waitsUntil("10:00");

        assertThat(current(next)).isEqualTo(next);
    }

    @Test
    void breakIsNotRenewedByTheNextReservation() {
        stepsAwayAt("09:55", RULES);
        campus.waitsUntil("10:10");

        assertThat(accepted(campus.ann.stepsAway(next)).checkInDeadline()).contains(campus.at("10:25"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "next", "gate", "scan"})
    void everyWayOfReturningEndsTheBreak(String way) {
        stepsAwayAt("09:55", RULES);
        campus.waitsUntil("10:20");
        switch (way) {
            case "first" ->
                assertThat(accepted(campus.ann.checksIn(first)).id()).isEqualTo(next.id());
            case "next" -> accepted(campus.ann.checksIn(next));
            case "gate" -> campus.passes(campus.ann, true, "10:20");
            default ->
                campus.ann.does(new PresenceCommand.Arrive(
                        campus.ann.id(), new Scope("Main", ""), campus.at("10:20"), List.of()));
        }

        assertKeepsDesk();
    }

    @ParameterizedTest
    @CsvSource({"09:58, true", "09:58, false", "10:20, true", "10:20, false"})
    void eitherReservationEndsTheBreakBeforeATickHasRun(String time, boolean namesFirst) {
        stepsAwayAt("09:55", rulesWith("check_in_early_minutes: 10"));
        campus.library.waitUntil(campus.at(time));
        accepted(campus.ann.checksIn(namesFirst ? first : next));

        assertKeepsDesk();
    }

    @Test
    void onlyTheOwnerCanReturnThroughTheOldReservation() {
        stepsAwayAt("09:55", RULES);
        campus.waitsUntil("10:10");

        refused(Refusal.NOT_ALLOWED, campus.ben.does(new LibraryCommand.CheckIn(first.id(), Optional.empty())));
        accepted(campus.ann.checksIn(first));
        refused(Refusal.CANNOT_CHECK_IN, campus.ann.checksIn(first));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10:10", "10:40"})
    void gateCanReportAReturnBeforeTheStartLate(String reportTime) {
        reserves("{away_minutes: 30, late_return_counts: true, no_shows_max: 1}");
        campus.waitsUntil("09:55");
        campus.passes(campus.ann, false, "09:55");
        campus.waitsUntil("10:00");
        campus.waitsUntil(reportTime);
        campus.passes(campus.ann, true, "09:58");

        assertKeepsDesk();
    }

    @ParameterizedTest
    @CsvSource({"leaving_counts: false, false", "late_return_counts: true, true", "leaving_counts: true, true"})
    void stayingAwayCostsWhatItCostsInOneReservation(String rule, boolean isPenalized) {
        reserves(rulesWith(rule));
        campus.waitsUntil("09:55");
        campus.passes(campus.ann, false, "09:55");
        campus.waitsUntil("10:24");
        assertThat(current(next).isAway()).isTrue();
        campus.waitsUntil("10:25");

        assertThat(campus.open(campus.ann)).isEmpty();
        assertThat(isSuspended()).isEqualTo(isPenalized);
    }

    @Test
    void checkOutDuringTheBreakCanBeUndone() {
        stepsAwayAt("09:55", RULES);
        campus.waitsUntil("10:10");
        accepted(campus.ann.checksOut(next));
        accepted(campus.ann.undoes(next));

        assertKeepsDesk();
    }

    @Test
    void checkOutBeforeTheEndLeavesNoBreakToCarryOver() {
        stepsAwayAt("09:55", RULES);
        accepted(campus.ann.checksOut(first));
        campus.waitsUntil("10:01");

        assertThat(current(next)).isEqualTo(next);
    }

    @ParameterizedTest
    @ValueSource(strings = {"09:20", "09:40"})
    void outageAcrossTheEndPostponesTheBreak(String breakStart) {
        stepsAwayAt(breakStart, RULES);
        campus.waitsUntil("09:45");
        campus.library.outage(Duration.ofMinutes(45));
        campus.library.tick();

        assertThat(current(next).isAway()).isTrue();
        assertThat(current(next).checkInDeadline()).contains(campus.at("10:45"));
    }

    @Test
    void breakRunsThroughAShortReservation() {
        stepsAwayAt("09:55", RULES);
        accepted(campus.ann.changesEnd(next, campus.at("10:15")));
        Reservation last = accepted(campus.ann.reserves(DESK, campus.from("10:15", "12:00")));
        campus.waitsUntil("10:00");
        campus.waitsUntil("10:15");

        assertThat(current(last).isAway()).isTrue();
        assertThat(current(last).checkInDeadline()).contains(campus.at("10:25"));
    }

    @Test
    void requiredProofOnlyPostponesTheCheckIns() {
        stepsAwayAt("09:55", RULES);
        accepted(campus.ann.changesEnd(next, campus.at("10:15")));
        Reservation last = accepted(campus.ann.reserves(DESK, campus.from("10:15", "12:00")));
        campus.sets(rulesWith("presence: 'code'"));
        campus.waitsUntil("10:00");
        assertThat(current(next)).extracting(Reservation::status).isEqualTo(Status.CONFIRMED);
        campus.waitsUntil("10:24");

        refused(Refusal.CODE_NEEDED, campus.ann.checksIn(last));
        accepted(campus.ann.does(new LibraryCommand.CheckIn(last.id(), Optional.of(Proof.CODE))));
        assertKeepsDesk();
    }

    @Test
    void moveByStaffThatLeavesLessThanACheckInWindowCausesNoPenalty() {
        campus.sets("{no_shows_max: 1}");
        Reservation desk = accepted(campus.ben.reserves(Campus.TABLE, campus.from("10:00", "10:20")));
        campus.ticksUntil("10:10");
        Reservation moved = accepted(campus.library.does(new LibraryCommand.Move(desk.id(), Campus.OTHER_TABLE)));

        campus.ticksUntil("10:30");

        assertThat(campus.status(moved)).isEqualTo(Reservation.Status.CANCELLED);
        accepted(campus.ben.reserves(Campus.TABLE, campus.from("11:00", "12:00")));
    }

    @Test
    void moveByStaffKeepsThePostponedCheckIn() {
        stepsAwayAt("09:55", RULES);
        campus.sets(rulesWith("presence: 'code'"));
        campus.waitsUntil("10:01");

        Reservation moved = accepted(campus.library.does(new LibraryCommand.Move(next.id(), Campus.OTHER_DESK)));

        assertThat(moved.checkInDeadline()).contains(campus.at("10:25"));
    }

    @ParameterizedTest
    @CsvSource({"true, 10:25", "false, 10:05"})
    void roomWaitsForTheSameHostsPartyUntilTheBreakEnds(boolean isSameHost, String deadline) {
        campus.sets(RULES);
        Reservation room = accepted(campus.ann.reserves(ROOM, campus.from("08:00", "10:00"), campus.ben));
        accepted(campus.ben.confirms(room));
        accepted(campus.ann.checksIn(room));
        next = accepted((isSameHost ? campus.ann : campus.ben).reserves(ROOM, campus.from("10:00", "12:00")));
        campus.waitsUntil("09:55");
        accepted(campus.ann.stepsAway(room));
        campus.waitsUntil("10:00");

        assertThat(campus.status(next)).isEqualTo(Status.CONFIRMED);
        assertThat(current(next).checkInDeadline()).contains(campus.at(deadline));
    }

    @Test
    void reservationThatNeedsNoCheckInStartsWithoutTheBreak() {
        stepsAwayAt("09:55", RULES);
        campus.sets(rulesWith("no_check_in: true"));
        campus.waitsUntil("10:00");

        assertKeepsDesk();
    }

    private static String rulesWith(String rule) {
        return RULES.replace("}", ", " + rule + "}");
    }

    private void reserves(String rules) {
        campus.sets(rules);
        first = accepted(campus.ann.sitsDown(DESK, campus.at("10:00")));
        next = accepted(campus.ann.reserves(DESK, campus.from("10:00", "12:00")));
    }

    private void stepsAwayAt(String time, String rules) {
        reserves(rules);
        campus.waitsUntil(time);
        accepted(campus.ann.stepsAway(first));
    }

    private Optional<Reservation> expected() {
        return CarriedBreaks.expected(new RuleContext(campus.library.state, Actor.SYSTEM, campus.library.now()), next);
    }

    private Reservation current(Reservation reservation) {
        return campus.library.state.reservation(reservation.id()).orElseThrow();
    }

    private boolean isSuspended() {
        return campus.ann.details().pausedUntil().isPresent();
    }

    private void assertKeepsDesk() {
        campus.waitsUntil("11:00");
        assertThat(campus.open(campus.ann)).singleElement().matches(open -> open.status() == Status.CHECKED_IN);
        assertThat(isSuspended()).isFalse();
    }
}
