package dlsms.front;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.process.Tool;
import dlsms.server.EmbeddedCluster;
import dlsms.tier.Tier;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the HTTP requests of the original system's clients with curl, through nginx, against five nodes. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tier.All
class OriginalHttpClientIT {
    private static final String CURL = "/usr/bin/curl";
    private static final int STUDENTS = 10;
    private static final int ATTEMPTS_MAX = 4;

    private EmbeddedCluster cluster;
    private Nginx nginx;

    /** A stream of events that curl reads. */
    private record Events(Process curl, BufferedReader lines) implements AutoCloseable {
        static Events of(List<String> words) throws IOException {
            var command = new ArrayList<>(List.of(CURL));
            command.addAll(words);
            var curl = new ProcessBuilder(command).redirectErrorStream(true).start();
            return new Events(curl, curl.inputReader());
        }

        /** Reads the id and data of the next event. */
        Event next() throws IOException {
            var id = "";
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("id: ")) {
                    id = line.substring(4);
                } else if (line.startsWith("data: ")) {
                    return new Event(id, line.substring(6));
                }
            }
            throw new AssertionError("the stream is over");
        }

        @Override
        public void close() {
            curl.destroy();
        }
    }

    private record Event(String id, String data) {}

    private record Answer(int status, JsonObject body) {
        int id() {
            return Integer.parseInt(text("id"));
        }

        String text(String field) {
            assertThat(body.keySet()).as(this::toString).contains(field);
            return body.get(field).getAsString();
        }
    }

    @BeforeEach
    void start(@TempDir Path data) {
        assumeTrue(Nginx.isThere(), "no nginx here");
        cluster = new EmbeddedCluster(data, Map.of());
        nginx = Nginx.start(cluster.members().stream()
                .map(node -> new Nginx.Ports(node.grpcPort(), node.httpPort()))
                .toList());
    }

    @AfterEach
    void end() {
        if (nginx != null) {
            nginx.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    private List<String> words(String token, String path, String... more) {
        var words = new ArrayList<>(List.of("--silent", "--show-error", "--no-buffer"));
        words.addAll(List.of("--header", "Authorization: Bearer " + token));
        words.addAll(Arrays.asList(more));
        words.add("http://127.0.0.1:" + nginx.httpPort() + path);
        return words;
    }

    /** Sends a request. Like a real client, repeats it with the same key after a 503, such as a timeout under load. */
    private Answer curl(String token, String path, String... more) {
        var words = words(token, path, more);
        words.addAll(List.of("--header", "Idempotency-Key: " + UUID.randomUUID()));
        words.addAll(List.of("--write-out", "\n%{http_code}"));
        Answer answer = run(words);
        for (int attempt = 1; answer.status() == 503 && attempt < ATTEMPTS_MAX; attempt++) {
            System.out.println("OriginalHttpClientIT repeats " + path + " after " + answer);
            answer = run(words);
        }
        return answer;
    }

    private static Answer run(List<String> words) {
        var result = Tool.run(CURL, words);
        assertThat(result.exitCode()).as(result.output()).isZero();
        var lines = result.output().split("\n");
        return new Answer(
                Integer.parseInt(lines[1]), JsonParser.parseString(lines[0]).getAsJsonObject());
    }

    private Answer post(String token, String path, String body) {
        return curl(token, path, "--header", "Content-Type: application/json", "--data", body);
    }

    private String logIn(int student) {
        var account = "{\"student_id\":\"S%d\",\"password\":\"password123\"}".formatted(2021000 + student);
        return post("", "/auth/login", account).text("token");
    }

    private static String slot(int seat, Instant from) {
        return "{\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(seat, from, from.plusSeconds(3_600));
    }

    @Test
    void originalRestWorkflowSucceedsThroughNginx() throws IOException {
        assertThat(curl("", "/healthz").body()).hasToString("{\"service\":\"gateway\",\"status\":\"healthy\"}");
        assertThat(curl("", "/seats").status()).isEqualTo(401);
        var tokens = IntStream.rangeClosed(1, STUDENTS).mapToObj(this::logIn).toList();
        var alice = tokens.getFirst();
        var seats = curl(alice, "/seats?branch=Science%20Library&has_monitor=true");
        assertThat(seats.body().get("count").getAsInt()).isEqualTo(5);

        var now = Instant.now();
        assertOneGetsIt(tokens, slot(7, now.plusSeconds(7_200)));
        var reserved = post(alice, "/reservations", slot(8, now));
        assertThat(reserved.status()).isEqualTo(201);
        var path = "/reservations/" + reserved.id();
        assertThat(post(alice, path + "/checkin", "").text("status")).isEqualTo("CHECKED_IN");

        var bob = tokens.get(1);
        var entry = post(bob, "/waitlist", "{\"seat_id\":8}");
        assertThat(entry.status()).isEqualTo(201);
        assertThat(curl(bob, "/waitlist/mine").body().get("count").getAsInt()).isEqualTo(1);
        assertNotified(
                bob,
                8,
                () -> assertThat(curl(alice, path, "--request", "DELETE").text("status"))
                        .isEqualTo("CANCELLED"));
        assertThat(curl(bob, "/waitlist/" + entry.id(), "--request", "DELETE").text("message"))
                .isEqualTo("Removed from waitlist");
    }

    /** Asserts that the event arrives live, and that each node replays it to a client that resumes from before it. */
    private void assertNotified(String token, int seat, Runnable free) throws IOException {
        Event connected;
        Event told;
        try (var events = Events.of(words(token, "/notifications/stream"))) {
            connected = events.next();
            assertThat(connected.data()).isEqualTo("{\"type\": \"connected\", \"user_id\": 2}");
            free.run();
            told = events.next();
            assertThat(told.data()).startsWith("{\"type\": \"seat_available\", \"seat_id\": " + seat + ",");
        }
        for (int node = 0; node < cluster.members().size(); node++) {
            var again = words(token, "/notifications/stream", "--header", "Last-Event-ID: " + connected.id());
            try (var events = Events.of(again)) {
                assertThat(events.next()).isEqualTo(connected);
                assertThat(events.next()).isEqualTo(told);
            }
        }
    }

    private void assertOneGetsIt(List<String> tokens, String slot) {
        var answers = tokens.stream()
                .map(token -> CompletableFuture.supplyAsync(
                        () -> post(token, "/reservations", slot).status(), Thread::startVirtualThread))
                .toList();
        assertThat(answers.stream().map(CompletableFuture::join).sorted())
                .containsExactly(201, 409, 409, 409, 409, 409, 409, 409, 409, 409);
    }
}
