package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportStatusCommandTest {

    @Test
    void resultAndCodesOfAnImportCanBeFetchedLater(@TempDir Path folder) throws Exception {
        try (var node = new CliTestNode(folder, Map.of());
                var http = HttpClient.newHttpClient()) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> node.type("accounts", "unused", "24").out().contains("accounts: 10 of"));
            String file = Base64.getEncoder().encodeToString("id,name\nN1,Ann\n".getBytes(StandardCharsets.UTF_8));
            String report = http.send(
                            HttpRequest.newBuilder(node.page("/v1/users:import"))
                                    .header(
                                            "Authorization",
                                            "Bearer "
                                                    + LocalNodes.findToken(folder.resolve("n1"))
                                                            .orElseThrow())
                                    .header("Content-Type", "application/json")
                                    .header("Idempotency-Key", "term")
                                    .POST(HttpRequest.BodyPublishers.ofString("{\"file\":\"" + file + "\"}"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
            Path codes = folder.resolve("codes.csv");

            assertThat(node.type("import-status", "term", "--codes", codes.toString())
                            .out())
                    .contains("done: 1 new");
            assertThat(report).contains(Files.readAllLines(codes).get(1).replace("N1,Ann,", ""));
            assertThat(Files.getPosixFilePermissions(codes)).isEqualTo(PosixFilePermissions.fromString("rw-------"));

            Path empty = Files.createFile(folder.resolve("empty.csv"));
            Files.setPosixFilePermissions(empty, PosixFilePermissions.fromString("rw-r--r--"));
            node.type("import-status", "term", "--codes", empty.toString());
            assertThat(empty).hasSameBinaryContentAs(codes);
            assertThat(Files.getPosixFilePermissions(empty)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
            assertThat(node.type("import-status", "other").err()).contains("no reachable node knows");
        }
    }
}
