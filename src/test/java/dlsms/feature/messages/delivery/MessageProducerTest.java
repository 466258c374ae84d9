package dlsms.feature.messages.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.ProfileField;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.feature.messages.MessageQueues;
import dlsms.feature.messages.mail.CalendarUpdate;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageText;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.UseCaseCalls;
import dlsms.tier.Tier;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how events become messages to users, on a real node. */
class MessageProducerTest extends MessageProducerFixture {

    @Test
    void newRulesAreToldOnceAlsoAfterALeaderChange() {
        reserve(ANN, inHours(2));
        switchOn();

        does(
                Actor.SYSTEM,
                new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(Map.of(BookingRule.NO_SHOWS_MAX, 3))));

        awaitLetters(PersonalNotice.Kind.NEXT_STEP_CHANGED);
        assertThat(mail.letters.getFirst().nextStep().otherwise().isNoShow()).isTrue();
        awaitAllSent();
        courier.close();
        courier = courier();
        awaitAllSent();
        assertThat(mail.letters).hasSize(1);
    }

    @Test
    void waitingUserGetsOneMessageAboutAFreeSeat() {
        switchOn();
        Reservation taken = reserve(ANN, inHours(2));
        does(
                student(BEN),
                new LibraryCommand.JoinWaitlist(
                        BEN,
                        Optional.of(SEAT),
                        "",
                        Optional.of(taken.slot().start()),
                        Optional.of(taken.slot().end())));
        awaitLetters(PersonalNotice.Kind.RESERVED);
        does(student(ANN), new LibraryCommand.Cancel(taken.id()));
        await().untilAsserted(() -> {
            courier.createAndSend();
            assertThat(mail.letters).hasSize(3); // Ann's calendar entry is removed too
        });
        MessageContent letter = mail.letters.stream()
                .filter(each -> each.notice().kind() == PersonalNotice.Kind.SEAT_FREE)
                .findFirst()
                .orElseThrow();
        assertThat(letter.recipient().id()).isEqualTo(BEN);
        assertThat(letter.location().orElseThrow().branch()).isNotEmpty();
        awaitAllSent();
        assertThat(mail.letters).hasSize(3);
    }

    @Test
    void fullQueueShedsTheLeastUrgentAndSendsAnOfferFirst() {
        courier.close();
        courier = courier(3);
        Reservation taken = reserve(new UserId(1), inHours(2));
        Slot wanted = taken.slot();
        does(
                student(BEN),
                new LibraryCommand.JoinWaitlist(
                        BEN, Optional.of(SEAT), "", Optional.of(wanted.start()), Optional.of(wanted.end())));
        switchOn();
        mail.staysAway = true;
        IntStream.of(96, 24, 72, 48).forEach(hours -> reserve(ANN, inHours(hours)));
        courier.createAndSend();

        does(student(taken.user()), new LibraryCommand.Cancel(taken.id()));
        courier.createAndSend();

        List<QueuedMessage> due = read(queue -> queue.findDue(MessageChannel.MAIL, node.gateway.now(), 9));
        assertThat(due.getFirst().notice().kind()).isEqualTo(PersonalNotice.Kind.SEAT_FREE);
        assertThat(due.stream().flatMap(each -> each.notice().reservation().stream()))
                .map(stay -> stay.slot().start())
                .containsExactly(inHours(24), inHours(48));
    }

    @Test
    void untrueMessageLeavesTheQueueWhileTheServerIsDown() {
        switchOn();
        mail.staysAway = true;
        Reservation stay = reserve(ANN, inHours(24));
        courier.createAndSend();
        assertThat(waiting()).isOne();

        does(Actor.SYSTEM, new LibraryCommand.Cancel(stay.id()));
        courier.createAndSend();

        List<QueuedMessage> left = read(queue -> List.copyOf(queue.all()));
        assertThat(left).map(each -> each.notice().kind()).containsExactly(PersonalNotice.Kind.CANCELLED);
    }

    @Test
    void senderLearnsOnceThatItFollowsAnotherLeader() {
        switchOn();
        awaitAllSent();
        assertThat(mail.takeOvers).as("in a new cluster").hasValue(0);
        courier.close();
        courier = courier();

        courier.createAndSend();
        courier.createAndSend();

        assertThat(mail.takeOvers).hasValue(1);
    }

    @Test
    void failedDeliveryIsRetriedWithTheSameId() {
        switchOn();
        mail.failOnce(Duration.ofMinutes(5));
        reserve(ANN, inHours(2));
        awaitLetters(PersonalNotice.Kind.RESERVED);
        await().untilAsserted(() -> {
            courier.createAndSend();
            List<String> problems = read(
                    queue -> queue.all().stream().map(QueuedMessage::problem).toList());
            assertThat(problems).containsExactly("greylisted");
        });
        courier.createAndSend();
        assertThat(mail.letters).hasSize(1);
        node.clock.advance(Duration.ofMinutes(6));
        awaitLetters(PersonalNotice.Kind.RESERVED, PersonalNotice.Kind.RESERVED);
        assertThat(mail.letters.stream().map(MessageContent::id).distinct()).hasSize(1);
    }

    @Test
    void usersWhoOptInGetMessagesAboutTheirOwnActions() {
        switchOn();
        var choice = new TreeMap<>(Map.of(ProfileField.MESSAGES, "reservations:mail"));
        does(student(BEN), new LibraryCommand.ChooseMessages(BEN, choice));
        var early = new Slot(inHours(2), inHours(3));
        does(student(ANN), new LibraryCommand.Reserve(ANN, SEAT, early));
        var late = new Slot(inHours(4), inHours(5));
        var reserved = (Outcome.Reserved) does(student(BEN), new LibraryCommand.Reserve(BEN, SEAT, late));
        awaitLetters(PersonalNotice.Kind.OWN_RESERVED);
        does(student(BEN), new LibraryCommand.Cancel(reserved.reservation().id()));
        awaitLetters(PersonalNotice.Kind.OWN_RESERVED, PersonalNotice.Kind.OWN_CANCELLED);
        assertThat(mail.letters).extracting(letter -> letter.recipient().id()).containsOnly(BEN);
    }

    @Test
    void messageAboutAReplacementSaysWhereAndWhyAndThatCancellingIsFree() {
        switchOn();
        reserve(BEN, inHours(4));
        awaitLetters(PersonalNotice.Kind.RESERVED);

        does(
                Actor.SYSTEM.withReason("Water damage."),
                new LibraryCommand.ChangeSeat(
                        SEAT, SeatChange.builder().maintenance(true).build(), LibraryCommand.WhenReserved.REFUSE));

        awaitLetters(PersonalNotice.Kind.RESERVED, PersonalNotice.Kind.MOVED);
        MessageText text = MessageText.of(mail.letters.getLast());
        assertThat(text.subject()).matches("You now have seat [0-9]+ in Silent Study Zone: .*");
        assertThat(text.advice())
                .isEqualTo("The library had to move your reservation: Water damage."
                        + " If that doesn’t suit you, cancel without any penalty.");
    }

    @Test
    void movingAReservationUpdatesItsCalendarEntry() {
        switchOn();
        Reservation old = reserve(BEN, inHours(4));
        awaitLetters(PersonalNotice.Kind.RESERVED);
        node.clock.advance(Duration.ofSeconds(1));
        does(Actor.SYSTEM, new LibraryCommand.Move(old.id(), new SeatId(8)));
        awaitLetters(PersonalNotice.Kind.RESERVED, PersonalNotice.Kind.MOVED);
        var before = CalendarUpdate.of(mail.letters.get(0)).orElseThrow().event();
        var after = CalendarUpdate.of(mail.letters.get(1)).orElseThrow().event();
        assertThat(after.id()).isEqualTo(before.id());
        assertThat(after.revision()).isGreaterThan(before.revision());
        assertThat(after.title()).isNotEqualTo(before.title());
    }

    /** The old leader sent the message but could not record the result. */
    @Test
    void newLeaderResendsAMessageWithTheSameId() {
        switchOn();
        reserve(ANN, inHours(2));
        courier.createAndSend();
        await().until(() -> mail.letters.size() == 1);
        assertThat(waiting()).isEqualTo(1);
        courier.close();
        courier = courier();
        awaitLetters(PersonalNotice.Kind.RESERVED, PersonalNotice.Kind.RESERVED);
        assertThat(mail.letters.stream().map(MessageContent::id).distinct()).hasSize(1);
    }

    @Test
    void reminderIsSentOnceAndNotForCancelledReservations() {
        switchOn();
        reserve(ANN, inHours(2));
        Reservation given = reserve(BEN, inHours(4));
        awaitLetters(PersonalNotice.Kind.RESERVED, PersonalNotice.Kind.RESERVED);
        does(student(BEN), new LibraryCommand.Cancel(given.id()));
        awaitLetters(PersonalNotice.Kind.RESERVED, PersonalNotice.Kind.RESERVED, PersonalNotice.Kind.OWN_CANCELLED);
        node.clock.advance(Duration.between(node.gateway.now(), inHours(2)).minus(Duration.ofMinutes(10)));
        awaitLetters(
                PersonalNotice.Kind.RESERVED,
                PersonalNotice.Kind.RESERVED,
                PersonalNotice.Kind.OWN_CANCELLED,
                PersonalNotice.Kind.CHECK_IN_SOON);
    }

    @Test
    void eventsBeforeMessagingWasEnabledAreNotSent() {
        reserve(ANN, inHours(2));
        switchOn();
        reserve(BEN, inHours(3));
        awaitLetters(PersonalNotice.Kind.RESERVED);
        assertThat(mail.letters.getFirst().recipient().id()).isEqualTo(BEN);
    }

    @Test
    void unknownRecipientGetsNoEmailsUntilTheAddressIsReenabled() {
        switchOn();
        mail.answerOnce(new DeliveryResult.PermanentFailure("looks like spam"));
        mail.answerOnce(new DeliveryResult.PermanentFailure("no such user", true));
        for (int hour = 2; hour < 5; hour++) {
            reserve(ANN, inHours(hour));
            awaitAllSent();
        }
        assertThat(mail.letters).hasSize(2);
        does(student(ANN), new LibraryCommand.MarkAddress(ANN, "user4@uni.example", false));
        reserve(ANN, inHours(6));
        awaitAllSent();
        assertThat(mail.letters).hasSize(3);
    }

    /** Closes the library for the given number of days, starting tomorrow. */
    private void closeDays(int days) {
        LocalDate first = LocalDate.ofInstant(inHours(24), ZoneOffset.UTC);
        var closed = new TreeMap<LocalDate, SpecialDay>();
        first.datesUntil(first.plusDays(days)).forEach(day -> closed.put(day, new SpecialDay(List.of(), "No heating")));
        does(
                Actor.SYSTEM,
                new LibraryCommand.SetOpeningHours(Scope.ALL, Optional.empty(), closed, new TreeSet<>(), true));
    }

    private void awaitAnnounced(int people, int told, int waiting) {
        var queues = new MessageQueues(node.gateway, node.personalNotices(), Optional.empty());
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(() -> {
                    courier.createAndSend();
                    var found = queues.recentAnnouncements(Call.bySystem("", MessageDispatcher.TIMEOUT));
                    assertThat(found.orElseThrow())
                            .map(each -> List.of(
                                    each.announcement().people().size(),
                                    each.announcement().told().size(),
                                    each.waiting()))
                            .containsExactly(List.of(people, told, waiting));
                });
    }

    @Test
    void deliveryCountsOfAnAnnouncementSurviveALeaderChange() {
        reserve(ANN, inHours(24));
        reserve(ANN, inHours(25));
        reserve(BEN, inHours(26));
        reserve(new UserId(1), inHours(27)); // This user has no email address.
        switchOn();
        IntStream.range(0, 2).forEach(each -> mail.failOnce(Duration.ofMinutes(5)));
        closeDays(2);
        awaitPostponed(3, 1);
        awaitAnnounced(3, 0, 2);
        courier.close();
        courier = courier();
        node.clock.advance(Duration.ofMinutes(6));
        awaitAnnounced(3, 2, 0);
    }

    private void awaitPostponed(int messages, int attempts) {
        await().untilAsserted(() -> {
            courier.createAndSend();
            List<QueuedMessage> all = read(queue -> List.copyOf(queue.all()));
            assertThat(all).hasSize(messages).allMatch(each -> each.attempts() == attempts);
        });
    }

    @Test
    @Tier.All
    void fiveThousandUsersGetOneEmailEach() {
        int people = 5_000;
        var address = UserChange.ofBasicFields(Optional.of("Somebody"), Optional.empty(), Optional.empty())
                .with(ProfileField.EMAIL, Optional.of("somebody@uni.example"));
        Call call = Call.bySystem("", Duration.ofMinutes(1));
        int first = node.gateway.read(call, state -> state.users().size() + 1);
        Instant start = inHours(24);
        for (int from = 0; from < people; from += 100) {
            var rows =
                    IntStream.range(from, from + 100).mapToObj(i -> new LibraryCommand.UserRow("p" + i, address, ""));
            does(Actor.SYSTEM, new LibraryCommand.ImportUsers(rows.toList(), 1));
            IntStream.range(from, from + 100)
                    .mapToObj(i -> {
                        Instant hour = start.plus(Duration.ofHours(i / 50));
                        var reserve = new LibraryCommand.Reserve(
                                new UserId(first + i), new SeatId(1 + i % 50), new Slot(hour, hour.plusSeconds(3_600)));
                        return UseCaseCalls.start(() -> node.gateway.propose(call, reserve));
                    })
                    .toList()
                    .forEach(Blocking::await);
        }
        switchOn();
        mail.refuseOnce();
        closeDays(6);
        awaitAnnounced(people, people - 1, 0);
        assertThat(mail.letters).hasSize(people);
        assertThat(mail.letters.stream().map(letter -> letter.recipient().id()).distinct())
                .hasSize(people);
    }

    @Test
    void outdatedMessagesAreDroppedAfterADayLongOutage() {
        switchOn();
        reserve(ANN, inHours(48));
        Reservation cancelled = reserve(BEN, inHours(50));
        for (int attempt = 1; attempt <= 12; attempt++) {
            mail.failOnce(Duration.ofMinutes(2));
            mail.failOnce(Duration.ofMinutes(2));
            awaitPostponed(2, attempt);
            node.clock.advance(Duration.ofMinutes(121));
        }
        mail.letters.clear();
        does(Actor.SYSTEM, new LibraryCommand.Cancel(cancelled.id()));
        awaitAllSent();
        assertThat(mail.letters)
                .map(letter -> letter.recipient().id() + " " + letter.notice().kind())
                .containsExactlyInAnyOrder(ANN + " RESERVED", BEN + " CANCELLED");
    }

    @Test
    void noReminderIsSentForADayThatWasClosed() {
        Instant start = reserve(ANN, inHours(24)).slot().start();
        switchOn();
        closeDays(2);
        awaitAllSent();
        node.clock.advance(Duration.between(node.gateway.now(), start).minusMinutes(10));
        awaitAllSent();
        awaitLetters(PersonalNotice.Kind.CANCELLED);
    }

    @Test
    void twoConcurrentLeadersUseTheSameMessageIds() {
        switchOn();
        try (MessageProducer other = courier()) {
            for (int hour = 2; hour < 7; hour++) {
                reserve(ANN, inHours(hour));
                var beside = CompletableFuture.runAsync(other::createAndSend);
                courier.createAndSend();
                beside.join();
            }
            awaitAllSent();
        }
        assertThat(mail.letters.stream().map(MessageContent::id).distinct()).hasSize(5);
    }
}
