package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Supplier;

/**
 * Calls a node's HTTP API with the operator's token. Requests and responses use single quotes.
 *
 * @param server returns the address for the next call, such as {@code http://127.0.0.1:8080}
 */
public record OperatorCalls(Supplier<String> server, String token) {

    static OperatorCalls ofLeader(RealCluster cluster) {
        return new OperatorCalls(
                () -> {
                    RealNode leader = cluster.awaitLeader();
                    return "http://" + leader.host() + ":" + leader.httpPort();
                },
                cluster.operatorToken());
    }

    /** Returns the fields of a request for one hour on a later day. */
    static String hourIn(int days) {
        Instant start = Instant.now()
                .truncatedTo(ChronoUnit.DAYS)
                .plus(Duration.ofDays(days).plusHours(10));
        return "'start_time':'%s','end_time':'%s'".formatted(start, start.plus(Duration.ofHours(1)));
    }

    /** @param call the HTTP method and the path, separated by a space */
    String call(String call, String body) {
        HttpResponse<String> response = send(call, body);
        assertThat(response.statusCode()).as("%s: %s", call, response.body()).isEqualTo(200);
        return response.body().replace('"', '\'');
    }

    /** Like {@link #call}, but also returns a refusal. */
    HttpResponse<String> send(String call, String body) {
        String[] parts = call.split(" ");
        var request = HttpRequest.newBuilder(URI.create(server.get() + parts[1]))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .method(parts[0], HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        try (var client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                    .join();
        }
    }
}
