package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.server.EmbeddedCluster;
import dlsms.tier.Tier;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the messages that a follower sends while many pages start their stream of seats. */
@Tier.All
class StreamStartTest {

    private static final int STREAMS = 100;
    private static final Duration SPACING = Duration.ofMillis(10);
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(100);

    /** An acknowledgement of the heartbeat, two requests with their acknowledgements, and a repeated request. */
    private static final int MESSAGES_PER_HEARTBEAT_MAX = 6;

    /** For the writes with which a new cluster sets itself up. */
    private static final int OTHER_MESSAGES_MAX = 30;

    private static final Pattern SENT = Pattern.compile("(?m)^dlsms_node_messages_sent_total\\S* ([0-9]+)");

    @Test
    void messagesGrowWithTheHeartbeatsAndNotWithTheStreams(@TempDir Path folder) throws Exception {
        try (var cluster = new EmbeddedCluster(folder, 3, id -> Map.of());
                var client = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build()) {
            var followers = new ArrayList<>(cluster.members());
            followers.remove(cluster.leader());
            String server = "http://127.0.0.1:" + followers.getFirst().httpPort();
            var operator = new OperatorCalls(() -> server, cluster.operatorToken());
            var request = HttpRequest.newBuilder(URI.create(server + "/v1/branches/Main%20Library/live"))
                    .header("Authorization", "Bearer " + operator.token())
                    .build();
            client.send(request, HttpResponse.BodyHandlers.ofInputStream())
                    .body()
                    .close(); // loads the classes

            long startNanos = System.nanoTime();
            long sentBefore = sentMessages(operator);
            var streams = new ArrayList<CompletableFuture<HttpResponse<InputStream>>>();
            for (int i = 0; i < STREAMS; i++) {
                streams.add(client.sendAsync(request, HttpResponse.BodyHandlers.ofInputStream()));
                Thread.sleep(SPACING); // so that the reads don't overlap by chance
            }
            for (var stream : streams) {
                stream.join().body().close();
            }
            long sent = sentMessages(operator) - sentBefore;
            long heartbeats = Math.ceilDiv(System.nanoTime() - startNanos, HEARTBEAT_INTERVAL.toNanos());

            assertThat(streams).allMatch(stream -> stream.join().statusCode() == 200);
            assertThat(sent).isBetween(1L, heartbeats * MESSAGES_PER_HEARTBEAT_MAX + OTHER_MESSAGES_MAX);
        }
    }

    private static long sentMessages(OperatorCalls operator) {
        return Long.parseLong(SENT.matcher(operator.call("GET /metrics", ""))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1));
    }
}
