package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.server.config.NodeOption;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fills up a dedicated file system. Runs only as root, which is needed to mount it. */
@Tier.All
class DiskFullIT {

    private static final Duration HAPPENS_WITHIN = Duration.ofSeconds(60);
    private static final int DISK_MEBIBYTES = 128;

    @TempDir
    private Path folder;

    private Path disk;

    @AfterEach
    void unmount() throws Exception {
        if (disk != null) {
            run("umount", "--lazy", disk.toString());
        }
    }

    @Test
    void leaderWithAFullDiskStepsDownAndRecoversAutomatically() throws Exception {
        disk = Files.createDirectories(folder.resolve("n1"));
        boolean mounted = run("mount", "-t", "tmpfs", "-o", "size=" + DISK_MEBIBYTES + "m,mode=700", "none", "" + disk);
        assumeTrue(mounted, "only root may mount");
        try (var nodes = new EmbeddedCluster(folder, 3, id -> Map.of(NodeOption.DISK_RESERVE, "32"))) {
            String first = nodes.members().getFirst().grpcAddress();
            repeated(nodes, "transfer", "--to", "n1");
            Path filler = fill();
            await().atMost(HAPPENS_WITHIN)
                    .until(() -> health(nodes, first).equals("full")
                            && !nodes.leader().id().equals("n1"));
            assertThat(nodes.dlsms("submit", "n1 is full").output()).contains("Executed");
            assertThat(repeated(nodes, "log", "tail", "--nodes", first))
                    .as("it is read all the same")
                    .isNotEmpty();

            Files.delete(filler);
            await().atMost(HAPPENS_WITHIN).until(() -> health(nodes, first).equals("good"));
            await().atMost(HAPPENS_WITHIN)
                    .until(() ->
                            repeated(nodes, "log", "tail", "--nodes", first).contains("n1 is full"));
            assertThat(repeated(nodes, "transfer", "--to", "n1")).contains("leader n1");
        }
    }

    /** Retries a command until it succeeds, because it queries each node once, with a short timeout. */
    private static String repeated(EmbeddedCluster nodes, String... words) {
        return await("dlsms " + String.join(" ", words))
                .until(() -> nodes.dlsms(words), result -> result.exitCode() == 0)
                .output();
    }

    private Path fill() throws IOException {
        Path filler = disk.resolve("filler");
        try (var out = Files.newOutputStream(filler)) {
            byte[] mebibyte = new byte[1 << 20];
            while (Files.getFileStore(disk).getUsableSpace() > (16L << 20)) {
                out.write(mebibyte);
            }
        }
        return filler;
    }

    private static String health(EmbeddedCluster nodes, String address) {
        var health = Pattern.compile("\"node\":\"n1\".*?\"disk\":\"([a-z]+)\"")
                .matcher(repeated(nodes, "status", "--json", "--nodes", address));
        return health.find() ? health.group(1) : "";
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }
}
