package dlsms.core.rules.presence;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Reservation;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Proof;
import dlsms.core.rules.Campus;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that no absence ends before the check-in deadline. The clock starts at 08:00. */
class BreakDeadlinesTest {

    @ParameterizedTest
    @CsvSource({"FOUR, true", "FIVE, false"})
    void passingTheGateBeforeTheStartDoesNotCostTheSeat(Level level, boolean isLost) {
        var campus = new Campus(level);
        campus.sets("{check_in_early_minutes: 30, away_minutes: 20, late_return_counts: true, no_shows_max: 1}");
        accepted(campus.ann.reserves(DESK, campus.from("09:30", "12:00")));
        campus.waitsUntil("09:01");
        campus.passes(campus.ann, true, "09:01");
        campus.waitsUntil("09:06");
        campus.passes(campus.ann, false, "09:06");

        campus.waitsUntil("09:44");
        assertThat(campus.open(campus.ann).isEmpty()).isEqualTo(isLost);
        assertThat(campus.ann.details().pausedUntil().isPresent()).isEqualTo(isLost);
        campus.waitsUntil("09:45");
        assertThat(campus.open(campus.ann)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"FOUR, 08:05", "FIVE, 09:00"})
    void announcedBreakLastsUntilTheDeadline(Level level, String returnBy) {
        var campus = new Campus(level);
        campus.sets("{check_in_early_minutes: 30, check_in_late_minutes: 30, away_minutes: 5}");
        Reservation desk = accepted(campus.ann.reserves(DESK, campus.from("08:30", "12:00")));
        accepted(campus.ann.checksIn(desk));
        accepted(campus.ann.stepsAway(desk));

        assertThat(campus.open(campus.ann).getFirst().checkInDeadline()).contains(campus.at(returnBy));
    }

    @ParameterizedTest
    @CsvSource({"FOUR, 08:10", "FIVE, 08:15"})
    void delayedExitOfTheLastGuestLeavesTimeUntilTheDeadline(Level level, String returnBy) {
        var campus = new Campus(level);
        campus.sets("{away_minutes: 5}");
        Reservation room = accepted(campus.ann.reserves(ROOM, campus.from("08:00", "12:00"), campus.ben));
        accepted(campus.ben.confirms(room));
        campus.waitsUntil("08:05");
        campus.passes(campus.ben, true, "08:01");
        campus.passes(campus.ben, false, "08:02");

        assertThat(campus.open(campus.ann).getFirst().checkInDeadline()).contains(campus.at(returnBy));
    }

    @ParameterizedTest
    @CsvSource({"FOUR, 08:05", "FIVE, 08:15"})
    void reportOfAnEmptySeatLeavesTimeUntilTheDeadline(Level level, String returnBy) {
        var campus = new Campus(level);
        campus.sets("{away_minutes: 5, presence: 'code'}");
        campus.library.checkIn(accepted(campus.ann.reserves(DESK, campus.from("08:00", "12:00"))));
        accepted(campus.ben.does(new PresenceCommand.ReportEmpty(DESK, Optional.of(Proof.CODE))));

        assertThat(campus.open(campus.ann).getFirst().checkInDeadline()).contains(campus.at(returnBy));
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
}
