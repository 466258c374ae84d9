package dlsms.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.chaos.ExpectedMails.Topic;
import dlsms.chaos.MailServer.Mail;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the email checker accepts duplicates and detects each kind of wrong delivery. */
class ExpectedMailsTest {
    private static final Mail MOVED = new Mail("ann@uni.example", "Your reservation has changed: seat 7", "<1>");
    private static final Mail OFFER = new Mail("bob@uni.example", "Seat 5 is available", "<2>");

    private final ExpectedMails due = new ExpectedMails();

    ExpectedMailsTest() {
        due.add("ann", Topic.RESERVED);
        due.add("ann", Topic.MOVED);
        due.add("bob", Topic.SEAT_FREE);
    }

    @Test
    void duplicateEmailsAndDroppedOutdatedEmailsAreAllowed() {
        var received = List.of(MOVED, OFFER, MOVED);

        assertThat(due.haveArrived(received)).isTrue();
        assertThat(due.check(received)).isEmpty();
        assertThat(due.summaryLine(received)).isEqualTo("emails, arrived: {MOVED=1, SEAT_FREE=1}, repeats: 1");
    }

    @Test
    void confirmationAnnouncesAMoveOnlyIfItNamesTheNewSeat() {
        due.recordNewSeat("ann", 7);
        var oldSeat = new Mail(MOVED.to(), "Seat 70 is reserved for you", "<3>");
        var newSeat = new Mail(MOVED.to(), "Seat 7 is reserved for you", "<4>");

        assertThat(due.check(List.of(OFFER, oldSeat, newSeat))).isEmpty();
        assertThat(due.check(List.of(OFFER, oldSeat)))
                .containsExactly("the email MOVED to ann@uni.example has not arrived");
    }

    @Test
    void missingEmailIsDetected() {
        assertThat(due.haveArrived(List.of(MOVED))).isFalse();
        assertThat(due.check(List.of(MOVED))).containsExactly("the email SEAT_FREE to bob@uni.example has not arrived");
    }

    @Test
    void duplicateWithAnotherMessageIdIsDetected() {
        assertThat(due.check(List.of(MOVED, OFFER, new Mail(MOVED.to(), MOVED.subject(), "<3>"))))
                .containsExactly("the email MOVED to ann@uni.example was repeated with another Message-ID: <3>");
    }

    @Test
    void messageIdSharedByDifferentEmailsIsDetected() {
        assertThat(due.check(List.of(MOVED, new Mail(OFFER.to(), OFFER.subject(), "<1>"))))
                .containsExactly("two different emails have the Message-ID <1>");
    }

    @Test
    void emailToTheWrongUserIsDetected() {
        var stray = new Mail("cem@uni.example", OFFER.subject(), "<3>");

        assertThat(due.check(List.of(MOVED, OFFER, stray))).containsExactly("no acknowledged write explains " + stray);
    }

    /** A node may be killed while it sends. The check must not see the fragment. */
    @Test
    void fakeMailServerKeepsDuplicatesButDropsIncompleteEmails() throws IOException {
        String complete =
                "To: ann@uni.example\r\nSubject: " + MOVED.subject() + "\r\nMessage-ID: <1>\r\n\r\nText\r\n.\r\n";
        try (var server = new MailServer("127.0.0.1")) {
            for (String data : List.of(complete, "To: ann@uni.example\r\n", complete)) {
                send(URI.create(server.url()), data);
            }

            assertThat(server.received()).containsExactly(MOVED, MOVED);
        }
    }

    private static void send(URI server, String data) throws IOException {
        try (var socket = new Socket(server.getHost(), server.getPort())) {
            var answers = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            answers.readLine();
            for (String command :
                    List.of("HELO test", "MAIL FROM:<seats@uni.example>", "RCPT TO:<ann@uni.example>", "DATA")) {
                socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
                answers.readLine();
            }
            socket.getOutputStream().write(data.getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();
            answers.readLine();
        }
    }
}
