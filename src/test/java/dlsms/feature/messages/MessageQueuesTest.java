package dlsms.feature.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.QueuedMessage;
import dlsms.core.seat.Webhook;
import dlsms.core.seat.command.MessagingCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.MessageChannel;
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
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
            ids.add(exchange.getRequestHeaders().getFirst("webhook-id"));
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

    @Test
    void replayResendsMessagesWithTheSameIds() {
        Instant before = node.gateway.now();
        add("sms");
        reserve();
        await().until(() -> {
            courier.createAndSend();
            return ids.size() == 1;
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
