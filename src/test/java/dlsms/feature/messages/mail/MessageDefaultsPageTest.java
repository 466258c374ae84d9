package dlsms.feature.messages.mail;

import static dlsms.http.WebNode.ALICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.core.model.value.Role;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.pages.StudentFixture;
import dlsms.tier.NeedsBrowser;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the library's settings for messages from the staff page to the button in a student's email. */
@NeedsBrowser
@PageFixture(width = 1100, height = 860, librarian = true)
class MessageDefaultsPageTest {

    private WebNode node;
    private StudentFixture alice;
    private Browser browser;

    @Test
    void studentGetsAConfirmationAndCancelsFromTheEarlyReminder(@TempDir Path folder) throws Exception {
        JsonCalls.staff(node).ok("PATCH /v1/users/" + ALICE, "{'email':'alice@uni.example'}");
        try (var mail = new MailedNode(node.testNode, node.uri(""), 100)) {
            staffTurnOnEmails();
            Instant start =
                    node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(5));
            new JsonCalls(node, node.token(ALICE, Role.STUDENT))
                    .ok(
                            "POST /v1/reservations",
                            "{'seat_id':3,'start_time':'%s','end_time':'%s'}"
                                    .formatted(start, start.plusSeconds(7_200)));
            awaitMails(mail, 1);
            studentTurnsOffConfirmations();

            node.testNode.clock.advance(Duration.between(node.testNode.clock.now(), start.minus(Duration.ofHours(3))));
            awaitMails(mail, 2);
            assertThat(mail.subjects().getLast()).startsWith("Reminder: seat 3, ");
            String html = html(mail.received().getLast());
            scannerOpensEveryLink(html);
            browser.open(
                    Files.writeString(folder.resolve("reminder.html"), html).toUri());
            browser.picture(Path.of("target/pictures/student/early-reminder-email.png"));
            browser.awaitNavigation(() -> browser.press("a[href*='/do/']"));
            browser.await("button.main", "Release seat");
            alice.check("early-reminder-link");
            assertThat(alice.reservations()).as("after the page has loaded").hasSize(1);

            browser.press("button.main");
            browser.await("[role=status]", "no longer reserved");
            alice.check("early-reminder-cancelled");
            assertThat(alice.reservations()).isEmpty();
        }
    }

    private void staffTurnOnEmails() {
        browser.ask("location.hash = '#emails'"); // the former name of the page
        browser.await(".menu [aria-current]", "Messages");
        browser.await(".delivery", "Email");
        browser.await(".message-example .step", "Check in");
        browser.fill("[name=hours]", "200");
        browser.press(".page-head .main");
        browser.await(".alert", "up to 168");
        browser.fill("[name=hours]", "3");
        browser.await(".message-defaults .warning", "not emailed");
        alice.check("message-defaults-warning");
        browser.press("[name=REMINDERS-mail]");
        browser.press("[name=RESERVATIONS-mail]");
        browser.awaitNo(".message-defaults .warning");
        browser.press(".page-head .main");
        browser.await(".said", "saved");
        alice.check("message-defaults");
        browser.press("nav a[href='#log']");
        browser.await("main", "Confirmations for my calendar (Email)");
        alice.check("message-defaults-log");
        browser.back();
        browser.resize(390, 780);
        browser.find("[name=RESERVATIONS-mail]:checked");
        alice.check("message-defaults-narrow");
    }

    private void studentTurnsOffConfirmations() {
        alice.open("/#me");
        alice.signOut();
        alice.signIn("S2021001", "password123");
        alice.open("/?#me");
        browser.press(".channels summary");
        browser.find(".messages [name=REMINDERS]:checked");
        browser.press(".messages [name=RESERVATIONS]:checked");
        browser.awaitResponses();
        browser.find(".messages [name=RESERVATIONS]:not(:checked)");
        alice.check("message-defaults-account");
        assertThat(JsonCalls.staff(node)
                        .get("/v1/users/" + ALICE)
                        .get("messages")
                        .getAsString())
                .as("the other subjects still follow the library")
                .isEqualTo("reservations:none");
    }

    private void scannerOpensEveryLink(String html) {
        List<URI> links = Pattern.compile("href=\"([^\"]+)\"")
                .matcher(html)
                .results()
                .map(match -> URI.create(match.group(1)))
                .toList();
        assertThat(links).anyMatch(link -> link.getPath().startsWith("/do/"));
        for (URI link : links) {
            assertThat(link.getAuthority()).isEqualTo(node.uri("/").getAuthority());
            assertThat(node.send(HttpRequest.newBuilder(link)).statusCode()).isEqualTo(200);
        }
        assertThat(alice.reservations()).as("after the scanner").hasSize(1);
    }

    private static void awaitMails(MailedNode mail, int count) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            mail.runRound();
            assertThat(mail.subjects()).hasSize(count);
        });
    }

    private static String html(Part mail) throws Exception {
        return ((Multipart) mail.getContent()).getBodyPart(1).getContent().toString();
    }
}
