package dlsms.core.rules.presence;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.NextStep;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Proof;
import dlsms.core.rules.Campus;
import dlsms.core.rules.LibraryRules;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that no absence ends before the check-in deadline. The clock starts at 08:00. */
class BreakDeadlinesTest {

    @Test
    void passingTheGateBeforeTheStartDoesNotCostTheSeat() {
        var campus = new Campus();
        campus.sets("{check_in_early_minutes: 30, away_minutes: 20, late_return_counts: true, no_shows_max: 1}");
        accepted(campus.ann.reserves(DESK, campus.from("09:30", "12:00")));
        campus.waitsUntil("09:01");
        campus.passes(campus.ann, true, "09:01");
        campus.waitsUntil("09:06");
        campus.passes(campus.ann, false, "09:06");

        campus.waitsUntil("09:44");
        assertThat(campus.open(campus.ann)).isNotEmpty();
        assertThat(campus.ann.details().pausedUntil()).isEmpty();
        campus.waitsUntil("09:45");
        assertThat(campus.open(campus.ann)).isEmpty();
    }

    @Test
    void announcedBreakLastsUntilTheDeadline() {
        var campus = new Campus();
        campus.sets("{check_in_early_minutes: 30, check_in_late_minutes: 30, away_minutes: 5}");
        Reservation desk = accepted(campus.ann.reserves(DESK, campus.from("08:30", "12:00")));
        accepted(campus.ann.checksIn(desk));
        accepted(campus.ann.stepsAway(desk));

        assertThat(campus.open(campus.ann).getFirst().checkInDeadline()).contains(campus.at("09:00"));
    }

    @Test
    void delayedExitOfTheLastGuestLeavesTimeUntilTheDeadline() {
        var campus = new Campus();
        campus.sets("{away_minutes: 5}");
        Reservation room = accepted(campus.ann.reserves(ROOM, campus.from("08:00", "12:00"), campus.ben));
        accepted(campus.ben.confirms(room));
        campus.waitsUntil("08:05");
        campus.passes(campus.ben, true, "08:01");
        campus.passes(campus.ben, false, "08:02");

        assertThat(campus.open(campus.ann).getFirst().checkInDeadline()).contains(campus.at("08:15"));
    }

    @Test
    void reportOfAnEmptySeatLeavesTimeUntilTheDeadline() {
        var campus = new Campus();
        campus.sets("{away_minutes: 5, presence: 'code'}");
        campus.library.checkIn(accepted(campus.ann.reserves(DESK, campus.from("08:00", "12:00"))));
        accepted(campus.ben.does(new PresenceCommand.ReportEmpty(DESK, Optional.of(Proof.CODE))));

        assertThat(campus.open(campus.ann).getFirst().checkInDeadline()).contains(campus.at("08:15"));
    }

    @Test
    void moveDoesNotRenewTheDeadline() {
        var campus = new Campus();
        campus.sets("{away_minutes: 5, check_in_late_minutes: 30}");
        Reservation desk = accepted(campus.ann.sitsDown(DESK, campus.at("12:00")));
        campus.waitsUntil("10:00");
        Reservation moved = accepted(campus.ann.moves(desk, OTHER_DESK));

        assertThat(accepted(campus.ann.stepsAway(moved)).checkInDeadline()).contains(campus.at("10:05"));
    }

    @Test
    void runningBreakKeepsTheSeatOnceTheCheckInIsAutomatic() {
        var campus = new Campus();
        stepAwayBeforeTheCheckInBecomesAutomatic(campus);

        campus.ticksUntil("11:59");
        assertThat(campus.open(campus.ann)).hasSize(1);
        campus.ticksUntil("12:00");
        assertThat(campus.ann.details().pausedUntil()).isEmpty();
    }

    @Test
    void runningBreakEndsDespiteAnAutomaticCheckInAtThePreviousLevel() {
        var campus = new Campus(Level.SIX);
        stepAwayBeforeTheCheckInBecomesAutomatic(campus);

        campus.ticksUntil("09:00");

        assertThat(campus.open(campus.ann)).isEmpty();
        assertThat(campus.ann.details().pausedUntil()).isPresent();
    }

    private static void stepAwayBeforeTheCheckInBecomesAutomatic(Campus campus) {
        campus.sets("{away_minutes: 20, late_return_counts: true, no_shows_max: 1}");
        accepted(campus.ann.stepsAway(accepted(campus.ann.sitsDown(DESK, campus.at("12:00")))));
        campus.sets("{first_day: '2026-03-02', last_day: '2026-03-02', no_check_in: true}");
    }

    @Test
    void breakEndsAsUsualWhereTheCheckInWasAlwaysAutomatic() {
        var campus = new Campus();
        campus.sets("{away_minutes: 20, no_check_in: true}");
        accepted(campus.ann.stepsAway(accepted(campus.ann.sitsDown(DESK, campus.at("12:00")))));

        campus.ticksUntil("08:20");

        assertThat(campus.open(campus.ann)).isEmpty();
    }

    @Test
    void unansweredReportCostsOnlyTheSeatOnceTheCheckInIsAutomatic() {
        var campus = new Campus();
        campus.sets("{presence: 'code', late_return_counts: true, no_shows_max: 1}");
        campus.library.checkIn(accepted(campus.ann.reserves(DESK, campus.from("08:00", "12:00"))));
        accepted(campus.ben.does(new PresenceCommand.ReportEmpty(DESK, Optional.of(Proof.CODE))));
        campus.sets("{first_day: '2026-03-02', last_day: '2026-03-02', no_check_in: true}");
        // Staff can still take the exception back.
        NextStep step = LibraryRules.nextStep(
                campus.library.state, campus.open(campus.ann).getFirst());
        assertThat(step.otherwise()).isEqualTo(NextStep.Consequence.RELEASED_AND_NO_SHOW);

        campus.ticksUntil("08:15");

        assertThat(campus.open(campus.ann)).isEmpty();
        assertThat(campus.ann.details().pausedUntil()).isEmpty();
    }
}
