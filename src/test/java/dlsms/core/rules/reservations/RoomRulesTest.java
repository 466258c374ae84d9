package dlsms.core.rules.reservations;

import static dlsms.core.rules.Campus.ANNEX_ROOM;
import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_ROOM;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Cause;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests guest confirmations and staff approvals: their deadlines, and how moving a reservation affects them. */
class RoomRulesTest {

    private static final String CONFIRMING = "confirmations_min: 2, confirm_minutes: 60";

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Student cem = campus.cem;
    private final Slot afternoon = campus.from("14:00", "16:00");

    /** Sets the rules of both rooms in the branch Main. A single no-show there causes a suspension. */
    private void roomsHave(String rules) {
        campus.sets("{branch: 'Main', area: 'Rooms', no_shows_max: 1, " + rules + "}");
    }

    private Reservation confirmed() {
        Reservation made = accepted(ann.reserves(ROOM, afternoon, ben, cem));
        accepted(ben.confirms(made));
        return accepted(cem.confirms(made));
    }

    /**
     * Checks that the reservation is cancelled at the deadline, without a no-show, and that the waitlist is notified.
     */
    private void assertLapses(Reservation reservation, String deadline, Cause cause) {
        WaitlistEntry waiter = campus.eli.waitsFor(reservation.seat());
        campus.waitsUntil(campus.at(deadline).minusSeconds(1));
        assertThat(campus.status(reservation)).isEqualTo(Reservation.Status.CONFIRMED);
        assertThat(library.state.nextDeadline()).contains(campus.at(deadline));
        library.events.clear();
        campus.waitsUntil(deadline);
        assertThat(campus.status(reservation)).isEqualTo(Reservation.Status.CANCELLED);
        assertThat(library.events.getFirst().recordChange().orElseThrow().cause())
                .isEqualTo(cause);
        assertThat(library.notifiedEntries()).containsExactly(waiter.id());
        assertThat(ann.details().noShows()).isEmpty();
        assertThat(ann.details().pausedUntil()).isEmpty();
    }

    @Test
    void rulesThatNeedSeveralPeopleSpareASeatForOne() {
        campus.sets("{people_min: 3, confirmations_min: 1}");
        assertThat(accepted(ann.reserves(Campus.DESK, afternoon)).isPending()).isFalse();
        refused(Refusal.TOO_FEW_GUESTS, ben.reserves(ROOM, afternoon));
        refused(Refusal.TOO_FEW_PEOPLE, ben.reserves(ROOM, afternoon, cem));
    }

    @Test
    void roomIsCancelledIfTooFewGuestsConfirmInTime() {
        roomsHave(CONFIRMING);
        Reservation made = accepted(ann.reserves(ROOM, afternoon, ben, cem));
        accepted(ben.confirms(made));
        assertLapses(made, "09:00", Cause.NOT_CONFIRMED);
    }

    @Test
    void confirmationDeadlineDefaultsToTheStartButAllowsAtLeast15Minutes() {
        roomsHave("confirmations_min: 1");
        Reservation soon = accepted(ann.reserves(OTHER_ROOM, campus.from("08:05", "09:00"), ben));
        assertThat(soon.party().confirmBy()).contains(campus.at("08:15"));
        accepted(ann.cancels(soon));
        assertLapses(accepted(ann.reserves(ROOM, afternoon, ben)), "14:00", Cause.NOT_CONFIRMED);
    }

    @Test
    void answerAtTheDeadlineIsTooLateEvenBeforeTheTick() {
        roomsHave("confirmations_min: 1, confirm_minutes: 60");
        Reservation made = accepted(ann.reserves(ROOM, afternoon, ben));
        library.waitUntil(campus.at("09:00"));
        refused(Refusal.NOT_INVITED, ben.confirms(made));
        assertThat(campus.status(made)).isEqualTo(Reservation.Status.CANCELLED);
    }

    @Test
    void guestChecksTheRoomInByScanningAScreen() {
        roomsHave(CONFIRMING + ", presence: 'code'");
        Reservation made = confirmed();
        campus.waitsUntil("14:00");
        refused(Refusal.CODE_NEEDED, ben.checksIn(made));

        ben.does(new PresenceCommand.Arrive(ben.id(), Scope.ALL, campus.at("14:00"), List.of()));

        assertThat(campus.status(made)).isEqualTo(Reservation.Status.CHECKED_IN);
    }

    @Test
    void lateDeclineByAGuestSetsANewDeadline() {
        roomsHave(CONFIRMING);
        Reservation made = confirmed();
        campus.waitsUntil("11:00");
        assertThat(accepted(cem.declines(made)).isPending()).isTrue();
        assertLapses(made, "12:00", Cause.NOT_CONFIRMED);
    }

    @Test
    void replacingAGuestKeepsTheOtherGuestsAnswers() {
        roomsHave(CONFIRMING);
        Reservation made = confirmed();
        accepted(cem.declines(made));
        refused(Refusal.TOO_FEW_GUESTS, ann.comesWith(made, 0, ben, cem));
        campus.waitsUntil("08:30");
        assertThat(accepted(ann.comesWith(made, 0, ben, campus.dana)).party().confirmBy())
                .as("other guests give no more time")
                .contains(campus.at("09:00"));
        refused(Refusal.NOT_INVITED, cem.confirms(made));
        accepted(campus.dana.confirms(made));
        campus.waitsUntil("14:00");
        accepted(ann.checksIn(made));
    }

    @Test
    void decliningHasNoEffectIfEnoughGuestsRemainAndIsRefusedOnceTheRoomIsInUse() {
        roomsHave("confirmations_min: 1, confirm_minutes: 10");
        Reservation made = confirmed();
        assertThat(accepted(cem.declines(made)).isPending()).isFalse();
        campus.waitsUntil("14:00");
        accepted(ann.checksIn(made));
        refused(Refusal.GUEST_NEEDED, ben.declines(made));
        campus.waitsUntil("15:59");
        assertThat(campus.status(made)).isEqualTo(Reservation.Status.CHECKED_IN);
    }

    @Test
    void unusedRoomCountsAsANoShowOnlyForTheHost() {
        roomsHave(CONFIRMING);
        Reservation made = confirmed();
        campus.waitsUntil("14:15");
        assertThat(campus.status(made)).isEqualTo(Reservation.Status.NO_SHOW);
        assertThat(ann.details().pausedUntil()).isPresent();
        assertThat(ben.details().pausedUntil()).isEmpty();
    }

    @Test
    void roomIsCancelledIfStaffDoNotApproveInTime() {
        roomsHave(CONFIRMING + ", approval_hours: 2");
        Reservation made = confirmed();
        assertLapses(made, "10:00", Cause.NOT_APPROVED);
        refused(Refusal.NOT_AWAITING_APPROVAL, campus.decides(made, true));
    }

    @Test
    void approvalDeadlineIsCappedAtTheEnd() {
        roomsHave("approval_hours: 48");
        Reservation made = accepted(ann.reserves(ROOM, afternoon));
        campus.waitsUntil(afternoon.end().minusSeconds(1));
        assertThat(campus.status(made)).isEqualTo(Reservation.Status.CONFIRMED);

        campus.waitsUntil(afternoon.end());
        assertThat(library.events.getLast().recordChange().orElseThrow().cause())
                .isEqualTo(Cause.NOT_APPROVED);
        assertThat(ann.details().pausedUntil()).isEmpty();
    }

    @Test
    void approvedRoomStillNeedsGuestConfirmations() {
        roomsHave(CONFIRMING + ", approval_hours: 2");
        Reservation made = accepted(ann.reserves(ROOM, afternoon, ben, cem));
        accepted(campus.decides(made, true));
        assertLapses(made, "09:00", Cause.NOT_CONFIRMED);
    }

    @Test
    void refusedApprovalOffersTheRoomToTheWaitlist() {
        roomsHave("approval_hours: 2");
        Reservation made = accepted(ann.reserves(ROOM, afternoon));
        WaitlistEntry waiter = ben.waitsFor(ROOM);
        accepted(campus.decides(made, false));
        assertThat(library.notifiedEntries()).containsExactly(waiter.id());
        assertThat(ann.details().pausedUntil()).isEmpty();
    }

    @Test
    void pendingRoomCanBeCancelledAfterTheCancellationDeadline() {
        roomsHave("approval_hours: 48, cancel_before_minutes: 60");
        Reservation made = accepted(ann.reserves(ROOM, afternoon));
        campus.waitsUntil("13:30");
        accepted(ann.cancels(made));
    }

    @Test
    void staffNeedNeitherGuestsNorApproval() {
        roomsHave(CONFIRMING + ", approval_hours: 2, people_min: 3");
        assertThat(library.reserved(1, ROOM.value(), afternoon).isPending()).isFalse();
    }

    @Test
    void moveKeepsTheGuestsTheirAnswersAndTheDeadline() {
        roomsHave(CONFIRMING);
        Reservation made = accepted(ann.reserves(ROOM, afternoon, ben, cem));
        accepted(ben.confirms(made));
        campus.waitsUntil("08:50");
        Reservation moved = accepted(ann.moves(made, OTHER_ROOM));
        assertThat(moved.party().confirmBy()).contains(campus.at("09:00"));
        assertThat(library.state.parties().invitationsOf(cem.id())).containsExactly(moved);
        assertThat(accepted(cem.confirms(moved)).isPending()).isFalse();
    }

    @Test
    void moveChecksTheCapacityAndRulesOfTheNewSeat() {
        roomsHave(CONFIRMING + ", approval_hours: 2");
        Reservation made = accepted(ann.reserves(ROOM, afternoon, ben, cem));
        refused(Refusal.TOO_MANY_PEOPLE, ann.moves(made, DESK));
        Reservation moved = accepted(ann.moves(made, ANNEX_ROOM));
        assertThat(moved.isPending()).isFalse();
        assertThat(moved.party().guests()).hasSize(2);
        assertThat(accepted(ann.moves(moved, ROOM)).isPending()).isTrue();
    }

    @Test
    void moveNeedsANewApprovalUnlessDoneByStaff() {
        roomsHave("approval_hours: 2");
        Reservation made = accepted(ann.reserves(ROOM, afternoon));
        accepted(campus.decides(made, true));
        Reservation byStaff = accepted(library.does(new LibraryCommand.Move(made.id(), OTHER_ROOM)));
        assertThat(byStaff.isPending()).isFalse();
        campus.waitsUntil("09:00");
        assertLapses(accepted(ann.moves(byStaff, ROOM)), "11:00", Cause.NOT_APPROVED);
    }
}
