package dlsms.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.tier.Tier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Responses that a node keeps only in compressed parts. */
@Tier.All
class LongResponsesTest {

    private static final int SEATS = 3_500;
    private static final String AREA = "閲覧室😀".repeat(20);
    private static final String LIST = "/v1/branches/Tower/seats";

    private static WebNode node;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
        String table = IntStream.range(0, SEATS)
                .mapToObj(number -> "Tower," + AREA + ",D" + number)
                .collect(Collectors.joining("\n", "branch,area,label\n", ""));
        String file = Base64.getEncoder().encodeToString(table.getBytes(UTF_8));
        var response = node.send(WebNode.post(node.byStaff("/v1/seats:import"), "{\"file\":\"" + file + "\"}"));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {LIST, "/seats?branch=Tower"})
    void longListIsTheSameWithAndWithoutCompression(String path) throws IOException {
        HttpResponse<InputStream> plain = node.open(request(path, "identity"));
        HttpResponse<InputStream> compressed = node.open(request(path, "gzip"));

        byte[] text = read(plain);
        assertThat(text.length).isGreaterThan(JsonBytes.UNCOMPRESSED_BYTES_MAX);
        assertThat(plain.headers().firstValueAsLong("Content-Length")).hasValue(text.length);
        assertThat(compressed.headers().firstValue("Content-Encoding")).hasValue("gzip");
        assertThat(read(compressed)).isEqualTo(text);
        assertThat(values(parse(new String(text, UTF_8)), "area"))
                .hasSize(SEATS)
                .containsOnly(AREA);

        String tag = plain.headers().firstValue("ETag").orElseThrow();
        assertThat(node.open(request(path, "gzip").header("If-None-Match", tag)).statusCode())
                .isEqualTo(304);
    }

    @Test
    void pagesTogetherHaveEverySeatOnce() throws IOException {
        List<String> labels = new ArrayList<>();
        String token = "";
        for (int pages = 1; pages <= 2; pages++) {
            String path = LIST + "?page_size=" + SEATS / 2 + "&page_token=" + token;
            JsonObject page = parse(new String(read(node.open(request(path, "gzip"))), UTF_8));
            labels.addAll(values(page, "label"));
            token = page.get("next_page_token").getAsString();
        }

        assertThat(token).isEmpty();
        assertThat(labels)
                .isEqualTo(IntStream.range(0, SEATS)
                        .mapToObj(number -> "D" + number)
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"identity", "gzip"})
    void streamGoesOnAfterALongEvent(String encoding) throws IOException {
        HttpResponse<InputStream> stream = node.open(request("/v1/branches/Tower/live", encoding));
        try (var lines = new BufferedReader(new InputStreamReader(decoded(stream), UTF_8))) {
            assertThat(lines.readLine()).isEqualTo("retry: 1000");
            List<String> ids = values(nextEvent(lines), "id");
            assertThat(ids).hasSize(SEATS);

            node.send(WebNode.patch(node.byStaff("/v1/seats/" + ids.getFirst()), "{\"note\":\"" + encoding + "\"}"));

            assertThat(values(nextEvent(lines), "note")).containsExactly(encoding);
        }
    }

    private static HttpRequest.Builder request(String path, String encoding) {
        return node.by(WebNode.ALICE, path).header("Accept-Encoding", encoding);
    }

    private static InputStream decoded(HttpResponse<InputStream> response) throws IOException {
        if (response.headers().firstValue("Content-Encoding").isEmpty()) {
            return response.body();
        }
        return new GZIPInputStream(response.body()) {
            @Override
            public int available() {
                return 0; // otherwise a reader would wait for the next event
            }
        };
    }

    private static byte[] read(HttpResponse<InputStream> response) throws IOException {
        try (InputStream body = decoded(response)) {
            return body.readAllBytes();
        }
    }

    private static JsonObject nextEvent(BufferedReader lines) {
        String data = lines.lines()
                .filter(line -> line.startsWith("data: "))
                .findFirst()
                .orElseThrow();
        return parse(data.substring("data: ".length()));
    }

    private static JsonObject parse(String json) {
        return JsonParser.parseString(json).getAsJsonObject();
    }

    private static List<String> values(JsonObject list, String field) {
        return list.getAsJsonArray("seats").asList().stream()
                .map(seat -> seat.getAsJsonObject().get(field))
                .map(JsonElement::getAsString)
                .toList();
    }
}
