package dlsms.feature.imports;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "users:import",
                "seats:import",
                "openingHours:import",
                "bookingRules:import",
                "loans:import",
                "reservations:import",
                "users:findMissing",
                "openingHours:findHolidays",
                "openingHours:importHolidays"
            })
    void fileThatIsNotInUtf8IsRefusedUntilAKnownEncodingIsNamed(String method) {
        assertThat(refusal(method, "")).contains("\"field\":\"encoding\"", "line 2", "UTF-8");
        assertThat(refusal(method, "Hungarian")).contains("\"field\":\"encoding\"", "Hungarian");
    }

    @Test
    void hungarianNamesAreStoredInTheNamedEncoding() {
        JsonCalls staff = JsonCalls.staff(node);
        staff.ok("POST /v1/users:import", body("windows-1250"));
        assertThat(staff.get("/v1/users/student:H101").get("name").getAsString())
                .isEqualTo("Szűcs Gergő");
    }

    private static String refusal(String method, String encoding) {
        var response = node.send(node.byStaff("/v1/" + method)
                .setHeader("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body(encoding))));
        assertThat(response.statusCode()).isEqualTo(400);
        return response.body();
    }

    private static String body(String encoding) {
        var request = new JsonObject();
        request.addProperty("file", Base64.getEncoder().encodeToString(HUNGARIAN));
        request.addProperty("encoding", encoding);
        return request.toString();
    }
}
