package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Policy;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.DecodedRecords;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.RocksDatabase;
import dlsms.engine.raft.NodeId;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the removal of erased users from an outbox that takes several steps. */
class ErasedEventsTest {

    private static final int USERS = 1_200;

    @Test
    void erasureDuringAPassGetsAnotherPass(@TempDir Path folder) {
        var log = new CommittedLog();
        log.add(new LibraryCommand.RaiseLevel(Level.NEWEST, 0));
        for (int i = 1; i <= USERS; i++) {
            log.add(new LibraryCommand.Register("S" + i, "Name" + i + ".", "hash", Role.STUDENT));
        }
        log.add(new LibraryCommand.EraseUser(new UserId(USERS)));
        log.add(new LibraryCommand.EraseUser(new UserId(1)));
        try (var database = new RocksDatabase(folder, new NodeId("n1"))) {
            var store = new LibraryStore(database);
            var machine = new LibraryMachine(store, Policy.DEFAULT);
            machine.apply(log.all().subList(0, log.size() - 1));
            machine.runMaintenance();
            assertThat(outbox(database)).as("after one step").contains("Name" + USERS + ".");

            machine.apply(List.of(log.all().getLast()));
            for (int step = 0; step < 20; step++) {
                machine.runMaintenance();
            }

            assertThat(outbox(database))
                    .doesNotContain("Name1.", "Name" + USERS + ".")
                    .contains("Name2.");
            assertThat(store.scrubbedErasureIndex()).isEqualTo(log.size());
        }
    }

    private static String outbox(RocksDatabase database) {
        return String.join("\n", DecodedRecords.of(database).get("outbox"));
    }
}
