package dlsms.feature.messages.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.MessageDefaults;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.ProfileField;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.Webhook;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.feature.messages.SampleMessages;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the library's default channels and its early reminder, on a real node. */
class MessageDefaultsTest extends MessageProducerFixture {

    @Test
    void everybodyGetsConfirmationsExceptThoseWhoTurnedThemOff() {
        switchOn();
        choose(BEN, "reservations:none");
        setDefaults("reservations:mail", 0);

        reservesOwn(BEN, 2);
        reservesOwn(ANN, 4);

        awaitAllSent();
        assertThat(letters()).containsExactly(ANN + " OWN_RESERVED");
    }

    @Test
    void newLeaderConfirmsNothingFromBeforeTheDefaultWasSet() {
        switchOn();
        reservesOwn(ANN, 2);
        awaitAllSent();
        setDefaults("reservations:mail", 0);
        awaitAllSent();

        courier.close();
        courier = courier();
        reservesOwn(BEN, 4);

        awaitAllSent();
        assertThat(letters()).containsExactly(BEN + " OWN_RESERVED");
    }

    @Test
    void earlyReminderIsSentOnceAndBesideTheUsualOne() {
        switchOn();
        setDefaults("", 24);
        reservesOwn(ANN, 30);

        advanceTo(inHours(6).minusSeconds(600));
        assertThat(letters()).isEmpty();
        advanceTo(inHours(6));
        courier.close();
        courier = courier();
        advanceTo(inHours(6).plusSeconds(120));
        advanceTo(inHours(30).minusSeconds(600));

        assertThat(letters()).containsExactly(ANN + " EARLY_REMINDER", ANN + " CHECK_IN_SOON");
    }

    @Test
    void noEarlyReminderIsSentUnlessSetOrToThoseWhoTurnedRemindersOff() {
        switchOn();
        choose(BEN, "reminders:none");
        reservesOwn(ANN, 5);
        reservesOwn(BEN, 7);

        advanceTo(inHours(3));
        setDefaults("reminders:mail", 2);
        advanceTo(inHours(3).plusSeconds(60));
        advanceTo(inHours(4));
        assertThat(letters()).isEmpty();
        does(student(ANN), new LibraryCommand.Cancel(reservesOwn(ANN, 8).id()));
        advanceTo(inHours(5));
        advanceTo(inHours(6));

        assertThat(letters()).noneMatch(letter -> letter.endsWith("EARLY_REMINDER"));
    }

    @Test
    void userWhoReservesAfterTheReminderWasDueGetsNone() {
        switchOn();
        setDefaults("", 2);
        node.clock.advance(Duration.between(node.gateway.now(), inHours(3).plusSeconds(60)));
        reservesOwn(ANN, 5);

        advanceTo(inHours(3).plusSeconds(120));

        assertThat(letters()).isEmpty();
    }

    @Test
    void delayedEarlyReminderIsDroppedIfTheReservationIsCancelled() {
        switchOn();
        setDefaults("", 2);
        Reservation reservation = reservesOwn(ANN, 5);
        mail.failOnce(Duration.ofMinutes(5));
        node.clock.advance(Duration.between(node.gateway.now(), inHours(3)));
        awaitLetters(Kind.EARLY_REMINDER);

        does(student(ANN), new LibraryCommand.Cancel(reservation.id()));
        await().until(() -> {
            courier.createAndSend();
            return read(queue -> queue.all().stream().allMatch(message -> message.attempts() == 1));
        });
        advanceTo(inHours(3).plusSeconds(600));

        assertThat(mail.letters).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"EARLY_REMINDER, 120", "CHECK_IN_SOON, 14"})
    void delayedReminderNamesTheNewEnd(Kind kind, int minutesBefore) {
        switchOn();
        setDefaults("", 2);
        Reservation reservation = reservesOwn(ANN, 5);
        mail.staysAway = true;
        node.clock.advance(Duration.between(node.gateway.now(), inHours(5)).minusMinutes(minutesBefore));
        awaitQueued(kind);

        does(student(ANN), new LibraryCommand.ChangeEnd(reservation.id(), inHours(7)));
        mail.staysAway = false;

        awaitAllSent();
        assertThat(letters()).containsExactly(ANN + " " + kind);
        assertThat(mail.letters.getFirst().notice().reservation().map(Reservation::slot))
                .contains(new Slot(inHours(5), inHours(7)));
    }

    @Test
    void earlyReminderIsSentAgainAtItsNewTimeIfTheHoursAreLowered() {
        switchOn();
        setDefaults("", 4);
        reservesOwn(ANN, 6);
        advanceTo(inHours(2));

        setDefaults("", 2);
        advanceTo(inHours(4));

        assertThat(letters()).containsExactly(ANN + " EARLY_REMINDER", ANN + " EARLY_REMINDER");
    }

    @Test
    void newLeaderSendsTheEarlyReminderThatFellDueDuringTheElection() {
        switchOn();
        setDefaults("", 2);
        reservesOwn(ANN, 5);
        advanceTo(inHours(3).minusSeconds(60));

        for (int minutes = 1; minutes <= 2; minutes++) {
            courier.close();
            courier = courier();
            advanceTo(inHours(3).plus(Duration.ofMinutes(minutes)));
        }

        assertThat(letters()).containsExactly(ANN + " EARLY_REMINDER");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void delayedLossOfTheDrawIsSentUnlessAnOfferHasFollowed(boolean isOffered) {
        var rules = Map.of(BookingRule.DAILY_DRAW, 1, BookingRule.AHEAD_DAYS_MAX, 2);
        Instant start = inHours(0).truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(4 * 24 + 10));
        var slot = new Slot(start, start.plus(Duration.ofHours(1)));
        Reservation taken = reserve(BEN, start);
        does(Actor.SYSTEM, new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(rules)));
        var criteria = new SeatCriteria(ANN, slot, List.of(SeatPreference.of(SEAT)), PartyRequest.ALONE);
        does(student(ANN), new DrawCommand.EnterDraw(criteria, List.of()));
        switchOn();
        mail.staysAway = true;
        node.clock.advance(Duration.between(node.gateway.now(), start).minusDays(2));
        awaitQueued(Kind.DRAW_LOST);

        if (isOffered) {
            does(student(BEN), new LibraryCommand.Cancel(taken.id()));
        }
        mail.staysAway = false;

        awaitAllSent();
        assertThat(letters()).containsExactly(ANN + (isOffered ? " SEAT_FREE" : " DRAW_LOST"));
    }

    @Test
    void webhooksMustAskForEarlyReminders() {
        var existing = new Webhook("sms", "https://sms.uni.example", "secret", Instant.EPOCH, "");
        var asking = new Webhook(
                "sms", "https://sms.uni.example", "secret", Instant.EPOCH, "", List.of(Kind.EARLY_REMINDER), false, "");

        assertThat(List.of(existing, asking))
                .filteredOn(webhook -> webhook.isSubscribedTo(SampleMessages.notice(Kind.EARLY_REMINDER, 1, "")))
                .containsExactly(asking);
    }

    private void setDefaults(String channels, int earlyReminderHours) {
        var defaults = new MessageDefaults(channels, earlyReminderHours);
        does(Actor.SYSTEM, new LibraryCommand.ChangePlace(Scope.ALL, defaults.toChange()));
    }

    private void choose(UserId user, String choice) {
        does(
                student(user),
                new LibraryCommand.ChooseMessages(user, new TreeMap<>(Map.of(ProfileField.MESSAGES, choice))));
    }

    private Reservation reservesOwn(UserId user, int hour) {
        var reserve = new LibraryCommand.Reserve(user, SEAT, new Slot(inHours(hour), inHours(hour + 1)));
        return ((Outcome.Reserved) does(student(user), reserve)).reservation();
    }

    private void awaitQueued(Kind kind) {
        await().until(() -> {
            courier.createAndSend();
            return read(queue ->
                    queue.all().stream().anyMatch(message -> message.notice().kind() == kind));
        });
    }

    private void advanceTo(Instant time) {
        node.clock.advance(Duration.between(node.gateway.now(), time));
        awaitAllSent();
    }

    private List<String> letters() {
        return mail.letters.stream()
                .map(letter -> letter.recipient().id() + " " + letter.notice().kind())
                .toList();
    }
}
