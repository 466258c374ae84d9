package dlsms.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.Policy;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.engine.port.DiskException;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests the applied index that the state machine reports while its writes fail. */
class UnwrittenStateTest {
    private final Timeline timeline = new Timeline();
    private final DiskFaultState trouble = new DiskFaultState(new SimulatedClock(timeline, 1), new SplittableRandom(1));
    private final SimulatedDisk disk = new SimulatedDisk(new NodeId("n1"), 1, Membership.NONE);
    private final LibraryMachine machine = new LibraryMachine(new SimulatedRecords(disk, trouble), Policy.DEFAULT);

    private LogEntry register(long index) {
        var command = new LibraryCommand.Register("S" + index, "Student", "hash", Role.STUDENT);
        var request = new Request("r" + index, new Actor(new UserId(0), Role.STAFF, "staff"), command);
        return LogEntry.chained(
                0, new LogPosition(1, index), LogEntry.Kind.COMMAND, 1_000_000, CommandCodec.encode(request));
    }

    /** Regression test: a read that reported index 29 had seen the effect of entry 30. */
    @Test
    void readReportsTheIndexItSawEvenIfTheStateIsNotYetPersisted() {
        machine.apply(List.of(register(1)));
        trouble.failUntil(1_000);

        assertThatThrownBy(() -> machine.apply(List.of(register(2)))).isInstanceOf(DiskException.class);

        assertThat(machine.state().users()).hasSize(2);
        assertThat(machine.appliedIndex()).isEqualTo(2);
    }

    @Test
    void unpersistedStateIsDiscardedOnReload() {
        machine.apply(List.of(register(1)));
        trouble.failUntil(1_000);
        assertThatThrownBy(() -> machine.apply(List.of(register(2)))).isInstanceOf(DiskException.class);

        machine.reload();

        assertThat(machine.state().users()).hasSize(1);
        assertThat(machine.appliedIndex()).isEqualTo(1);
    }
}
