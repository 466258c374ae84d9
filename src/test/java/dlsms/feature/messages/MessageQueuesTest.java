package dlsms.feature.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpServer;
import dlsms.core.seat.Actor;
import dlsms.core.seat.MessageChoices;
import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.QueuedMessage;
import dlsms.core.seat.User;
import dlsms.core.seat.Webhook;
import dlsms.core.seat.command.MessagingCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.MessageChannel;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.http.LogWatch;
import dlsms.service.Call;
import dlsms.service.OneNode;
import dlsms.service.Result;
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
    private OneNode node;
    private WebhookSender sender;
    private Courier courier;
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
        node = OneNode.withSampleData(folder);
        sender = new WebhookSender(
                new WebhookSettings(Set.of("127.0.0.1"), Optional.empty()),
                name -> MessageQueues.known(node.gateway, name),
                node.gateway::now);
        var dispatch = new Dispatch(
                node.gateway,
                Map.of(MessageChannel.WEBHOOK, sender),
                Optional.empty(),
                (user, notice) -> List.of(),
                (channel, delivery) -> {});
        courier = new Courier(node.gateway, node.personalNotices(), dispatch);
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
        return Dispatch.value(queues.set(CALL, name, url, List.of(extraKinds)).join());
    }

    @Test
    void retriesReturnTheStoredSecretAndRemoveOnlyOnce() {
        String url = "http://127.0.0.1:" + receiver.getAddress().getPort() + "/seats";
        Call adding = CALL.as("add").withInputHash("01");
        Webhook added = Dispatch.value(queues.set(adding, "sms", url, List.of()).join());
        assertThat(Dispatch.value(queues.set(adding, "sms", url, List.of()).join())
                        .secret())
                .isEqualTo(added.secret());

        Call removing = CALL.as("remove").withInputHash("02");
        assertThat(queues.remove(removing, "sms").join().basis().replayed()).isFalse();
        assertThat(queues.remove(removing, "sms").join()).isInstanceOf(Result.Ok.class);
    }

    private void reserve() {
        Instant start = node.gateway.now().plusSeconds(3_600);
        var command = new SeatCommand.Reserve(new UserId(3), new SeatId(5), new Slot(start, start.plusSeconds(3_600)));
        Dispatch.value(node.gateway.propose(CALL, command, answer -> true).join());
    }

    private void awaitFailedAttempt() {
        await().until(() -> {
            courier.createAndSend();
            return Dispatch.value(queues.waiting(CALL).join()).listed().stream()
                    .anyMatch(message -> message.attempts() == 1);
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
        var lifted = SampleLetters.notice(PersonalNotice.Kind.PAUSE_LIFTED, 1, "");

        var receivers = node.gateway.read(
                CALL,
                state -> new MessageMaker(state, Set.of(MessageChannel.WEBHOOK))
                        .of(lifted, "1")
                        .map(QueuedMessage::target)
                        .toList());
        assertThat(Dispatch.value(receivers.join())).containsExactly("new");
        assertThat(queues.set(CALL, "typo", "http://127.0.0.1/", List.of("pause_lift"))
                        .join()
                        .toString())
                .contains("'pause_lift' is not one of [", "PAUSE_LIFTED");
    }

    private void does(Actor actor, SeatCommand command) {
        var call = new Call(actor, "", Duration.ofSeconds(20), Call.Freshness.LINEARIZABLE);
        Dispatch.value(node.gateway.propose(call, command, answer -> true).join());
    }

    /** Waits for a webhook's messages, each given as its kind, reservation, first reservation and replaced one. */
    private void awaitMessages(String webhook, String... expected) {
        await().untilAsserted(() -> {
            courier.createAndSend();
            assertThat(bodies.keySet().stream()
                            .filter(id -> id.endsWith(webhook))
                            .map(id -> summary(bodies.get(id))))
                    .containsExactlyInAnyOrder(expected);
            assertThat(Dispatch.value(queues.waiting(CALL).join()).total()).isZero();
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

        does(ann, new SeatCommand.Reserve(ann.user(), new SeatId(5), new Slot(start, start.plusSeconds(3_600))));
        does(ann, new SeatCommand.Move(new ReservationId(1), new SeatId(6)));
        does(Actor.SYSTEM, new SeatCommand.Move(new ReservationId(2), new SeatId(7)));
        does(ann, new SeatCommand.Cancel(new ReservationId(3)));
        does(ann, new SeatCommand.Undo(new ReservationId(3), Optional.empty()));
        does(ann, new SeatCommand.SitDown(ann.user(), new SeatId(8), start));
        node.clock.forward(Duration.ofSeconds(10));
        does(ann, new SeatCommand.End(new ReservationId(5)));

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
        queues.replay(CALL, "new", Instant.EPOCH).join();
        awaitMessages("new", all);
    }

    @Test
    void checkInsAreNeverEmailed() {
        var ann = new UserId(3);
        does(
                Actor.SYSTEM,
                new SeatCommand.ChooseMessages(ann, new TreeMap<>(Map.of(ProfileField.MESSAGES, "reservations:mail"))));
        User user = Dispatch.value(
                node.gateway.read(CALL, state -> state.user(ann).orElseThrow()).join());

        assertThat(MessageChoices.of(user, PersonalNotice.Kind.OWN_RESERVED)).isNotEmpty();
        assertThat(MessageChoices.of(user, PersonalNotice.Kind.OWN_CHECKED_IN)).isEmpty();
    }

    @Test
    void nothingNewIsStoredBelowLevelThree() {
        assertThat(levelNeeded(Optional.empty(), Optional.empty())).isEqualTo(Level.TWO);
        assertThat(levelNeeded(Optional.of(true), Optional.empty())).isEqualTo(Level.THREE);
        assertThat(levelNeeded(Optional.empty(), Optional.of("token"))).isEqualTo(Level.THREE);
        var moved = SampleLetters.notice(PersonalNotice.Kind.MOVED, 1, "");
        assertThat(MessageMaker.storable(moved.replacing(Optional.of(new ReservationId(9))), Level.TWO))
                .isEqualTo(moved);
    }

    private static Level levelNeeded(Optional<Boolean> ownActions, Optional<String> token) {
        var request = new WebhookRequest("sms", "https://sms.uni.example", List.of(), ownActions, token);
        return new MessagingCommand.SetWebhook(request.webhook(Optional.empty(), Level.TWO, Instant.EPOCH)).since();
    }

    @Test
    void replayResendsMessagesWithTheSameIds() {
        Instant before = node.gateway.now();
        add("sms");
        reserve();
        await().until(() -> {
            courier.createAndSend();
            int queued = Dispatch.value(queues.waiting(CALL).join()).total();
            return ids.size() == 1 && queued == 0;
        });
        assertThat(Dispatch.value(queues.replay(CALL, "sms", before).join()))
                .isEqualTo(new MessageQueues.Replayed(1, Optional.empty()));
        awaitIds(ids.getFirst(), ids.getFirst());
    }

    @Test
    void status410DisablesAWebhookUntilItIsAddedAgain() {
        Webhook first = add("sms");
        status = 410;
        reserve();
        await().untilAsserted(() -> {
            courier.createAndSend();
            assertThat(Dispatch.value(queues.webhooks(CALL).join()))
                    .singleElement()
                    .satisfies(off -> assertThat(off.problem()).contains("410"));
        });
        assertThat(queues.replay(CALL, "sms", Instant.EPOCH).join()).isInstanceOf(Result.Failed.class);
        assertThat(add("sms").secret()).isNotEqualTo(first.secret());
        assertThat(Dispatch.value(queues.webhooks(CALL).join())).singleElement().matches(Webhook::isOn);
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
        var command = new SeatCommand.Reserve(new UserId(4), new SeatId(6), new Slot(start, start.plusSeconds(3_600)));
        Dispatch.value(node.gateway.propose(CALL, command, answer -> true).join());
        await().until(() -> {
            courier.createAndSend();
            return ids.size() == 2
                    && Dispatch.value(queues.waiting(CALL).join()).total() == 1;
        });
        status = 422;
        node.clock.forward(Duration.ofDays(3));
        await().until(() -> {
            courier.createAndSend(); // the reservations are now no-shows, which creates more messages
            return Dispatch.value(queues.waiting(CALL).join()).listed().stream()
                    .noneMatch(message -> message.id().equals(ids.getFirst()));
        });
        assertThat(Dispatch.value(queues.webhooks(CALL).join())).allMatch(Webhook::isOn);
    }

    @Test
    void fullQueueOfOneWebhookDoesNotBlockOthers() {
        add("away");
        add("sms");
        Instant later = node.gateway.now().plus(Duration.ofHours(1));
        PersonalNotice old = SampleLetters.notice(PersonalNotice.Kind.BLOCKED, 1, "");
        for (int from = 0; from < MessageMaker.WEBHOOK_MESSAGES_MAX; from += 2_000) {
            List<QueuedMessage> waiting = IntStream.range(from, from + 2_000)
                    .mapToObj(i -> MessageMaker.toWebhook("away", old, "old" + i, later)
                            .postponed(later, "away"))
                    .toList();
            Dispatch.value(node.gateway
                    .propose(CALL, new MessagingCommand.QueueMessages(waiting), answer -> true)
                    .join());
        }
        try (var log = new LogWatch()) {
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
        assertThat(Dispatch.value(queues.test(CALL, "sms").join())).isEmpty();
        status = 500;
        assertThat(Dispatch.value(queues.test(CALL, "sms").join())).isEqualTo("the receiver answered 500");
    }

    @Test
    void operatorCanRetryFailedMessagesImmediately() {
        add("sms");
        status = 500;
        reserve();
        awaitFailedAttempt();
        status = 200;
        assertThat(Dispatch.value(queues.retry(CALL).join())).isEqualTo(1);
        awaitIds(ids.getFirst(), ids.getFirst());
    }

    @Test
    void badNamesAndAddressesAreRefused() {
        assertThat(queues.set(CALL, "a b", "http://127.0.0.1/", List.of()).join())
                .isInstanceOf(Result.Failed.class);
        assertThat(queues.set(CALL, "sms", "http://elsewhere.example/", List.of())
                        .join())
                .isInstanceOf(Result.Failed.class);
        assertThat(queues.remove(CALL, "sms").join()).isInstanceOf(Result.Failed.class);
    }
}
