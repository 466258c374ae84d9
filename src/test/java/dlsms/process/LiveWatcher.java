package dlsms.process;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Watches the seats of a branch as the web page does. When a stream ends, it reconnects to the next node with the id of
 * the last event. Runs on its own thread.
 */
final class LiveWatcher implements Runnable {
    private static final long RETRY_DELAY_NANOS = 50_000_000;

    private final HttpClient client;
    private final String token;
    private final List<URI> streams;
    private final SharedObservations observations;
    private final Map<Integer, String> seats = new TreeMap<>();
    private volatile SeatsAtIndex latest = new SeatsAtIndex(0, "");
    private volatile int streamsOpened;

    /**
     * The observations shared by all watchers.
     *
     * @param seatsByIndex the seat states by log index
     * @param violations the duplicate events and mismatches found
     */
    record SharedObservations(ConcurrentMap<Long, String> seatsByIndex, List<String> violations) {}

    /** The state of the seats at a log index. */
    record SeatsAtIndex(long index, String seats) {}

    /** @param streams the stream URL of each node, in the order in which they are tried */
    LiveWatcher(HttpClient client, String token, List<URI> streams, SharedObservations seen) {
        this.client = client;
        this.token = token;
        this.streams = List.copyOf(streams);
        this.observations = seen;
    }

    SeatsAtIndex latest() {
        return latest;
    }

    /** Returns the number of streams opened so far. */
    int streamsOpened() {
        return streamsOpened;
    }

    @Override
    public void run() {
        for (int node = 0; !Thread.currentThread().isInterrupted(); node++) {
            try {
                watch(streams.get(node % streams.size()));
            } catch (IOException | UncheckedIOException e) {
                LockSupport.parkNanos(RETRY_DELAY_NANOS); // the node is down; try the next node
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void watch(URI stream) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(stream).header("Authorization", "Bearer " + token);
        if (latest.index() > 0) {
            request.header("Last-Event-ID", Long.toString(latest.index()));
        }
        var answer = client.send(request.build(), BodyHandlers.ofInputStream());
        try (var lines = new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8))) {
            if (answer.statusCode() != 200) {
                throw new IOException("status " + answer.statusCode());
            }
            streamsOpened += 1;
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("data: ")) {
                    onEvent(JsonParser.parseString(line.substring(6)).getAsJsonObject());
                }
            }
        }
    }

    private void onEvent(JsonObject event) {
        long index = event.get("index").getAsLong();
        boolean tellsNothing = !event.get("complete").getAsBoolean()
                && event.getAsJsonArray("seats").isEmpty();
        if (index < latest.index() || index == latest.index() && !tellsNothing) {
            observations.violations().add("told of " + index + " after " + latest.index());
        }
        if (event.get("complete").getAsBoolean()) {
            seats.clear();
        }
        event.getAsJsonArray("seats")
                .forEach(seat -> seats.put(seat.getAsJsonObject().get("id").getAsInt(), seat.toString()));
        latest = new SeatsAtIndex(index, seats.values().toString());
        var others = observations.seatsByIndex().putIfAbsent(index, latest.seats());
        if (others != null && !others.equals(latest.seats())) {
            observations.violations().add("at " + index + " one has " + latest.seats() + " and another " + others);
        }
    }
}
