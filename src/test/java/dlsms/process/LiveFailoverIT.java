package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonParser;
import dlsms.tier.Tier;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kills the node that serves all seat watchers. Each must resume on another node without lost or duplicate events. */
@Tier.All
class LiveFailoverIT {
    private static final int WATCHERS = 200;
    private static final String BRANCH = "/v1/branches/Main%20Library/";

    @RegisterExtension
    final ClusterExtension extension = ClusterExtension.ofNodes(3, "--sample-data");

    private static URI uri(RealNode node, String path) {
        return URI.create("http://" + node.host() + ":" + node.httpPort() + path);
    }

    /** Returns the stream URLs of all nodes, starting with the node that will be killed. */
    private static List<URI> streams(RealCluster cluster, RealNode first, int watcher) {
        var others = new ArrayList<>(
                cluster.nodes().stream().filter(node -> node != first).toList());
        Collections.rotate(others, watcher);
        return Stream.concat(Stream.of(first), others.stream())
                .map(node -> uri(node, BRANCH + "live"))
                .toList();
    }

    private static String seats(HttpClient client, RealNode node, String token) throws Exception {
        var request = HttpRequest.newBuilder(uri(node, BRANCH + "seats?page_size=1000"))
                .header("Authorization", "Bearer " + token)
                .build();
        var answer = JsonParser.parseString(
                client.send(request, BodyHandlers.ofString()).body());
        return answer.getAsJsonObject().getAsJsonArray("seats").asList().toString();
    }

    @Test
    void eachWatcherResumesOnAnotherNode() throws Exception {
        var cluster = extension.cluster();
        var watched = cluster.awaitLeader();
        var token = cluster.operatorToken();
        var seen = new LiveWatcher.Seen(new ConcurrentHashMap<>(), new CopyOnWriteArrayList<>());
        var threads = new ArrayList<Thread>();
        var client = HttpClient.newHttpClient();
        try (var load = ReservationLoad.start(cluster, 4)) {
            var watchers = new ArrayList<LiveWatcher>();
            for (int i = 0; i < WATCHERS; i++) {
                var watcher = new LiveWatcher(client, token, streams(cluster, watched, i), seen);
                watchers.add(watcher);
                threads.add(Thread.ofVirtual().start(watcher));
            }
            await("all watch the same node")
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> watchers.stream().allMatch(watcher -> watcher.begun() == 1));
            load.awaitAcknowledged(load.acknowledged() + 200);
            watched.kill();
            await("all watch another one")
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> watchers.stream().allMatch(watcher -> watcher.begun() == 2));
            load.awaitAcknowledged(load.acknowledged() + 200);
            load.stop();
            cluster.awaitSameState();

            var last = seats(client, cluster.awaitLeader(), token);
            await("all have the last picture")
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> watchers.stream()
                            .allMatch(watcher -> watcher.picture().seats().equals(last)));
            assertThat(seen.faults()).isEmpty();
            System.out.println(
                    WATCHERS + " watchers were told of " + seen.pictures().size() + " moments");
        } finally {
            threads.forEach(Thread::interrupt);
            client.shutdownNow();
        }
    }
}
