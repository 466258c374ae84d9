package dlsms.core.rules.presence;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that presence belongs to the party and the place. */
class PartyPresenceTest {

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Student cem = campus.cem;

    @Test
    void roomStaysInUseUntilTheLastMemberLeaves() {
        campus.sets("{away_minutes: 15, late_return_counts: true, no_shows_max: 1}");
        Reservation room = meeting("09:00", "12:00");
        campus.passes(ben, true, "08:00");
        campus.waitsUntil("09:00");
        assertThat(campus.status(room)).as("checked in by a guest's entry").isEqualTo(Reservation.Status.CHECKED_IN);
        campus.passes(ann, true, "09:00");
        campus.waitsUntil("09:30");
        campus.passes(ann, false, "09:30");
        campus.waitsUntil("11:00");
        assertThat(campus.open(ann)).singleElement().matches(each -> !each.isAway());

        campus.passes(ben, false, "11:00");

        assertThat(campus.open(ann).getFirst().checkInDeadline()).contains(campus.at("11:15"));
    }

    @Test
    void guestWhoCheckedInKeepsTheRoomDuringTheHostsBreak() {
        campus.sets("{away_minutes: 15}");
        Reservation room = meeting("08:00", "12:00");
        accepted(ann.checksIn(room));
        accepted(ben.checksIn(room));

        assertThat(accepted(ann.stepsAway(room)).isAway()).isFalse();
        assertThat(accepted(ann.checksOut(room)).party().present())
                .as("who was there is not kept")
                .isEmpty();
    }

    @Test
    void groupThatStaysIsCheckedInForItsNextReservation() {
        Reservation first = meeting("08:00", "10:00");
        Reservation second = meeting("10:00", "12:00");
        Reservation others = accepted(cem.reservesFor(2, ROOM, campus.from("12:00", "13:00")));
        accepted(ben.checksIn(first));

        campus.waitsUntil("10:00");
        assertThat(campus.status(second)).isEqualTo(Reservation.Status.CHECKED_IN);
        campus.waitsUntil("12:00");
        assertThat(campus.status(others)).isEqualTo(Reservation.Status.CONFIRMED);
    }

    @Test
    void guestsLateEntryWithdrawsTheNoShowAndRestoresTheRoom() {
        campus.sets("{no_shows_max: 1}");
        Reservation room = meeting("09:00", "12:00");
        campus.waitsUntil("09:30");
        assertThat(ann.details().pausedUntil()).isPresent();

        campus.passes(ben, true, "08:55");

        assertThat(ann.details().pausedUntil()).isEmpty();
        assertThat(campus.open(ann))
                .singleElement()
                .matches(again -> again.stayId().equals(room.id()) && again.status() == Reservation.Status.CHECKED_IN);
    }

    @Test
    void guestWhoCameTooLateWithdrawsNothing() {
        campus.sets("{no_shows_max: 1}");
        meeting("09:00", "12:00");
        campus.waitsUntil("09:30");

        campus.passes(ben, true, "09:25");

        assertThat(ann.details().pausedUntil()).isPresent();
    }

    @Test
    void entryCountsAlthoughItIsReportedAfterTheExit() {
        campus.sets("{no_shows_max: 1}");
        Reservation desk = accepted(ann.reserves(DESK, campus.from("08:00", "12:00")));
        campus.waitsUntil("09:00");
        campus.passes(ann, false, "09:00");
        assertThat(ann.details().pausedUntil()).isPresent();

        campus.passes(ann, true, "08:05");

        assertThat(ann.details().pausedUntil()).isEmpty();
        assertThat(campus.status(desk)).isEqualTo(Reservation.Status.CANCELLED);
        assertThat(campus.open(ann)).as("she has left").isEmpty();
        assertThat(campus.passes(ann, true, "08:05")).isEqualTo(new Outcome.Done());
    }

    @Test
    void earlyCheckInOccupiesTheSeat() {
        campus.sets("{check_in_early_minutes: 30}");
        Reservation room = accepted(ann.reserves(ROOM, campus.from("08:25", "12:00")));
        accepted(ann.checksIn(room));

        refused(Refusal.SEAT_TAKEN, ben.sitsDown(ROOM, campus.at("08:25")));
        SeatSchedule schedule = library.state.schedule(ROOM).orElseThrow();
        assertThat(schedule.isTaken(campus.from("08:00", "08:25"))).isTrue();
        assertThat(DoorAccess.of(library.state, schedule, library.state.user(ann.id()), library.now())
                        .reason())
                .isEqualTo(DoorAccess.Reason.RESERVED);
    }

    @Test
    void moveByStaffKeepsTheReportOfAnEmptySeat() {
        campus.sets("{presence: 'desk'}");
        Stream.of(
                        new LibraryCommand.SitDown(ann.id(), TABLE, campus.at("12:00")),
                        new LibraryCommand.SitDown(ben.id(), DESK, campus.at("12:00")))
                .forEach(library::does);
        accepted(ben.does(new PresenceCommand.ReportEmpty(TABLE, Optional.empty())));

        library.does(new LibraryCommand.ChangeSeat(TABLE, Library.maintenance(true), LibraryCommand.WhenReserved.MOVE));
        refused(Refusal.DESK_NEEDED, ann.checksIn(campus.open(ann).getFirst()));
        library.does(new LibraryCommand.Move(campus.open(ann).getFirst().id(), OTHER_DESK));
        refused(Refusal.DESK_NEEDED, ann.checksIn(campus.open(ann).getFirst()));
    }

    @Test
    void unusedImportedReservationBringsNoPenalty() {
        campus.sets("{away_minutes: 15, late_return_counts: true, no_shows_max: 1}");
        campus.imports(ann, DESK, campus.from("09:00", "12:00"));
        campus.waitsUntil("09:30");
        campus.passes(ann, false, "09:30");

        campus.waitsUntil("10:00");

        assertThat(campus.open(ann)).isEmpty();
        assertThat(ann.details().pausedUntil()).isEmpty();
    }

    @Test
    void breakStartsWithTheLastExitWhateverTheOrderOfReports() {
        campus.sets("{away_minutes: 30}");
        meetingInUse();
        campus.waitsUntil("10:20");
        campus.passes(ann, false, "10:20");

        campus.passes(ben, false, "09:30");

        assertThat(campus.open(ann).getFirst().checkInDeadline()).contains(campus.at("10:50"));
    }

    @Test
    void guestWhoLooksInEarlyDoesNotLoseTheRoom() {
        campus.sets("{away_minutes: 5, check_in_early_minutes: 30}");
        meeting("09:00", "12:00");
        campus.waitsUntil("08:40");
        campus.passes(ben, true, "08:35");
        campus.passes(ben, false, "08:40");

        campus.waitsUntil("09:10");
        campus.passes(ann, true, "09:10");

        assertThat(campus.open(ann)).singleElement().matches(each -> !each.isAway());
    }

    @Test
    void hostIsNotPenalisedIfAGuestLeavesLast() {
        campus.sets("{leaving_counts: true, no_shows_max: 1}");
        meetingInUse();
        campus.waitsUntil("11:00");
        campus.passes(ann, false, "10:00");
        campus.passes(ben, false, "11:00");

        ben.does(new PartyCommand.AnswerInvitation(campus.open(ann).getFirst().id(), ben.id(), false));
        campus.waitsUntil("11:30");

        assertThat(campus.open(ann)).isEmpty();
        assertThat(ann.details().pausedUntil()).isEmpty();
    }

    @Test
    void guestsStayPresentAfterAMove() {
        campus.sets("{away_minutes: 15}");
        Reservation room = meeting("08:00", "12:00");
        accepted(ann.checksIn(room));
        accepted(ben.checksIn(room));
        campus.waitsUntil("08:10");

        ann.stepsAway(accepted(ann.moves(room, Campus.OTHER_ROOM)));

        assertThat(campus.open(ann)).singleElement().matches(each -> !each.isAway());
    }

    @Test
    void absentGuestOfTwoMeetingsDoesNotCheckInTheSecond() {
        accepted(ann.checksIn(meeting("08:00", "10:00")));
        Reservation second = accepted(ben.confirms(accepted(cem.reserves(ROOM, campus.from("10:00", "12:00"), ben))));

        campus.waitsUntil("10:00");

        assertThat(campus.status(second)).isEqualTo(Reservation.Status.CONFIRMED);
    }

    @Test
    void hostWhoStaysAwayIsPenalisedAlthoughAGuestLeftEarlier() {
        campus.sets("{away_minutes: 15, late_return_counts: true, no_shows_max: 1}");
        meetingInUse();
        campus.waitsUntil("11:00");
        campus.passes(ben, false, "09:30");
        accepted(ann.stepsAway(campus.open(ann).getFirst()));

        campus.waitsUntil("11:30");

        assertThat(ann.details().pausedUntil()).isPresent();
    }

    @Test
    void roomThatItsHostHasLeftIsNotCheckedInAgain() {
        accepted(ann.checksIn(meeting("08:00", "10:00")));
        Reservation second = meeting("10:00", "12:00");
        campus.waitsUntil("08:20");
        campus.passes(ann, false, "08:20");

        campus.waitsUntil("10:00");

        assertThat(campus.status(second)).isEqualTo(Reservation.Status.CONFIRMED);
    }

    @Test
    void returnBeforeAMoveByStaffCountsWhenItIsReportedLate() {
        campus.sets("{away_minutes: 30, late_return_counts: true, no_shows_max: 1}");
        Reservation desk = accepted(ann.sitsDown(DESK, campus.at("12:00")));
        campus.waitsUntil("09:00");
        campus.passes(ann, false, "09:00");
        campus.waitsUntil("09:10");
        library.does(new LibraryCommand.Move(desk.id(), OTHER_DESK));
        campus.waitsUntil("09:40");
        assertThat(ann.details().pausedUntil()).isPresent();

        campus.passes(ann, true, "09:05");

        assertThat(ann.details().pausedUntil()).isEmpty();
    }

    private void meetingInUse() {
        meeting("09:00", "12:00");
        campus.waitsUntil("09:00");
        campus.passes(ann, true, "09:00");
        campus.passes(ben, true, "09:00");
    }

    private Reservation meeting(String start, String end) {
        return accepted(ben.confirms(accepted(ann.reserves(ROOM, campus.from(start, end), ben))));
    }
}
