package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.seat.Policy;
import dlsms.core.seat.User;
import dlsms.core.seat.command.AccountCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import dlsms.core.storage.FolderVerification;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.SeatStore;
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
        log.add(new SeatCommand.RaiseLevel(Level.NEWEST, 0));
        log.add(new SeatCommand.Register("S1", "Ann", "hash", Role.STUDENT));
        log.add(new SeatCommand.Register("S2", "Ben", "hash", Role.STUDENT));
        log.add(new SeatCommand.AddSeat("Main", "Silent", true, true, false));
        log.add(new SeatCommand.SitDown(LEAVER, new SeatId(1), log.clock().plus(Duration.ofHours(1))));
        log.add(new AccountCommand.SetUnusedMonths(12));
        log.add(new AccountCommand.EndAccounts(List.of(LEAVER), 1));
        log.after(Duration.ofDays(2));
        log.add(new SeatCommand.Tick());
        log.add(new AccountCommand.ReviewAccounts(List.of(LEAVER)));
        try (var database = new RocksDatabase(folder, new NodeId("n1"))) {
            var running = new SeatMachine(new SeatStore(database), Policy.DEFAULT);
            running.apply(log.all());

            var restarted = new SeatMachine(new SeatStore(database), Policy.DEFAULT);

            assertThat(restarted.state().hash()).isEqualTo(running.state().hash());
            assertThat(restarted.state().users()).hasSize(1);
            assertThat(restarted.accounts().isRemoved(LEAVER)).isTrue();
            assertThat(restarted.accounts().isRemoved(new UserId(3))).isFalse();
            assertThat(restarted.pastOf(LEAVER, 9)).hasSize(1);
            restarted.apply(List.of(log.add(new SeatCommand.Register("S2", "Ben", "hash", Role.STUDENT))));
            assertThat(restarted.state().userByStudentId("S2").map(User::number))
                    .contains(3);
        }
        // This folder has no log, so only the column families of the state are checked.
        assertThat(FolderVerification.of(folder, command -> {}).problems())
                .extracting(FolderVerification.Problem::where)
                .doesNotContain("users", "live", "past", "events");
    }
}
