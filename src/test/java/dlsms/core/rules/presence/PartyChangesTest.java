package dlsms.core.rules.presence;

import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Guest;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Proof;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks who counts as present while a room's guests come, confirm and decline. */
class PartyChangesTest {

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private Reservation room;

    @BeforeEach
    void annInvitesBen() {
        campus.sets("{away_minutes: 30, late_return_counts: true, no_shows_max: 1}");
        room = accepted(ann.reserves(ROOM, campus.from("08:00", "13:00"), ben));
    }

    @Test
    void hostWhoCheckedInBeforeTheFirstConfirmationStaysPresent() {
        accepted(ann.checksIn(room));
        accepted(ben.confirms(room));
        accepted(ben.checksIn(room));

        passes(ben, false, "10:00");

        assertThat(current().isAway()).isFalse();
    }

    @Test
    void hostWhoUndoesACheckOutIsPresent() {
        accepted(ben.confirms(room));
        accepted(ann.checksIn(room));
        campus.waitsUntil("08:10");
        accepted(ann.undoes(accepted(ann.checksOut(room))));
        accepted(ben.checksIn(current()));

        passes(ben, false, "10:00");

        assertThat(current().isAway()).isFalse();
    }

    @Test
    void guestWhoConfirmsFromInsideEndsTheBreak() {
        hostLeavesGuestInside();
        assertThat(current().isAway()).isTrue();

        accepted(ben.confirms(room));

        assertThat(current().isAway()).isFalse();
    }

    @Test
    void roomIsReleasedWithoutPenaltyAfterItsLastGuestDeclines() {
        accepted(ben.confirms(room));
        hostLeavesGuestInside();

        accepted(ben.declines(room));

        assertReleasedWithoutPenalty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hostIsNotPenalisedIfAGateIsOfflineUntilTheGuestHasDeclined(boolean missesHostsExit) {
        accepted(ben.confirms(room));
        passes(ann, true, "08:00");
        if (missesHostsExit) {
            passes(ben, true, "08:01");
        } else {
            passes(ann, false, "10:00");
        }
        campus.waitsUntil("10:10");
        accepted(ben.declines(room));

        campus.waitsUntil("10:45");
        campus.passes(missesHostsExit ? ann : ben, !missesHostsExit, missesHostsExit ? "10:00" : "08:01");

        assertReleasedWithoutPenalty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lateReportOfTheHostsReturnKeepsTheExcuse(boolean isInOrder) {
        accepted(ben.confirms(room));
        passes(ann, true, "08:00");
        passes(ann, false, "09:50");
        campus.waitsUntil("10:10");
        accepted(ben.declines(room));

        campus.waitsUntil("10:15");
        campus.passes(ann, isInOrder, isInOrder ? "09:55" : "10:00");
        campus.passes(ann, !isInOrder, isInOrder ? "10:00" : "09:55");
        campus.passes(ben, true, "09:57");

        assertReleasedWithoutPenalty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void guestWhoWasNotThereCannotExcuseTheHostByDeclining(boolean cameEarlier) {
        accepted(ben.confirms(room));
        passes(ann, true, "08:00");
        if (cameEarlier) {
            passes(ben, true, "08:01");
            passes(ben, false, "09:00");
        }
        passes(ann, false, "10:00");
        campus.waitsUntil("10:10");
        accepted(ben.declines(room));
        passes(ben, true, "10:20");
        campus.waitsUntil("11:00");

        assertThat(ann.details().pausedUntil()).isPresent();
    }

    @Test
    void hostIsExcusedIfTheGuestsEntryIsReportedAfterBothHaveMovedOn() {
        accepted(ben.confirms(room));
        passes(ann, true, "08:00");
        passes(ann, false, "10:00");
        campus.waitsUntil("10:10");
        accepted(ben.declines(room));
        passes(ben, false, "10:11");
        passes(ann, true, "10:40");
        campus.passes(ben, true, "08:01");

        assertThat(ann.details().pausedUntil()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hostIsExcusedIfBothPassagesAreReportedAfterTheRelease(boolean isGuestFirst) {
        campus.sets("{presence: 'code', late_return_counts: true, no_shows_max: 1}");
        accepted(ben.confirms(room));
        passes(ann, true, "08:00");
        campus.waitsUntil("10:10");
        accepted(ben.declines(room));
        accepted(campus.cem.does(new PresenceCommand.ReportEmpty(ROOM, Optional.of(Proof.CODE))));
        campus.waitsUntil("10:45");
        assertThat(ann.details().pausedUntil()).isPresent();

        if (isGuestFirst) {
            campus.passes(ben, true, "08:01");
            campus.passes(ben, false, "10:11");
            campus.passes(ann, false, "10:00");
        } else {
            campus.passes(ann, false, "10:00");
            passes(ann, true, "10:50");
            campus.passes(ben, true, "08:01");
        }

        assertReleasedWithoutPenalty();
    }

    @Test
    void guestWhoNeverConfirmedOrHadLeftLongBeforeExcusesNobody() {
        accepted(ann.does(new PartyCommand.ChangeParty(
                room.id(),
                new PartyRequest(3, List.of(Guest.invited(ben.id(), false), Guest.invited(campus.cem.id(), false))))));
        accepted(campus.cem.declines(room));
        accepted(ben.confirms(room));
        passes(ann, true, "08:00");
        passes(campus.cem, true, "08:01");
        passes(ben, false, "08:30");
        passes(ann, false, "10:00");
        campus.waitsUntil("10:10");
        accepted(ben.declines(room));
        campus.passes(ben, true, "08:05");
        campus.waitsUntil("11:00");

        assertThat(ann.details().pausedUntil()).isPresent();
    }

    @Test
    void guestWhoChecksInWithoutTheRequiredProofDoesNotKeepTheRoomInUse() {
        campus.sets("{presence: 'code', away_minutes: 30}");
        accepted(ben.confirms(room));
        passes(ann, true, "08:00");
        var checkIn = new LibraryCommand.CheckIn(room.id(), Optional.empty());
        assertThat(ben.does(checkIn)).isEqualTo(Refusal.CODE_NEEDED.rejected());

        passes(ann, false, "10:00");

        assertThat(ben.does(checkIn)).isEqualTo(Refusal.CODE_NEEDED.rejected());
        assertThat(current().isAway()).isTrue();
    }

    @Test
    void excuseDoesNotOutlastACheckOutAndItsUndo() {
        accepted(ben.confirms(room));
        hostLeavesGuestInside();
        campus.waitsUntil("10:05");
        accepted(ben.declines(room));
        accepted(ann.undoes(accepted(ann.checksOut(room))));
        passes(ann, true, "10:10");
        campus.waitsUntil("10:20");
        accepted(ann.stepsAway(current()));
        campus.waitsUntil("11:00");

        assertThat(ann.details().pausedUntil()).isPresent();
    }

    @Test
    void hostWhoAnnouncedABreakIsExcusedByTheGuestsLateEntry() {
        accepted(ben.confirms(room));
        passes(ann, true, "08:00");
        campus.waitsUntil("10:00");
        accepted(ann.stepsAway(room));
        campus.waitsUntil("10:10");
        accepted(ben.declines(room));
        campus.waitsUntil("10:45");

        campus.passes(ben, true, "08:01");

        assertReleasedWithoutPenalty();
    }

    @Test
    void declineBeforeADelayedCheckInIsRemembered() {
        accepted(ben.confirms(room));
        campus.waitsUntil("08:10");
        accepted(ben.declines(room));
        campus.waitsUntil("08:12");

        campus.passes(ann, true, "08:00");
        campus.passes(ben, true, "08:01");
        campus.passes(ann, false, "08:05");

        assertReleasedWithoutPenalty();
    }

    @Test
    void guestWhoHasDeclinedAndConfirmsAgainFromHomeDoesNotEndABreak() {
        accepted(ben.confirms(room));
        passes(ann, true, "08:00");
        accepted(ben.checksIn(room));
        accepted(ben.declines(room));
        passes(ann, false, "10:00");

        accepted(ben.confirms(room));

        assertThat(current().isAway()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void roomThatIsReportedEmptyExcusesItsHostOnlyIfAGuestCame(boolean came) {
        campus.sets("{presence: 'code', late_return_counts: true, no_shows_max: 1}");
        accepted(ben.confirms(room));
        passes(ann, true, "08:00");
        passes(ann, false, "10:00");
        campus.waitsUntil("10:20");
        accepted(campus.cem.does(new PresenceCommand.ReportEmpty(ROOM, Optional.of(Proof.CODE))));
        if (came) {
            campus.passes(ben, true, "08:01");
        }
        campus.waitsUntil("11:00");

        assertThat(ann.details().pausedUntil().isEmpty()).isEqualTo(came);
    }

    @Test
    void partyStaysPresentWhenAGateChecksInItsNextReservation() {
        Reservation next = accepted(ann.reserves(ROOM, campus.from("13:00", "15:00"), ben));
        accepted(ben.confirms(room));
        accepted(ben.confirms(next));
        accepted(ann.checksIn(room));
        passes(ben, true, "12:00");
        campus.waitsUntil("13:00");

        passes(ben, false, "13:30");

        assertThat(current().isAway()).isFalse();
    }

    @Test
    void lateEntryOfAGuestWhoWasBlockedSinceWithdrawsTheNoShow() {
        accepted(ben.confirms(room));
        campus.waitsUntil("14:00");
        assertThat(ann.details().pausedUntil()).isPresent();
        campus.library.does(new LibraryCommand.ChangeUser(ben.id(), UserChange.NONE.withBlocked(Optional.of(true))));

        campus.passes(ben, true, "07:59");

        assertThat(ann.details().pausedUntil()).isEmpty();
    }

    @Test
    void declineOfAnAbsentGuestStartsNoBreakForAHostWhoReturnedWithoutTheGate() {
        passes(ann, true, "08:00");
        passes(ann, false, "09:00");
        accepted(ann.checksIn(room));
        accepted(ben.confirms(room));

        accepted(ben.declines(room));

        assertThat(current().isAway()).isFalse();
    }

    @Test
    void earlyDeclineDoesNotExcuseARoomThatIsReportedEmptyLater() {
        campus.sets("{presence: 'code', late_return_counts: true, no_shows_max: 1}");
        accepted(ben.confirms(room));
        passes(ann, true, "08:00");
        accepted(ben.declines(room));
        campus.waitsUntil("10:00");

        accepted(campus.cem.does(new PresenceCommand.ReportEmpty(ROOM, Optional.of(Proof.CODE))));

        campus.waitsUntil("11:00");
        assertThat(ann.details().pausedUntil()).isPresent();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hostWhoLeavesAfterTheGuestHasDeclinedIsPenalised(boolean announcesBreak) {
        accepted(ben.confirms(room));
        passes(ann, true, "08:00");
        accepted(ben.declines(room));
        campus.waitsUntil("10:00");
        if (announcesBreak) {
            accepted(ann.stepsAway(room));
        }

        passes(ann, false, "10:00");

        campus.waitsUntil("11:00");
        assertThat(ann.details().pausedUntil()).isPresent();
    }

    @Test
    void hostWhoLeftTheRoomToGuestsIsNotPenalisedIfItIsReportedEmpty() {
        accepted(ben.confirms(room));
        hostLeavesGuestInside();

        campus.sets("{presence: 'code', late_return_counts: true, no_shows_max: 1}");
        campus.waitsUntil("10:20");
        accepted(campus.cem.does(new PresenceCommand.ReportEmpty(ROOM, Optional.of(Proof.CODE))));

        assertReleasedWithoutPenalty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"10:25", "10:55"})
    void hostIsNotPenalisedIfTheExitBeforeAReportArrivesLate(String arrival) {
        accepted(ben.confirms(room));
        passes(ann, true, "08:00");
        passes(ben, true, "08:01");
        campus.sets("{presence: 'code', late_return_counts: true, no_shows_max: 1}");
        campus.waitsUntil("10:20");
        accepted(campus.cem.does(new PresenceCommand.ReportEmpty(ROOM, Optional.of(Proof.CODE))));

        campus.waitsUntil(arrival);
        campus.passes(ann, false, "09:00");

        assertReleasedWithoutPenalty();
    }

    @Test
    void interruptedMeetingDoesNotCountForAGuestAlthoughItHasMoved() {
        campus.sets("{day_reservations_max: 1, limits_for_guests: true}");
        accepted(ben.confirms(room));
        campus.waitsUntil("08:05");
        Reservation moved = accepted(ann.reports(room));
        campus.waitsUntil("08:10");
        Reservation unusable = accepted(ann.reports(moved));
        accepted(ann.checksOut(unusable));

        accepted(ben.reserves(Campus.DESK, campus.from("14:00", "15:00")));
    }

    @Test
    void hostWhoLeftBeforeStaffMovedTheGuestsIsNotPenalised() {
        accepted(ben.confirms(room));
        hostLeavesGuestInside();
        campus.waitsUntil("10:10");
        accepted(campus.library.does(new LibraryCommand.Move(room.id(), Campus.OTHER_ROOM)));

        campus.sets("{presence: 'code', late_return_counts: true, no_shows_max: 1}");
        campus.waitsUntil("10:20");
        accepted(campus.cem.does(new PresenceCommand.ReportEmpty(Campus.OTHER_ROOM, Optional.of(Proof.CODE))));

        assertReleasedWithoutPenalty();
    }

    @Test
    void groupThatCameForAnImportedReservationStaysOn() {
        Reservation imported = campus.imports(campus.cem, Campus.OTHER_ROOM, campus.from("09:00", "11:00"));
        Reservation next = accepted(campus.cem.reserves(Campus.OTHER_ROOM, campus.from("11:00", "13:00")));
        campus.waitsUntil("09:00");
        accepted(campus.cem.checksIn(imported));

        campus.waitsUntil("11:00");

        assertThat(campus.status(next)).isEqualTo(Reservation.Status.CHECKED_IN);
    }

    @Test
    void undoneRoomAwaitsConfirmationsIfItsGuestWasErased() {
        campus.sets("{confirmations_min: 1}");
        Reservation later = accepted(ann.reserves(ROOM, campus.from("14:00", "16:00"), campus.cem));
        accepted(campus.cem.confirms(later));
        accepted(ann.cancels(later));
        campus.library.does(new LibraryCommand.EraseUser(campus.cem.id()));

        assertThat(accepted(ann.undoes(later)).isPending()).isTrue();
    }

    private void hostLeavesGuestInside() {
        passes(ann, true, "08:00");
        passes(ben, true, "08:01");
        passes(ann, false, "10:00");
    }

    private void assertReleasedWithoutPenalty() {
        campus.waitsUntil("11:00");
        assertThat(campus.open(ann)).isEmpty();
        assertThat(ann.details().pausedUntil()).isEmpty();
    }

    private Reservation current() {
        return campus.open(ann).getFirst();
    }

    private void passes(Student student, boolean enters, String time) {
        campus.waitsUntil(time);
        campus.passes(student, enters, time);
    }
}
