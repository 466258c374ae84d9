package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.seat.Picture;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.UserId;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.NewestLevel;
import dlsms.core.storage.Outbox;
import dlsms.core.storage.RememberedRequest;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.SeatRecords;
import dlsms.core.storage.SeatStore;
import dlsms.core.storage.StateChange;
import dlsms.core.storage.StoredHistory;
import dlsms.engine.node.DiskException;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.NodeId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the change listener is called when new events are in the outbox, and only once they can be read. */
class WhenChangedTest {

    @TempDir
    Path folder;

    private final CommittedLog log = new CommittedLog();
    private final List<Long> notified = new ArrayList<>();
    private RocksDatabase database;
    private SeatMachine machine;

    @BeforeEach
    void open() {
        database = new RocksDatabase(folder, new NodeId("n1"));
        machine = new SeatMachine(NewestLevel.in(new SeatStore(database)), Policy.DEFAULT);
        var outbox = new Outbox(database);
        machine.whenChanged(() -> notified.add(outbox.after(0, 1_000, 1 << 20).through()));
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void listenerIsCalledOncePerBatch() {
        log.add(new SeatCommand.Register("S1", "Alice", "$2b$hash", Role.STUDENT));
        log.add(new SeatCommand.AddSeat("Main", "Silent", true, false, false));
        machine.apply(log.all());
        assertThat(notified).containsExactly(2L);
    }

    @Test
    void listenerIsNotCalledWithoutEvents() {
        log.add(LogEntry.Kind.NOOP, new byte[0]);
        log.add(new SeatCommand.Tick());
        machine.apply(log.all());
        machine.apply(List.of());
        assertThat(notified).isEmpty();
    }

    @Test
    void listenerIsCalledAfterAReload() {
        log.add(new SeatCommand.Operation("probe", ""));
        machine.apply(log.all());
        machine.reload();
        assertThat(notified).containsExactly(1L, 1L);
    }

    @Test
    void listenerIsNotCalledIfTheWriteFails() {
        log.add(new SeatCommand.Operation("probe", ""));
        machine.apply(log.all());
        var failing = new SeatMachine(new Unwritable(new SeatStore(database)), Policy.DEFAULT);
        failing.whenChanged(() -> notified.add(-1L));
        log.add(new SeatCommand.Operation("again", ""));
        assertThatThrownBy(() -> failing.apply(log.from(2))).isInstanceOf(DiskException.class);
        assertThat(notified).containsExactly(1L);
    }

    private record Unwritable(SeatRecords held) implements SeatRecords {

        @Override
        public AppliedState load(SeatState state) {
            return held.load(state);
        }

        @Override
        public void loadRequests(EachRequest each) {
            held.loadRequests(each);
        }

        @Override
        public Optional<RememberedRequest> request(long index) {
            return held.request(index);
        }

        @Override
        public void write(StateChange change) {
            throw new DiskException("no space left on device");
        }

        @Override
        public Optional<Reservation> past(ReservationId id) {
            return held.past(id);
        }

        @Override
        public List<Reservation> pastOf(UserId user, int max) {
            return held.pastOf(user, max);
        }

        @Override
        public List<Reservation> pastWithRoomAnswer(UserId user) {
            return held.pastWithRoomAnswer(user);
        }

        @Override
        public List<Reservation> pastUpTo(ReservationId last, int max) {
            return held.pastUpTo(last, max);
        }

        @Override
        public Optional<Picture.Content> picture(String hash) {
            return held.picture(hash);
        }

        @Override
        public StoredHistory history() {
            return held.history();
        }
    }
}
