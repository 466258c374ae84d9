package dlsms.feature.seats;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.http.SingleNodeTestBase;
import dlsms.service.UseCaseCalls;
import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class LiveSeatsTest extends SingleNodeTestBase {

    private static final String LIVE = "/v1/branches/Main%20Library/live";

    /** A server-sent event. */
    private record Event(String id, JsonObject data) {

        int seats() {
            return data.getAsJsonArray("seats").size();
        }

        boolean isComplete() {
            return data.get("complete").getAsBoolean();
        }
    }

    private BufferedReader watch(HttpRequest.Builder request) throws IOException {
        var response = node.open(request);
        assertThat(response.headers().firstValue("Content-Type")).hasValue("text/event-stream");
        boolean zip = response.headers().firstValue("Content-Encoding").isPresent();
        var body = zip ? unzipped(response.body()) : response.body();
        return new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
    }

    /**
     * Wraps {@code GZIPInputStream}, whose {@code available()} returns 1 until the end and would make a reader block.
     */
    private static InputStream unzipped(InputStream body) throws IOException {
        return new FilterInputStream(new GZIPInputStream(body)) {
            @Override
            public int available() {
                return 0;
            }
        };
    }

    private static Event next(BufferedReader events) throws IOException {
        String id = "";
        for (String line = events.readLine(); ; line = events.readLine()) {
            if (line.startsWith("id: ")) {
                id = line.substring(4);
            } else if (line.startsWith("data: ")) {
                return new Event(id, JsonParser.parseString(line.substring(6)).getAsJsonObject());
            }
        }
    }

    private void reserve(int seat) {
        String body = "{\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(
                        seat,
                        node.testNode.clock.now().plusSeconds(60),
                        node.testNode.clock.now().plusSeconds(3_600));
        assertThat(node.send(post(node.by(ALICE, "/v1/reservations"), body)).statusCode())
                .isEqualTo(200);
    }

    @Test
    void streamSendsAllSeatsFirstAndThenOnlyChanges() throws Exception {
        try (var events = watch(node.by(ALICE, LIVE))) {
            Event all = next(events);
            assertThat(all.isComplete()).isTrue();
            assertThat(all.seats()).isEqualTo(25);

            reserve(3);
            Event change = next(events);
            assertThat(change.isComplete()).isFalse();
            assertThat(change.seats()).isEqualTo(1);
            assertThat(change.data().toString()).contains("\"id\":3,").contains("\"checked_in\":false");
            assertThat(Long.parseLong(change.id())).isGreaterThan(Long.parseLong(all.id()));
        }
    }

    @Test
    void reservationBeyondASeatsListLimitTriggersNoEvent() throws Exception {
        for (int hour = 1; hour <= 9; hour++) {
            reserveByStaff(3, hour);
        }
        try (var events = watch(node.by(BOB, LIVE))) {
            next(events);
            reserveByStaff(3, 10);
            reserveByStaff(4, 1);
            assertThat(next(events).data().toString()).contains("\"id\":4,").doesNotContain("\"id\":3,");
        }
    }

    private void reserveByStaff(int seat, int hour) {
        var start = node.testNode.clock.now().plusSeconds(3_600L * hour);
        String body = "{\"user\":\"%d\",\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(ALICE, seat, start, start.plusSeconds(3_600));
        assertThat(node.send(post(node.byStaff("/v1/reservations"), body)).statusCode())
                .isEqualTo(200);
    }

    @Test
    void personalNoticeIsSentOnlyToItsUser() throws Exception {
        try (var alice = watch(node.by(ALICE, LIVE));
                var bob = watch(node.by(BOB, LIVE))) {
            Event all = next(alice);
            next(bob);
            reserveByStaff(3, 1);

            var events = List.of(next(alice), next(alice));
            assertThat(events)
                    .allSatisfy(event ->
                            assertThat(Long.parseLong(event.id())).isGreaterThanOrEqualTo(Long.parseLong(all.id())));
            assertThat(events)
                    .filteredOn(event -> event.seats() == 0)
                    .singleElement()
                    .satisfies(received ->
                            assertThat(received.data().toString()).contains("\"RESERVED\"", "\"seat_id\":3"));

            assertThat(next(bob).seats()).isEqualTo(1);
            reserveByStaff(4, 1);
            assertThat(next(bob).seats()).isEqualTo(1); // Bob received no notice event in between
        }
    }

    /** A watcher that accepts only {@code room} changes in total. */
    private static final class SlowWatcher implements SeatFeed.Watcher {

        private final List<SeatFeed.Change> received = new CopyOnWriteArrayList<>();
        private volatile int room = 1;

        @Override
        public boolean isReady() {
            return received.size() < room;
        }

        @Override
        public void onChange(SeatFeed.Change change) {
            received.add(change);
        }
    }

    @Test
    void slowWatcherReceivesMissedChangesInOneEvent() throws Exception {
        var slow = new SlowWatcher();
        try (var watch = join(slow).join();
                var quick = watch(node.by(BOB, LIVE))) {
            next(quick);
            for (int seat = 3; seat <= 5; seat++) {
                reserve(seat);
                next(quick);
            }
            assertThat(slow.received).hasSize(1);
            slow.room = 2;
            watch.resume();
            await().until(() -> slow.received.size() == 2);
            assertThat(slow.received.getLast().seats())
                    .extracting(view -> view.seat().id().value())
                    .containsExactly(3, 4, 5);
        }
    }

    private CompletableFuture<SeatFeed.Watch> join(SeatFeed.Watcher watcher) {
        long index = node.testNode.gateway.appliedIndex();
        return UseCaseCalls.start(() -> node.feed.watch("Main Library", index, 0, watcher));
    }

    @Test
    void watcherWhoJoinsACrowdSeesEveryEarlierWrite() throws Exception {
        var crowd = Stream.generate(SlowWatcher::new).limit(50).toList();
        crowd.stream().map(this::join).toList().forEach(CompletableFuture::join);

        for (int hour = 1; hour <= 3; hour++) {
            reserveByStaff(1, hour);
            try (var events = watch(node.by(BOB, LIVE))) {
                JsonObject seat =
                        next(events).data().getAsJsonArray("seats").get(0).getAsJsonObject();
                assertThat(seat.getAsJsonArray("taken")).hasSize(hour);
            }
        }
    }

    /** Blocks the feed's thread until the returned future is completed. */
    private CompletableFuture<Void> holdFeed() {
        var held = new CompletableFuture<Void>();
        var holding = new CompletableFuture<Void>();
        join(new SeatFeed.Watcher() {
            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public void onChange(SeatFeed.Change change) {
                holding.complete(null);
                held.join();
            }
        });
        holding.join();
        return held;
    }

    @Test
    void largeCrowdTakesTurnsInARushAndMissesNothing() {
        int size = 3 * SeatFeed.GROUP_WATCHERS_MAX;
        var crowd = Stream.generate(SlowWatcher::new).limit(size).toList();
        crowd.forEach(watcher -> watcher.room = Integer.MAX_VALUE);
        crowd.stream().map(this::join).toList().forEach(CompletableFuture::join);

        var held = holdFeed();
        try {
            await().until(() -> node.feed.watcherCount() > size);
            IntStream.rangeClosed(1, 25).forEach(seat -> reserveByStaff(seat, 1));
        } finally {
            held.complete(null);
        }

        await().until(() -> crowd.stream().allMatch(watcher -> watcher.received.size() == 2));
        var changes = crowd.stream().map(watcher -> watcher.received.getLast()).toList();
        assertThat(changes).allSatisfy(change -> assertThat(change.seats()).hasSize(25));
        // The others were sent a later catch-up update.
        assertThat(changes.stream()
                        .filter(change -> change == changes.getFirst())
                        .count())
                .isLessThan(size);
    }

    @Test
    void noticeIsKeptWhileAWatcherWaitsForTheFirstUpdate() throws Exception {
        var held = holdFeed();
        var opening = new FutureTask<>(() -> watch(node.by(ALICE, LIVE)));
        try {
            Thread.startVirtualThread(opening);
            await().until(() -> node.testNode.useCases.notices().listenerCount() == 1);
            reserveByStaff(3, 1);
        } finally {
            held.complete(null);
        }

        try (var events = opening.get()) {
            assertThat(next(events).isComplete()).isTrue();
            await().until(() -> next(events).data().toString().contains("\"RESERVED\""));
        }
    }

    @Test
    void onlyARushWithManyWatchersSlowsTheFeedToOneUpdateASecond() {
        assertThat(SeatFeed.updateIntervalMillis(2, 500)).isEqualTo(152);
        assertThat(SeatFeed.updateIntervalMillis(5_000, 10)).isEqualTo(500);
        assertThat(SeatFeed.updateIntervalMillis(5_000, 40)).isEqualTo(1_000);
    }

    @Test
    void compressedEventsAreReadableAsTheyArrive() throws Exception {
        try (var events = watch(node.by(ALICE, LIVE).header("Accept-Encoding", "gzip"))) {
            assertThat(next(events).seats()).isEqualTo(25);
            reserve(3);
            assertThat(next(events).seats()).isEqualTo(1);
        }
    }

    @Test
    void reconnectingClientReceivesMissedChanges() throws Exception {
        String last;
        try (var events = watch(node.by(ALICE, LIVE))) {
            next(events);
            reserve(3);
            last = next(events).id();
        }
        reserve(4);
        reserve(5);
        try (var events = watch(node.by(ALICE, LIVE).header("Last-Event-ID", last))) {
            Event missed = next(events);
            assertThat(missed.isComplete()).isFalse();
            assertThat(missed.data().toString()).contains("\"id\":4,").contains("\"id\":5,");
        }
    }

    @Test
    void upToDateClientReceivesAnEmptyEventOnReconnect() throws Exception {
        String last;
        try (var events = watch(node.by(ALICE, LIVE))) {
            last = next(events).id();
        }
        try (var events = watch(node.by(ALICE, LIVE).header("Last-Event-ID", last))) {
            Event nothing = next(events);
            assertThat(nothing.isComplete()).isFalse();
            assertThat(nothing.seats()).isZero();
            reserve(3);
            assertThat(next(events).seats()).isEqualTo(1);
        }
    }

    @Test
    void clientWithAPreRestoreEventIdReceivesAllSeats() throws Exception {
        try (var events = watch(node.by(ALICE, LIVE).header("Last-Event-ID", "999999999"))) {
            assertThat(next(events).isComplete()).isTrue();
        }
    }

    @Test
    void disconnectedWatcherIsRemoved() throws Exception {
        try (var events = watch(node.by(ALICE, LIVE))) {
            next(events);
            assertThat(node.feed.watcherCount()).isEqualTo(1);
        }
        org.awaitility.Awaitility.await().until(() -> node.feed.watcherCount() == 0);
    }
}
