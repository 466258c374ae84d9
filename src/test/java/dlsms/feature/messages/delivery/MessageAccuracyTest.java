package dlsms.feature.messages.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.MessageProgress;
import dlsms.core.model.Outcome;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.ProfileField;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.feature.messages.text.MessageText;
import dlsms.service.Call;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that users get no message that is wrong or needlessly late. */
class MessageAccuracyTest extends MessageProducerFixture {

    private List<PersonalNotice.Kind> kindsFor(UserId user) {
        awaitAllSent();
        return mail.letters.stream()
                .filter(letter -> letter.recipient().id().equals(user))
                .map(letter -> letter.notice().kind())
                .toList();
    }

    private void offerToBen() {
        does(
                Actor.SYSTEM,
                new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(Map.of(BookingRule.OFFER_MINUTES, 15))));
        Slot slot = new Slot(inHours(2), inHours(3));
        var taken = (Outcome.Reserved) does(student(ANN), new LibraryCommand.Reserve(ANN, SEAT, slot));
        does(
                student(BEN),
                new LibraryCommand.JoinWaitlist(
                        BEN, Optional.of(SEAT), "", Optional.of(slot.start()), Optional.of(slot.end())));
        switchOn();
        does(student(ANN), new LibraryCommand.Cancel(taken.reservation().id()));
        awaitLetters(PersonalNotice.Kind.SEAT_FREE);
    }

    @Test
    void offerOfARunningPeriodIsSentAndItsWithdrawalHasNoReasonMeantForAnother() {
        Slot slot = new Slot(node.clock.instant(), inHours(3));
        var stay = (Outcome.Reserved) does(student(ANN), new LibraryCommand.SitDown(ANN, SEAT, slot.end()));
        does(
                student(BEN),
                new LibraryCommand.JoinWaitlist(
                        BEN, Optional.of(SEAT), "", Optional.of(slot.start()), Optional.of(slot.end())));
        node.clock.advance(Duration.ofMinutes(1));
        switchOn();

        does(student(ANN), new LibraryCommand.End(stay.reservation().id()));
        assertThat(kindsFor(BEN)).containsExactly(PersonalNotice.Kind.SEAT_FREE);
        does(Actor.SYSTEM.withReason("Her injury"), new LibraryCommand.Reserve(ANN, SEAT, slot.from(inHours(2))));

        assertThat(kindsFor(BEN)).endsWith(PersonalNotice.Kind.WAITS_ON);
        assertThat(mail.letters)
                .filteredOn(letter -> letter.recipient().id().equals(BEN))
                .noneMatch(letter -> letter.notice().reason().contains("injury"));
    }

    @Test
    void placeNamesAreInTheRecipientsLanguage() {
        Seat seat = node.gateway.read(
                Call.bySystem("", Duration.ofSeconds(20)),
                state -> state.seat(SEAT).orElseThrow());
        var names = new PlaceDetails.Change(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty())
                .with(new TreeMap<>(Map.of("de", "Lesesaal", "zh", "阅览室")));
        does(Actor.SYSTEM, new LibraryCommand.ChangePlace(Scope.of(seat), names));
        does(
                Actor.SYSTEM,
                new LibraryCommand.ChangeUser(BEN, UserChange.NONE.with(ProfileField.LANGUAGE, Optional.of("de-AT"))));
        offerToBen();
        assertThat(MessageText.of(mail.letters.getFirst()).details().getFirst()).contains("Lesesaal", seat.branch());
    }

    @Test
    void expiredOfferTriggersAnExpiryMessage() {
        startAtNoon();
        offerToBen();
        awaitAllSent();
        node.clock.advance(Duration.ofMinutes(16));
        awaitLetters(PersonalNotice.Kind.SEAT_FREE, PersonalNotice.Kind.OFFER_OVER);
    }

    @Test
    void blockIsToldTogetherWithTheWithdrawnOffer() {
        offerToBen();
        does(Actor.SYSTEM, new LibraryCommand.ChangeUser(BEN, UserChange.NONE.withBlocked(Optional.of(true))));
        assertThat(kindsFor(BEN)).containsExactly(PersonalNotice.Kind.SEAT_FREE, PersonalNotice.Kind.WAITS_ON);
        assertThat(mail.letters.getLast().furtherParts())
                .extracting(part -> part.notice().kind())
                .containsExactly(PersonalNotice.Kind.BLOCKED);
    }

    @Test
    void offerNamesThePeriodThatItGivesButWebhooksKeepTheRequestedOne() {
        var rules = Map.of(BookingRule.OFFER_MINUTES, 15, BookingRule.SEATS_AT_A_TIME_MAX, 1);
        does(Actor.SYSTEM, new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(rules)));
        does(student(BEN), new LibraryCommand.Reserve(BEN, new SeatId(8), new Slot(inHours(3), inHours(5))));
        var wanted = new Slot(inHours(2), inHours(4));
        switchOn();
        does(
                student(BEN),
                new LibraryCommand.JoinWaitlist(
                        BEN, Optional.of(SEAT), "", Optional.of(wanted.start()), Optional.of(wanted.end())));
        awaitLetters(PersonalNotice.Kind.SEAT_FREE);

        PersonalNotice mailed = mail.letters.getFirst().notice();
        PersonalNotice forWebhooks = node.gateway.read(
                Call.bySystem("", Duration.ofSeconds(20)), state -> new NoticeUpdates(state).forWebhook(mailed));
        assertThat(mailed.period()).contains(new Slot(inHours(2), inHours(5)));
        assertThat(forWebhooks.period()).contains(wanted);
    }

    @ParameterizedTest
    @CsvSource({"11, CLOSES_SOON", "12, ENDS_SOON"})
    void reminderSuggestsExtendingOnlyIfTheBranchStaysOpen(int closes, PersonalNotice.Kind expected) {
        LocalDate day = LocalDate.ofInstant(inHours(24), ZoneOffset.UTC);
        var hours = new TreeMap<>(Map.of(day, new SpecialDay(List.of(OpenSpan.of(8 * 60, closes * 60)), "")));
        does(
                Actor.SYSTEM,
                new LibraryCommand.SetOpeningHours(Scope.ALL, Optional.empty(), hours, new TreeSet<>(), true));
        Instant start = day.atTime(10, 0).toInstant(ZoneOffset.UTC);
        Reservation reserved = reserve(ANN, start);
        node.clock.advance(Duration.between(node.gateway.now(), start).plusSeconds(5));
        does(student(ANN), new LibraryCommand.CheckIn(reserved.id()));
        switchOn();
        node.clock.advance(Duration.ofMinutes(50));
        awaitLetters(expected);
    }

    /** This is the state of a restored cluster: no message position yet, and reservations that ended long ago. */
    @Test
    void noShowsAreNotReportedIfTheyPredateMessaging() {
        reserve(ANN, inHours(2));
        node.clock.advance(Duration.ofDays(1));
        await().until(() -> {
            courier.createAndSend();
            return read(MessageQueue::progress).isPresent();
        });
        await().until(() -> node.gateway.machine().nextTickAt().isEmpty());
        assertThat(kindsFor(ANN)).isEmpty();
    }

    @Test
    void emailsAreSentAsSoonAsTheServerRecoversFromAnOutage() {
        switchOn();
        reserve(ANN, inHours(48));
        mail.staysAway = true;
        for (int attempt = 1; attempt <= 8; attempt++) {
            int attempts = attempt;
            mail.failOnce(Duration.ofMinutes(2));
            await().until(() -> {
                courier.createAndSend();
                return read(queue -> queue.all().stream().anyMatch(each -> each.attempts() == attempts));
            });
            node.clock.advance(Duration.ofSeconds(121));
        }
        courier.createAndSend();
        assertThat(mail.letters).as("none is tried while the server is away").hasSize(8);
        mail.staysAway = false;
        assertThat(kindsFor(ANN)).hasSize(9);
    }

    @Test
    void sentAndDroppedMessagesAreCounted() {
        switchOn();
        mail.refuseOnce();
        for (int hour = 2; hour < 5; hour++) {
            reserve(ANN, inHours(hour));
            awaitAllSent();
        }
        MessageProgress progress = read(MessageQueue::progress).orElseThrow();
        assertThat(List.of(progress.sent(), progress.dropped())).containsExactly(2L, 1L);
    }

    @Test
    void addedRegionalLanguageIsUsedWithThePlaceNamesOfItsBase() {
        var names = new PlaceDetails.Change(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty())
                .with(new TreeMap<>(Map.of("fil", "Aklatan")));
        does(Actor.SYSTEM, new LibraryCommand.ChangePlace(new Scope("Main Library", ""), names));
        does(
                Actor.SYSTEM,
                new LibraryCommand.SetTexts("fil-PH", new TreeMap<>(Map.of("email:seat", "Upuan {{seat}}")), true));
        does(
                Actor.SYSTEM,
                new LibraryCommand.ChangeUser(BEN, UserChange.NONE.with(ProfileField.LANGUAGE, Optional.of("fil-PH"))));
        offerToBen();
        assertThat(MessageText.of(mail.letters.getFirst()).details().getFirst()).contains("Upuan", "Aklatan");
    }
}
