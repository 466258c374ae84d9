package dlsms.front;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests HTTP requests through a real nginx with the real nginx.conf. */
@Tier.All
class NginxHttpIT {
    private final HttpClient client = HttpClient.newHttpClient();

    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void end() {
        client.close();
    }

    private HttpResponse<String> ask(FakeCluster.Front front, String method, String path, int bytes) {
        try {
            var request = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + front.nginx().httpPort() + path))
                    .method(method, BodyPublishers.ofByteArray(new byte[bytes]))
                    .build();
            return client.send(request, BodyHandlers.ofString());
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    private List<String> requests() {
        return cluster.nodes().stream()
                .flatMap(node -> node.requests().stream())
                .toList();
    }

    @Test
    void requestsAreLoadBalancedAndReadsAreRetried() {
        var front = cluster.open(Map.of());
        IntStream.range(0, 10)
                .forEach(i -> assertThat(ask(front, "GET", "/healthz", 0).statusCode())
                        .isEqualTo(200));
        assertThat(cluster.nodes()).extracting(node -> node.requests().size()).containsOnly(2);
        assertThat(requests()).containsOnly("GET /healthz 127.0.0.1");
        cluster.nodes().getFirst().dropRequests();
        IntStream.range(0, 10)
                .forEach(i ->
                        assertThat(ask(front, "GET", "/seats", 0).statusCode()).isEqualTo(200));
    }

    @ParameterizedTest
    @CsvSource({
        "'', 127.0.0.1, http",
        "set_real_ip_from 192.0.2.1;, 127.0.0.1, http",
        "set_real_ip_from 127.0.0.1;, 192.0.2.1, https",
        "set_real_ip_from 127.0.0.1; set_real_ip_from 192.0.2.0/24;, 198.51.100.1, https"
    })
    void onlyListedProxiesNameTheClientAndItsScheme(String proxies, String address, String scheme) throws Exception {
        var front = cluster.open(Map.of("include dlsms/proxies*.conf;", proxies));
        var request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + front.nginx().httpPort() + "/seats"))
                .header("X-Forwarded-For", "203.0.113.9, 198.51.100.1, 192.0.2.1") // forged, student, load balancer
                .header("X-Forwarded-Proto", "https");

        var response = client.send(request.build(), BodyHandlers.discarding());

        assertThat(requests()).containsExactly("GET /seats " + address);
        assertThat(response.headers().firstValue("Seen-Proto")).hasValue(scheme);
    }

    @Test
    void pageFileComesOnceFromTheNodeThatHasItsVersion() {
        var front = cluster.open(Map.of());
        for (FakeNode node : cluster.nodes()) {
            String file = "/static/" + node.ports().http() + "/student.js";
            IntStream.range(0, 3)
                    .forEach(
                            i -> assertThat(ask(front, "GET", file + "?" + i, 0).statusCode())
                                    .isEqualTo(200));
            assertThat(node.requests()).filteredOn(each -> each.contains(file)).hasSize(1);
        }
        assertThat(ask(front, "GET", "/static/0/student.js", 0).statusCode()).isEqualTo(404);
    }

    @Test
    void pageIsFetchedOnceForEachLanguage() throws Exception {
        var page =
                URI.create("http://127.0.0.1:" + cluster.open(Map.of()).nginx().httpPort() + "/staff");

        for (String language : List.of("en", "de", "en", "de")) {
            client.send(
                    HttpRequest.newBuilder(page)
                            .header("Accept-Language", language)
                            .build(),
                    BodyHandlers.discarding());
        }

        assertThat(cluster.nodes().stream().flatMap(node -> node.requests().stream()))
                .filteredOn(each -> each.contains("/staff"))
                .hasSize(2);
    }

    @Test
    void writesAreNeverSentTwice() {
        var front = cluster.open(Map.of());
        cluster.nodes().forEach(FakeNode::dropRequests);
        for (var method : List.of("POST", "DELETE", "PATCH", "PUT")) {
            var answer = ask(front, method, "/reservations", 10);
            assertThat(answer.statusCode()).isEqualTo(503);
            assertThat(answer.body())
                    .isEqualTo("{\"error\":\"It may have been done or not: the node that had it went away\"}");
        }
        assertThat(requests())
                .containsExactlyInAnyOrder(
                        "POST /reservations 127.0.0.1",
                        "DELETE /reservations 127.0.0.1",
                        "PATCH /reservations 127.0.0.1",
                        "PUT /reservations 127.0.0.1");
    }

    @Test
    void deleteOrPutThatReachedNoNodeIsRetriedOnAnotherNode() {
        var front = cluster.open(Map.of());
        cluster.nodes().getFirst().close();
        for (var method : List.of("DELETE", "PUT")) {
            IntStream.range(0, 10)
                    .forEach(i -> assertThat(
                                    ask(front, method, "/reservations", 10).statusCode())
                            .isEqualTo(200));
        }
        assertThat(requests()).hasSize(20);
    }

    @Test
    void refusalsAreJson() {
        var front = cluster.open(Map.of());
        var large = ask(front, "POST", "/reservations", 2 << 20);
        assertThat(large.statusCode() + large.body())
                .isEqualTo("413{\"error\":\"Not done: the request is too large\"}");
        assertThat(large.headers().allValues("content-type")).containsExactly("application/json");
        assertThat(ask(front, "GET", "/metrics/", 0).statusCode()).isEqualTo(404);
        var metrics = ask(front, "GET", "/metrics", 0);
        assertThat(metrics.statusCode() + metrics.body()).isEqualTo("404{\"error\":\"Not found\"}");
        assertThat(requests()).isEmpty();
        cluster.nodes().forEach(FakeNode::close);
        var away = ask(front, "POST", "/reservations", 10);
        assertThat(away.statusCode() + away.body())
                .isEqualTo("503{\"error\":\"Not done, no leader took it: no node could be reached\"}");
        assertThat(away.headers().firstValue("retry-after")).hasValue("1");
    }

    @Test
    void browserGetsErrorsAsAPageInItsLanguage() throws Exception {
        var front = cluster.open(Map.of());
        cluster.nodes().forEach(FakeNode::close);

        for (String path : List.of("/", "/sign-in/done?code=1", "/v1/seats:export", "/v1/calendars/key")) {
            var request = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + front.nginx().httpPort() + path))
                    .headers("Accept", "text/html,*/*;q=0.8", "Accept-Language", "de-AT,en;q=0.5");
            var page = client.send(request.build(), BodyHandlers.ofString());
            assertThat(page.statusCode()).isEqualTo(503);
            assertThat(page.headers().allValues("content-type")).containsExactly("text/html; charset=utf-8");
            assertThat(page.body()).contains("<html lang=\"de\">", "Zur Startseite", "no node could be reached");

            for (String accepted : new String[] {"text/html, image/gif, */*; q=.2", "application/json, text/html"}) {
                request.setHeader("Accept", accepted);
                assertThat(client.send(request.build(), BodyHandlers.ofString()).body())
                        .startsWith("{");
            }
        }
    }

    @Test
    void spreadsheetImportsMayBeLarge() {
        var front = cluster.open(Map.of());
        assertThat(ask(front, "POST", "/v1/users:import", 12 << 20).statusCode())
                .isEqualTo(200);
        assertThat(ask(front, "POST", "/v1/openingHours:import", 2 << 20).statusCode())
                .isNotEqualTo(413);
        assertThat(requests())
                .containsExactlyInAnyOrder("POST /v1/users:import 127.0.0.1", "POST /v1/openingHours:import 127.0.0.1");
        var lower = cluster.open(Map.of("client_max_body_size 46m", "client_max_body_size 1m"));
        assertThat(ask(lower, "POST", "/v1/users:import", 2 << 20).body()).contains("REQUEST_ENTITY_TOO_LARGE");
    }

    @Test
    void progressOfAnImportIsFoundOnWhicheverNodeRunsIt() {
        var front = cluster.open(Map.of());
        for (FakeNode node : cluster.nodes().reversed()) {
            assertThat(ask(front, "GET", "/v1/imports/" + node.ports().http(), 0)
                            .statusCode())
                    .isEqualTo(200);
        }
        assertThat(ask(front, "GET", "/v1/imports/unknown", 0).statusCode()).isEqualTo(404);
    }

    @Test
    void v1RefusalsUseTheProblemDetailsFormat() {
        var front = cluster.open(Map.of("rate=20000r/s", "rate=1r/m", "burst=20000", "burst=1"));
        var large = ask(front, "POST", "/v1/reservations", 2 << 20);
        assertThat(large.headers().allValues("content-type")).containsExactly("application/problem+json");
        assertThat(large.statusCode()).isEqualTo(413);
        assertThat(large.body())
                .isEqualTo("{\"title\":\"Request Entity Too Large\",\"status\":413,"
                        + "\"detail\":\"Not done: the request is too large\",\"reason\":\"REQUEST_ENTITY_TOO_LARGE\"}");
        cluster.nodes().forEach(FakeNode::dropRequests);
        assertThat(ask(front, "DELETE", "/v1/reservations/1", 0).body())
                .isEqualTo(
                        "{\"title\":\"Service Unavailable\",\"status\":503,\"detail\":\"It may have been done or not:"
                                + " the node that had it went away\",\"reason\":\"OUTCOME_UNKNOWN\"}");
        cluster.nodes().forEach(FakeNode::close);
        assertThat(ask(front, "POST", "/v1/reservations", 10).body())
                .contains("\"reason\":\"NO_LEADER\"", "no node could be reached");
        assertThat(ask(front, "GET", "/v1/seats", 0).body())
                .contains("\"status\":429,\"detail\":\"Busy: callsPerSecondMax is reached\",\"reason\":\"BUSY\"");
    }

    @Test
    void requestsOverTheRateLimitAreRefused() {
        var front = cluster.open(Map.of("rate=20000r/s", "rate=1r/m", "burst=20000", "burst=1"));
        IntStream.range(0, 2).forEach(i -> ask(front, "GET", "/healthz", 0));
        var busy = ask(front, "GET", "/healthz", 0);
        assertThat(busy.statusCode() + busy.body()).isEqualTo("429{\"error\":\"Busy: callsPerSecondMax is reached\"}");
    }
}
