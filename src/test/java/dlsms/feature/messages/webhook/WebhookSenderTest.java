package dlsms.feature.messages.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.User;
import dlsms.core.model.Webhook;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import dlsms.feature.messages.SampleMessages;
import dlsms.feature.messages.delivery.DeliveryResult;
import dlsms.feature.messages.text.MessageContent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests webhook delivery against a real HTTP server on loopback. */
class WebhookSenderTest {

    private static final String HOST = "127.0.0.1";
    /** The example secret from standardwebhooks.com. */
    private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

    private final List<Map.Entry<Map<String, List<String>>, String>> received = new CopyOnWriteArrayList<>();
    private HttpServer receiver;
    private volatile int status = 204;
    private volatile String retryAfter = "0";
    private Webhook webhook;
    private WebhookSender sender;

    @BeforeEach
    void open() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", this::answer);
        receiver.start();
        webhook = webhook("http://" + HOST + ":" + receiver.getAddress().getPort() + "/seats");
        sender = sender(Set.of(HOST));
    }

    private static Webhook webhook(String url) {
        return new Webhook("sms", url, SECRET, Library.MORNING, "");
    }

    private WebhookSender sender(Set<String> hosts) {
        return new WebhookSender(
                new WebhookSettings(hosts, Optional.empty()),
                name -> Optional.of(webhook).filter(known -> known.name().equals(name)),
                InstantSource.fixed(Library.MORNING));
    }

    private void answer(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        received.add(Map.entry(exchange.getRequestHeaders(), body));
        exchange.getResponseHeaders().add("Location", "/elsewhere");
        exchange.getResponseHeaders().add("Retry-After", retryAfter);
        exchange.sendResponseHeaders(status, -1);
        exchange.close();
    }

    @AfterEach
    void close() {
        sender.close();
        receiver.stop(0);
    }

    private DeliveryResult send() {
        var notice = new PersonalNotice(
                new NoticeId(12, 3),
                new UserId(4),
                PersonalNotice.Kind.SEAT_FREE,
                Library.MORNING,
                Optional.empty(),
                Optional.of(new SeatId(7)),
                Optional.empty(),
                Optional.empty(),
                "",
                Optional.empty(),
                Optional.empty());
        AccountDetails standing =
                AccountDetails.NEW.with(AccountDetails.NEW.profile().withPageLanguage("de"));
        var reader = new User(new UserId(4), "S4", "Ann \"O\"", "hash", Role.STUDENT, Library.MORNING, standing);
        var letter = new MessageContent(
                "12-3-webhook-sms",
                notice,
                reader,
                Optional.of(new MessageContent.SeatLocation("A7", "Silent", "1", "Main")),
                SampleMessages.library("", "", ZoneOffset.UTC),
                List.of(),
                Optional.empty());
        return sender.send(letter, "sms");
    }

    @Test
    void webhookContainsTheEventAndUserAndIsSigned() {
        assertThat(send()).isEqualTo(new DeliveryResult.Sent());
        var request = received.getFirst();
        var data = JsonParser.parseString(request.getValue()).getAsJsonObject();
        assertThat(data.get("type").getAsString()).isEqualTo("notice.seat_free");
        assertThat(data.getAsJsonObject("data").get("seat").getAsString()).isEqualTo("A7");
        assertThat(data.getAsJsonObject("data")
                        .getAsJsonObject("user")
                        .get("name")
                        .getAsString())
                .isEqualTo("Ann \"O\"");
        assertThat(request.getValue()).doesNotContain("hash");
        String id = request.getKey().get("Webhook-id").getFirst();
        String time = request.getKey().get("Webhook-timestamp").getFirst();
        assertThat(id).isEqualTo("12-3-webhook-sms");
        assertThat(time).isEqualTo(Long.toString(Library.MORNING.getEpochSecond()));
        assertThat(request.getKey().get("Webhook-signature").getFirst())
                .isEqualTo("v1," + WebhookSender.signature(SECRET, id + "." + time + "." + request.getValue()));
    }

    @Test
    void languageIsEmptyUnlessOneWasSetForTheAccount() {
        send();
        assertThat(received.getFirst().getValue()).contains("\"language\":\"\"");
    }

    /** Uses the test vector from the reference libraries of standardwebhooks.com. */
    @Test
    void signatureMatchesTheStandardWebhooksExample() {
        assertThat(WebhookSender.signature(SECRET, "msg_p5jXN8AQM9LWM0D4loKWxJek.1614265330.{\"test\": 2432232314}"))
                .isEqualTo("g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
    }

    @Test
    void errorsAreRetriedAndRedirectsAreNotFollowed() {
        for (int code : List.of(500, 429, 401, 302)) {
            status = code;
            assertThat(send())
                    .isInstanceOfSatisfying(
                            DeliveryResult.TemporaryFailure.class,
                            later -> assertThat(later.problem()).isEqualTo("the receiver answered " + code));
        }
        assertThat(received).hasSize(4);
        status = 410;
        assertThat(send()).isInstanceOf(DeliveryResult.PermanentFailure.class);
    }

    @Test
    void retryAfterIsHonouredUpToTwoHours() {
        status = 429;
        retryAfter = "600";
        assertThat(((DeliveryResult.TemporaryFailure) send()).retryDelay()).hasMinutes(10);
        retryAfter = "999999";
        assertThat(((DeliveryResult.TemporaryFailure) send()).retryDelay()).hasHours(2);
    }

    @Test
    void unencryptedRequestAsksForNoUpgrade() {
        send();
        assertThat(received.getFirst().getKey().get("Upgrade")).isNull();
    }

    @Test
    void nothingIsSentToADisallowedHost() {
        sender.close();
        sender = sender(Set.of("sms.uni.example"));
        assertThat(send())
                .isInstanceOfSatisfying(
                        DeliveryResult.TemporaryFailure.class,
                        later -> assertThat(later.problem()).contains("--webhook-hosts"));
        assertThat(received).isEmpty();
        assertThat(sender.validateUrl("https://sms.uni.example/x")).isEmpty();
        for (String bad :
                List.of("", "sms.uni.example", "file:///etc/passwd", "https://a@sms.uni.example", "ht tp://x")) {
            assertThat(sender.validateUrl(bad)).as(bad).isPresent();
        }
    }

    @Test
    void disabledWebhookReceivesNothing() {
        webhook = webhook.asDisabled("gone");
        assertThat(send()).isInstanceOf(DeliveryResult.PermanentFailure.class);
        assertThat(received).isEmpty();
    }
}
