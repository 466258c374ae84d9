package dlsms.feature.notices;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.Actor;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.http.WebNode;
import dlsms.service.Call;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that users on the waitlist are notified of a free seat, even if they reconnect later. */
@Timeout(60)
class NotificationsTest {

    private static final String STREAM = "/notifications/stream";

    @TempDir
    private Path folder;

    private WebNode node;

    @BeforeEach
    void start() throws Exception {
        node = WebNode.withSampleData(folder);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private record Event(String id, String data) {}

    private BufferedReader listen(HttpRequest.Builder request) {
        var response = node.open(request);
        assertThat(response.headers().firstValue("Content-Type")).hasValue("text/event-stream");
        return new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
    }

    private static Event next(BufferedReader events) throws IOException {
        String id = "";
        for (String line = events.readLine(); ; line = events.readLine()) {
            if (line.startsWith("id: ")) {
                id = line.substring(4);
            } else if (line.startsWith("data: ")) {
                return new Event(id, line.substring(6));
            }
        }
    }

    private void waitFor(int student, int seat) {
        assertThat(node.send(post(node.by(student, "/waitlist"), "{\"seat_id\":" + seat + "}"))
                        .statusCode())
                .isEqualTo(201);
    }

    /** Frees the seat by having another user reserve and cancel it. */
    private void free(int seat) {
        int charlie = 3; // a third user, because the user who frees a seat is not notified
        String slot = "{\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(
                        seat,
                        node.testNode.clock.now(),
                        node.testNode.clock.now().plusSeconds(3_600));
        int id = WebNode.json(node.send(post(node.by(charlie, "/reservations"), slot)))
                .get("id")
                .getAsInt();
        assertThat(node.send(node.by(charlie, "/reservations/" + id).DELETE()).statusCode())
                .isEqualTo(200);
    }

    /** Has Alice receive the notice for a free seat and disconnect. Returns the event id to resume from. */
    private String receiveNoticeOf(int seat) throws IOException {
        try (var events = listen(node.by(ALICE, STREAM))) {
            next(events);
            free(seat);
            return next(events).id();
        }
    }

    private static void assertFree(Event event, int seat) {
        assertThat(event.data())
                .matches("\\{\"type\": \"seat_available\", \"seat_id\": " + seat
                        + ", \"message\": \"A seat has become available\", \"timestamp\": \"[-0-9T:.]+Z\"}");
    }

    @Test
    void listenerReceivesOnlyTheirOwnNotices() throws Exception {
        try (var alice = listen(node.by(ALICE, STREAM));
                var bob = listen(node.by(BOB, STREAM))) {
            assertThat(next(alice).data()).isEqualTo("{\"type\": \"connected\", \"user_id\": 1}");
            assertThat(next(bob).data()).isEqualTo("{\"type\": \"connected\", \"user_id\": 2}");
            waitFor(ALICE, 3);
            waitFor(BOB, 4);
            free(3);
            free(4);
            assertFree(next(alice), 3);
            assertFree(next(bob), 4);
        }
        await().until(() -> node.testNode.useCases.notices().listenerCount() == 0);
    }

    @Test
    void reconnectingListenerReceivesMissedNoticesAfterANodeRestart() throws Exception {
        waitFor(ALICE, 3);
        waitFor(ALICE, 4);
        waitFor(ALICE, 5);
        String last = receiveNoticeOf(3);
        free(4);
        node.close();
        start();
        free(5);
        try (var events = listen(node.by(ALICE, STREAM).header("Last-Event-ID", last))) {
            assertThat(next(events)).isEqualTo(new Event(last, "{\"type\": \"connected\", \"user_id\": 1}"));
            assertFree(next(events), 4);
            assertFree(next(events), 5);
        }
    }

    @Test
    void reconnectingListenerReceivesMissedNoticesWhileOthersAreConnected() throws Exception {
        waitFor(ALICE, 3);
        waitFor(ALICE, 4);
        waitFor(BOB, 5);
        String last = receiveNoticeOf(3);
        await().until(() -> node.testNode.useCases.notices().listenerCount() == 0);
        free(4);
        try (var bob = listen(node.by(BOB, STREAM))) {
            next(bob);
            free(5);
            assertFree(next(bob), 5);
            try (var events = listen(node.by(ALICE, STREAM).header("Last-Event-ID", last))) {
                next(events);
                assertFree(next(events), 4);
            }
        }
    }

    /** A listener that accepts only {@code room} notices in total. */
    private static final class SlowListener implements NoticeFeed.Listener {

        private final List<SeatId> seats = new CopyOnWriteArrayList<>();
        private volatile int room;

        @Override
        public boolean isReady() {
            return seats.size() < room;
        }

        @Override
        public void onStart(NoticeId id, UserId user) {}

        @Override
        public void onNotice(PersonalNotice notice) {
            seats.add(notice.seat().orElseThrow());
        }
    }

    @Test
    void slowListenerReceivesAllNoticesInOrder() {
        waitFor(ALICE, 3);
        waitFor(ALICE, 4);
        waitFor(ALICE, 5);
        var slow = new SlowListener();
        var alice = new Actor(new UserId(ALICE), Role.STUDENT, "Alice Johnson");
        var call = new Call(alice, "", Duration.ofSeconds(10), Call.Freshness.LINEARIZABLE);
        try (var listening = node.testNode.useCases.notices().listen(call, "", slow)) {
            free(5);
            free(4);
            for (SeatId next : List.of(new SeatId(5), new SeatId(4))) {
                assertThat(slow.seats).doesNotContain(next);
                slow.room++;
                listening.resume();
                await().until(() -> slow.seats.contains(next));
            }
            slow.room++;
            listening.resume();
            free(3);
            await().until(() -> slow.seats.size() == 3);
            assertThat(slow.seats).containsExactly(new SeatId(5), new SeatId(4), new SeatId(3));
        }
    }

    @Test
    void newListenerReceivesNoOldNotices() throws Exception {
        waitFor(ALICE, 3);
        waitFor(ALICE, 4);
        free(3);
        try (var events = listen(node.by(ALICE, STREAM))) {
            next(events);
            free(4);
            assertFree(next(events), 4);
        }
    }

    @Test
    void malformedLastEventIdIsRefused() {
        var response = node.send(node.by(ALICE, STREAM).header("Last-Event-ID", "yesterday"));
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body())
                .isEqualTo("{\"error\":\"after_id (over HTTP Last-Event-ID) must be the id of a notification\"}");
    }
}
