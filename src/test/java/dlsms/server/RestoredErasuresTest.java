package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dlsms.core.backup.PostBackupErasures;
import dlsms.core.model.Policy;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.DecodedRecords;
import dlsms.core.storage.LibraryStore;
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
import java.util.List;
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
            node.gateway.propose(Call.bySystem("", Duration.ofMinutes(1)), erase);
        }
        assertThatThrownBy(() -> restore(backup, folder.resolve("unknowing"), Optional.empty()))
                .hasMessageContainingAll("--erasures-from", "--no-newer-folder");
        assertThat(folder.resolve("unknowing")).doesNotExist();
        assertThat(restoreWithoutNewerFolder(backup, folder.resolve("unknowing")))
                .contains("are not known");
        assertThatThrownBy(() -> restore(backup, folder.resolve("refused"), Optional.of(folder.resolve("unknowing"))))
                .hasMessageContaining("--erasures-from");
        assertThat(restore(backup, folder.resolve("new"), Optional.of(old))).endsWith("at the start: 1");
        assertThat(restore(backup, old, Optional.empty())).endsWith("at the start: 1");
        // The folder of a successor cluster may lack accounts that were never erased.
        assertThatThrownBy(() -> restore(backup, folder.resolve("new"), Optional.empty()))
                .hasMessageContaining("--no-newer-folder");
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

    @Test
    void laterBlocksStayUnlessTheSecretsAreRenewed() throws IOException {
        Path old = folder.resolve("old");
        Path backup = folder.resolve("lib.backup");
        TestNode.withSampleData(old).close();
        try (var node = DataFolderNode.start(old, Map.of())) {
            node.ok("PATCH /v1/users/3", "{'role':'STAFF'}");
        }
        Files.copy(DataFolderNode.backUpStopped(old), backup);
        try (var node = DataFolderNode.start(old, Map.of())) {
            node.ok("PATCH /v1/users/2", "{'blocked':true}");
            node.ok("PATCH /v1/users/3", "{'blocked':true}");
        }

        assertThat(restore(backup, folder.resolve("new"), Optional.of(old))).doesNotContain("block again");
        assertThat(blockedUsers(folder.resolve("new")))
                .allMatch(user -> user.rights().equals(Rights.NONE))
                .extracting(User::number)
                .containsExactly(2, 3);

        assertThat(DataTools.restore(options(backup, folder.resolve("renewed"), false), Optional.of(old), true))
                .contains("block again: S2021003, S2021002");
        assertThat(blockedUsers(folder.resolve("renewed"))).isEmpty();
    }

    @Test
    void restoreKeepsWhoSetALaterBlock() throws IOException {
        Path old = folder.resolve("old");
        Path backup = folder.resolve("lib.backup");
        try (var node = TestNode.withSampleData(old)) {
            Files.write(backup, DecodedRecords.backup(node.database()));
            var row = new LibraryCommand.UserRow("S2021002", UserChange.NONE.withBlocked(Optional.of(true)), "");
            var block = new LibraryCommand.ImportUsers(List.of(row), 3);
            node.gateway.propose(Call.bySystem("", Duration.ofMinutes(1)), block);
        }

        restore(backup, folder.resolve("new"), Optional.of(old));

        assertThat(blockedUsers(folder.resolve("new")))
                .singleElement()
                .matches(user -> !user.details().isBlockedByStaff());

        try (var node = TestNode.withSampleData(old)) {
            Files.write(backup, DecodedRecords.backup(node.database()));
            var block = new LibraryCommand.ChangeUser(new UserId(2), UserChange.NONE.withBlocked(Optional.of(true)));
            node.gateway.propose(Call.bySystem("", Duration.ofMinutes(1)), block);
        }
        restore(backup, folder.resolve("newer"), Optional.of(old));
        assertThat(blockedUsers(folder.resolve("newer")))
                .singleElement()
                .matches(user -> user.details().isBlockedByStaff());
    }

    private static List<User> blockedUsers(Path data) {
        try (var database = new RocksDatabase(data, new NodeId("n1"))) {
            var state = new LibraryState(Policy.DEFAULT);
            new LibraryStore(database).load(state);
            return state.users().stream()
                    .filter(user -> user.details().isBlocked())
                    .toList();
        }
    }

    private static String restore(Path backup, Path data, Optional<Path> newer) {
        return DataTools.restore(options(backup, data, false), newer);
    }

    private static String restoreWithoutNewerFolder(Path backup, Path data) {
        return DataTools.restore(options(backup, data, true), Optional.empty());
    }

    private static DataTools.RestoreOptions options(Path backup, Path data, boolean hasNoNewerFolder) {
        return new DataTools.RestoreOptions(backup, data, Optional.empty(), Optional.empty(), true, hasNoNewerFolder);
    }
}
