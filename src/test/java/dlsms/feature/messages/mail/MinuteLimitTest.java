package dlsms.feature.messages.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.QueuedMessage;
import dlsms.http.JsonCalls;
import dlsms.http.LaneLibrary;
import dlsms.http.WebNode;
import dlsms.service.Call;
import dlsms.service.TestNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MinuteLimitTest {

    @Test
    void emailsOfAClosureWaitInOurQueueWhereAnOfferOvertakesThem(@TempDir Path folder) throws IOException {
        try (var node = new WebNode(TestNode.withSampleData(folder));
                var mail =
                        new MailedNode(node.testNode, URI.create("https://seats.uni.example"), 1_000, Optional.of(2))) {
            var lane = new LaneLibrary(node);
            var staff = JsonCalls.staff(node);
            for (int user = 1; user <= 7; user++) {
                int seat = lane.addSeat("'area':'Hall'");
                lane.reserve(user, seat, Duration.ofDays(2), "");
                staff.ok("PATCH /v1/users/" + user, "{'email':'u" + user + "@uni.example'}");
                staff.ok("PATCH /v1/seats/" + seat, "{'closed':true,'cancel_reservations':true}");
            }
            int wanted = lane.addSeat("'area':'Annex'");
            String taken = lane.reserve(8, wanted);
            staff.ok("PATCH /v1/users/9", "{'email':'anna@uni.example'}");
            lane.postAs(9, "/v1/waitlist", "{'seat_id':" + wanted + "}");
            sendUntil(node, mail, 2, 5);

            lane.postAs(8, taken + ":cancel", "{}");
            sendUntil(node, mail, 2, 6);
            node.testNode.clock.advance(Duration.ofMinutes(1));
            sendUntil(node, mail, 4, 4);

            assertThat(mail.subjects())
                    .filteredOn(subject -> subject.contains("is available"))
                    .hasSize(1);
            assertThat(queue(node)).as("waiting is no failed attempt").allMatch(message -> message.attempts() == 0);
        }
    }

    private static void sendUntil(WebNode node, MailedNode mail, int sentCount, int queuedCount) {
        await().untilAsserted(() -> {
            mail.runRound();
            assertThat(mail.received()).hasSize(sentCount);
            assertThat(queue(node)).hasSize(queuedCount);
        });
    }

    private static List<QueuedMessage> queue(WebNode node) {
        return node.testNode.gateway.read(
                Call.bySystem("", Duration.ofMinutes(1)),
                state -> List.copyOf(state.messages().all()));
    }

    @Test
    void emailBeyondTheLimitCountsInTheNextMinute() {
        var nanos = new AtomicLong();
        var limit = new MinuteLimit(2, nanos::get);
        for (int i = 0; i < 3; i++) {
            limit.record();
        }
        for (int available : List.of(0, 1, 2)) {
            assertThat(limit.available()).isEqualTo(available);
            nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        }
    }

    @Test
    void microsoftMailboxWithAPasswordLeavesOneOfThreeConnectionsFreeAndANewLeaderWaitsAMinute() {
        var nanos = new AtomicLong();
        var settings = new MailSettings(
                MailSettings.Server.parse("smtp://seats@uni.example@smtp.office365.com:587"),
                Optional.of("secret"),
                "seats@uni.example",
                Optional.empty(),
                Optional.empty(),
                1_000,
                Optional.empty(),
                new EhloName(Optional.empty(), Optional.empty()),
                Optional.empty(),
                Optional.empty());
        // Nothing is sent, so the sender never connects.
        try (var sender = new MailSender(settings, Optional.empty(), nanos::get, Duration.ofSeconds(1))) {
            assertThat(sender.sendsAllowedNow(Duration.ZERO)).isEqualTo(2);

            sender.takeOver();

            nanos.addAndGet(Duration.ofSeconds(59).toNanos());
            assertThat(sender.sendsAllowedNow(Duration.ZERO)).isZero();
            nanos.addAndGet(Duration.ofSeconds(1).toNanos());
            assertThat(sender.sendsAllowedNow(Duration.ZERO)).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "smtp://SMTP.office365.com:587, , 30",
        "smtp://smtp.office365.com:587, 20, 20",
        "smtp://uni-example.mail.protection.outlook.com:25, , ",
        "smtp://smtp-relay.gmail.com:587, , "
    })
    void onlyAMicrosoftMailboxIsLimitedByDefault(String server, Integer option, Integer limit) {
        assertThat(MailServers.settings(MailSettings.Server.parse(server), 1_000, Optional.ofNullable(option))
                        .effectiveMailsPerMinute())
                .isEqualTo(Optional.ofNullable(limit));
    }
}
