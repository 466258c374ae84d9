package dlsms.core.rules.penalties;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.rules.Campus;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that giving up a reported desk costs no more than staying away. The clock starts at 08:00. */
class ReportedSeatTest {

    @Test
    void lateCancellationIsNeitherCountedNorCharged() {
        var campus = new Campus();
        campus.sets("{late_cancel_counts: true, no_shows_max: 1, no_shows_use_quota: true, day_reservations_max: 1}");
        Reservation next = reserveDeskThatBreaks(campus);
        campus.waitsUntil("10:05");
        accepted(campus.ann.cancels(next));

        assertThat(campus.ann.details().pausedUntil()).isEmpty();
        assertThat(campus.ann.details().history().charges()).isEmpty();
    }

    @Test
    void undoneCheckOutFromAReportedRoomCountsForItsGuests() {
        var campus = new Campus();
        campus.sets("{day_reservations_max: 1, limits_for_guests: true}");
        accepted(campus.cem.reserves(Campus.OTHER_ROOM, campus.from("08:00", "10:00")));
        Reservation room = accepted(campus.ann.reserves(Campus.ROOM, campus.from("08:00", "10:00"), campus.ben));
        campus.ben.confirms(room);
        campus.ann.reports(room);
        campus.waitsUntil("08:05");
        accepted(campus.ann.checksOut(room));

        accepted(campus.ann.undoes(room));

        assertThat(campus.ben.reserves(Campus.DESK, campus.from("14:00", "15:00")))
                .isInstanceOf(Outcome.Rejected.class);
    }

    @Test
    void cancellationDeadlineIsWaived() {
        var campus = new Campus();
        campus.sets("{cancel_before_minutes: 60}");
        Reservation next = reserveDeskThatBreaks(campus);
        campus.waitsUntil("09:30");

        accepted(campus.ann.cancels(next));
    }

    @Test
    void cancellationAfterAGatesCheckInCostsNoReservationUnlessItIsUndone() {
        var campus = new Campus();
        campus.sets("{day_reservations_max: 1}");
        Reservation next = reserveDeskThatBreaks(campus);
        campus.waitsUntil("10:05");
        campus.passes(campus.ann, true, "10:01");

        assertThat(accepted(campus.ann.cancels(next)).details().interrupted()).isTrue();

        accepted(campus.ann.undoes(next));
        refused(Refusal.DAY_HAS_ENOUGH, campus.ann.reserves(DESK, campus.from("14:00", "15:00")));
    }

    @Test
    void reportThatEndsBeforeTheStartIsNoExcuse() {
        var campus = new Campus();
        campus.sets("{cancel_before_minutes: 90}");
        Reservation next = accepted(campus.ann.reserves(DESK, campus.from("10:00", "12:00")));
        accepted(campus.ben.reports(accepted(campus.ben.sitsDown(DESK, campus.at("10:00")))));
        campus.waitsUntil("08:45");

        refused(Refusal.TOO_LATE_TO_CANCEL, campus.ann.cancels(next));
    }

    @Test
    void leavingAfterAGatesCheckInHasNoPenalty() {
        var campus = new Campus();
        campus.sets("{away_minutes: 20, late_return_counts: true, no_shows_max: 1}");
        reserveDeskThatBreaks(campus);
        campus.waitsUntil("10:05");
        campus.passes(campus.ann, true, "10:01");
        campus.passes(campus.ann, false, "10:05");
        campus.waitsUntil("10:30");

        assertThat(campus.ann.details().pausedUntil()).isEmpty();
    }

    private static Reservation reserveDeskThatBreaks(Campus campus) {
        Reservation next = accepted(campus.ann.reserves(DESK, campus.from("10:00", "12:00")));
        Reservation first = accepted(campus.ben.sitsDown(DESK, campus.at("10:00")));
        accepted(campus.ben.does(
                new LibraryCommand.ReportProblem(first.id(), SeatProblem.Kind.BROKEN, Optional.empty())));
        return next;
    }
}
