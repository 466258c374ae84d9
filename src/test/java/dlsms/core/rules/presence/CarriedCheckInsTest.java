package dlsms.core.rules.presence;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.rules.Campus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks when a check-in carries over to the next reservation of a desk. The clock starts at 08:00. */
class CarriedCheckInsTest {

    @Test
    void checkInCarriesOverAlongAChainEvenIfATickIsLate() {
        var campus = new Campus();
        accepted(campus.ann.sitsDown(DESK, campus.at("10:00")));
        Reservation next = accepted(campus.ann.reserves(DESK, campus.from("10:00", "12:00")));
        Reservation last = accepted(campus.ann.reserves(DESK, campus.from("12:00", "14:00")));

        campus.waitsUntil("10:00");
        campus.waitsUntil("10:30");
        assertThat(campus.status(next)).isEqualTo(Reservation.Status.CHECKED_IN);
        campus.waitsUntil("12:30");
        assertThat(campus.status(last)).isEqualTo(Reservation.Status.CHECKED_IN);
    }

    @Test
    void ownCheckInStillSucceeds() {
        var campus = new Campus();
        accepted(campus.ann.sitsDown(DESK, campus.at("10:00")));
        Reservation next = accepted(campus.ann.reserves(DESK, campus.from("10:00", "12:00")));
        campus.waitsUntil("10:00");
        assertThat(campus.status(next)).isEqualTo(Reservation.Status.CHECKED_IN);

        accepted(campus.ann.checksIn(next));
    }

    @ParameterizedTest
    @CsvSource({"2, 1, 10:00", "1, 2, 10:00", "1, 1, 10:01"})
    void otherUserOtherDeskOrGapNeedsACheckIn(int user, int seat, String start) {
        var campus = new Campus();
        accepted(campus.ann.sitsDown(DESK, campus.at("10:00")));
        Reservation next = campus.library.reserved(user, seat, campus.from(start, "12:00"));
        campus.waitsUntil("10:01");

        assertThat(campus.status(next)).isEqualTo(Reservation.Status.CONFIRMED);
    }

    @Test
    void requiredProofNeedsACheckIn() {
        var campus = new Campus();
        accepted(campus.ann.sitsDown(DESK, campus.at("10:00")));
        Reservation next = accepted(campus.ann.reserves(DESK, campus.from("10:00", "12:00")));
        campus.sets("{presence: 'code'}");
        campus.waitsUntil("10:01");

        assertThat(campus.status(next)).isEqualTo(Reservation.Status.CONFIRMED);
    }

    @Test
    void userWhoLeftThroughAGateMustCheckIn() {
        var campus = new Campus();
        accepted(campus.ann.sitsDown(DESK, campus.at("10:00")));
        Reservation next = accepted(campus.ann.reserves(DESK, campus.from("10:00", "12:00")));
        campus.waitsUntil("09:50");
        campus.passes(campus.ann, false, "09:50");
        campus.waitsUntil("10:01");

        assertThat(campus.status(next)).isEqualTo(Reservation.Status.CONFIRMED);
    }

    @Test
    void leavingAfterACarriedCheckInHasNoPenaltyEvenAfterAMoveByStaff() {
        var campus = new Campus();
        campus.sets("{away_minutes: 20, late_return_counts: true, no_shows_max: 1}");
        accepted(campus.ann.sitsDown(DESK, campus.at("10:00")));
        Reservation next = accepted(campus.ann.reserves(DESK, campus.from("10:00", "12:00")));
        campus.waitsUntil("10:01");
        accepted(campus.library.does(new LibraryCommand.Move(next.id(), OTHER_DESK)));
        campus.waitsUntil("10:02");
        campus.passes(campus.ann, false, "10:02");
        campus.waitsUntil("10:30");

        assertThat(campus.open(campus.ann)).isEmpty();
        assertThat(campus.ann.details().pausedUntil()).isEmpty();
    }

    @Test
    void lateReturnFromAnAnnouncedBreakStillCounts() {
        var campus = new Campus();
        campus.sets("{away_minutes: 20, late_return_counts: true, no_shows_max: 1}");
        accepted(campus.ann.sitsDown(DESK, campus.at("10:00")));
        Reservation next = accepted(campus.ann.reserves(DESK, campus.from("10:00", "12:00")));
        campus.waitsUntil("10:00");
        accepted(campus.ann.stepsAway(next));
        campus.waitsUntil("10:30");

        assertThat(campus.ann.details().pausedUntil()).isPresent();
    }
}
