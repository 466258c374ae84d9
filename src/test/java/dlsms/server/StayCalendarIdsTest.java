package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;

import biweekly.component.VEvent;
import dlsms.core.model.value.Level;
import dlsms.core.storage.StoppedFolder;
import dlsms.server.tools.DataTools;
import dlsms.service.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the UIDs of calendar events are unique, and that they never change. */
class StayCalendarIdsTest {

    @TempDir
    private Path folder;

    @Test
    void staysKeepTheirIdsThroughAnUpgradeAMoveARecoveryAndARestore() throws IOException {
        Path old = folder.resolve("old");
        TestNode.withSampleData(old).close();
        try (var node = DataFolderNode.start(old, Map.of())) {
            node.reserve(1, 1);
        }
        StoppedFolder.setLevel(old, Level.TWO);
        String id;
        try (var node = DataFolderNode.start(old, Map.of())) {
            node.awaitNewestLevel();
            node.reserve(2, 2);
            id = id(node, 2);
            assertThat(id).matches("[0-9a-f-]{36}");
            node.ok("POST /v1/reservations/1:move", "{'seat_id':3}");
            node.ok("POST /v1/reservations/2:move", "{'seat_id':4}");
        }
        DataFolderNode.recover(old);

        try (var node = restored(DataFolderNode.backUpStopped(old), "new")) {
            assertThat(id(node, 1)).isEqualTo("reservation-1@dlsms");
            assertThat(id(node, 2)).isEqualTo(id);
            VEvent event = node.events(2).getFirst();
            assertThat(event.getUrl().getValue()).isEqualTo(DataFolderNode.SITE + "/#mine/2");
            assertThat(event.getDescription().getValue()).endsWith("\n" + DataFolderNode.SITE + "/#mine/2");
        }
    }

    @Test
    void numberThatIsAssignedAgainAfterARestoreGetsAnotherId() throws IOException {
        TestNode.withSampleData(folder.resolve("old")).close();
        Path backup = DataFolderNode.backUpStopped(folder.resolve("old"));

        try (var first = restored(backup, "first");
                var second = restored(backup, "second")) {
            assertThat(first.reserve(1, 1)).isEqualTo(second.reserve(1, 1));
            assertThat(id(first, 1)).isNotEqualTo(id(second, 1));
        }
    }

    private DataFolderNode restored(Path backup, String name) {
        Path data = folder.resolve(name);
        DataTools.restore(
                new DataTools.RestoreOptions(backup, data, Optional.empty(), Optional.empty(), false, true),
                Optional.empty(),
                true);
        return DataFolderNode.start(data, Map.of());
    }

    private static String id(DataFolderNode node, int user) {
        return node.events(user).getFirst().getUid().getValue();
    }
}
