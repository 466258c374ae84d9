package dlsms.core.rules.eligibility;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests gaps between stays, notice in days, the first day of the week, and the optional kinds of no-show. */
class SpacingAndPenaltyRulesTest {

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;

    @Test
    void gapAppliesBeforeAndAfterAStayAndToExtensions() {
        campus.sets("{gap_minutes: 60}");
        campus.library.allowManySeats();
        Reservation first = accepted(ann.reserves(DESK, campus.from("10:00", "12:00")));
        refused(Refusal.GAP_TOO_SHORT, ann.reserves(DESK, campus.from("12:00", "14:00")));
        refused(Refusal.GAP_TOO_SHORT, ann.reserves(OTHER_DESK, campus.from("11:55", "14:00")));
        refused(Refusal.GAP_TOO_SHORT, ann.reserves(DESK, campus.from("08:30", "09:30")));
        accepted(ann.reserves(OTHER_DESK, first.slot()));
        accepted(ann.reserves(DESK, campus.from("13:00", "14:00")));
        refused(Refusal.GAP_TOO_SHORT, ann.changesEnd(first, campus.at("12:30")));
    }

    @Test
    void gapSurvivesACancellationButAllowsMoving() {
        campus.sets("{gap_minutes: 60}");
        Reservation first = accepted(ann.sitsDown(DESK, campus.at("10:00")));
        campus.waitsUntil("09:00");
        Reservation moved = accepted(ann.moves(first, OTHER_DESK));
        campus.waitsUntil("09:50");
        accepted(ann.cancels(moved));
        refused(Refusal.GAP_TOO_SHORT, ann.sitsDown(DESK, campus.at("12:00")));
    }

    @Test
    void dayCanBeReservedUntilTheDayBeforeEnds() {
        campus.sets("{reserve_before_days: 1}");
        campus.waitsUntil("23:59");
        accepted(ann.reserves(DESK, campus.from("2026-03-03 08:00", "09:00")));
        campus.waitsUntil("2026-03-03 00:00");
        assertThat(ann.reserves(DESK, campus.from("20:00", "21:00")))
                .isEqualTo(Refusal.TOO_LATE_FOR_DAY.rejected(1).retryableFrom(campus.at("2026-03-04 00:00")));
    }

    @Test
    void placesCountTheirOwnWeeks() {
        campus.sets("{week_reservations_max: 1}");
        campus.sets("{branch: 'Main', area: 'Rooms', week_reservations_max: 1, week_start: 7}");
        campus.uses(ann, ROOM, campus.from("09:00", "10:00"));
        campus.uses(ann, DESK, campus.from("11:00", "12:00"));
        refused(Refusal.WEEK_HAS_ENOUGH, ann.reserves(ROOM, campus.from("2026-03-07 09:00", "10:00")));
        refused(Refusal.WEEK_HAS_ENOUGH, ann.reserves(DESK, campus.from("2026-03-08 09:00", "10:00")));
        accepted(ann.reserves(ROOM, campus.from("2026-03-08 09:00", "10:00")));
    }

    @Test
    void cancellingAndReservingAgainLeadsToASuspension() {
        campus.sets("{late_cancel_counts: true, no_shows_max: 2, check_in_late_minutes: 15}");
        Slot day = campus.from("08:00", "18:00");
        for (String time : List.of("08:14", "08:28")) {
            Reservation made = accepted(ann.reserves(DESK, day));
            campus.waitsUntil(time);
            accepted(ann.cancels(made));
        }
        refused(Refusal.PAUSED, ann.reserves(DESK, day));
    }

    @Test
    void timelyOrUndoneCancellationIsNoNoShow() {
        campus.sets("{late_cancel_counts: true, no_shows_max: 2}");
        accepted(ann.cancels(accepted(ann.reserves(DESK, campus.from("09:00", "10:00")))));
        Reservation started = accepted(ann.reserves(DESK, campus.from("08:00", "10:00")));
        accepted(ann.cancels(started));
        assertThat(ann.details().noShows()).hasSize(1);
        accepted(ann.undoes(started));
        assertThat(ann.details().noShows()).isEmpty();
    }

    @Test
    void leavingWithoutCheckingOutCountsUnlessTheUserReturns() {
        campus.sets("{leaving_counts: true, no_shows_max: 2}");
        Reservation there = accepted(ann.sitsDown(DESK, campus.at("12:00")));
        passesGate("09:00", false);
        passesGate("09:10", true);
        passesGate("10:00", false);
        assertThat(ann.details().noShows()).isEmpty();

        campus.waitsUntil("10:15");
        assertThat(campus.status(there)).isEqualTo(Reservation.Status.COMPLETED);
        assertThat(ann.details().noShows()).hasSize(1);
    }

    private void passesGate(String time, boolean enters) {
        campus.waitsUntil(time);
        campus.library.does(
                new PresenceCommand.PassGate(ann.id(), new Passage("Main", campus.at(time), 0, enters), List.of()));
    }
}
