package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.model.AvailabilityChange;
import dlsms.core.model.Picture;
import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.LibraryRecords;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.NewestLevel;
import dlsms.core.storage.Outbox;
import dlsms.core.storage.RememberedRequest;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.StateChange;
import dlsms.core.storage.StoredHistory;
import dlsms.engine.port.DiskException;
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
class ChangeListenerTest {

    @TempDir
    Path folder;

    private final CommittedLog log = new CommittedLog();
    private final List<Long> notified = new ArrayList<>();
    private RocksDatabase database;
    private LibraryMachine machine;

    @BeforeEach
    void open() {
        database = new RocksDatabase(folder, new NodeId("n1"));
        machine = new LibraryMachine(NewestLevel.in(new LibraryStore(database)), Policy.DEFAULT);
        var outbox = new Outbox(database);
        machine.addStateListener(
                () -> notified.add(outbox.after(0, 1_000, 1 << 20).through()));
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void listenerIsCalledOncePerBatch() {
        log.add(new LibraryCommand.Register("S1", "Alice", "$2b$hash", Role.STUDENT));
        log.add(new LibraryCommand.AddSeat("Main", "Silent", true, false, false));
        machine.apply(log.all());
        assertThat(notified).containsExactly(2L);
    }

    @Test
    void listenerIsNotCalledWithoutEvents() {
        log.add(LogEntry.Kind.NOOP, new byte[0]);
        log.add(new LibraryCommand.Tick());
        machine.apply(log.all());
        machine.apply(List.of());
        assertThat(notified).isEmpty();
    }

    @Test
    void listenerIsCalledAfterAReload() {
        log.add(new LibraryCommand.Operation("probe", ""));
        machine.apply(log.all());
        machine.reload();
        assertThat(notified).containsExactly(1L, 1L);
    }

    @Test
    void listenerIsNotCalledIfTheWriteFails() {
        log.add(new LibraryCommand.Operation("probe", ""));
        machine.apply(log.all());
        var failing = new LibraryMachine(new Unwritable(new LibraryStore(database)), Policy.DEFAULT);
        failing.addStateListener(() -> notified.add(-1L));
        log.add(new LibraryCommand.Operation("again", ""));
        assertThatThrownBy(() -> failing.apply(log.from(2))).isInstanceOf(DiskException.class);
        assertThat(notified).containsExactly(1L);
    }

    private record Unwritable(LibraryRecords held) implements LibraryRecords {

        @Override
        public AppliedState load(LibraryState state) {
            return held.load(state);
        }

        @Override
        public void loadRequests(RequestConsumer each) {
            held.loadRequests(each);
        }

        @Override
        public Optional<RememberedRequest> readRequest(long index) {
            return held.readRequest(index);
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
        public List<Reservation> readPastWithPersonalInput(UserId user) {
            return held.readPastWithPersonalInput(user);
        }

        @Override
        public List<AvailabilityChange> availabilityChanges(int subject) {
            return held.availabilityChanges(subject);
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
