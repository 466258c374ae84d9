package dlsms.process;

import static dlsms.process.LargeLibrary.assertImported;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Policy;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Reaches the limits of accounts, seats and live reservations together, with default settings and 2 GB for each node.
 * A node's peak must also leave room for the other programs on its server.
 */
@Tier.Release
class LimitsTogetherIT {

    /** What Linux reports on such a server. */
    private static final int SERVER_MIB = 1_950;

    /** For the system, nginx and the trial restore. */
    private static final int OTHERS_MIB = 850;

    private static final Policy LIMITS = Policy.DEFAULT;
    private static final int ROWS_MAX = 250_000;

    private final Path folder = RealCluster.newFolder("LimitsTogetherIT");

    @Test
    @Timeout(1_800)
    void limitsHoldDuringTheLargestImportASnapshotAndABackup() throws Exception {
        var heap = new TreeMap<>(Map.of("DLSMS_HEAP", DefaultHeapTest.onMachine(folder, SERVER_MIB)));

        // With a short log, a node that has missed an import needs a snapshot.
        try (var cap = new MemoryCap(folder, SERVER_MIB);
                var cluster = RealCluster.prepare(
                                folder,
                                List.of(cap.server(), cap.server(), cap.server()),
                                List.of("--log-bytes-max", "2"))
                        .startAll()) {
            var library = new LargeLibrary(cluster.node(0), cluster.operatorToken());
            assertImported(library.importSeats(LIMITS.seatsMax()));
            assertImported(library.importAccounts(0, LIMITS.usersMax()));
            assertImported(library.importReservations(0, ROWS_MAX, LIMITS.seatsMax(), LIMITS.usersMax()));
            cluster.node(2).terminate();
            assertImported(library.importReservations(
                    ROWS_MAX, LIMITS.liveReservationsMax() - ROWS_MAX, LIMITS.seatsMax(), LIMITS.usersMax()));

            var repeated = CompletableFuture.supplyAsync(
                    () -> library.importReservations(0, ROWS_MAX, LIMITS.seatsMax(), LIMITS.usersMax()),
                    Thread::startVirtualThread);
            cluster.node(2).launch();
            backUpAndVerify(library, heap);
            assertImported(repeated.join());
            cluster.node(2).awaitReady();
            cluster.setAgreementTimeout(Duration.ofMinutes(5)); // each node hashes this state for seconds
            cluster.awaitSameState();

            assertThat(cluster.node(2).tailOfLog(1_000)).contains("event=snapshot-installed");
            library.call("GET /v1/reservations/" + LIMITS.liveReservationsMax(), "");
            library.call("GET /v1/users/" + LIMITS.usersMax() + "/reservations", "");
            assertThat(library.call("GET /v1/cluster/diagnosis", "").toString()).doesNotContain("DLSMS_HEAP");
            for (RealNode node : cluster.nodes()) {
                System.out.println(node.id() + " had at most " + peakMebibytes(node) + " MiB");
                assertThat(peakMebibytes(node)).isLessThan(SERVER_MIB - OTHERS_MIB);
            }
        }
    }

    private void backUpAndVerify(LargeLibrary library, Map<String, String> variables) {
        String file = folder.resolve("backup").toString();
        String trial = folder.resolve("trial").toString();
        for (List<String> command : List.of(
                library.command("backup", file),
                List.of("restore", file, "--data", trial, "--id", "trial", "--no-newer-folder"),
                List.of("verify", "--data", trial))) {
            Tool.Result result = Tool.run("bin/dlsms", command, variables);
            assertThat(result.exitCode()).as(result.output()).isZero();
        }
    }

    private static long peakMebibytes(RealNode node) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + node.pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) >> 10)
                .sum();
    }
}
