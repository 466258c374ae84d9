package dlsms.feature.imports;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class EncodingsTest {

    /** A list as Excel saves it in Hungary. In Windows-1252, it would read "Szûcs Gergõ". */
    static final byte[] HUNGARIAN =
            "student_id;name\r\nH101;Szűcs Gergő\r\nH102;Kőrösi Enikő\r\n".getBytes(Charset.forName("windows-1250"));

    private static WebNode node;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    static Stream<String> uploadMethods() {
        return Stream.of(
                "users:import",
                "seats:import",
                "openingHours:import",
                "bookingRules:import",
                "loans:import",
                "reservations:import",
                "users:findMissing",
                "openingHours:findHolidays",
                "openingHours:importHolidays");
    }

    @ParameterizedTest
    @MethodSource("uploadMethods")
    void fileThatIsNotInUtf8IsRefusedUntilAKnownEncodingIsNamed(String method) {
        assertThat(refusal(method, HUNGARIAN, "")).contains("\"field\":\"encoding\"", "line 2", "UTF-8");
        assertThat(refusal(method, HUNGARIAN, "Hungarian")).contains("\"field\":\"encoding\"", "Hungarian");
    }

    @ParameterizedTest
    @MethodSource("uploadMethods")
    void fileInUtf8IsRefusedIfAnotherEncodingIsNamed(String method) {
        byte[] file = "student_id;name\nH103;Kővári Gergő\n".getBytes(StandardCharsets.UTF_8);

        assertThat(refusal(method, file, "windows-1250"))
                .contains("\"field\":\"encoding\"", "the file is valid UTF-8", "windows-1250");
    }

    /** The pages offer their menu of encodings if the field {@code encoding} is refused. */
    @ParameterizedTest
    @MethodSource("uploadMethods")
    void pdfIsRefusedWithoutAskingForAnEncoding(String method) {
        byte[] pdf = "%PDF-1.4\n%âãÏÓ\n1 0 obj\n<< /Type /Catalog >>\nendobj\n".getBytes(StandardCharsets.ISO_8859_1);

        assertThat(post(method, pdf, "").body()).contains("not a text file").doesNotContain("\"encoding\"");
    }

    @Test
    void hungarianNamesAreStoredInTheNamedEncoding() {
        JsonCalls staff = JsonCalls.staff(node);
        staff.ok("POST /v1/users:import", body(HUNGARIAN, "windows-1250"));
        assertThat(staff.get("/v1/users/student:H101").get("name").getAsString())
                .isEqualTo("Szűcs Gergő");
    }

    private static String refusal(String method, byte[] file, String encoding) {
        HttpResponse<String> response = post(method, file, encoding);
        assertThat(response.statusCode()).isEqualTo(400);
        return response.body();
    }

    private static HttpResponse<String> post(String method, byte[] file, String encoding) {
        return node.send(node.byStaff("/v1/" + method)
                .setHeader("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body(file, encoding))));
    }

    private static String body(byte[] file, String encoding) {
        var request = new JsonObject();
        request.addProperty("file", Base64.getEncoder().encodeToString(file));
        request.addProperty("encoding", encoding);
        return request.toString();
    }
}
