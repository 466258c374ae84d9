package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Policy;
import dlsms.core.model.User;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.FolderVerification;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.RocksDatabase;
import dlsms.engine.raft.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemovedAccountTest {

    private static final UserId LEAVER = new UserId(2);

    @Test
    void removedAccountKeepsItsIdAndHistoryAcrossARestart(@TempDir Path folder) {
        var log = new CommittedLog();
        log.add(new LibraryCommand.RaiseLevel(Level.NEWEST, 0));
        log.add(new LibraryCommand.Register("S1", "Ann", "hash", Role.STUDENT));
        log.add(new LibraryCommand.Register("S2", "Ben", "hash", Role.STUDENT));
        log.add(new LibraryCommand.AddSeat("Main", "Silent", true, true, false));
        log.add(new LibraryCommand.SitDown(LEAVER, new SeatId(1), log.clock().plus(Duration.ofHours(1))));
        log.add(new AccountCommand.SetUnusedMonths(12));
        log.add(new AccountCommand.EndAccounts(List.of(LEAVER), 1));
        log.after(Duration.ofDays(2));
        log.add(new LibraryCommand.Tick());
        log.add(new AccountCommand.ReviewAccounts(List.of(LEAVER)));
        try (var database = new RocksDatabase(folder, new NodeId("n1"))) {
            var running = new LibraryMachine(new LibraryStore(database), Policy.DEFAULT);
            running.apply(log.all());

            var restarted = new LibraryMachine(new LibraryStore(database), Policy.DEFAULT);

            assertThat(restarted.state().hash()).isEqualTo(running.state().hash());
            assertThat(restarted.state().users()).hasSize(1);
            assertThat(restarted.accountTracker().isRemoved(LEAVER)).isTrue();
            assertThat(restarted.accountTracker().isRemoved(new UserId(3))).isFalse();
            assertThat(restarted.readPastReservationsOf(LEAVER, 9)).hasSize(1);
            restarted.apply(List.of(log.add(new LibraryCommand.Register("S2", "Ben", "hash", Role.STUDENT))));
            assertThat(restarted.state().userByStudentId("S2").map(User::number))
                    .contains(3);
        }
        // This folder has no log, so only the column families of the state are checked.
        assertThat(FolderVerification.verify(folder, command -> {}).problems())
                .extracting(FolderVerification.Problem::location)
                .doesNotContain("users", "live", "past", "events");
    }
}
