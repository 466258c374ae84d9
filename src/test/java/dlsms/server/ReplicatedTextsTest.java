package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.http.WebNode;
import dlsms.tier.Tier;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tier.All
class ReplicatedTextsTest {

    @Test
    void ownTextsReachEveryNodeAndLoadWithoutAMajority(@TempDir Path folder) throws Exception {
        try (var cluster = new EmbeddedCluster(folder, Map.of());
                var client = HttpClient.newHttpClient()) {
            HttpRequest change = WebNode.patch(
                            request(cluster.members().getFirst(), "/v1/texts/en"),
                            "{\"texts\":{\"widget:closed\":\"shut\"}}")
                    .header("Authorization", "Bearer " + cluster.operatorToken())
                    .build();
            await("the newest level")
                    .atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(client.send(change, HttpResponse.BodyHandlers.ofString())
                                    .body())
                            .contains("unknown_keys"));
            for (EmbeddedCluster.Member member : cluster.members()) {
                await().until(() -> widget(client, member).contains("shut"));
            }
            List.of("n1", "n2", "n3").forEach(cluster::stop);
            assertThat(widget(client, cluster.members().getLast())).contains("shut");
        }
    }

    private static String widget(HttpClient client, EmbeddedCluster.Member member) throws Exception {
        return client.send(request(member, "/texts/en/widget.js").build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private static HttpRequest.Builder request(EmbeddedCluster.Member member, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + member.httpPort() + path));
    }
}
