package dlsms.feature.messages.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import biweekly.Biweekly;
import biweekly.ICalendar;
import dlsms.core.model.Actor;
import dlsms.core.model.MessageDefaults;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.feature.messages.delivery.MessageProducerFixture;
import dlsms.service.Call;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests with a real SMTP server that reservations that are made together are confirmed in one email. */
class SeriesConfirmationTest extends MessageProducerFixture {

    private MailedNode mailed;

    @BeforeEach
    void confirmByDefault() {
        var defaults = new MessageDefaults("reservations:mail", 0);
        does(Actor.SYSTEM, new LibraryCommand.ChangePlace(Scope.ALL, defaults.toChange()));
        mailed = new MailedNode(node, URI.create("https://seats.uni.example"), 1_000);
    }

    @AfterEach
    void stopMail() {
        mailed.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneEmailHasAllDatesInItsTextAndItsCalendarFile(boolean isByStaff) throws Exception {
        List<Reservation> series = reserve(isByStaff ? Actor.SYSTEM : student(ANN), 7, 7, 8);

        sendAll();

        assertThat(mailed.subjects()).singleElement().asString().startsWith("Your 3 reservations");
        MimeMessage mail = mailed.received().getFirst();
        var texts = (Multipart) ((Multipart) mail.getContent()).getBodyPart(0).getContent();
        assertThat(texts.getBodyPart(0).getContent().toString().lines().filter(line -> line.contains(" – ")))
                .hasSizeGreaterThanOrEqualTo(3)
                .filteredOn(line -> line.contains(" · Seat "))
                .as("each date names its place, because they differ")
                .hasSize(3);
        assertCalendarHas(mail, series);
    }

    @Test
    void delayedEmailLeavesOutTheFirstDateIfItIsCancelled() throws Exception {
        List<Reservation> series = reserve(student(ANN), 7, 7, 7);
        does(student(ANN), new LibraryCommand.Cancel(series.getFirst().id()));

        sendAll();

        assertThat(mailed.subjects()).hasSize(2);
        assertCalendarHas(mailWith("(and 1 more date)"), series.subList(1, 3));
    }

    @Test
    void movedDateGetsItsOwnEmail() {
        List<Reservation> series = reserve(student(ANN), 7, 7, 7);
        sendAll();

        does(
                student(ANN),
                new LibraryCommand.Move(series.getLast().id(), new SeatId(8), Optional.empty(), Optional.empty()));
        sendAll();

        assertThat(mailed.subjects()).hasSize(2).last().asString().doesNotContain("more");
    }

    /** Reserves the seats in that order, two weeks apart. */
    private List<Reservation> reserve(Actor actor, int... seats) {
        var dates = IntStream.range(0, seats.length)
                .mapToObj(date -> new LibraryCommand.SeatTime(
                        new SeatId(seats[date]), new Slot(inHours(3 + date * 14 * 24), inHours(4 + date * 14 * 24))))
                .toList();
        return ((Outcome.ReservedSeveral) does(actor, new LibraryCommand.ReserveSeveral(ANN, dates))).reservations();
    }

    private void sendAll() {
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            mailed.runRound();
            return node.gateway.read(
                    Call.bySystem("", Duration.ofSeconds(20)),
                    state -> state.messages().size() == 0);
        });
    }

    private MimeMessage mailWith(String subjectEnd) {
        List<String> subjects = mailed.subjects();
        return mailed.received()
                .get(IntStream.range(0, subjects.size())
                        .filter(at -> subjects.get(at).endsWith(subjectEnd))
                        .findFirst()
                        .orElseThrow());
    }

    private static void assertCalendarHas(MimeMessage mail, List<Reservation> dates) throws Exception {
        var attachment = ((Multipart) mail.getContent()).getBodyPart(1);
        assertThat(attachment.getFileName()).isEqualTo("reservations.ics");
        ICalendar calendar = Biweekly.parse(attachment.getInputStream()).first();
        assertThat(calendar.getMethod().isPublish()).isTrue();
        assertThat(calendar.getEvents())
                .extracting(event -> event.getDateStart().getValue().toInstant())
                .isEqualTo(dates.stream().map(date -> date.slot().start()).toList());
        assertThat(calendar.getEvents())
                .extracting(event -> event.getUid().getValue())
                .doesNotHaveDuplicates();
    }
}
