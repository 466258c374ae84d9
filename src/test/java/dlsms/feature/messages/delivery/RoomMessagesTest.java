package dlsms.feature.messages.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Guest;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.ProfileField;
import dlsms.core.model.Reservation;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatQuantity;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.feature.messages.mail.CalendarUpdate;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the messages to hosts, guests and approving staff. Ann is the host and Ben her guest. */
class RoomMessagesTest extends MessageProducerFixture {

    private static final UserId LIBRARIAN = new UserId(3);
    private static final PartyRequest WITH_BEN = new PartyRequest(2, List.of(Guest.invited(BEN, false)));

    private Slot time;

    @BeforeEach
    void createRoomThatNeedsApproval() {
        var forFour = new SeatChange(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(),
                new TreeMap<>(Map.of(SeatQuantity.PEOPLE, 4)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>());
        does(Actor.SYSTEM, new LibraryCommand.ChangeSeat(SEAT, forFour, LibraryCommand.WhenReserved.REFUSE));
        does(
                Actor.SYSTEM,
                new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(Map.of(BookingRule.APPROVAL_HOURS, 48))));
        for (UserId user : List.of(ANN, BEN)) {
            change(user, UserChange.NONE.with(ProfileField.MESSAGES, Optional.of("reminders:mail reservations:mail")));
        }
        time = new Slot(inHours(3), inHours(5));
        switchOn();
    }

    private void change(UserId user, UserChange change) {
        does(Actor.SYSTEM, new LibraryCommand.ChangeUser(user, change));
    }

    private void addApprover() {
        change(
                LIBRARIAN,
                UserChange.NONE
                        .role(Optional.of(Role.STAFF))
                        .with(ProfileField.EMAIL, Optional.of("desk@uni.example")));
    }

    private Reservation request() {
        var reserve = new LibraryCommand.Reserve(ANN, SEAT, time, false, WITH_BEN);
        return ((Outcome.Reserved) does(student(ANN), reserve)).reservation();
    }

    private Reservation requestWithConfirmedGuest() {
        Reservation room = request();
        does(student(BEN), new PartyCommand.AnswerInvitation(room.id(), BEN, true));
        return room;
    }

    private MessageContent letter(UserId reader, Kind kind) {
        return await().until(
                        () -> {
                            courier.createAndSend();
                            return mail.letters.stream()
                                    .filter(each -> each.recipient().id().equals(reader)
                                            && each.notice().kind() == kind)
                                    .findFirst();
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    private static String calendarFile(MessageContent letter) {
        return new String(
                CalendarUpdate.of(letter).orElseThrow().toCalendarFile("a@uni.example", "b@uni.example"),
                StandardCharsets.UTF_8);
    }

    @Test
    void pendingRoomSaysSoInEmailAndCalendarUntilItIsApproved() {
        Reservation room = requestWithConfirmedGuest();
        MessageContent requested = letter(ANN, Kind.OWN_RESERVED);
        assertThat(MessageText.of(requested).subject()).startsWith("You have requested room");
        assertThat(MessageText.of(requested).advice()).contains("approval");
        assertThat(calendarFile(requested)).contains("STATUS:TENTATIVE");
        assertThat(calendarFile(letter(BEN, Kind.OWN_ACCEPTED))).contains("STATUS:TENTATIVE");

        does(Actor.SYSTEM, new PartyCommand.DecideApproval(room.id(), true));

        assertThat(calendarFile(letter(ANN, Kind.APPROVED))).contains("STATUS:CONFIRMED");
        assertThat(calendarFile(letter(BEN, Kind.MEETING_CONFIRMED))).contains("STATUS:CONFIRMED");
    }

    @Test
    void cancellationRemovesTheMeetingFromTheGuestsCalendar() {
        does(student(ANN), new LibraryCommand.Cancel(requestWithConfirmedGuest().id()));

        assertThat(calendarFile(letter(BEN, Kind.MEETING_CANCELLED))).contains("METHOD:CANCEL");
    }

    @Test
    void hostAndGuestAreRemindedThatTheRoomIsNotConfirmed() {
        requestWithConfirmedGuest();

        node.clock.advance(Duration.between(node.gateway.now(), time.start()).minusMinutes(10));

        for (MessageContent reminder : List.of(letter(ANN, Kind.CHECK_IN_SOON), letter(BEN, Kind.MEETING_SOON))) {
            assertThat(MessageText.of(reminder).subject()).endsWith("is not confirmed yet");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void requestsForASeriesNameTheNextDateIfTheFirstIsCancelled(boolean isQueued) {
        addApprover();
        var next = new Slot(inHours(27), inHours(29));
        var dates = List.of(new LibraryCommand.SeatTime(SEAT, time), new LibraryCommand.SeatTime(SEAT, next));
        var reserve = new LibraryCommand.ReserveSeveral(ANN, dates, WITH_BEN);
        List<Reservation> series = ((Outcome.ReservedSeveral) does(student(ANN), reserve)).reservations();
        if (isQueued) {
            mail.staysAway = true;
            await().until(() -> {
                courier.createAndSend();
                return waiting() > 0;
            });
            List<Instant> expiries = read(queue -> queue.all().stream()
                    .filter(message -> OpenRequests.isRequest(message.notice()))
                    .map(message -> message.usefulUntil())
                    .toList());
            assertThat(expiries).containsOnly(next.end());
        }

        does(student(ANN), new LibraryCommand.Cancel(series.getFirst().id()));
        mail.staysAway = false;

        assertRequestsAreFor(next);
    }

    @Test
    void requestsNameTheNewEndOfAShortenedReservation() {
        addApprover();
        var shorter = new Slot(time.start(), time.end().minus(Duration.ofHours(1)));

        does(student(ANN), new LibraryCommand.ChangeEnd(request().id(), shorter.end()));

        assertRequestsAreFor(shorter);
    }

    @Test
    void newTimeIsRequestedOnceAndNotCalledANewRoom() {
        addApprover();
        Reservation room = request();
        var later = new Slot(inHours(6), inHours(8));
        node.clock.advance(Duration.ofSeconds(1));

        does(student(ANN), new LibraryCommand.Move(room.id(), SEAT, Optional.empty(), Optional.of(later)));

        assertRequestsAreFor(later);
        assertThat(MessageText.of(letter(BEN, Kind.MEETING_MOVED)).subject()).doesNotContain("moved to");
    }

    private void assertRequestsAreFor(Slot slot) {
        letter(BEN, Kind.INVITED);
        letter(LIBRARIAN, Kind.APPROVAL_REQUESTED);
        awaitAllSent();
        assertThat(mail.letters)
                .filteredOn(each -> OpenRequests.isRequest(each.notice()))
                .extracting(each -> each.notice().reservation().orElseThrow().slot())
                .containsExactly(slot, slot);
    }

    @Test
    void formerGuestsCalendarIsClearedEvenIfTheMeetingThenChanges() {
        Reservation room = requestWithConfirmedGuest();
        does(student(BEN), new PartyCommand.AnswerInvitation(room.id(), BEN, false));

        does(student(ANN), new LibraryCommand.Cancel(room.id()));

        assertThat(calendarFile(letter(BEN, Kind.OWN_DECLINED))).contains("METHOD:CANCEL");
    }

    @Test
    void invitationMadeByStaffNamesTheHost() {
        does(Actor.SYSTEM, new LibraryCommand.Reserve(ANN, SEAT, time, false, WITH_BEN));

        assertThat(MessageText.of(letter(BEN, Kind.INVITED)).details())
                .contains(
                        "Invited by: " + letter(ANN, Kind.RESERVED).recipient().name());
    }

    @Test
    void hostsNameIsNotInTheSubjectAndCarriesNoLink() {
        var name = Optional.of("Dr. J.R. Prize at https://a.example/x or prize.example");
        does(
                Actor.SYSTEM,
                new LibraryCommand.ChangeUser(ANN, UserChange.ofBasicFields(name, Optional.empty(), Optional.empty())));
        does(student(ANN), new LibraryCommand.Reserve(ANN, SEAT, time, false, WITH_BEN));
        MessageText text = MessageText.of(letter(BEN, Kind.INVITED));

        assertThat(text.subject()).doesNotContain("Prize");
        assertThat(text.details()).contains("Invited by: Dr. J.R. Prize at … or …");
    }

    @Test
    void onlyStaffGetTheRoomAnswerInTheEmailAboutARequest() {
        addApprover();
        var question =
                new RuleTerms(new TreeMap<>(Map.of(BookingRule.ROOM_QUESTION, "Purpose?")), Optional.empty(), "");
        does(
                Actor.SYSTEM,
                new LibraryCommand.SetBookingRules(
                        Scope.ALL, new TreeMap<>(Map.of(BookingRule.APPROVAL_HOURS, 48)), question));
        var party = new PartyRequest(2, WITH_BEN.guests(), "Rehearsal, see https://a.example");

        does(student(ANN), new LibraryCommand.Reserve(ANN, SEAT, time, false, party));

        MessageText text = MessageText.of(letter(LIBRARIAN, Kind.APPROVAL_REQUESTED));
        assertThat(text.subject()).contains("needs your approval");
        assertThat(text.details()).anyMatch(line -> line.startsWith("Requested by: "));
        assertThat(text.details()).contains("Answer to the question for rooms: Rehearsal, see …");
        assertThat(MessageText.of(letter(BEN, Kind.INVITED)).toString()).doesNotContain("Rehearsal");
    }
}
