package dlsms.feature.messages.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PushSubscription;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.feature.messages.SampleMessages;
import dlsms.feature.messages.delivery.DeliveryResult;
import dlsms.feature.messages.delivery.MessageDispatcher;
import dlsms.feature.messages.delivery.MessageProducer;
import dlsms.feature.messages.text.LinkFactory;
import dlsms.feature.messages.text.MessageContent;
import dlsms.net.proxy.DirectHosts;
import dlsms.net.proxy.OutgoingProxy;
import dlsms.servers.CampusProxy;
import dlsms.service.Call;
import dlsms.service.TestNode;
import dlsms.service.UseCaseCalls;
import dlsms.tier.Tier;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Sends push notifications to a push service on loopback, which decrypts them as a browser would. */
class PushSenderTest {

    private static final UserId ANN = new UserId(4);
    private static final SeatId SEAT = new SeatId(7);

    @TempDir
    Path folder;

    private TestNode node;
    private FakePushService service;
    private PushSender sender;

    @BeforeEach
    void open() throws Exception {
        node = TestNode.withSampleData(folder);
        service = new FakePushService();
        sender = sender(service.address);
        subscribe("/ann");
    }

    private PushSender sender(String services) {
        return new PushSender(node.gateway, PushServices.parse(services), URI.create("https://seats.uni.example"));
    }

    private void subscribe(String path) {
        does(new LibraryCommand.Subscribe(ANN, service.address + path, Optional.of(service.browser.keys)));
    }

    @AfterEach
    void close() {
        sender.close();
        service.close();
        node.close();
    }

    private Outcome does(LibraryCommand command) {
        var call = new Call(Actor.SYSTEM, "", Duration.ofSeconds(20), Call.Freshness.LINEARIZABLE);
        return node.gateway.propose(call, command).outcome();
    }

    private User ann() {
        var call = Call.bySystem("", Duration.ofSeconds(20));
        return node.gateway.read(call, state -> state.user(ANN).orElseThrow());
    }

    private List<PushSubscription> browsers() {
        return ann().details().subscriptions();
    }

    /** Sends a notification about a free seat to the first browser. */
    private DeliveryResult send() {
        Instant now = node.gateway.now();
        var notice = new PersonalNotice(
                new NoticeId(12, 3),
                ANN,
                PersonalNotice.Kind.SEAT_FREE,
                now,
                Optional.empty(),
                Optional.of(SEAT),
                Optional.of(now.plusSeconds(600)),
                Optional.empty(),
                "",
                Optional.empty(),
                Optional.empty());
        var letter = new MessageContent(
                "12-3-phone",
                notice,
                ann(),
                Optional.of(new MessageContent.SeatLocation("A5", "Silent", "1", "Main")),
                SampleMessages.library("", "https://seats.uni.example", ZoneOffset.UTC),
                List.of(new MessageContent.Link("Accept seat", URI.create("https://seats.uni.example/do/t4-7-1"))),
                Optional.empty());
        return sender.send(letter, browsers().getFirst().id());
    }

    /** Decodes the topic, as Apple's push service does. */
    private static String topic(FakePushService.Received received) {
        return new String(
                Base64.getUrlDecoder().decode(received.headers().getFirst("Topic")), StandardCharsets.US_ASCII);
    }

    @Test
    void notificationHasTheExpectedContentAndHeaders() throws Exception {
        assertThat(send()).isEqualTo(new DeliveryResult.Sent());
        FakePushService.Received received = service.received.getFirst();
        assertThat(received.path()).isEqualTo("/ann");
        assertThat(received.message().get("title").getAsString()).contains("A5", "available");
        assertThat(received.message().get("page").getAsString()).isEqualTo("/do/t4-7-1");
        assertThat(received.message().get("tag").getAsString())
                .isEqualTo(topic(received))
                .isEqualTo("seat-7");
        assertThat(Integer.parseInt(received.headers().getFirst("TTL"))).isBetween(500, 600);
        assertThat(received.headers().getFirst("Urgency")).isEqualTo("high");
        assertThat(received.headers().getFirst("Content-Encoding")).isEqualTo("aes128gcm");
        String authorization = received.headers().getFirst("Authorization");
        assertThat(authorization).endsWith(", k=" + sender.publicKey());
        assertThat(PushIdentityTest.claims(authorization).get("aud").getAsString())
                .isEqualTo(service.address);
    }

    @Test
    void expiredSubscriptionIsRemoved() {
        for (int status : List.of(404, 410)) {
            subscribe("/ann");
            service.status = status;
            assertThat(send()).isInstanceOf(DeliveryResult.PermanentFailure.class);
            await().until(() -> browsers().isEmpty());
        }
    }

    @Test
    void clientErrorsAreNotRetriedAndRedirectsAreNotFollowed() {
        for (int status : List.of(302, 400, 403, 413)) {
            service.status = status;
            assertThat(send())
                    .isEqualTo(new DeliveryResult.PermanentFailure(
                            "push service 127.0.0.1 answered " + status + " because"));
        }
        assertThat(service.received).hasSize(4).allMatch(each -> each.path().equals("/ann"));
        assertThat(browsers()).hasSize(1);
    }

    private Duration pause(String retryAfter) {
        service.retryAfter = retryAfter;
        return ((DeliveryResult.TemporaryFailure) send()).retryDelay();
    }

    @Test
    void busyPushServiceIsRetriedAccordingToRetryAfter() {
        service.status = 429;
        assertThat(pause("300")).isEqualTo(Duration.ofMinutes(5));
        Instant later = node.gateway.now().plusSeconds(1_000);
        assertThat(pause(DateTimeFormatter.RFC_1123_DATE_TIME.format(later.atOffset(ZoneOffset.UTC))))
                .isBetween(Duration.ofSeconds(900), Duration.ofSeconds(1_000));
        assertThat(pause("86400")).isEqualTo(Duration.ofHours(2));
        assertThat(pause("soon")).isEqualTo(Duration.ofMinutes(1));
        service.status = 406; // how Windows throttles
        assertThat(pause("120")).isEqualTo(Duration.ofMinutes(2));
        service.status = 503;
        assertThat(pause("")).isEqualTo(Duration.ofMinutes(1));
        service.close();
        assertThat(send())
                .isInstanceOfSatisfying(
                        DeliveryResult.TemporaryFailure.class,
                        later2 -> assertThat(later2.problem()).startsWith("push service 127.0.0.1 can't be reached"));
    }

    @Test
    @Tier.All
    @EnabledIf("dlsms.servers.CampusProxy#isThere")
    void notificationIsRetriedIfTheProxyAsksForAPassword() throws Exception {
        String secured = service.address.replace("http:", "https:");
        does(new LibraryCommand.Subscribe(ANN, service.address + "/ann", Optional.empty()));
        does(new LibraryCommand.Subscribe(ANN, secured + "/ann", Optional.of(service.browser.keys)));
        ProxySelector usual = ProxySelector.getDefault();
        try (var proxy = new CampusProxy(folder)) {
            OutgoingProxy.parse("http://127.0.0.1:" + proxy.port, Optional.empty(), DirectHosts.parse("none"))
                    .install();
            sender.close();
            sender = sender(secured);
            assertThat(((DeliveryResult.TemporaryFailure) send()).problem())
                    .contains("through the proxy", "answered 407");
        } finally {
            ProxySelector.setDefault(usual);
        }
    }

    @Test
    void nothingIsSentToAnUnlistedPushService() {
        sender.close();
        sender = sender(PushServices.DEFAULT);
        assertThat(sender.validate(service.address + "/ann", service.browser.keys))
                .isPresent();
        assertThat(send())
                .isInstanceOfSatisfying(
                        DeliveryResult.PermanentFailure.class,
                        never -> assertThat(never.problem()).contains("--push-services"));
        assertThat(service.received).isEmpty();
    }

    @Test
    void testNotificationGoesToAllSubscribedBrowsers() {
        subscribe("/tablet");
        sender.sendTest(ann());
        assertThat(service.received)
                .extracting(FakePushService.Received::path)
                .containsExactlyInAnyOrder("/ann", "/tablet");
        service.status = 403;
        UseCaseCalls.failure(() -> sender.sendTest(ann()));
    }

    /** Tests the whole path from the reservation through the replicated queue to the browser. */
    @Test
    void reservationByStaffIsPushedToEachDevice() {
        subscribe("/tablet");
        var dispatch = new MessageDispatcher(
                node.gateway,
                Map.of(MessageChannel.PHONE, sender),
                Optional.empty(),
                LinkFactory.NONE,
                (channel, delivery) -> {});
        try (var courier = new MessageProducer(node.gateway, node.personalNotices(), dispatch)) {
            courier.createAndSend();
            Instant start = node.gateway.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(2));
            does(new LibraryCommand.Reserve(ANN, SEAT, new Slot(start, start.plusSeconds(3_600))));
            await().untilAsserted(() -> {
                courier.createAndSend();
                assertThat(service.received)
                        .extracting(FakePushService.Received::path)
                        .containsExactlyInAnyOrder("/ann", "/tablet");
            });
        }
        assertThat(service.received)
                .allMatch(each -> topic(each).startsWith("reservation-")
                        && each.message().get("page").getAsString().equals("/#mine"));
    }
}
