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
    private static final long PAUSE_NANOS = 50_000_000;

    private final HttpClient client;
    private final String token;
    private final List<URI> streams;
    private final Seen seen;
    private final Map<Integer, String> seats = new TreeMap<>();
    private volatile Picture picture = new Picture(0, "");
    private volatile int begun;

    /**
     * The observations shared by all watchers.
     *
     * @param pictures the seat states by log index
     * @param faults the duplicate events and mismatches found
     */
    record Seen(ConcurrentMap<Long, String> pictures, List<String> faults) {}

    /** The state of the seats at a log index. */
    record Picture(long index, String seats) {}

    /** @param streams the stream URL of each node, in the order in which they are tried */
    LiveWatcher(HttpClient client, String token, List<URI> streams, Seen seen) {
        this.client = client;
        this.token = token;
        this.streams = List.copyOf(streams);
        this.seen = seen;
    }

    Picture picture() {
        return picture;
    }

    /** Returns the number of streams opened so far. */
    int begun() {
        return begun;
    }

    @Override
    public void run() {
        for (int node = 0; !Thread.currentThread().isInterrupted(); node++) {
            try {
                watch(streams.get(node % streams.size()));
            } catch (IOException | UncheckedIOException e) {
                LockSupport.parkNanos(PAUSE_NANOS); // the node is down; try the next node
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void watch(URI stream) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(stream).header("Authorization", "Bearer " + token);
        if (picture.index() > 0) {
            request.header("Last-Event-ID", Long.toString(picture.index()));
        }
        var answer = client.send(request.build(), BodyHandlers.ofInputStream());
        try (var lines = new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8))) {
            if (answer.statusCode() != 200) {
                throw new IOException("status " + answer.statusCode());
            }
            begun += 1;
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("data: ")) {
                    take(JsonParser.parseString(line.substring(6)).getAsJsonObject());
                }
            }
        }
    }

    private void take(JsonObject event) {
        long index = event.get("index").getAsLong();
        boolean tellsNothing = !event.get("complete").getAsBoolean()
                && event.getAsJsonArray("seats").isEmpty();
        if (index < picture.index() || index == picture.index() && !tellsNothing) {
            seen.faults().add("told of " + index + " after " + picture.index());
        }
        if (event.get("complete").getAsBoolean()) {
            seats.clear();
        }
        event.getAsJsonArray("seats")
                .forEach(seat -> seats.put(seat.getAsJsonObject().get("id").getAsInt(), seat.toString()));
        picture = new Picture(index, seats.values().toString());
        var others = seen.pictures().putIfAbsent(index, picture.seats());
        if (others != null && !others.equals(picture.seats())) {
            seen.faults().add("at " + index + " one has " + picture.seats() + " and another " + others);
        }
    }
}
