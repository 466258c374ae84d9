package dlsms.core.rules.reservations;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.OTHER_ROOM;
import static dlsms.core.rules.Campus.OTHER_TABLE;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that undoing a move gives back all that the user had, and no more. The clock starts at 08:00. */
class UndoMoveTest {

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;

    private Outcome reschedules(Reservation reservation, String start, String end) {
        return ann.does(new LibraryCommand.Move(
                reservation.id(), reservation.seat(), Optional.empty(), Optional.of(campus.from(start, end))));
    }

    private Reservation approvedRoom() {
        campus.sets("""
                {"branch": "Main", "area": "Rooms", "approval_hours": 48, "confirmations_min": 1}""");
        Reservation room = accepted(ann.reserves(ROOM, campus.from("14:00", "16:00"), ben));
        accepted(ben.confirms(room));
        return accepted(campus.decides(room, true));
    }

    private void assertRestored(Reservation restored, Reservation old) {
        assertThat(campus.open(ann)).containsExactly(restored);
        assertThat(restored.stayId()).isEqualTo(old.stayId());
        assertThat(restored)
                .usingRecursiveComparison()
                .ignoringFields("id", "created", "details.origin")
                .isEqualTo(old);
    }

    @Test
    void approvedRoomIsApprovedAgainAfterAnotherTimeOrRoom() {
        Reservation room = approvedRoom();
        assertThat(accepted(reschedules(room, "15:00", "17:00")).awaitsApproval())
                .isTrue();
        Reservation restored = accepted(ann.undoes(room));
        assertRestored(restored, room);

        accepted(ann.moves(restored, OTHER_ROOM));
        refused(Refusal.CANNOT_UNDO, ann.undoes(room));
        assertRestored(accepted(ann.undoes(restored)), room);
        refused(Refusal.CANNOT_UNDO, ann.undoes(restored));
    }

    @Test
    void pendingRoomKeepsItsDeadlines() {
        campus.sets("""
                {"branch": "Main", "area": "Rooms", "approval_hours": 2, "confirmations_min": 1}""");
        Reservation room = accepted(ann.reserves(ROOM, campus.from("14:00", "16:00"), ben));
        campus.waitsUntil("09:00");
        accepted(reschedules(room, "17:00", "18:00"));

        assertRestored(accepted(ann.undoes(room)), room);
    }

    @Test
    void guestWhoHasDeclinedSinceIsNotConfirmedAgain() {
        Reservation room = approvedRoom();
        accepted(ben.declines(accepted(reschedules(room, "15:00", "17:00"))));

        Reservation restored = accepted(ann.undoes(room));
        assertThat(restored.party().approved()).isTrue();
        assertThat(restored.party().confirmedGuests()).isEmpty();
        assertThat(restored.isPending()).isTrue();
    }

    @Test
    void excuseForAShortenedStayComesBack() {
        Reservation desk = accepted(ann.reserves(DESK, campus.from("14:00", "18:00")));
        Reservation cut = accepted(campus.library.does(
                Library.STAFF.withReason("Repairs"), new LibraryCommand.ChangeEnd(desk.id(), campus.at("16:00"))));
        assertThat(cut.details().stay().lostUntil()).isPresent();
        assertThat(accepted(reschedules(cut, "10:00", "12:00")).details().interrupted())
                .isFalse();

        assertRestored(accepted(ann.undoes(cut)), cut);
    }

    @Test
    void importedReservationKeepsItsExemptions() {
        campus.sets("""
                {"day_minutes_max": 120}""");
        Reservation desk = campus.imports(ann, DESK, campus.from("10:00", "14:00"));
        accepted(reschedules(desk, "15:00", "16:00"));
        Reservation restored = accepted(ann.undoes(desk));
        accepted(ann.cancels(restored));

        Reservation resumed = accepted(ann.undoes(restored));
        assertThat(resumed.slot()).isEqualTo(desk.slot());
        assertThat(resumed.details().uncounted()).isTrue();
        assertThat(resumed.details().noCheckIn()).isTrue();
    }

    @Test
    void seatedUserGetsTheSeatBackUntilItsEndAndTheReportEnds() {
        Reservation table = accepted(ann.sitsDown(TABLE, campus.at("12:00")));
        campus.waitsUntil("09:00");
        assertThat(accepted(ann.reports(table)).seat()).isEqualTo(OTHER_TABLE);
        campus.waitsUntil("09:01");

        Reservation restored = accepted(ann.undoes(table));
        assertThat(restored.seat()).isEqualTo(TABLE);
        assertThat(restored.status()).isEqualTo(Status.CHECKED_IN);
        assertThat(restored.staySlot()).isEqualTo(table.slot());
        assertThat(campus.library.state.seat(TABLE).orElseThrow().details().report())
                .isEmpty();
    }

    @Test
    void reportThatIsUndoneDoesNotCountTowardsTheLimit() {
        Reservation table = accepted(ann.sitsDown(TABLE, campus.at("12:00")));
        campus.waitsUntil("08:30");
        Reservation replacement = accepted(ann.reports(table));
        campus.waitsUntil("09:00");
        campus.library.does(new LibraryCommand.EndSeatReport(TABLE, false));
        accepted(ann.reports(replacement));
        campus.waitsUntil("09:01");

        accepted(ann.undoes(replacement));

        assertThat(ann.details().history().problemReportTimes()).containsExactly(campus.at("08:30"));
    }

    @Test
    void refusedUndoKeepsTheNewReservation() {
        Reservation desk = accepted(ann.reserves(DESK, campus.from("10:00", "12:00")));
        Reservation moved = accepted(ann.moves(desk, TABLE));
        refused(Refusal.NOT_ALLOWED, ben.undoes(desk));
        accepted(ben.reserves(DESK, campus.from("11:00", "12:00")));

        refused(Refusal.SEAT_TAKEN, ann.undoes(desk));
        assertThat(campus.open(ann)).containsExactly(moved);
    }

    @Test
    void undoIsNoWayAroundTheCancellationDeadlineOrANoShow() {
        campus.sets("""
                {"cancel_before_minutes": 60}""");
        Reservation desk = accepted(ann.reserves(DESK, campus.from("16:00", "18:00")));
        Reservation table = accepted(ann.reserves(TABLE, campus.from("19:00", "20:00")));
        Reservation moved = accepted(reschedules(desk, "10:00", "12:00"));
        campus.waitsUntil("09:30");
        refused(Refusal.TOO_LATE_TO_CANCEL, ann.undoes(desk));
        campus.waitsUntil("10:05");
        refused(Refusal.ALREADY_BEGUN, ann.undoes(desk));
        accepted(ann.checksIn(moved));
        refused(Refusal.CANNOT_UNDO, ann.undoes(desk));
        accepted(ann.checksOut(moved));

        assertThat(accepted(reschedules(table, "10:30", "11:00"))
                        .details()
                        .stay()
                        .undoableMove())
                .isEmpty();
    }

    @Test
    void moveCannotBeUndoneAfterThePartyHasChanged() {
        Reservation room = approvedRoom();
        accepted(ann.comesWith(accepted(ann.moves(room, OTHER_ROOM)), 0, ben, campus.cem));

        refused(Refusal.CANNOT_UNDO, ann.undoes(room));
    }

    @Test
    void moveByStaffOrToAnOfferedSeatCannotBeUndone() {
        Reservation desk = accepted(ann.reserves(DESK, campus.from("10:00", "12:00")));
        Reservation moved = accepted(campus.library.does(new LibraryCommand.Move(desk.id(), OTHER_DESK)));
        refused(Refusal.CANNOT_UNDO, ann.undoes(desk));

        Reservation wanted = accepted(ben.reserves(TABLE, desk.slot()));
        ann.waitsFor(TABLE, desk.slot());
        accepted(ben.cancels(wanted));
        assertThat(ann.offeredSeats()).containsExactly(TABLE);
        accepted(ann.moves(moved, TABLE));
        refused(Refusal.CANNOT_UNDO, ann.undoes(moved));
    }

    @Test
    void previousLevelRecordsNothingAndUndoesNoMove() {
        var old = new Campus(Level.OLDEST);
        Reservation desk = accepted(old.ann.reserves(DESK, old.from("10:00", "12:00")));

        assertThat(accepted(old.ann.moves(desk, TABLE)).details().stay().undoableMove())
                .isEmpty();
        refused(Refusal.CANNOT_UNDO, old.ann.undoes(desk));
    }
}
