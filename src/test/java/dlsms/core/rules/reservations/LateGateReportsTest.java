package dlsms.core.rules.reservations;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a passage counts as of the time at which it happened, however late its gate reports it. */
class LateGateReportsTest {

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;
    private Reservation desk;

    @BeforeEach
    void annEntersAtNine() {
        campus.sets("{away_minutes: 30, late_return_counts: true, no_shows_max: 1,"
                + " day_reservations_max: 1, week_reservations_max: 1}");
        desk = accepted(ann.reserves(DESK, campus.from("09:00", "17:00")));
        passes(true, "09:00");
    }

    @Test
    void standingOfferDoesNotPreventARestoration() {
        campus.ben.does(new LibraryCommand.JoinWaitlist(campus.ben.id(), Optional.of(DESK), "", Optional.empty())
                .keepingPosition());
        passes(false, "10:00");
        campus.waitsUntil("10:35");
        assertThat(campus.library.state.offersOf(DESK)).hasSize(1);

        campus.passes(ann, true, "10:20");

        assertThat(campus.open(ann)).hasSize(1);
        assertThat(campus.library.state.offersOf(DESK)).isEmpty();
        assertThat(campus.library.waitlist().getFirst().notified()).isEmpty();
    }

    @Test
    void exitBeforeAReturnStartsNoBreak() {
        campus.waitsUntil("10:00");
        accepted(ann.stepsAway(desk));
        campus.waitsUntil("10:20");
        accepted(ann.checksIn(desk));
        campus.waitsUntil("11:00");

        campus.passes(ann, false, "10:01");

        assertThat(campus.open(ann)).singleElement().matches(each -> !each.isAway());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void secondEntryBeforeTheStartWithdrawsThePenalty(boolean hasLeftSince) {
        Student ben = campus.ben;
        accepted(ben.reserves(Campus.OTHER_DESK, campus.from("12:00", "14:00")));
        campus.waitsUntil("12:05");
        campus.passes(ben, true, "09:30");
        campus.waitsUntil("12:06");
        campus.passes(ben, false, "09:35");
        campus.waitsUntil("12:30");
        assertThat(ben.details().pausedUntil()).isPresent();
        if (hasLeftSince) {
            campus.waitsUntil("14:00");
            campus.passes(ben, false, "14:00");
        }

        campus.passes(ben, true, "11:45");

        assertThat(ben.details().pausedUntil()).isEmpty();
    }

    @Test
    void entryBeforeTheStartLiftsNoPenaltyForLeavingLater() {
        passes(false, "10:00");
        passes(true, "11:00");
        assertThat(ann.details().pausedUntil()).isPresent();

        campus.passes(ann, true, "08:30");

        assertThat(ann.details().pausedUntil()).isPresent();
    }

    @Test
    void returnRestoresTheSeat() {
        passes(false, "10:00");
        campus.waitsUntil("10:40");

        campus.passes(ann, true, "10:10");

        assertThat(ann.details().pausedUntil()).isEmpty();
        assertThat(campus.open(ann)).singleElement().satisfies(again -> {
            assertThat(again.stayId()).isEqualTo(desk.id());
            assertThat(again.slot()).isEqualTo(campus.from("10:40", "17:00"));
        });
    }

    @Test
    void leavingARestoredSeatThatTheUserReportedHasNoPenalty() {
        accepted(campus.ben.sitsDown(Campus.OTHER_DESK, campus.at("17:00")));
        assertThat(accepted(ann.reports(desk)).seat()).isEqualTo(DESK);
        passes(false, "09:05");
        campus.waitsUntil("11:00");

        campus.passes(ann, true, "09:10");
        campus.passes(ann, false, "09:15");

        campus.waitsUntil("11:30");
        assertThat(campus.open(ann)).isEmpty();
        assertThat(ann.details().pausedUntil()).isEmpty();
    }

    @Test
    void returnRefundsTheReservationIfTheSeatIsGone() {
        passes(false, "10:00");
        campus.waitsUntil("10:40");
        accepted(campus.ben.sitsDown(DESK, campus.at("17:00")));

        campus.passes(ann, true, "10:10");

        accepted(ann.sitsDown(Campus.TABLE, campus.at("17:00")));
    }

    @Test
    void repeatedReportOfAnEarlierReturnLiftsNoPenalty() {
        passes(false, "10:00");
        passes(true, "10:10");
        passes(false, "11:00");
        campus.waitsUntil("11:40");

        campus.passes(ann, true, "10:10");

        assertThat(ann.details().pausedUntil()).isPresent();
    }

    private void passes(boolean enters, String time) {
        campus.waitsUntil(time);
        campus.passes(ann, enters, time);
    }
}
