package dlsms.feature.imports;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/** Imports and exports tables over HTTP. */
public record ImportExportClient(JsonCalls calls) {

    /** @param options the request's boolean fields that are true */
    public JsonObject take(String kind, byte[] file, String... options) {
        var request = new JsonObject();
        request.addProperty("file", Base64.getEncoder().encodeToString(file));
        Stream.of(options).forEach(option -> request.addProperty(option, true));
        return calls.ok("POST /v1/" + kind + ":import", request.toString());
    }

    /** Returns the report as JSON. */
    public String take(String kind, String csv, String... options) {
        return take(kind, csv.getBytes(StandardCharsets.UTF_8), options).toString();
    }

    public byte[] export(String kind, String format) {
        var response = calls.node().open(calls.request("/v1/" + kind + ":export?format=" + format));
        try (InputStream file = response.body()) {
            byte[] body = file.readAllBytes();
            assertThat(response.statusCode())
                    .as(() -> new String(body, StandardCharsets.UTF_8))
                    .isEqualTo(200);
            return body;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the exported rows without their titles. */
    public List<String> rows(String kind) {
        return new String(export(kind, "CSV"), StandardCharsets.UTF_8)
                .lines()
                .skip(1)
                .toList();
    }
}
