package dlsms.http;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.service.grpc.Gzip;
import dlsms.tier.Tier;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that common variations in requests are either understood or refused with an explanation. */
class RequestVariantsTest {

    private static final String SEATS = "/v1/branches/Main%20Library/seats";

    private static WebNode node;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        node = WebNode.withSampleData(folder);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void everyResponseHasADateHeader() {
        for (String path : List.of("/", "/v1/branches", "/v1/nowhere", "/seats")) {
            ZonedDateTime date = get(path)
                    .headers()
                    .firstValue("Date")
                    .map(text -> ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME))
                    .orElseThrow();
            assertThat(Duration.between(date.toInstant(), Instant.now()))
                    .isBetween(Duration.ZERO, Duration.ofMinutes(1));
        }
    }

    private static HttpResponse<String> get(String path) {
        return node.send(node.by(ALICE, path));
    }

    @Test
    void releasedUrlsStillExist() throws Exception {
        String addresses = Files.readAllLines(Path.of("src/test/resources/released.txt")).stream()
                .filter(line -> line.startsWith("addresses "))
                .findFirst()
                .orElseThrow();
        assertThat(addresses.split(" ")).hasSizeGreaterThan(10);
        for (String address : addresses.substring("addresses ".length()).split(" ")) {
            assertThat(get(address).statusCode()).as(address).isNotEqualTo(404);
        }
    }

    @ParameterizedTest
    @CsvSource({"/staff/, /staff", "/hall/?screen=1, /hall?screen=1", "/api/, /api", "/s/3/, /s/3"})
    void pageUrlWithATrailingSlashRedirects(String asked, String page) {
        HttpResponse<String> response = get(asked);
        assertThat(response.statusCode()).isEqualTo(302);
        assertThat(response.headers().firstValue("Location")).hasValue(page);
        assertThat(get(page).statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/branches/", SEATS + "/", "/v1/seats/3/", "/seats/", "/seats/3/", "/v1/openapi.json/"})
    void apiPathMayHaveATrailingSlash(String path) {
        assertThat(get(path).statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"33.0", "3.3e1", "33", "\"33\"", "\"33.0\""})
    void integerIsAcceptedInAnyJsonNotation(String number) {
        assertThat(json(tried("{\"seat_id\":%s,%s}".formatted(number, tomorrow())))
                        .get("seat_id")
                        .getAsInt())
                .isEqualTo(33);
    }

    @ParameterizedTest
    @ValueSource(strings = {"33.5", "1e99", "1e999999999", "3.3e0"})
    void fractionalOrHugeNumberIsRefusedAsAnInteger(String number) {
        HttpResponse<String> response = tried("{\"seat_id\":%s,%s}".formatted(number, tomorrow()));
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(json(response).get("detail").getAsString()).startsWith("seat_id is not a whole number");
    }

    private static HttpResponse<String> tried(String body) {
        return node.send(post(node.by(ALICE, "/v1/reservations"), body));
    }

    private static String tomorrow() {
        Instant from = node.testNode.clock.now().plus(1, ChronoUnit.DAYS);
        return "\"validate_only\":true,\"start_time\":\"%s\",\"end_time\":\"%s\""
                .formatted(from, from.plusSeconds(600));
    }

    @ParameterizedTest
    @ValueSource(strings = {"+01:00", "+0100", "+01", "%2B01:00"})
    void plusSignInAQueryTimeIsReadAsAZoneOffset(String zone) {
        var hour = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:00:00");
        ZonedDateTime from = node.testNode.clock.now().plus(1, ChronoUnit.DAYS).atZone(ZoneOffset.ofHours(1));
        String window =
                "?start_time=" + hour.format(from) + zone + "&end_time=" + hour.format(from.plusHours(1)) + zone;
        for (String path : List.of("/v1/seats/8/availability", "/seats/8/availability")) {
            JsonObject free = json(get(path + window));
            assertThat(free.get("available").getAsBoolean())
                    .as(path + " " + free)
                    .isTrue();
        }
    }

    @Test
    void compressedBodyIsAccepted() {
        String body = "{\"seat_id\":33,%s}".formatted(tomorrow());
        byte[] packed = Gzip.compressed(body.getBytes(StandardCharsets.UTF_8));
        assertThat(node.send(encoded("gzip", packed)).statusCode()).isEqualTo(200);
        assertThat(node.send(encoded("identity", body.getBytes(StandardCharsets.UTF_8)))
                        .statusCode())
                .isEqualTo(200);

        HttpResponse<String> cut = node.send(encoded("gzip", java.util.Arrays.copyOf(packed, packed.length / 2)));
        assertThat(cut.statusCode()).isEqualTo(400);
        assertThat(cut.body()).contains("gzip");
        HttpResponse<String> other = node.send(encoded("br", packed));
        assertThat(other.statusCode()).isEqualTo(415);
        assertThat(other.headers().firstValue("Accept-Encoding")).hasValue("gzip, identity");
    }

    @Test
    @Tier.All
    void sizeLimitAppliesToTheDecompressedBody() {
        byte[] zeros = Gzip.compressed(new byte[200 * HttpLimits.REQUEST_BYTES_MAX]);
        assertThat(zeros.length).isLessThan(HttpLimits.REQUEST_BYTES_MAX);
        assertThat(node.send(encoded("gzip", zeros)).statusCode()).isEqualTo(413);
    }

    private static HttpRequest.Builder encoded(String encoding, byte[] body) {
        return node.by(ALICE, "/v1/reservations")
                .header("Content-Type", "application/json")
                .header("Content-Encoding", encoding)
                .POST(BodyPublishers.ofByteArray(body));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-", "%2E%2E"})
    void reservedNamesCannotBecomeBranches(String branch) {
        HttpResponse<String> response =
                node.send(post(node.byStaff("/v1/branches/" + branch + "/seats"), "{\"area\":\"Hall\"}"));
        assertThat(response.statusCode()).isBetween(400, 404);
        assertThat(get("/v1/branches").body()).doesNotContain("\"-\"", "\"..\"");
    }
}
