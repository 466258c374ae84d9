package dlsms.feature.messages.delivery;

import static dlsms.feature.loans.LoanScenario.CHARLIE;
import static dlsms.feature.loans.LoanScenario.DIANA;
import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.icegreen.greenmail.util.GreenMail;
import com.sun.net.httpserver.HttpServer;
import dlsms.core.model.ProfileField;
import dlsms.core.model.Webhook;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.UserId;
import dlsms.engine.hash.Sha256;
import dlsms.feature.loans.AllocationFixture;
import dlsms.feature.loans.LoanScenario;
import dlsms.feature.messages.mail.MailSender;
import dlsms.feature.messages.mail.MailServers;
import dlsms.feature.messages.mail.MailSettings;
import dlsms.feature.messages.text.MessageLinks;
import dlsms.feature.messages.webhook.WebhookSender;
import dlsms.feature.messages.webhook.WebhookSettings;
import dlsms.http.WebNode;
import dlsms.integration.auth.ActionLinks;
import dlsms.integration.language.Translations;
import dlsms.service.Call;
import dlsms.tier.Tier;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the emails to applicants and holders with a real mail server, and that staff and webhooks learn no ticket
 * before the draw.
 */
@Tier.All
class LoanMailsTest {

    private final GreenMail mailServer = MailServers.of("smtp");
    private final List<String> webhookBodies = new CopyOnWriteArrayList<>();
    private HttpServer receiver;
    private WebNode node;
    private MailSender mail;
    private WebhookSender webhooks;
    private MessageProducer courier;
    private LoanScenario story;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        mailServer.start();
        node = WebNode.withSampleData(folder);
        for (int student = ALICE; student <= DIANA; student++) {
            var change = UserChange.NONE
                    .with(ProfileField.EMAIL, Optional.of(student + "@uni.example"))
                    .with(ProfileField.MESSAGES, Optional.of("offers:none changes:none account:none"));
            propose(new LibraryCommand.ChangeUser(new UserId(student), change));
        }
        var server = MailSettings.Server.parse(
                "smtp://127.0.0.1:" + mailServer.getSmtp().getPort() + "?tls=off");
        mail = new MailSender(MailServers.settings(server, 1_000));
        webhooks = startWebhook();
        URI site = URI.create("https://seats.uni.example");
        var dispatch = new MessageDispatcher(
                node.testNode.gateway,
                Map.of(MessageChannel.MAIL, mail, MessageChannel.WEBHOOK, webhooks),
                Optional.of(site),
                new MessageLinks(site, new ActionLinks(() -> new byte[32]), Translations::bundled),
                (channel, delivery) -> {});
        courier = new MessageProducer(node.testNode.gateway, node.testNode.personalNotices(), dispatch);
        courier.createAndSend();
    }

    private WebhookSender startWebhook() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            webhookBodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
        String url = "http://127.0.0.1:" + receiver.getAddress().getPort();
        var webhook =
                new Webhook("locks", url, WebhookSender.SECRET_PREFIX + "c2VjcmV0", node.testNode.gateway.now(), "");
        propose(new MessagingCommand.SetWebhook(webhook));
        return new WebhookSender(
                new WebhookSettings(Set.of("127.0.0.1"), Optional.empty()),
                name -> Optional.of(webhook),
                node.testNode.gateway::now);
    }

    private void propose(LibraryCommand command) {
        node.testNode.gateway.propose(Call.bySystem("", MessageDispatcher.TIMEOUT), command);
    }

    @AfterEach
    void stop() {
        courier.close();
        mail.close();
        webhooks.close();
        node.close();
        receiver.stop(0);
        mailServer.stop();
    }

    private void sendAll() {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(10))
                .until(() -> {
                    courier.createAndSend();
                    return node.testNode.gateway.machine().queuedMessageCount() == 0;
                });
    }

    /** Returns the plain text of a student's emails, oldest first. */
    private List<String> mails(int student) throws Exception {
        List<String> texts = new ArrayList<>();
        for (MimeMessage each : mailServer.getReceivedMessages()) {
            if (each.getAllRecipients()[0].toString().equals(student + "@uni.example")) {
                texts.add(((Multipart) each.getContent())
                        .getBodyPart(0)
                        .getContent()
                        .toString());
            }
        }
        return texts;
    }

    private List<String> assertSubjects(int student, String... subjects) throws Exception {
        List<String> mails = mails(student);
        assertThat(mails)
                .zipSatisfy(
                        List.of(subjects), (text, subject) -> assertThat(text).startsWith(subject));
        return mails;
    }

    @Test
    void eachStepSendsOneEmailEvenToUsersWhoOptedOut() throws Exception {
        story = new LoanScenario(node, this::sendAll);
        story.untilFrozen();
        staffAndWebhooksKnowNoTicket();
        story.drawAndMoveUp();
        story.lendDirectly();

        aliceLetsHerOfferLapse();
        bobMovesUp();
        List<String> charlie = assertSubjects(
                CHARLIE,
                "Application received",
                "Your ticket is on the list",
                "You are on the waitlist",
                "You have been offered Locker L02",
                "The library has removed your ticket");
        assertThat(charlie.get(2)).contains("Your rank: 3 of 4", "ahead of you: 0", "Public number: ");
        assertThat(charlie.get(4)).contains("Reason: Not enrolled");
        List<String> diana = assertSubjects(
                DIANA,
                "Application received",
                "Your ticket is on the list",
                "Application withdrawn",
                "Locker L03 is yours until",
                "Key collected",
                "Your loan ends on",
                "Loan extended",
                "Please return your key",
                "Key marked as lost");
        assertThat(diana.get(5)).contains("You can extend the loan once", "return the key");
        assertThat(webhookBodies)
                .anySatisfy(
                        body -> assertThat(body).contains("notice.place_accepted", "\"place\":\"L02\"", "first_day"))
                .noneMatch(body -> body.contains(story.ticket(BOB)));
        assertThat(AllocationFixture.objects(story.term.staffReads("/v1/users/2/notices"), "notices")
                        .reversed())
                .extracting(notice -> notice.get("kind").getAsString())
                .containsExactly("PLACE_OFFERED", "PLACE_IMPROVED", "PLACE_LOST", "PLACE_OFFERED");
    }

    private void staffAndWebhooksKnowNoTicket() {
        assertThat(webhookBodies).isEmpty();
        for (int student : List.of(ALICE, DIANA)) {
            String data = "/v1/users/" + student + "/personalData";
            assertThat(story.term.staffReads(data).toString())
                    .contains("\"incomplete\":[\"applications\"]")
                    .doesNotContain(story.ticket(student), "wishes", "L01");
            assertThat(story.term.staffReads("/v1/auditEntries").toString())
                    .contains("ApplicationLeft")
                    .doesNotContain(story.ticket(student));
            assertThat(node.send(node.by(student, data)).body()).contains(story.ticket(student), "L01");
        }
    }

    private void aliceLetsHerOfferLapse() throws Exception {
        String ticket = story.ticket(ALICE);
        String list =
                story.term.anybodyReads("/v1/allocations/1/draw").get("list").getAsString();
        List<String> mails = assertSubjects(
                ALICE,
                "Application received: Lockers for the summer",
                "Preferences updated",
                "Your ticket is on the list",
                "You have been offered Locker L01: reply by",
                "Your offer has expired: Locker L01");
        assertThat(mails.get(0)).contains(ticket + ", weight 1", "Basement / L01; Basement / L02");
        assertThat(mails.get(1)).contains("Basement / L01; any available place");
        assertThat(mails.get(2))
                .contains(Sha256.hex(list), "for the draw: Round 1000 (", "by then: Lotto (")
                .contains("https://seats.uni.example/#loans", "https://seats.uni.example/draw/1#" + ticket)
                .doesNotContain("/#me");
        assertThat(mails.get(3)).contains("Your rank: 1 of 4", "Locker L01 · Basement · Main Library");
    }

    private void bobMovesUp() throws Exception {
        List<String> mails = assertSubjects(
                BOB,
                "Application received",
                "Your ticket is on the list",
                "You have been offered Locker L02",
                "Offer accepted: Locker L02",
                "You have moved up to a higher preference: Locker L01",
                "Key collected",
                "Locker L01 is no longer available",
                "You have been offered Locker L02",
                "Key returned",
                "Offer accepted: Locker L02",
                "You have ended your loan: Locker L02");
        assertThat(mails.get(3)).contains("may still move");
        assertThat(mails.get(6)).contains("Please return", "Reason: Flooded");
        assertThat(mails.get(7)).doesNotContain("Not enrolled");
        assertThat(mails.get(9)).doesNotContain("may still move");
    }

    @Test
    void delayedEmailsOmitOutdatedSteps() throws Exception {
        story = new LoanScenario(node, () -> {});
        story.untilFrozen();
        story.term.later(Duration.ofDays(3));
        for (int desk = 1; desk <= 2; desk++) {
            story.term.byDesk(desk, "/v1/allocations/1:enterNumber", "{'number':'6 5 4 3 2 1','substitute':true}");
        }
        story.term.later(Duration.ZERO);
        List<Integer> inOrder = Stream.of(ALICE, BOB, CHARLIE)
                .sorted(Comparator.comparing(
                        student -> story.term.application(student).get("rank").getAsInt()))
                .toList();
        story.term.by(inOrder.get(1), "/v1/allocations/1:withdraw", "{}");
        story.term.staff("/v1/loanPlaces/1:setOutOfOrder", "{'out_of_order':true,'reason':'Flooded'}");
        story.term.staff("/v1/loanPlaces/1:setOutOfOrder", "{'out_of_order':false}");
        story.term.staff("/v1/allocations/1:takeOut", "{'place_id':2,'reason':'Needed'}");
        sendAll();
        story.term.staff("/v1/allocations/1:cancel", "{'reason':'Building work'}");
        story.term.later(Duration.ZERO);
        sendAll();

        assertThat(mails(inOrder.getFirst()))
                .anyMatch(text ->
                        text.startsWith("You have been offered Locker L01") || text.startsWith("You have moved up"))
                .noneMatch(text ->
                        text.startsWith("You have been offered Locker L02") || text.startsWith("Your ticket is on"));
        assertSubjects(inOrder.get(1), "You have left the allocation");
        assertThat(mails(inOrder.getLast()))
                .anyMatch(text -> text.contains("the fallback number was used: 1-2-3-4-5-6"))
                .last()
                .asString()
                .contains("Allocation cancelled", "Reason: Building work");
    }
}
