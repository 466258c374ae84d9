package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Records that exist from level 3 on: a seat with two closures, booking rules of that level, an entry for a daily draw,
 * a staff role and a text of the library's own. Needs the sample data. Request bodies use single quotes.
 */
final class LevelThreeData {

    private static final String PLACE = "'branch':'Main Library','area':'Drawn'";
    private static final String ENTRANT = "student:S2021008";
    private static final String ASSISTANT = "student:S2021009";

    private final RealCluster cluster;
    private final int seat;

    private LevelThreeData(RealCluster cluster) {
        this.cluster = cluster;
        this.seat = JsonParser.parseString(call("POST /v1/branches/Main%20Library/seats", "{'area':'Drawn'}"))
                .getAsJsonObject()
                .get("id")
                .getAsInt();
    }

    static LevelThreeData addTo(RealCluster cluster) {
        var data = new LevelThreeData(cluster);
        data.add();
        data.assertKept();
        return data;
    }

    private void add() {
        for (int days : List.of(10, 20)) {
            call("PATCH /v1/seats/" + seat, "{'closing':{%s,'reason':'Closure %d'}}".formatted(hourIn(days), days));
        }
        call(
                "POST /v1/bookingRules:set",
                "{%s,'daily_draw':true,'ahead_days_max':1,'room_question':'Which course?'}".formatted(PLACE));
        call(
                "POST /v1/drawEntries",
                "{'user':'%s',%s,'preferences':[{'seat_id':%d}]}".formatted(ENTRANT, hourIn(4), seat));
        call("PATCH /v1/users/" + ASSISTANT, "{'staff_of':{'all_branches':true,'role':'DESK'}}");
        call("PATCH /v1/texts/en", "{'texts':{'widget:closed':'shut today'}}");
    }

    void assertKept() {
        assertThat(call("GET /v1/seats/" + seat, "")).contains("Closure 10", "Closure 20");
        assertThat(call("GET /v1/bookingRules", "")).contains("'daily_draw':true", "Which course?");
        assertThat(call("GET /v1/users/" + ENTRANT + "/drawEntries", "")).contains("'seat_id':" + seat);
        assertThat(call("GET /v1/users/" + ASSISTANT, "")).contains("'DESK'");
        assertThat(call("GET /v1/texts/en", "")).contains("shut today");
    }

    private static String hourIn(int days) {
        Instant start = Instant.now()
                .truncatedTo(ChronoUnit.DAYS)
                .plus(Duration.ofDays(days).plusHours(10));
        return "'start_time':'%s','end_time':'%s'".formatted(start, start.plus(Duration.ofHours(1)));
    }

    /** @param call the HTTP method and the path, separated by a space */
    private String call(String call, String body) {
        String[] parts = call.split(" ");
        RealNode node = cluster.awaitLeader();
        var request = HttpRequest.newBuilder(URI.create("http://" + node.host() + ":" + node.httpPort() + parts[1]))
                .header("Authorization", "Bearer " + cluster.operatorToken())
                .header("Content-Type", "application/json")
                .method(parts[0], HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        try (var client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            HttpResponse<String> response = client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                    .join();
            assertThat(response.statusCode())
                    .as("%s: %s", call, response.body())
                    .isEqualTo(200);
            return response.body().replace('"', '\'');
        }
    }
}
