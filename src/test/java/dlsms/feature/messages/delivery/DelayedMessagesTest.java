package dlsms.feature.messages.delivery;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Cause;
import dlsms.core.model.Outcome;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Reservation;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.LendingFixture;
import dlsms.core.rules.Library;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that no deadline runs while its email is queued, and that the email states the deadline that applies. */
class DelayedMessagesTest {

    private final Campus campus = new Campus();
    private final StoppedMail mail = new StoppedMail(campus.library);

    private Slot offerToBenThenCem(String start) {
        Slot slot = campus.from(start, "16:00");
        Reservation anns = accepted(campus.ann.reserves(DESK, slot));
        campus.ben.waitsFor(DESK, slot);
        campus.cem.waitsFor(DESK, slot);
        campus.ann.cancels(anns);
        return slot;
    }

    @Test
    void offerWaitsForItsEmailAndThenRunsForTheFullTime() {
        campus.sets("{hold_minutes: 10}");
        offerToBenThenCem("14:00");
        campus.ticksUntil("08:55");

        assertThat(mail.send(campus.ben.id(), Kind.SEAT_FREE)).contains("accept by 09:05");
        campus.ticksUntil("09:04");
        assertThat(campus.cem.offeredSeats()).isEmpty();
        campus.ticksUntil("09:05");
        assertThat(campus.cem.offeredSeats()).containsExactly(DESK);
    }

    @Test
    void fullMailboxKeepsTheSeatFromOthersForAnHourAtMost() {
        campus.sets("{hold_minutes: 10}");
        Slot slot = offerToBenThenCem("2026-03-08 14:00");

        campus.ticksUntil("09:00");

        assertThat(campus.ben.offeredSeats()).containsExactly(DESK);
        accepted(campus.cem.reserves(DESK, slot));
        assertThat(campus.library.state.waitlistOf(campus.ben.id())).allMatch(WaitlistEntry::isQueued);
    }

    @Test
    void offerOfAFewSecondsCostsNoEntryWhileItsEmailIsQueued() {
        campus.sets("{hold_minutes: 10, reserve_before_minutes: 60}");
        Slot slot = campus.from("10:00", "12:00");
        Reservation anns = accepted(campus.ann.reserves(DESK, slot));
        campus.ben.waitsFor(DESK, slot);
        campus.waitsUntil(campus.at("09:00").minusSeconds(5));
        campus.ann.cancels(anns);
        assertThat(campus.ben.offeredSeats()).containsExactly(DESK);

        campus.ticksUntil("09:02");

        assertThat(campus.library.state.waitlistOf(campus.ben.id()))
                .singleElement()
                .matches(WaitlistEntry::isQueued);
    }

    @Test
    void emailAboutABreakStaysQueuedAsLongAsItsDeadlineCanCostTheSeat() {
        campus.sets("{away_minutes: 15}");
        campus.ann.reserves(DESK, campus.from("08:00", "10:00"));
        campus.passes(campus.ann, true, "08:00");
        campus.waitsUntil("09:25");
        campus.passes(campus.ann, false, "09:25");

        campus.ticksUntil("09:50");

        assertThat(mail.stillToSend(campus.ann.id())).contains(Kind.NEXT_STEP_CHANGED);
    }

    @Test
    void emailThatIsMinutesLateRestartsTheDeadline() {
        campus.sets("{hold_minutes: 10}");
        offerToBenThenCem("08:00");
        campus.ticksUntil("08:09");

        assertThat(mail.send(campus.ben.id(), Kind.SEAT_FREE))
                .contains("Accept by 08:19, or the offer expires")
                .doesNotContain("isn’t held");
        campus.ticksUntil("08:18");
        assertThat(campus.ben.offeredSeats()).containsExactly(DESK);
        campus.ticksUntil("08:19");
        assertThat(campus.ben.offeredSeats()).isEmpty();
    }

    @Test
    void seatThatCannotWaitForTheEmailIsPassedOnAndUsesUpNoEntry() {
        campus.sets("{hold_minutes: 10}");
        Slot slot = offerToBenThenCem("08:00");
        campus.ticksUntil("09:00");

        assertThat(campus.cem.offeredSeats()).containsExactly(DESK);
        assertThat(mail.send(campus.ben.id(), Kind.SEAT_FREE))
                .contains("It isn’t held for you")
                .doesNotContainIgnoringCase("accept by");
        accepted(campus.ben.reserves(DESK, slot.from(campus.library.now())));
    }

    @Test
    void offerSaysThatItIsNotHeldAndWhichSeatItReplaces() {
        campus.sets("{offer_minutes: 10, seats_at_a_time_max: 1}");
        accepted(campus.ben.reserves(OTHER_DESK, campus.from("14:00", "16:00")));
        offerToBenThenCem("14:00");

        assertThat(mail.send(campus.ben.id(), Kind.SEAT_FREE)).contains("""
                Accept by 08:10, or the offer expires and your waitlist entry ends. \
                It isn’t held for you: whoever reserves first gets it. \
                If you accept, you give up seat 2 (Silent · Main, Monday 2 March, 14:00 – 16:00).""");
    }

    @Test
    void offerOfARoomSaysThatItNeedsApproval() {
        Slot slot = campus.from("14:00", "16:00");
        campus.sets("{offer_minutes: 10, approval_hours: 2}");
        campus.ben.waitsFor(ROOM, slot);

        assertThat(mail.send(campus.ben.id(), Kind.SEAT_FREE))
                .contains("If you accept, the reservation still needs the library’s approval.")
                .doesNotContain("guests");
    }

    @Test
    void offerOfARoomSaysThatGuestsMustConfirm() {
        campus.sets("{offer_minutes: 10, confirmations_min: 1}");
        campus.ben.waitsFor(ROOM, campus.from("14:00", "16:00"));

        assertThat(mail.send(campus.ben.id(), Kind.SEAT_FREE))
                .contains("you must invite guests, and enough of them must confirm")
                .doesNotContain("approval");
    }

    @Test
    void offerThatEndsAtNightSaysThatTheEntryStays() {
        campus.sets("{hold_minutes: 10}");
        campus.ticksUntil("23:40");
        offerToBenThenCem("2026-03-03 08:00");

        assertThat(mail.send(campus.ben.id(), Kind.SEAT_FREE))
                .contains("Accept by Tuesday 3 March, 07:00. After that it is also offered to others, but you stay");
    }

    @Test
    void roomWaitsForTheInvitation() {
        campus.sets("{confirmations_min: 1, confirm_minutes: 30}");
        Reservation room = accepted(campus.ann.reserves(ROOM, campus.from("14:00", "16:00"), campus.ben));
        campus.ticksUntil("10:10");

        assertThat(mail.send(campus.ben.id(), Kind.INVITED)).contains("by 10:40");
        campus.ticksUntil("10:39");
        assertThat(campus.status(room)).isEqualTo(Reservation.Status.CONFIRMED);
        campus.ticksUntil("10:40");
        assertThat(campus.causes()).contains(Cause.NOT_CONFIRMED);
    }

    @Test
    void roomWaitsForTheRequestToStaff() {
        UserId manager = campus.dana.id();
        var promotion = UserChange.NONE.role(Optional.of(Role.STAFF));
        assertThat(campus.library.does(new LibraryCommand.ChangeUser(manager, promotion)))
                .isNotInstanceOf(Outcome.Rejected.class);
        campus.sets("{approval_hours: 1}");
        Reservation room = accepted(campus.ann.reserves(ROOM, campus.from("14:00", "16:00")));
        campus.ticksUntil("10:10");

        mail.send(manager, Kind.APPROVAL_REQUESTED);
        campus.ticksUntil("11:09");
        assertThat(campus.status(room)).isEqualTo(Reservation.Status.CONFIRMED);
        campus.ticksUntil("11:10");
        assertThat(campus.causes()).contains(Cause.NOT_APPROVED);
    }

    @Test
    void requestToStaffForAnUndoneChangeIsNotSent() {
        UserId manager = campus.dana.id();
        campus.library.does(new LibraryCommand.ChangeUser(manager, UserChange.NONE.role(Optional.of(Role.STAFF))));
        campus.sets("{approval_hours: 1}");
        Reservation room = accepted(campus.ann.reserves(ROOM, campus.from("14:00", "16:00")));
        accepted(campus.decides(room, true));
        campus.ticksUntil("08:10");
        accepted(campus.ann.moves(room, Campus.OTHER_ROOM));
        assertThat(mail.stillToSend(manager)).containsExactly(Kind.APPROVAL_REQUESTED);

        accepted(campus.ann.undoes(room));
        assertThat(mail.stillToSend(manager)).isEmpty();
    }

    @Test
    void guestsWhoAreInvitedAtNightHaveUntilTheMorning() {
        campus.sets("{confirmations_min: 1, confirm_minutes: 30}");
        campus.ticksUntil("23:40");

        accepted(campus.ann.reserves(ROOM, campus.from("2026-03-03 14:00", "16:00"), campus.ben));

        assertThat(mail.send(campus.ben.id(), Kind.INVITED)).contains("by Tuesday 3 March, 08:30");
    }

    @Test
    void checkInWaitsForTheEmailThatGivesTheSeat() {
        var given = accepted(
                campus.library.does(new LibraryCommand.Reserve(campus.ann.id(), DESK, campus.from("09:00", "12:00"))));
        campus.ticksUntil("09:40");

        assertThat(mail.send(campus.ann.id(), Kind.RESERVED)).contains("Check in by 09:55");
        campus.ticksUntil("09:54");
        assertThat(campus.status(given)).isEqualTo(Reservation.Status.CONFIRMED);
        campus.ticksUntil("09:55");
        assertThat(campus.causes()).contains(Cause.NO_SHOW);
    }

    @Test
    void checkInWaitsForTheEmailThatShortensTheStayBeforeIt() {
        Reservation first = accepted(campus.ann.sitsDown(DESK, campus.at("10:00")));
        Reservation next = accepted(campus.ann.reserves(DESK, campus.from("10:00", "12:00")));

        campus.library.does(new LibraryCommand.ChangeEnd(first.id(), campus.at("09:30")));
        campus.ticksUntil("10:30");

        assertThat(campus.status(next)).isEqualTo(Reservation.Status.CONFIRMED);
        assertThat(mail.send(campus.ann.id(), Kind.NEXT_STEP_CHANGED)).contains("Check in by 10:45");
    }

    @Test
    void studentWhoShortensHerOwnStayIsToldToCheckInForTheNextOne() {
        Reservation first = accepted(campus.ann.sitsDown(DESK, campus.at("10:00")));
        Reservation next = accepted(campus.ann.reserves(DESK, campus.from("10:00", "12:00")));

        campus.library.does(
                Library.student(campus.ann.id().value()), new LibraryCommand.ChangeEnd(first.id(), campus.at("09:30")));
        campus.ticksUntil("10:30");

        assertThat(campus.status(next)).isEqualTo(Reservation.Status.CONFIRMED);
        assertThat(mail.send(campus.ann.id(), Kind.NEXT_STEP_CHANGED)).contains("Check in by 10:45");
    }

    @Test
    void seatThatNobodyWasToldAboutLapsesWithoutANoShow() {
        campus.sets("{no_shows_max: 3}");
        campus.library.does(new LibraryCommand.Reserve(campus.ann.id(), DESK, campus.from("09:00", "10:00")));

        campus.ticksUntil("11:00");

        assertThat(campus.causes()).contains(Cause.CHECK_IN_IMPOSSIBLE).doesNotContain(Cause.NO_SHOW);
    }

    @Test
    void shortStayWhoseEmailExpiresInTheQueueIsNoNoShow() {
        campus.sets("{no_shows_max: 3, check_in_late_minutes: 60}");
        campus.library.does(new LibraryCommand.Reserve(campus.ann.id(), DESK, campus.from("08:00", "08:05")));
        campus.ticksUntil("08:05");
        List<String> expired = campus.library
                .state
                .messages()
                .queuedFor(campus.ann.id())
                .map(QueuedMessage::id)
                .toList();

        campus.library.does(new MessagingCommand.SettleMessages(List.of(), expired, List.of()));
        campus.ticksUntil("10:00");

        assertThat(campus.causes()).contains(Cause.CHECK_IN_IMPOSSIBLE).doesNotContain(Cause.NO_SHOW);
    }

    @Test
    void lateReportOfAnEmptySeatGivesAWholeBreak() {
        campus.sets("{away_minutes: 60, presence: 'desk'}");
        Reservation stay = campus.library.reserved(1, 1, campus.from("08:00", "14:00"));
        campus.library.does(new LibraryCommand.CheckIn(stay.id()));
        campus.ticksUntil("09:00");
        campus.library.does(new PresenceCommand.ReportEmpty(DESK, Optional.empty()));
        campus.ticksUntil("09:50");

        assertThat(mail.send(campus.ann.id(), Kind.REPORTED_EMPTY)).contains("Check in again by 10:50");
    }

    @Test
    void emailThatReplacesALateOneGivesTheFullTimeToo() {
        campus.sets("{away_minutes: 15, presence: 'desk'}");
        Reservation stay = campus.library.reserved(1, 1, campus.from("08:00", "14:00"));
        campus.library.does(new LibraryCommand.CheckIn(stay.id()));
        campus.ticksUntil("09:00");
        campus.library.does(new PresenceCommand.ReportEmpty(DESK, Optional.empty()));
        campus.ticksUntil("09:29");

        accepted(campus.library.does(new LibraryCommand.Move(stay.id(), Campus.OTHER_DESK)));

        assertThat(mail.send(campus.ann.id(), Kind.MOVED)).contains("again by 09:44");
    }

    @Test
    void stuckPushNotificationHoldsUpNothingOnceTheEmailIsSent() {
        campus.sets("{hold_minutes: 10}");
        offerToBenThenCem("14:00");
        QueuedMessage email = campus.library
                .state
                .messages()
                .queuedFor(campus.ben.id())
                .findFirst()
                .orElseThrow();
        var push = new QueuedMessage("push", MessageChannel.PHONE, "browser", email.notice(), email.usefulUntil());
        campus.library.does(new MessagingCommand.QueueMessages(List.of(push)));

        mail.send(campus.ben.id(), Kind.SEAT_FREE);
        campus.ticksUntil("08:10");

        assertThat(campus.cem.offeredSeats()).containsExactly(DESK);
    }

    @Test
    void messageForWhichADeadlineWaitsIsSentEarlyAndNeverShed() {
        campus.library.reserved(1, 1, campus.from("15:00", "16:00"));
        campus.library.does(new LibraryCommand.Reserve(campus.ben.id(), DESK, campus.from("09:00", "12:00")));
        campus.library.does(new LibraryCommand.Reserve(campus.cem.id(), DESK, campus.from("13:00", "14:00")));
        campus.ticksUntil("09:40");

        MessageQueue queue = campus.library.state.messages();
        assertThat(queue.findDue(MessageChannel.MAIL, campus.library.now(), 1))
                .extracting(message -> message.notice().user())
                .containsExactly(campus.ben.id());
        assertThat(queue.findExcess(0, campus.library.now()))
                .extracting(message -> message.notice().user())
                .contains(campus.cem.id())
                .doesNotContain(campus.ben.id());
    }

    @Test
    void moveOfASeatedStudentIsDueAtOnce() {
        Reservation stay = campus.library.reserved(1, 1, campus.from("08:00", "18:00"));
        campus.ann.checksIn(stay);

        campus.library.does(new LibraryCommand.Move(stay.id(), OTHER_DESK, Optional.empty(), Optional.empty()));

        assertThat(campus.library.state.messages().queuedFor(campus.ann.id()))
                .filteredOn(message -> message.notice().kind() == Kind.MOVED)
                .extracting(QueuedMessage::readBy)
                .containsExactly(campus.at("08:15"));
    }

    @Test
    void offeredLockerWaitsForItsEmail() {
        var term = new LendingFixture();
        var stopped = new StoppedMail(term.library);
        term.announce(2);
        term.apply(1, 2);
        term.draw();
        term.advance(Duration.ofDays(10));

        assertThat(stopped.send(new UserId(1), Kind.LOAN)).contains("reply by Tuesday 17 March, 08:00");
        assertThat(term.count(Cause.APPLICATION_LEFT)).isZero();
        term.advance(term.allocation().terms().offerDuration());
        assertThat(term.count(Cause.APPLICATION_LEFT)).isOne();
    }
}
