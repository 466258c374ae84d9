package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.server.exit.ExitCode;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Fills the heap of one member, {@code n2}, through another that has plenty. */
@Tier.Release
class FullHeapIT {

    /** A file of this many accounts is small, and so is accepted until the heap is full. */
    private static final int ACCOUNTS_PER_FILE = 1_000;

    private static final Pattern PAUSE_CPU_TIME = Pattern.compile("User=([0-9.]+)s");

    private final Path folder = RealCluster.newFolder("FullHeapIT");
    private final Path javaOptions = folder.resolve("java-options").toAbsolutePath();
    private final Path gcLog = folder.resolve("gc.log").toAbsolutePath();

    @Test
    @Timeout(600)
    void smallestHeapStopsGrowthButNothingElse() throws Exception {
        Files.writeString(javaOptions, "-XX:TieredStopAtLevel=1 -Xlog:gc+cpu:file=" + gcLog);
        var variables = new TreeMap<>(Map.of("DLSMS_HEAP", "64m", "DLSMS_JAVA_OPTS", "@" + javaOptions));
        var places = List.of(
                NodeEnvironment.onLoopback(folder),
                new NodeEnvironment("127.0.0.1", List.of(), variables, folder, folder));
        try (var cluster = RealCluster.prepare(folder, places, List.of()).startAll()) {
            var library = new LargeLibrary(cluster.node(0), cluster.operatorToken());
            LargeLibrary.assertImported(library.importSeats(3));
            LargeLibrary.assertImported(library.importAccounts(0, 2));
            assertThat(List.of(reserve(library, 1, 1), reserve(library, 1, 2)))
                    .allMatch(each -> each.statusCode() == 200);

            var small = new LargeLibrary(cluster.node(1), cluster.operatorToken());
            assertRefused(small.importReservations(0, 130_000, 3, 1));
            assertRefused(library.importAccounts(2, 50_000));
            assertThat(library.send("GET /v1/users/3", "").statusCode()).isEqualTo(404);

            library.call("POST /v1/waitlist", "{'user':'2','seat_id':2}");
            int accounts = fill(library);
            assertRefused(reserve(library, 1, 3));
            small.call("POST /v1/reservations/1:checkIn", "{}");
            small.call("POST /v1/reservations/2:cancel", "{}");
            assertThat(reserve(small, 2, 2).statusCode()).as("an offer").isEqualTo(200);
            assertLargestUploadsAreRefused(small);
            assertThat(small.call("GET /v1/cluster/diagnosis", "").toString()).contains("DLSMS_HEAP=256m");
            // CPU time, unlike elapsed time, doesn't depend on what else the machine does.
            assertThat(PAUSE_CPU_TIME.matcher(Files.readString(gcLog)).results())
                    .isNotEmpty()
                    .allMatch(pause -> Double.parseDouble(pause.group(1)) < 2);

            restartWithTooLittleAndThenEnough(small.node());
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> reserve(library, 1, 3).statusCode() == 200);
            small.call("GET /v1/users/" + accounts, "");
            assertThat(small.call("GET /v1/reservations/1", "").toString()).contains("CHECKED_IN");
        }
    }

    /** Returns the number of accounts that were acknowledged. */
    private static int fill(LargeLibrary library) {
        for (int accounts = 2; ; accounts += ACCOUNTS_PER_FILE) {
            HttpResponse<String> response = library.importAccounts(accounts, ACCOUNTS_PER_FILE);
            if (response.statusCode() != 200) {
                assertRefused(response);
                return accounts;
            }
            LargeLibrary.assertImported(response);
        }
    }

    private void assertLargestUploadsAreRefused(LargeLibrary library) throws IOException {
        assertRefused(library.send("POST /v1/users:import", "{'file':'" + "QUFB".repeat(10 << 20) + "'}"));
        Path file = Files.writeString(folder.resolve("large.csv"), "A\n".repeat(15 << 20));
        assertThat(Tool.run("bin/dlsms", library.command("seat", "import", file.toString()))
                        .output())
                .contains("Node n2 has too little memory");
    }

    private void restartWithTooLittleAndThenEnough(RealNode node) throws IOException {
        assertThat(node.terminate()).isZero();
        Files.writeString(javaOptions, "-XX:TieredStopAtLevel=1 -Xms16m -Xmx16m -Xmn2m");
        node.launch();
        assertThat(node.awaitExit()).isEqualTo(ExitCode.UNEXPECTED.number());
        assertThat(node.tailOfLog(20)).contains("Raise DLSMS_HEAP");

        Files.writeString(javaOptions, "-XX:TieredStopAtLevel=1 -Xmx256m");
        node.launch();
        node.awaitReady();
    }

    private static HttpResponse<String> reserve(LargeLibrary library, int user, int seat) {
        Instant now = Instant.now();
        return library.send(
                "POST /v1/reservations",
                "{'user':'%d','seat_id':%d,'start_time':'%s','end_time':'%s'}"
                        .formatted(user, seat, now, now.plus(Duration.ofHours(1))));
    }

    private static void assertRefused(HttpResponse<String> response) {
        assertThat("%.500s".formatted(response.body())).contains("Node n2 has too little memory", "DLSMS_HEAP", "256m");
    }
}
