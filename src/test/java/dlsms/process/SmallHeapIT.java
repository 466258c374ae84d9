package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.service.CallTimeouts;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs a node with a small heap. */
@Tier.Release
class SmallHeapIT {

    private static final int SEATS = 6_000;

    /** Together these exports are larger than the heap. */
    private static final int DOWNLOADS_MAX = 30;

    @Test
    void exportsThatNobodyReadsCannotFillTheHeap() throws Exception {
        Path folder = RealCluster.newFolder("SmallHeapIT");
        var place = new NodeEnvironment(
                "127.0.0.1", List.of(), new TreeMap<>(Map.of("DLSMS_HEAP", "128m")), folder, folder);
        try (var cluster =
                RealCluster.prepare(folder, List.of(place), List.of()).startAll()) {
            int port = cluster.node(0).httpPort();
            String token = cluster.operatorToken();
            OpenResponse.post(port, token, "/v1/seats:import", "{\"file\":\"" + seats() + "\"}");

            var downloads = new ArrayList<OpenResponse>();
            int status = 200;
            while (status == 200 && downloads.size() < DOWNLOADS_MAX) {
                downloads.add(export(port, token));
                status = downloads.getLast().status();
            }
            assertThat(status).isEqualTo(429);

            Thread.sleep(CallTimeouts.DEFAULT); // the downloads outlast the deadlines of their calls
            try (var download = export(port, token)) {
                assertThat(download.status()).isEqualTo(429);
            }

            downloads.getFirst().skipTo(",S" + SEATS + ",");
            awaitExport(port, token);
            for (OpenResponse download : downloads) {
                download.close();
            }
            for (int i = 0; i < downloads.size(); i++) { // abandoned downloads have released their share too
                awaitExport(port, token);
            }
        }
    }

    /** Returns a table of 7 MB in Base64. That is more than the kernel buffers for a connection. */
    private static String seats() {
        String row = "馆".repeat(100) + "," + "区".repeat(100) + ",S%d," + "注".repeat(200) + "\n";
        String table = IntStream.rangeClosed(1, SEATS)
                .mapToObj(row::formatted)
                .collect(Collectors.joining("", "branch,area,label,note\n", ""));
        return Base64.getEncoder().encodeToString(table.getBytes(StandardCharsets.UTF_8));
    }

    private static OpenResponse export(int port, String token) throws IOException {
        return new OpenResponse(port, "/v1/seats:export?format=CSV", token);
    }

    private static void awaitExport(int port, String token) {
        await().atMost(Duration.ofMinutes(2)).until(() -> {
            try (var download = export(port, token)) {
                return download.status() == 200;
            }
        });
    }
}
