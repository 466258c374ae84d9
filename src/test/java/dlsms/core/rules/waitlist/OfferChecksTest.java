package dlsms.core.rules.waitlist;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Reservation;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.Student;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that the period which an offer names is the one that accepting it gives. The clock starts at 08:00. */
class OfferChecksTest {

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;

    @BeforeEach
    void allowOneSeat() {
        campus.sets("{seats_at_a_time_max: 1, hold_minutes: 15}");
    }

    @Test
    void newReservationHasTheRequestedPeriod() {
        Slot wanted = campus.from("10:00", "12:00");
        waitsForTable(wanted);

        assertThat(offeredPeriod()).contains(wanted);
        assertThat(accepted(ann.reserves(TABLE, wanted)).slot()).isEqualTo(wanted);
    }

    @Test
    void runningReservationIsExtendedToTheOfferedEnd() {
        accepted(ann.sitsDown(DESK, campus.at("09:00")));
        waitsForTable(campus.from("08:00", "12:00"));
        campus.waitsUntil("08:05");

        assertThat(offeredPeriod()).contains(campus.from("08:00", "12:00"));
        Reservation moved = accepted(ann.reserves(TABLE, campus.from("08:05", "12:00")));
        assertThat(moved.slot()).isEqualTo(campus.from("08:05", "12:00"));
        assertThat(moved.details().extensions()).isOne();
        assertThat(campus.open(ann)).containsExactly(moved);
    }

    @Test
    void noOfferIsMadeIfTheRunningReservationMayNotBeExtended() {
        campus.sets("{seats_at_a_time_max: 1, hold_minutes: 15, extend_within_minutes: 10}");
        accepted(ann.sitsDown(DESK, campus.at("09:00")));

        waitsForTable(campus.from("08:00", "12:00"));

        assertThat(entry().notified()).isEmpty();
    }

    @Test
    void reservationThatWasCheckedInEarlyKeepsItsStart() {
        campus.sets("{seats_at_a_time_max: 1, hold_minutes: 15, check_in_early_minutes: 15}");
        Reservation own = accepted(ann.reserves(DESK, campus.from("08:10", "12:00")));
        ann.checksIn(own);
        Slot wanted = campus.from("08:10", "13:00");
        waitsForTable(wanted);

        assertThat(offeredPeriod()).contains(wanted);
        assertThat(accepted(ann.reserves(TABLE, wanted)).slot()).isEqualTo(wanted);
    }

    @Test
    void upcomingReservationCoversBothPeriods() {
        accepted(ann.reserves(DESK, campus.from("11:00", "14:00")));
        Slot wanted = campus.from("10:00", "12:00");
        waitsForTable(wanted);

        assertThat(offeredPeriod()).contains(campus.from("10:00", "14:00"));
        assertThat(accepted(ann.reserves(TABLE, wanted)).slot()).isEqualTo(campus.from("10:00", "14:00"));
    }

    @Test
    void entryWithoutAPeriodLeavesTheLengthToItsUserUnlessTheyAreSeated() {
        Reservation bens = accepted(campus.ben.reserves(TABLE, campus.from("08:00", "12:00")));
        ann.waitsFor(TABLE);
        assertThat(offeredPeriod()).as("before the offer").isEmpty();

        campus.ben.cancels(bens);
        assertThat(entry().offer()).isPresent();
        assertThat(offeredPeriod()).isEmpty();

        accepted(ann.sitsDown(DESK, campus.at("09:00")));
        assertThat(offeredPeriod()).contains(campus.from("08:00", "09:00"));
    }

    @Test
    void automaticCheckInWithdrawsTheOfferOfARoomThatNeedsApproval() {
        campus.sets("{branch: 'Main', area: 'Rooms', approval_hours: 24}");
        campus.passes(ann, true, "08:00");
        Slot wanted = campus.from("08:00", "10:00");
        ann.waitsFor(Campus.ROOM, wanted);
        assertThat(ann.offeredSeats()).containsExactly(Campus.ROOM);

        accepted(ann.reserves(DESK, wanted));

        assertThat(ann.offeredSeats()).isEmpty();
    }

    private void waitsForTable(Slot slot) {
        ann.waitsFor(TABLE, slot);
    }

    private WaitlistEntry entry() {
        return campus.library.state.waitlistOf(ann.id()).getFirst();
    }

    private Optional<Slot> offeredPeriod() {
        return LibraryRules.offeredPeriod(campus.library.state, entry(), campus.library.now());
    }
}
