package dlsms.feature.messages.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpServer;
import dlsms.core.model.Actor;
import dlsms.core.model.MessageDefaults;
import dlsms.core.model.MessagePreferences;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.ProfileField;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.User;
import dlsms.core.model.Webhook;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.feature.messages.MessageQueues;
import dlsms.feature.messages.SampleMessages;
import dlsms.feature.messages.text.LinkFactory;
import dlsms.feature.messages.webhook.WebhookSender;
import dlsms.feature.messages.webhook.WebhookSettings;
import dlsms.http.LogCapture;
import dlsms.service.Call;
import dlsms.service.TestNode;
import dlsms.service.UseCaseCalls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how operators manage webhooks, with a real node and a real receiver. */
class MessageQueuesTest {

    private static final Call CALL = Call.bySystem("", Duration.ofSeconds(20));

    private final List<String> ids = new CopyOnWriteArrayList<>();
    private final Map<String, JsonObject> bodies = new ConcurrentHashMap<>();
    private volatile int status = 200;
    private HttpServer receiver;
    private TestNode node;
    private WebhookSender sender;
    private MessageProducer courier;
    private MessageQueues queues;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            String id = exchange.getRequestHeaders().getFirst("webhook-id");
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            bodies.put(id, JsonParser.parseString(body).getAsJsonObject());
            ids.add(id);
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        receiver.start();
        node = TestNode.withSampleData(folder);
        sender = new WebhookSender(
                new WebhookSettings(Set.of("127.0.0.1"), Optional.empty()),
                name -> MessageQueues.currentWebhook(node.gateway, name),
                node.gateway::now);
        var dispatch = new MessageDispatcher(
                node.gateway,
                Map.of(MessageChannel.WEBHOOK, sender),
                Optional.empty(),
                LinkFactory.NONE,
                (channel, delivery) -> {});
        courier = new MessageProducer(node.gateway, node.personalNotices(), dispatch);
        queues = new MessageQueues(node.gateway, node.personalNotices(), Optional.of(sender));
        courier.createAndSend(); // messages are created only for later events
    }

    @AfterEach
    void close() {
        courier.close();
        sender.close();
        node.close();
        receiver.stop(0);
    }

    private Webhook add(String name, String... extraKinds) {
        String url = "http://127.0.0.1:" + receiver.getAddress().getPort() + "/seats";
        return queues.setWebhook(CALL, name, url, List.of(extraKinds));
    }

    @Test
    void retriesReturnTheStoredSecretAndRemoveOnlyOnce() {
        String url = "http://127.0.0.1:" + receiver.getAddress().getPort() + "/seats";
        Call adding = CALL.withRequestId("add").withInputHash("01");
        Webhook added = queues.setWebhook(adding, "sms", url, List.of());
        assertThat(queues.setWebhook(adding, "sms", url, List.of()).secret()).isEqualTo(added.secret());

        Call removing = CALL.withRequestId("remove").withInputHash("02");
        queues.removeWebhook(removing, "sms");
        assertThat(removing.basis().isReplayed()).isFalse();
        assertThat(queues.removeWebhook(removing, "sms")).isEqualTo("sms");
    }

    private void reserve() {
        Instant start = node.gateway.now().plusSeconds(3_600);
        var command =
                new LibraryCommand.Reserve(new UserId(3), new SeatId(5), new Slot(start, start.plusSeconds(3_600)));
        node.gateway.propose(CALL, command);
    }

    private void awaitFailedAttempt() {
        await().until(() -> {
            courier.createAndSend();
            return queues.status(CALL).listed().stream().anyMatch(message -> message.attempts() == 1);
        });
    }

    private void awaitIds(String... expected) {
        await().untilAsserted(() -> {
            courier.createAndSend();
            assertThat(ids).containsExactly(expected);
        });
    }

    @Test
    void optionalKindsGoOnlyToWebhooksThatAskForThem() {
        add("old");
        add("new", "pause_lifted");
        var lifted = SampleMessages.notice(PersonalNotice.Kind.PAUSE_LIFTED, 1, "");

        var receivers = node.gateway.read(
                CALL,
                state -> new MessageFactory(state, Set.of(MessageChannel.WEBHOOK))
                        .create(lifted, "1")
                        .map(QueuedMessage::target)
                        .toList());
        assertThat(receivers).containsExactly("new");
        assertThat(UseCaseCalls.failure(
                                () -> queues.setWebhook(CALL, "typo", "http://127.0.0.1/", List.of("pause_lift")))
                        .toString())
                .contains("'pause_lift' is not one of [", "PAUSE_LIFTED");
    }

    private void does(Actor actor, LibraryCommand command) {
        var call = new Call(actor, "", Duration.ofSeconds(20), Call.Freshness.LINEARIZABLE);
        node.gateway.propose(call, command);
    }

    /** Waits for a webhook's messages, each given as its kind, reservation, first reservation and replaced one. */
    private void awaitMessages(String webhook, String... expected) {
        await().untilAsserted(() -> {
            courier.createAndSend();
            assertThat(bodies.keySet().stream()
                            .filter(id -> id.endsWith(webhook))
                            .map(id -> summary(bodies.get(id))))
                    .containsExactlyInAnyOrder(expected);
            assertThat(queues.status(CALL).total()).isZero();
        });
    }

    private static String summary(JsonObject body) {
        JsonObject data = body.getAsJsonObject("data");
        JsonObject reservation = data.getAsJsonObject("reservation");
        return "%s %s of %s"
                        .formatted(
                                body.get("type").getAsString().replace("notice.", ""),
                                reservation.get("id"),
                                reservation.get("first_id"))
                + (data.has("replaces_reservation_id") ? " replaces " + data.get("replaces_reservation_id") : "");
    }

    @Test
    void newWebhookCanFollowEveryReservationAndAnExistingOneGetsNoNewKinds() {
        Webhook added = add("new");
        does(
                Actor.SYSTEM,
                new MessagingCommand.SetWebhook(new Webhook("old", added.url(), added.secret(), added.created(), "")));
        add("old");
        var ann = new Actor(new UserId(3), Role.STUDENT, "Ann");
        Instant start = node.gateway.now().plusSeconds(3_600);

        does(ann, new LibraryCommand.Reserve(ann.user(), new SeatId(5), new Slot(start, start.plusSeconds(3_600))));
        does(ann, new LibraryCommand.Move(new ReservationId(1), new SeatId(6)));
        does(Actor.SYSTEM, new LibraryCommand.Move(new ReservationId(2), new SeatId(7)));
        does(ann, new LibraryCommand.Cancel(new ReservationId(3)));
        does(ann, new LibraryCommand.Undo(new ReservationId(3), Optional.empty()));
        does(ann, new LibraryCommand.SitDown(ann.user(), new SeatId(8), start));
        node.clock.advance(Duration.ofSeconds(10));
        does(ann, new LibraryCommand.End(new ReservationId(5)));

        String[] all = {
            "own_reserved 1 of 1",
            "own_reserved 2 of 1 replaces 1",
            "moved 3 of 1 replaces 2",
            "own_cancelled 3 of 1",
            "own_reserved 4 of 1 replaces 3",
            "own_checked_in 5 of 5",
            "own_checked_out 5 of 5"
        };
        awaitMessages("new", all);
        awaitMessages("old", "moved 3 of 1 replaces 2");
        bodies.clear();
        queues.replay(CALL, "new", Instant.EPOCH);
        awaitMessages("new", all);
    }

    @Test
    void checkInsAreNeverEmailed() {
        var ann = new UserId(3);
        does(
                Actor.SYSTEM,
                new LibraryCommand.ChooseMessages(
                        ann, new TreeMap<>(Map.of(ProfileField.MESSAGES, "reservations:mail"))));
        User user = node.gateway.read(CALL, state -> state.user(ann).orElseThrow());

        assertThat(MessagePreferences.channelsFor(user, PersonalNotice.Kind.OWN_RESERVED, MessageDefaults.BUILT_IN))
                .isNotEmpty();
        assertThat(MessagePreferences.channelsFor(user, PersonalNotice.Kind.OWN_CHECKED_IN, MessageDefaults.BUILT_IN))
                .isEmpty();
    }

    @Test
    void replayResendsMessagesWithTheSameIds() {
        Instant before = node.gateway.now();
        add("sms");
        reserve();
        await().until(() -> {
            courier.createAndSend();
            int queued = queues.status(CALL).total();
            return ids.size() == 1 && queued == 0;
        });
        assertThat(queues.replay(CALL, "sms", before)).isEqualTo(new MessageQueues.ReplayResult(1, Optional.empty()));
        awaitIds(ids.getFirst(), ids.getFirst());
    }

    @Test
    void status410DisablesAWebhookUntilItIsAddedAgain() {
        Webhook first = add("sms");
        status = 410;
        reserve();
        await().untilAsserted(() -> {
            courier.createAndSend();
            assertThat(queues.webhooks(CALL))
                    .singleElement()
                    .satisfies(off -> assertThat(off.problem()).contains("410"));
        });
        UseCaseCalls.failure(() -> queues.replay(CALL, "sms", Instant.EPOCH));
        assertThat(add("sms").secret()).isNotEqualTo(first.secret());
        assertThat(queues.webhooks(CALL)).singleElement().matches(Webhook::isEnabled);
    }

    /** A receiver may reject one message and still want the others. */
    @Test
    void singleUndeliverableMessageDoesNotDisableTheWebhook() {
        add("sms");
        status = 422;
        reserve();
        awaitFailedAttempt();
        status = 200;
        Instant start = node.gateway.now().plus(Duration.ofDays(1));
        var command =
                new LibraryCommand.Reserve(new UserId(4), new SeatId(6), new Slot(start, start.plusSeconds(3_600)));
        node.gateway.propose(CALL, command);
        await().until(() -> {
            courier.createAndSend();
            return ids.size() == 2 && queues.status(CALL).total() == 1;
        });
        status = 422;
        node.clock.advance(Duration.ofDays(3));
        await().until(() -> {
            courier.createAndSend(); // the reservations are now no-shows, which creates more messages
            return queues.status(CALL).listed().stream()
                    .noneMatch(message -> message.id().equals(ids.getFirst()));
        });
        assertThat(queues.webhooks(CALL)).allMatch(Webhook::isEnabled);
    }

    @Test
    void fullQueueOfOneWebhookDoesNotBlockOthers() {
        add("away");
        add("sms");
        Instant later = node.gateway.now().plus(Duration.ofHours(1));
        PersonalNotice old = SampleMessages.notice(PersonalNotice.Kind.BLOCKED, 1, "");
        for (int from = 0; from < MessageFactory.WEBHOOK_MESSAGES_MAX; from += 2_000) {
            List<QueuedMessage> waiting = IntStream.range(from, from + 2_000)
                    .mapToObj(i -> MessageFactory.createWebhookMessage("away", old, "old" + i, later)
                            .withFailedAttempt(later, "away"))
                    .toList();
            node.gateway.propose(CALL, new MessagingCommand.QueueMessages(waiting));
        }
        try (var log = new LogCapture()) {
            reserve();
            await().until(() -> {
                courier.createAndSend();
                return !ids.isEmpty();
            });
            assertThat(ids).singleElement().asString().endsWith("sms");
            log.await("event=webhook-full", "name=away messages=1");
        }
    }

    @Test
    void webhookTestReportsTheReceiversError() {
        add("sms");
        assertThat(queues.testWebhook(CALL, "sms")).isEmpty();
        status = 500;
        assertThat(queues.testWebhook(CALL, "sms")).isEqualTo("the receiver answered 500");
    }

    @Test
    void operatorCanRetryFailedMessagesImmediately() {
        add("sms");
        status = 500;
        reserve();
        awaitFailedAttempt();
        status = 200;
        assertThat(queues.retry(CALL)).isEqualTo(1);
        awaitIds(ids.getFirst(), ids.getFirst());
    }

    @Test
    void badNamesAndAddressesAreRefused() {
        UseCaseCalls.failure(() -> queues.setWebhook(CALL, "a b", "http://127.0.0.1/", List.of()));
        UseCaseCalls.failure(() -> queues.setWebhook(CALL, "sms", "http://elsewhere.example/", List.of()));
        UseCaseCalls.failure(() -> queues.removeWebhook(CALL, "sms"));
    }
}
