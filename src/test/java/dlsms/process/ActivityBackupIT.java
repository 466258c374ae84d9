package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.storage.SmallOutbox;
import dlsms.servers.RealPostgres;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the activity log through the backup job and the steps of a restore, with a real node and PostgreSQL. */
@Tier.Release
class ActivityBackupIT {

    private static final String NAMES = """
            SELECT string_agg(after->>'name', ',') FROM projection.audit_log WHERE event = 'UserRegistered'""";

    @TempDir
    private Path folder;

    @TempDir
    private Path backups;

    private BackupScripts scripts;
    private RealNode node;

    @Test
    void encryptedBackupBringsOldActivityBackWithoutErasedNames() throws IOException {
        try (var postgres = RealPostgres.start("ActivityBackupIT");
                var cluster = RealCluster.start(
                        "ActivityBackupIT", 1, List.of("--sample-data", "--postgres", postgres.uri()))) {
            node = cluster.node(0);
            scripts = new BackupScripts(folder, cluster);
            scripts.set("BACKUP_PUBLIC_KEYS", scripts.newKey("key"));
            awaitVerification(0, "the same");
            node.terminate();
            SmallOutbox.dropEvents(node.data());
            cluster.launchStopped();
            assertSucceeds(scripts.run("backup", backups.toString(), "2"));
            String backup = backups.toFile().list((_, name) -> name.endsWith(".age"))[0];
            assertSucceeds(scripts.run("dlsms", "user", "erase", "S2021003", "--yes"));

            postgres.executeAsOwner("DROP SCHEMA projection CASCADE");
            awaitVerification(10, "a gap");
            step("fetch " + backup);
            step("activity");
            awaitOldActivity(postgres);

            node.terminate();
            postgres.executeAsOwner("DROP SCHEMA projection CASCADE");
            step("replace");
            cluster.launchStopped();
            awaitOldActivity(postgres);

            postgres.stop();
            Tool.Result incomplete = scripts.run("backup", backups.toString(), "2");
            assertThat(incomplete.output()).contains("PostgreSQL: ", "without the activity log");
            assertThat(backups.toFile().list((_, name) -> name.endsWith(".age")))
                    .hasSize(2);
            assertThat(backups.resolve(".failed")).exists();
        }
    }

    private void awaitOldActivity(RealPostgres postgres) {
        awaitVerification(0, "the same");
        eventually(() -> assertThat(node.data().resolve("old-activity")).isEmptyDirectory());
        eventually(() -> assertThat(postgres.queryValue(NAMES).orElseThrow())
                .contains("Alice")
                .doesNotContain("Charlie"));
        assertThat(scripts.run("dlsms", "log", "search", "alice").output()).contains("UserRegistered");
    }

    private void awaitVerification(int exitCode, String text) {
        eventually(() -> {
            Tool.Result result = scripts.run("dlsms", "projection", "verify", "--whole-history");
            assertThat(result.output()).contains(text);
            assertThat(result.exitCode()).isEqualTo(exitCode);
        });
    }

    private static void eventually(ThrowingRunnable check) {
        await().atMost(Duration.ofSeconds(90)).untilAsserted(check);
    }

    private void step(String arguments) {
        assertSucceeds(Tool.run(
                "/bin/bash",
                List.of("-c", "bash compose/restoring/steps " + arguments + " <" + folder.resolve("key")),
                Map.of(
                        "PATH", Path.of("bin").toAbsolutePath() + ":" + System.getenv("PATH"),
                        "RESTORE_DATA", node.data().toString(),
                        "RESTORE_PEER", node.peerAddress(),
                        "RESTORE_BACKUPS", backups.toString())));
    }

    private static void assertSucceeds(Tool.Result result) {
        assertThat(result.exitCode()).as(result.output()).isZero();
    }
}
