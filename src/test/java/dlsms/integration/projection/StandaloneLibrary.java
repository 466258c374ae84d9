package dlsms.integration.projection;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.Cluster;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.core.storage.ConsistentView;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.NewestLevel;
import dlsms.core.storage.Outbox;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.SmallOutbox;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.NodeId;
import dlsms.service.AdjustableClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The state of one node: a real state machine on a real RocksDB, without Raft. */
public final class StandaloneLibrary implements AutoCloseable {

    static final Instant START = Instant.parse("2026-11-02T08:00:00Z");

    final RocksDatabase database;
    final LibraryMachine machine;
    volatile boolean leads = true;
    private Instant clock = START;
    private LogPosition last;

    StandaloneLibrary(Path folder) {
        this(folder, LibraryStore.OUTBOX_ENTRIES_MAX);
    }

    StandaloneLibrary(Path folder, long outboxEntriesMax) {
        database = new RocksDatabase(folder, new NodeId("n1"));
        machine = new LibraryMachine(
                NewestLevel.in(SmallOutbox.of(database, outboxEntriesMax)), Policy.DEFAULT, AdjustableClock.NO_OUTAGES);
        last = new LogPosition(1, machine.appliedIndex());
    }

    /** Initializes the cluster, and adds the given numbers of users and seats. Seats alternate between two branches. */
    StandaloneLibrary furnished(int users, int seats) {
        if (machine.cluster().isEmpty()) {
            found("cluster-1");
        }
        for (int i = 1; i <= users; i++) {
            apply(new LibraryCommand.Register("S" + i, "User " + i, "$2b$hash", Role.STUDENT));
        }
        for (int i = 1; i <= seats; i++) {
            apply(new LibraryCommand.AddSeat(i % 2 == 0 ? "Main" : "Science", "Zone", i % 3 == 0, false, false));
        }
        return this;
    }

    StandaloneLibrary found(String cluster) {
        apply(new LibraryCommand.InitializeCluster(new Cluster(cluster, new byte[32])));
        return this;
    }

    /** Advances the clock that stamps the following entries. */
    public synchronized StandaloneLibrary later(Duration time) {
        clock = clock.plus(time);
        return this;
    }

    private static final Actor DESK = new Actor(new UserId(7), Role.STAFF, "desk");

    synchronized Instant clock() {
        return clock;
    }

    Outcome apply(LibraryCommand command) {
        return apply(command, "");
    }

    synchronized Outcome apply(LibraryCommand command, String reason) {
        byte[] bytes = CommandCodec.encode(new Request("", DESK.withReason(reason), command));
        return CommandAnswer.of(apply(LogEntry.Kind.COMMAND, bytes).answer()).outcome();
    }

    /** Applies a no-op entry. */
    synchronized void noop() {
        apply(LogEntry.Kind.NOOP, new byte[0]);
    }

    private AppliedProposal apply(LogEntry.Kind kind, byte[] command) {
        last = new LogPosition(1, last.index() + 1);
        long micros = Micros.of(clock);
        return machine.apply(List.of(LogEntry.chained(0, last, kind, micros, command)))
                .getFirst();
    }

    /** Reserves a seat for a period given in hours after {@link #START}. */
    Outcome reserve(int user, int seat, int fromHour, int toHour) {
        return apply(new LibraryCommand.Reserve(new UserId(user), new SeatId(seat), slot(fromHour, toHour)));
    }

    static Slot slot(int fromHour, int toHour) {
        return new Slot(START.plus(Duration.ofHours(fromHour)), START.plus(Duration.ofHours(toHour)));
    }

    long applied() {
        return machine.appliedIndex();
    }

    ProjectionSource source(String node) {
        return new ProjectionSource(
                node,
                () -> machine.cluster().map(Cluster::id),
                () -> leads,
                machine::appliedIndex,
                new Outbox(database),
                () -> ConsistentView.open(database),
                () -> machine.cluster().map(Cluster::tokenSecret));
    }

    @Override
    public void close() {
        database.close();
    }
}
