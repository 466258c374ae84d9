package dlsms.feature.messages.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.UserChange;
import dlsms.feature.messages.mail.CalendarUpdate;
import dlsms.feature.messages.text.MessageContent;
import dlsms.service.Call;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what a user hears, and what the history keeps, when a no-show or a suspension is taken back. */
class WithdrawnNoShowTest extends MessageProducerFixture {

    private Reservation missed;

    @BeforeEach
    void missAReservation() {
        does(
                Actor.SYSTEM,
                new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(Map.of(BookingRule.NO_SHOWS_MAX, 1))));
        missed = reserve(ANN, node.gateway.now());
        switchOn();
        node.clock.advance(Duration.ofMinutes(20));
        awaitInAnyOrder(Kind.NO_SHOW, Kind.PAUSED);
        awaitAllSent();
        mail.letters.clear();
    }

    /** Waits for the one email of a log entry. */
    private void awaitInAnyOrder(Kind... kinds) {
        await().untilAsserted(() -> {
            courier.createAndSend();
            assertThat(mail.letters)
                    .hasSize(1)
                    .flatMap(MessageContent::parts)
                    .extracting(letter -> letter.notice().kind())
                    .containsExactlyInAnyOrder(kinds);
        });
    }

    private void reportDelayedScan() {
        does(
                student(ANN),
                new PresenceCommand.Arrive(ANN, Scope.ALL, missed.created().plusSeconds(60), List.of(missed.id())));
    }

    @Test
    void restoredSeatReturnsToTheCalendar() {
        reportDelayedScan();

        awaitInAnyOrder(Kind.PAUSE_LIFTED, Kind.SEAT_RESTORED);
        MessageContent restored = mail.letters.getFirst().parts().stream()
                .filter(letter -> letter.notice().kind() == Kind.SEAT_RESTORED)
                .findFirst()
                .orElseThrow();
        CalendarUpdate update = CalendarUpdate.of(restored).orElseThrow();
        assertThat(update.isCancellation()).isFalse();
        assertThat(update.event().id())
                .isEqualTo(restored.library().calendarIds().of(missed));
        Call call = Call.bySystem("", Duration.ofMinutes(1));
        var calendars = node.useCases.calendars();
        byte[] feed = calendars.read(call, calendars.address(call, ANN), "en");
        assertThat(feed)
                .asString(StandardCharsets.UTF_8)
                .contains("UID:" + update.event().id());
        assertThat(node.gateway.machine().readPastReservation(missed.id()))
                .map(Reservation::status)
                .contains(Reservation.Status.CANCELLED);
    }

    @Test
    void userHearsOfTheWithdrawalIfTheSeatIsTaken() {
        does(student(BEN), new LibraryCommand.SitDown(BEN, SEAT, missed.slot().end()));
        reportDelayedScan();

        awaitInAnyOrder(Kind.NO_SHOW_WITHDRAWN, Kind.PAUSE_LIFTED);
    }

    @Test
    void userHearsThatStaffHaveLiftedTheSuspension() {
        var forgive = new UserChange(
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(),
                new TreeMap<>(),
                true,
                Optional.empty(),
                Optional.empty(),
                false);
        does(Actor.SYSTEM, new LibraryCommand.ChangeUser(ANN, forgive));

        awaitInAnyOrder(Kind.PAUSE_LIFTED);
    }
}
