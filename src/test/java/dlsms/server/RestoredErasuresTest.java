package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dlsms.core.backup.PostBackupErasures;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.core.storage.DecodedRecords;
import dlsms.core.storage.RocksDatabase;
import dlsms.engine.raft.NodeId;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import dlsms.server.tools.DataTools;
import dlsms.service.Call;
import dlsms.service.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a restore does not bring back accounts erased after the backup, if a newer data folder records them. */
class RestoredErasuresTest {

    @TempDir
    private Path folder;

    @Test
    void restoredClusterErasesAccountsThatWereErasedAfterTheBackup() throws IOException {
        Path old = folder.resolve("old");
        Path backup = folder.resolve("lib.backup");
        try (var node = TestNode.withSampleData(old)) {
            Files.write(backup, DecodedRecords.backup(node.database()));
            var erase = new LibraryCommand.EraseUser(new UserId(2));
            node.gateway
                    .propose(Call.bySystem("", Duration.ofMinutes(1)), erase, CommandAnswer::outcome)
                    .join();
        }
        assertThat(restore(backup, folder.resolve("unknowing"), Optional.empty()))
                .contains("are not known");
        assertThatThrownBy(() -> restore(backup, folder.resolve("refused"), Optional.of(folder.resolve("unknowing"))))
                .hasMessageContaining("--erasures-from");
        assertThat(restore(backup, folder.resolve("new"), Optional.of(old))).endsWith("at the start: 1");
        assertThat(restore(backup, old, Optional.empty())).endsWith("at the start: 1");
        // The folder of a successor cluster may lack accounts that were never erased.
        assertThat(restore(backup, folder.resolve("new"), Optional.empty())).contains("are not known");
        theNewNodeErasesAgain(old);
    }

    private static void theNewNodeErasesAgain(Path old) {
        var options = Map.of(
                NodeOption.ID,
                "n1",
                NodeOption.DATA,
                old.toString(),
                NodeOption.GRPC_PORT,
                "0",
                NodeOption.HTTP_PORT,
                "0");
        try (var server = new Server(ServerConfig.read(options, Map.of()))) {
            assertThat(server.readyLine()).contains("grpc=");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> PostBackupErasures.readPending(old).isEmpty());
        }
        try (var database = new RocksDatabase(old, new NodeId("n1"))) {
            assertThat(DecodedRecords.of(database).get("state"))
                    .filteredOn(record -> record.startsWith("users: "))
                    .anyMatch(user -> user.contains("S2021001"))
                    .noneMatch(user -> user.contains("S2021002"));
        }
    }

    private static String restore(Path backup, Path data, Optional<Path> newer) {
        return DataTools.restore(
                new DataTools.RestoreOptions(backup, data, Optional.empty(), Optional.empty(), true), newer);
    }
}
