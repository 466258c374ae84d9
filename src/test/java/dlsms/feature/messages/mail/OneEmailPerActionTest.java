package dlsms.feature.messages.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import biweekly.Biweekly;
import biweekly.ICalendar;
import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.feature.messages.delivery.MessageDispatcher;
import dlsms.feature.messages.delivery.MessageProducerFixture;
import dlsms.service.Call;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.internet.MimeMessage;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests with a real SMTP server that one email has all that an action does to its reader. */
class OneEmailPerActionTest extends MessageProducerFixture {

    private static final SeatChange CLOSE =
            SeatChange.builder().maintenance(true).build();

    private MailedNode mailed;

    @AfterEach
    void stopMail() {
        mailed.close();
    }

    @Test
    void closureThatMovesOneReservationAndCancelsTwoHasAllTextsAndCalendarUpdates() throws Exception {
        // Seat 37 is the only replacement in the branch, and only on the first day.
        IntStream.of(1, 2, 3).forEach(day -> reserve(ANN, 36, day));
        List<SeatId> others =
                IntStream.rangeClosed(26, 35).mapToObj(SeatId::new).toList();
        does(
                Actor.SYSTEM,
                new LibraryCommand.ChangeSeat(
                        new SeatId(26), CLOSE, LibraryCommand.WhenReserved.MOVE, others.subList(1, 10)));
        IntStream.of(2, 3).forEach(day -> reserve(new UserId(1), 37, day));
        startMail();

        does(
                Actor.SYSTEM.withReason("Water damage"),
                new LibraryCommand.ChangeSeat(new SeatId(36), CLOSE, LibraryCommand.WhenReserved.MOVE));

        MimeMessage mail = onlyEmail();
        assertThat(mail.getSubject()).startsWith("You now have seat 37").endsWith("(and 2 other updates)");
        for (String type : List.of("text/plain", "text/html")) {
            String text = partsOf(mail, type).getFirst().getContent().toString();
            assertThat(text).contains("Check in by", "My seats", "Find a seat", "Open the attached files");
            assertThat(text.split("seat 36 is cancelled")).hasSize(3);
            assertThat(text.split("Water damage")).hasSize(4);
        }
        List<ICalendar> files = calendars(mail);
        assertThat(files).map(file -> file.getMethod().getValue()).containsExactly("PUBLISH", "CANCEL", "CANCEL");
        assertThat(files)
                .flatMap(ICalendar::getEvents)
                .map(event -> event.getDateStart().getValue().toInstant())
                .containsExactly(inHours(24), inHours(48), inHours(72));
    }

    @Test
    void newRulesForTenReservationsHaveEachStep() throws Exception {
        IntStream.rangeClosed(1, 10).forEach(day -> reserve(ANN, 1, day));
        startMail();

        countNoShows();

        MimeMessage mail = onlyEmail();
        String text = partsOf(mail, "text/plain").getFirst().getContent().toString();
        assertThat(text.lines().filter(line -> line.contains("counts as a no-show")))
                .hasSize(10);
        assertThat(calendars(mail)).flatMap(ICalendar::getEvents).hasSize(10);
    }

    @Test
    void noShowAndItsSuspensionAreOneEmailThatCancelsTheCalendarEntry() throws Exception {
        countNoShows();
        does(Actor.SYSTEM, new LibraryCommand.Reserve(ANN, new SeatId(1), new Slot(node.gateway.now(), inHours(3))));
        startMail();

        node.clock.advance(Duration.ofMinutes(20));
        does(Actor.SYSTEM, new LibraryCommand.Tick());

        MimeMessage mail = onlyEmail();
        assertThat(partsOf(mail, "text/plain").getFirst().getContent().toString())
                .contains("Seat 1 has been released", "You can’t reserve until");
        assertThat(calendars(mail)).map(file -> file.getMethod().getValue()).containsExactly("CANCEL");
    }

    @Test
    void cancelledSeriesListsItsDates() throws Exception {
        var dates = IntStream.of(1, 8, 15)
                .mapToObj(day -> new LibraryCommand.SeatTime(new SeatId(1), hourOn(day)))
                .toList();
        does(Actor.SYSTEM, new LibraryCommand.ReserveSeveral(ANN, dates));
        startMail();

        does(Actor.SYSTEM, new LibraryCommand.ChangeSeat(new SeatId(1), CLOSE, LibraryCommand.WhenReserved.CANCEL));

        MimeMessage mail = onlyEmail();
        assertThat(mail.getSubject()).contains("is cancelled").endsWith("(and 2 more dates)");
        assertThat(calendars(mail)).hasSize(3).allMatch(file -> file.getMethod().isCancel());
    }

    private void reserve(UserId user, int seat, int day) {
        does(Actor.SYSTEM, new LibraryCommand.Reserve(user, new SeatId(seat), hourOn(day)));
    }

    private Slot hourOn(int day) {
        return new Slot(inHours(24 * day), inHours(24 * day + 1));
    }

    private void countNoShows() {
        does(
                Actor.SYSTEM,
                new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(Map.of(BookingRule.NO_SHOWS_MAX, 1))));
    }

    private void startMail() {
        mailed = new MailedNode(node, URI.create("https://seats.uni.example"), 1_000);
    }

    private MimeMessage onlyEmail() {
        await().until(() -> {
            mailed.runRound();
            return node.gateway.read(
                    Call.bySystem("", MessageDispatcher.TIMEOUT),
                    state -> state.messages().size() == 0);
        });
        assertThat(mailed.subjects()).hasSize(1);
        return mailed.received().getFirst();
    }

    private static List<ICalendar> calendars(MimeMessage mail) throws Exception {
        List<ICalendar> files = new ArrayList<>();
        for (Part part : partsOf(mail, "text/calendar")) {
            files.add(Biweekly.parse(part.getInputStream()).first());
        }
        return files;
    }

    private static List<Part> partsOf(Part part, String type) throws Exception {
        if (!part.isMimeType("multipart/*")) {
            return part.isMimeType(type) ? List.of(part) : List.of();
        }
        var children = (Multipart) part.getContent();
        List<Part> found = new ArrayList<>();
        for (int i = 0; i < children.getCount(); i++) {
            found.addAll(partsOf(children.getBodyPart(i), type));
        }
        return found;
    }
}
