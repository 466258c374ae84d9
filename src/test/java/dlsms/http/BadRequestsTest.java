package dlsms.http;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that an invalid request gets a client error that names the problem and its location. */
class BadRequestsTest {

    private static WebNode node;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        node = WebNode.withSampleData(folder);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"seat_id":3,                        | the JSON ends too early
            {"seat_id":3 "x":1}                  | the body is not valid JSON at line 1 column 15 path $.seat_id
            {seat_id:3}                          | the body is not valid JSON at line 1 column 3 path $.
            [1]                                  | the body must be a JSON object
            {"seat_id":3} {}                     | the body is not valid JSON at line 1 column 16 path $
            {"seatid":3}                         | there is no field seatid
            {"seat_id":3,"seatId":4}             | seatId stands there twice
            {"seat_id":"three"}                  | seat_id is not a number, or too large: 'three'
            {"seat_id":99999999999}              | seat_id is not a number, or too large: '99999999999'
            {"seat_id":[3]}                      | seat_id must be a single value
            {"seat_id":3}                        | start_time is missing
            """)
    void invalidBodyIsRefusedWithAnExplanation(String body, String text) {
        HttpResponse<String> response = node.send(post(node.by(ALICE, "/v1/reservations"), body));

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(json(response).get("detail").getAsString()).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET  | /v1/reservations/abc                 | 400 | BAD_REQUEST
            GET  | /v1/branches/-/seats?colour=red      | 400 | BAD_REQUEST
            GET  | /v1/branches/-/seats?area=a&area=b   | 400 | BAD_REQUEST
            GET  | /v1/branches/-/seats?page_size=-1    | 400 | BAD_VALUE
            GET  | /v1/branches/-/seats?page_token=!    | 400 | BAD_VALUE
            GET  | /v1/branches/-/seats?features=sofa   | 400 | BAD_VALUE
            GET  | /v1/branches/Nowhere/seats           | 404 | BRANCH_UNKNOWN
            GET  | /v1/branches/Nowhere/live            | 404 | BRANCH_UNKNOWN
            GET  | /v1/nowhere                          | 404 | NOT_FOUND
            GET  | /v1/branches/%zz/seats               | 400 | BAD_REQUEST
            POST | /v1/reservations/1:checkin           | 404 | NOT_FOUND
            POST | /v1/users/me:leave                   | 404 | NOT_FOUND
            POST | /v1/reservations/1                   | 405 | METHOD_NOT_ALLOWED
            PUT  | /v1/reservations/1                   | 405 | METHOD_NOT_ALLOWED
            """)
    void invalidPathQueryOrVerbIsRefused(String verb, String path, int status, String reason) throws Exception {
        JsonObject problem = json(raw(verb + " " + path + " HTTP/1.1\r\nHost: a\r\nConnection: close\r\n"
                + "Authorization: Bearer " + node.token(ALICE, dlsms.core.model.value.Role.STUDENT) + "\r\n\r\n"));
        assertThat(problem.get("status").getAsInt()).isEqualTo(status);
        assertThat(problem.get("reason").getAsString()).isEqualTo(reason);
    }

    private static JsonObject json(String response) {
        return com.google.gson.JsonParser.parseString(response.substring(response.indexOf("\r\n\r\n")))
                .getAsJsonObject();
    }

    private static JsonObject json(HttpResponse<String> response) {
        return WebNode.json(response);
    }

    /** Sends a raw request that Java's HTTP client would refuse to send. */
    private static String raw(String request) throws IOException {
        try (var socket =
                new Socket(InetAddress.getLoopbackAddress(), node.uri("/").getPort())) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void numbersAndStringsAreInterchangeableInJson() {
        String body = "{\"seat_id\":\"3\",\"user\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(ALICE, Instant.now(), Instant.now().plusSeconds(600));
        JsonObject reserved = json(node.send(post(node.by(ALICE, "/v1/reservations"), body)));
        assertThat(reserved.get("user_id").getAsInt()).isEqualTo(ALICE);

        String path = "/v1/reservations/" + reserved.get("id");
        String change =
                "{\"end_time\":\"%s\",\"seat_id\":4}".formatted(Instant.now().plusSeconds(1_200));
        HttpResponse<String> refused = node.send(patch(path, change));
        assertThat(json(refused).get("detail").getAsString()).startsWith("only end_time can be changed");
        HttpResponse<String> changed = node.send(patch(path + "?update_mask=endTime", change));
        assertThat(changed.statusCode()).as(changed.body()).isEqualTo(200);
        assertThat(json(changed).get("seat_id").getAsInt()).isEqualTo(3);
    }

    private HttpRequest.Builder patch(String path, String body) {
        return node.by(ALICE, path)
                .header("Content-Type", "application/json")
                .method("PATCH", HttpRequest.BodyPublishers.ofString(body));
    }

    @Test
    void unsupportedVerbGetsAnAllowHeader() {
        HttpResponse<String> response =
                node.send(node.by(ALICE, "/v1/reservations/1").PUT(HttpRequest.BodyPublishers.noBody()));
        assertThat(response.statusCode()).isEqualTo(405);
        assertThat(response.headers().firstValue("Allow")).hasValue("GET, PATCH");
    }

    @Test
    void invalidTimeIsRefusedWithItsFieldName() {
        String body = "{\"seat_id\":3,\"start_time\":\"soon\"}";
        JsonObject problem = json(node.send(post(node.by(ALICE, "/v1/reservations"), body)));
        assertThat(problem.get("detail").getAsString())
                .startsWith("start_time is not a time: ")
                .endsWith("not 'soon'");
        assertThat(problem.get("reason").getAsString()).isEqualTo("BAD_TIME");
        assertThat(problem.getAsJsonObject("details").get("field").getAsString())
                .isEqualTo("start_time");
    }

    @Test
    void nonJsonContentTypeIsRefused() {
        HttpResponse<String> response = node.send(
                node.by(ALICE, "/v1/reservations").POST(HttpRequest.BodyPublishers.ofString("{\"seat_id\":3}")));
        assertThat(response.statusCode()).isEqualTo(415);
    }

    @Test
    void deeplyNestedOrOversizedBodyIsRefused() {
        assertThat(node.send(post(node.by(ALICE, "/v1/reservations"), "{\"seat_id\":" + "[".repeat(200_000)))
                        .statusCode())
                .isEqualTo(400);
        assertThat(node.send(post(node.by(ALICE, "/v1/reservations"), " ".repeat(HttpLimits.REQUEST_BYTES_MAX + 1)))
                        .statusCode())
                .isEqualTo(413);
    }

    @Test
    void quotedSeatIdAndAnEndTimeOf2400AreAccepted() {
        String body = "{\"seat_id\":\"4\",\"start_time\":\"%s\",\"end_time\":\"%s\"}";
        String day =
                node.testNode.clock.now().plus(Duration.ofDays(1)).toString().substring(0, 10);
        HttpResponse<String> response =
                node.send(post(node.by(ALICE, "/v1/reservations"), body.formatted(day + " 23:00", day + "T24:00")));
        assertThat(response.body()).contains("T00:00:00Z\",\"status\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"%2B999999999-12-31", "-999999999-01-01"})
    void dateWithAnAbsurdYearIsRefused(String date) {
        HttpResponse<String> response = node.send(node.by(ALICE, "/v1/branches/Main%20Library/draws/" + date));

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("is no date");
    }
}
