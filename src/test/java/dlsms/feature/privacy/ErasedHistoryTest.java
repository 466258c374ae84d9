package dlsms.feature.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.backup.Backup;
import dlsms.core.backup.Restore;
import dlsms.core.storage.DecodedRecords;
import dlsms.engine.raft.NodeId;
import dlsms.http.WebNode;
import dlsms.server.tools.DataTools;
import dlsms.service.TestNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that an erasure reaches the node's history, its backups and its files, without a retention period. */
class ErasedHistoryTest {

    private static final Pattern YURI = Pattern.compile("Yuri|YP0815|CARD88BB|yuri.pike@example.org");
    private static final Duration LONGEST_PURGE_DELAY = Duration.ofMinutes(41);

    @TempDir
    private Path folder;

    private WebNode node;
    private String account;

    @BeforeEach
    void addYuri() throws IOException {
        node = new WebNode(TestNode.withSampleData(folder.resolve("node")));
        account = "/v1/users/"
                + WebNode.json(node.send(WebNode.post(
                                node.byStaff("/v1/users").header("Idempotency-Key", "add"),
                                "{\"student_id\":\"YP0815\",\"name\":\"Yuri Pike\",\"password\":\"password123\"}")))
                        .get("id");
        String change = "{\"card\":\"CARD88BB\",\"email\":\"yuri.pike@example.org\"}";
        node.send(WebNode.patch(node.byStaff(account).header("Idempotency-Key", "change"), change));
        assertThat(backupRecords())
                .anyMatch(record -> record.startsWith("events") && record.contains("CARD88BB"))
                .anyMatch(record -> record.startsWith("requests") && record.contains("CARD88BB"));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void backupRightAfterAnErasureLacksThePersonAndCanBeRestored() {
        erase();
        byte[] backup = DecodedRecords.backup(node.testNode.database());

        assertThat(DecodedRecords.of(backup))
                .noneMatch(YURI.asPredicate())
                .anyMatch(record -> record.startsWith("events") && record.contains("Alice Johnson"));
        Path restored = folder.resolve("restored");
        Restore.into(new Restore.Target(restored, new NodeId("n1"), "", false), new ByteArrayInputStream(backup));
        assertThat(DataTools.verify(restored).isValid()).isTrue();
    }

    @Test
    void erasedPersonLeavesTheFilesOfAnIdleNodeWithinAnHour() throws IOException {
        erase();
        awaitScheduledPurge();
        assertThat(filesHaveYuri()).isTrue();

        node.testNode.clock.advance(LONGEST_PURGE_DELAY);

        await(() -> assertThat(filesHaveYuri()).isFalse());
        assertThat(storedRecords()).noneMatch(YURI.asPredicate());
        node.close();
        assertThat(DataTools.verify(folder.resolve("node")).isValid()).isTrue();
    }

    @Test
    void purgeFollowsARestartAndWaitsForAnEarlierBackup() throws IOException {
        erase();
        node.close();
        node = new WebNode(TestNode.withSampleData(folder.resolve("node")));
        try (Backup _ = Backup.open(node.testNode.database(), InstantSource.system())) {
            awaitScheduledPurge();
            node.testNode.clock.advance(LONGEST_PURGE_DELAY);
            await(() -> assertThat(storedRecords()).noneMatch(YURI.asPredicate()));
        }

        await(() -> assertThat(filesHaveYuri()).isFalse());
    }

    private void erase() {
        var answer = node.send(WebNode.post(node.byStaff(account + ":erase"), "{\"reason\":\"Yuri has asked\"}"));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    // The sweeper looks twice a second, and the delay counts from then.
    private void awaitScheduledPurge() {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .during(Duration.ofMillis(1_200))
                .until(() -> node.testNode.gateway.machine().history().scrubbedErasureIndex() > 0);
    }

    private static void await(ThrowingRunnable holds) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(holds);
    }

    private List<String> backupRecords() {
        return DecodedRecords.of(DecodedRecords.backup(node.testNode.database()));
    }

    private List<String> storedRecords() {
        return DecodedRecords.of(node.testNode.database()).values().stream()
                .flatMap(List::stream)
                .toList();
    }

    private boolean filesHaveYuri() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("node/db"))) {
            for (Path file : files.toList()) {
                if (YURI.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .find()) {
                    return true;
                }
            }
            return false;
        } catch (NoSuchFileException e) {
            return filesHaveYuri();
        }
    }
}
