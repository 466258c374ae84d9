package dlsms.feature.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.CommandIdentity;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportRequestIdsTest {

    @Test
    void requestIdDerivesFromTheImportsIdAndTheEncodedCommand(@TempDir Path folder) throws IOException {
        try (WebNode node = WebNode.withSampleData(folder)) {
            JsonCalls staff = JsonCalls.staff(node);
            String file = Base64.getEncoder().encodeToString("branch,area,label\nAnnex,Hall,A1".getBytes(UTF_8));
            assertThat(send(staff, "POST", "/v1/seats:import", "term", "{\"file\":\"" + file + "\"}"))
                    .contains("\"done\":true");

            var row = new LibraryCommand.SeatRow(
                    Optional.empty(),
                    "Annex",
                    "Hall",
                    SeatChange.builder().label("A1").build());
            var name = new ByteArrayOutputStream();
            name.writeBytes("term".getBytes(UTF_8));
            name.writeBytes(CommandIdentity.of(new LibraryCommand.ImportSeats(List.of(row))));
            String batchId = UUID.nameUUIDFromBytes(name.toByteArray()).toString();

            // The cluster refuses the id of an applied command for any other write.
            assertThat(send(staff, "PATCH", "/v1/seats/1", batchId, "{\"label\":\"B\"}"))
                    .contains("REQUEST_ID_REUSED");
        }
    }

    private static String send(JsonCalls calls, String method, String path, String requestId, String body) {
        HttpRequest.Builder request = calls.request(path)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", requestId)
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        return calls.node().send(request).body();
    }
}
