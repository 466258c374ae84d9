package dlsms.feature.messages.delivery;

import static dlsms.core.rules.Campus.ANNEX_DESK;
import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.OTHER_ROOM;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import dlsms.feature.messages.mail.CalendarApp;
import dlsms.feature.messages.mail.CalendarUpdate;
import dlsms.feature.messages.text.MessageContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks which of the messages that waited are sent after the state has changed again. The clock starts at 08:00. */
class WaitingMessagesTest {

    private final Campus campus = new Campus();
    private final Mailbox mailbox = new Mailbox(campus);
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final List<MessageContent> sentLate = new ArrayList<>();
    private final Slot afternoon = campus.from("14:00", "16:00");

    @Test
    void ruleThatIsSavedAndUndoneRepeatedlyLeavesOneMessageWithTheCurrentStep() {
        ann.reserves(DESK, afternoon);
        mailbox.hold();

        for (int save = 0; save < 10; save++) {
            campus.sets("{no_shows_max: 3}");
            campus.sets("{}");
        }

        assertThat(waitingFor(ann)).containsExactly(Kind.NEXT_STEP_CHANGED);
        assertThat(sentTo(ann)).containsExactly(Kind.NEXT_STEP_CHANGED);
        assertThat(mailbox.text(ann, Kind.NEXT_STEP_CHANGED)).doesNotContain("no-show");
    }

    @Test
    void waitingConfirmationTellsOfNewRules() {
        mailbox.hold();
        ann.reserves(DESK, afternoon);

        campus.sets("{no_shows_max: 3}");

        assertThat(sentTo(ann)).containsExactly(Kind.OWN_RESERVED);
        assertThat(mailbox.text(ann, Kind.OWN_RESERVED)).contains("no-show");
    }

    @Test
    void onlyTheLastOfSeveralBlocksIsTold() {
        mailbox.hold();

        List.of(true, false).forEach(isBlocked -> setBlocked(ann, isBlocked));
        List.of(true, false, true).forEach(isBlocked -> setBlocked(ben, isBlocked));

        assertThat(sentTo(ann)).containsExactly(Kind.UNBLOCKED);
        assertThat(sentTo(ben)).containsExactly(Kind.BLOCKED);
    }

    @Test
    void cancellationThatIsUndoneIsNotTold() {
        Reservation stay = accepted(ann.reserves(DESK, afternoon));
        mailbox.hold();

        ann.cancels(stay);
        accepted(ann.undoes(stay));

        assertThat(sentTo(ann)).containsExactly(Kind.OWN_RESERVED);
    }

    @Test
    void cancellationRemovesItsCalendarEntryAndSaysThatItDoesNotAffectANewerReservation() {
        var calendar = new CalendarApp();
        mailbox.setListener(email -> CalendarUpdate.allOf(email)
                .forEach(update -> calendar.apply(update.toCalendarFile("seats@uni.example", "ann@uni.example"))));
        Reservation stay = accepted(ann.reserves(DESK, afternoon));
        mailbox.hold();
        campus.waitsUntil("08:01");

        campus.library.does(new LibraryCommand.Cancel(stay.id()));
        accepted(ann.reserves(DESK, afternoon));

        assertThat(sentTo(ann)).containsExactlyInAnyOrder(Kind.CANCELLED, Kind.OWN_RESERVED);
        assertThat(mailbox.text(ann, Kind.CANCELLED))
                .startsWith("About an earlier reservation: Your reservation for seat 1 is cancelled")
                .contains("This doesn’t affect your newer reservation for that time.");
        assertThat(calendar.entries()).hasSize(1);
    }

    @Test
    void releaseOfASeatThatIsReservedAgainStillSaysWhetherItCounted() {
        campus.sets("{no_shows_max: 3}");
        ann.reserves(DESK, campus.from("08:00", "12:00"));
        mailbox.hold();
        campus.waitsUntil("08:16");

        accepted(ann.reserves(DESK, campus.from("09:00", "12:00")));

        assertThat(sentTo(ann)).contains(Kind.NO_SHOW);
        assertThat(mailbox.text(ann, Kind.NO_SHOW))
                .contains("counts as a no-show", "This doesn’t affect your newer reservation for that time.")
                .startsWith("About an earlier reservation: Seat 1 has been released");
    }

    @Test
    void refusalOfARoomThatIsRequestedAgainStillSaysThatItWasDeclined() {
        campus.sets("{approval_hours: 2}");
        Reservation room = accepted(ann.reservesFor(2, ROOM, afternoon));
        mailbox.hold();
        campus.decides(room, false);

        accepted(ann.reservesFor(2, ROOM, afternoon));

        assertThat(sentTo(ann)).contains(Kind.APPROVAL_REFUSED);
        assertThat(mailbox.text(ann, Kind.APPROVAL_REFUSED))
                .contains("About an earlier reservation", "has been declined")
                .doesNotContain("valid");
    }

    @Test
    void guestWhoHasNotAnsweredGetsTheButtonsWithANewEnd() {
        Reservation room = accepted(ann.reserves(ROOM, afternoon, ben));

        ann.changesEnd(room, campus.at("15:00"));

        assertThat(mailbox.buttons(ben, Kind.MEETING_CHANGED)).contains("Confirm", "Decline");
    }

    @Test
    void relocationKeepsItsReasonWhenTheEndChangesAfterwards() {
        accepted(ann.reservesFor(2, ROOM, afternoon));
        mailbox.hold();
        campus.library.does(
                Actor.SYSTEM.withReason("Water damage"),
                new LibraryCommand.ChangeSeat(
                        ROOM, SeatChange.builder().maintenance(true).build(), LibraryCommand.WhenReserved.MOVE));

        accepted(campus.library.does(
                new LibraryCommand.ChangeEnd(campus.open(ann).getFirst().id(), campus.at("17:00"))));

        assertThat(sentTo(ann)).contains(Kind.MOVED);
        assertThat(mailbox.text(ann, Kind.MOVED)).contains("Water damage", "14:00 – 17:00");
    }

    @Test
    void invitationThatIsCancelledAndRestoredArrivesAsAnInvitation() {
        mailbox.hold();
        Reservation room = accepted(ann.reserves(ROOM, afternoon, ben));
        ann.cancels(room);
        assertThat(sentTo(ben)).isEmpty();

        accepted(ann.undoes(room));

        assertThat(sentTo(ben)).containsExactly(Kind.MEETING_MOVED);
        assertThat(mailbox.text(ben, Kind.MEETING_MOVED)).startsWith("You are invited to room");
        assertThat(mailbox.buttons(ben, Kind.MEETING_MOVED)).contains("Confirm", "Decline");
    }

    @Test
    void cancellationAfterAnUnsentMoveSaysThatTheReaderMayKnowAnotherSeat() {
        Reservation moved = accepted(ann.reserves(DESK, afternoon));
        Reservation unmoved = accepted(ben.reserves(ANNEX_DESK, afternoon));
        mailbox.hold();

        campus.library.does(new LibraryCommand.Move(moved.id(), OTHER_DESK));
        campus.library.does(
                new LibraryCommand.Cancel(campus.open(ann).getFirst().id()));
        campus.library.does(new LibraryCommand.Cancel(unmoved.id()));

        assertThat(sentTo(ann)).containsExactly(Kind.CANCELLED);
        assertThat(mailbox.text(ann, Kind.CANCELLED)).contains("may have named another seat");
        assertThat(mailbox.text(ben, Kind.CANCELLED)).doesNotContain("another seat, day");
    }

    @Test
    void onlyTheSecondOfTwoMovesIsTold() {
        Reservation stay = accepted(ann.reserves(DESK, afternoon));
        mailbox.hold();

        campus.library.does(new LibraryCommand.Move(stay.id(), OTHER_DESK));
        campus.library.does(new LibraryCommand.Move(campus.open(ann).getFirst().id(), ANNEX_DESK));

        assertThat(sentTo(ann)).containsExactly(Kind.MOVED);
        assertThat(mailbox.text(ann, Kind.MOVED)).contains("Annex");
    }

    @Test
    void guestWhoIsInvitedAgainIsNotToldOfTheRemoval() {
        Reservation room = accepted(ann.reserves(ROOM, afternoon, ben));
        mailbox.hold();

        ann.comesWith(room, 2, campus.cem);
        ann.comesWith(room, 2, ben);

        assertThat(sentTo(ben)).containsExactly(Kind.INVITED);
        assertThat(sentTo(campus.cem)).isEmpty();
    }

    @Test
    void suspensionThatIsLiftedIsNotTold() {
        campus.sets("{no_shows_max: 1}");
        ann.reserves(DESK, campus.from("08:00", "12:00"));
        mailbox.hold();
        campus.waitsUntil("08:16");
        assertThat(waitingFor(ann)).contains(Kind.PAUSED);

        campus.passes(ann, true, "08:05");

        assertThat(sentTo(ann)).contains(Kind.PAUSE_LIFTED).doesNotContain(Kind.PAUSED, Kind.NO_SHOW);
    }

    @Test
    void closureIsToldOnlyToThoseWhoStillWait() {
        campus.dana.reserves(DESK, campus.from("15:00", "16:00"));
        ann.waitsFor(DESK, afternoon);
        ben.waitsFor(DESK, afternoon);
        mailbox.hold();
        var closure = new SeatDetails.Closure(afternoon, "Painting");
        campus.library.does(new LibraryCommand.ChangeSeat(
                DESK, SeatChange.builder().closing(closure).build(), LibraryCommand.WhenReserved.CANCEL));

        ann.does(new LibraryCommand.LeaveWaitlist(
                campus.library.state.waitlistOf(ann.id()).getFirst().id()));

        assertThat(sentTo(ann)).isEmpty();
        assertThat(sentTo(ben)).containsExactly(Kind.CLOSED_THEN);
    }

    @Test
    void closureOfAnAwaitedSeatIsNotToldOnceItHasReopened() {
        ann.waitsFor(DESK);
        mailbox.hold();
        campus.changes(DESK, SeatChange.builder().maintenance(true).build());
        assertThat(waitingFor(ann)).containsExactly(Kind.WAIT_SEAT_CLOSED);

        campus.changes(DESK, SeatChange.builder().maintenance(false).build());

        assertThat(sentTo(ann)).doesNotContain(Kind.WAIT_SEAT_CLOSED);
    }

    @Test
    void roomThatIsLargeEnoughAgainNeedsNoMessage() {
        ann.reservesFor(5, ROOM, afternoon);
        mailbox.hold();
        campus.changes(ROOM, SeatChanges.equipped(SeatFeature.GROUP_ROOM, 4));
        assertThat(waitingFor(ann)).containsExactly(Kind.ROOM_TOO_SMALL);

        campus.changes(ROOM, SeatChanges.equipped(SeatFeature.GROUP_ROOM, 6));

        assertThat(sentTo(ann)).isEmpty();
    }

    @Test
    void guestsRefusalIsToldAlthoughTheEndHasChanged() {
        Reservation room = accepted(ann.reserves(ROOM, afternoon, ben));
        mailbox.hold();

        ben.declines(room);
        ann.changesEnd(room, campus.at("15:00"));

        assertThat(sentTo(ann)).contains(Kind.GUEST_DECLINED);
    }

    @Test
    void offerOutlastsItsFirstDeadline() {
        campus.sets("{offer_minutes: 10}");
        Reservation taken = accepted(ben.reserves(DESK, afternoon));
        ann.waitsFor(DESK, afternoon);
        mailbox.hold();
        ben.cancels(taken);

        campus.ticksUntil("08:50");

        assertThat(sentTo(ann)).containsExactly(Kind.SEAT_FREE);
        assertThat(mailbox.text(ann, Kind.SEAT_FREE)).contains("09:00");
    }

    @Test
    void withdrawalIsToldOnlyIfTheOfferWas() {
        campus.sets("{offer_minutes: 10}");
        ben.waitsFor(OTHER_DESK, afternoon);
        mailbox.hold();
        ann.waitsFor(DESK, afternoon);
        assertThat(waitingFor(ann)).containsExactly(Kind.SEAT_FREE);

        accepted(campus.dana.reserves(DESK, afternoon));
        accepted(campus.eli.reserves(OTHER_DESK, afternoon));

        assertThat(sentTo(ann)).isEmpty();
        assertThat(sentTo(ben)).containsExactly(Kind.WAITS_ON);
    }

    @Test
    void cancellationIsToldOnlyToThoseWhoMayKnowOfTheReservation() {
        mailbox.hold();
        Reservation room = accepted(ann.reserves(ROOM, afternoon, ben));
        Reservation desk = reservedByStaff(campus.cem);

        campus.library.does(new LibraryCommand.Cancel(room.id()));
        campus.library.does(new LibraryCommand.Cancel(desk.id()));

        assertThat(sentTo(ann)).containsExactly(Kind.CANCELLED);
        assertThat(sentTo(ben)).isEmpty();
        assertThat(sentTo(campus.cem)).containsExactly(Kind.CANCELLED);
    }

    @Test
    void guestWhoHasConfirmedOnThePageIsToldOfTheCancellation() {
        mailbox.hold();
        Reservation room = accepted(ann.reserves(ROOM, afternoon, ben));
        ben.confirms(room);

        ann.cancels(room);

        assertThat(sentTo(ben)).containsExactly(Kind.MEETING_CANCELLED);
    }

    @Test
    void ownCancellationOfAnUnconfirmedReservationNeedsNoMessage() {
        mailbox.hold();

        ann.cancels(accepted(ann.reserves(DESK, afternoon)));

        assertThat(sentTo(ann)).isEmpty();
    }

    @Test
    void cancellationIsToldAlthoughOnlyTheMoveBeforeItWaited() {
        Reservation stay = accepted(ann.reserves(DESK, afternoon));
        mailbox.hold();

        ann.cancels(accepted(ann.moves(stay, OTHER_DESK)));

        assertThat(sentTo(ann)).containsExactly(Kind.OWN_CANCELLED);
    }

    @Test
    void approvalIsToldTogetherWithALaterMove() {
        campus.sets("{approval_hours: 2}");
        Reservation room = accepted(ann.reservesFor(2, ROOM, afternoon));
        mailbox.hold();
        campus.decides(room, true);

        accepted(campus.library.does(new LibraryCommand.Move(room.id(), OTHER_ROOM)));

        assertThat(sentTo(ann)).containsExactlyInAnyOrder(Kind.APPROVED, Kind.MOVED);
        assertThat(sentLate).hasSize(1);
        assertThat(mailbox.of(ann, Kind.APPROVED).getFirst().notice().seat()).contains(OTHER_ROOM);
    }

    @Test
    void firstMessageAboutAStayNamesTheSeatToWhichItWasMoved() {
        mailbox.hold();
        Reservation room = accepted(ann.reserves(ROOM, afternoon, ben));
        Reservation desk = reservedByStaff(campus.cem);

        ann.moves(room, OTHER_ROOM);
        campus.library.does(new LibraryCommand.Move(desk.id(), ANNEX_DESK));

        assertThat(sentTo(ben)).containsExactly(Kind.INVITED);
        assertThat(mailbox.of(ben, Kind.INVITED).getFirst().notice().seat()).contains(OTHER_ROOM);
        assertThat(sentTo(campus.cem)).containsExactly(Kind.RESERVED);
        assertThat(mailbox.text(campus.cem, Kind.RESERVED)).contains("Annex");
    }

    @Test
    void seatThatIsRestoredNeedsNoMessage() {
        campus.dana.reservesFor(2, ROOM, afternoon);
        ann.waitsFor(ROOM, afternoon);
        mailbox.hold();
        campus.changes(ROOM, SeatChanges.equipped(SeatFeature.GROUP_ROOM, 4));
        assertThat(waitingFor(ann)).containsExactly(Kind.WAIT_SEAT_CHANGED);

        campus.changes(ROOM, SeatChanges.equipped(SeatFeature.GROUP_ROOM, 6));

        assertThat(sentTo(ann)).isEmpty();
    }

    @Test
    void onlyTheFeaturesThatAreStillLostAreNamed() {
        campus.changes(DESK, equipment(true, true));
        campus.dana.reserves(DESK, afternoon);
        ann.waitsFor(DESK, afternoon);
        mailbox.hold();
        campus.changes(DESK, equipment(false, false));

        campus.changes(DESK, equipment(true, false));

        assertThat(sentTo(ann)).containsExactly(Kind.WAIT_SEAT_CHANGED);
        assertThat(mailbox.text(ann, Kind.WAIT_SEAT_CHANGED))
                .containsIgnoringCase("quiet")
                .doesNotContainIgnoringCase("step-free");
    }

    private static SeatChange equipment(boolean isAccessible, boolean isQuiet) {
        return SeatChange.builder()
                .feature(SeatFeature.ACCESSIBLE, isAccessible)
                .feature(SeatFeature.QUIET, isQuiet)
                .build();
    }

    private Reservation reservedByStaff(Student student) {
        return accepted(campus.library.does(new LibraryCommand.Reserve(student.id(), DESK, afternoon)));
    }

    private void setBlocked(Student student, boolean isBlocked) {
        campus.library.does(
                new LibraryCommand.ChangeUser(student.id(), UserChange.NONE.withBlocked(Optional.of(isBlocked))));
    }

    private List<Kind> waitingFor(Student student) {
        return campus.library
                .state
                .messages()
                .queuedFor(student.id())
                .map(message -> message.notice().kind())
                .toList();
    }

    /** Sends all that waits, and returns what the student has been sent since the emails were held. */
    private List<Kind> sentTo(Student student) {
        sentLate.addAll(mailbox.sendQueued(Integer.MAX_VALUE));
        return sentLate.stream()
                .flatMap(email -> email.parts().stream())
                .filter(part -> part.recipient().id().equals(student.id()))
                .map(part -> part.notice().kind())
                .toList();
    }
}
