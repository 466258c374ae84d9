package dlsms.core.statemachine;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.Policy;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.NewestLevel;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksLogStore;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Simulates years of use: applies reservations that are cancelled immediately, each with a request id, and compacts the
 * log. Can also open the resulting folder as a starting node does. Prints the elapsed time and the heap usage.
 */
final class ManyOperations {

    private static final NodeId SELF = new NodeId("n1");
    private static final Actor ACTOR = new Actor(new UserId(1), Role.STUDENT, "S1");
    private static final int BATCH_ENTRIES = 200;
    private static final long LOG_ENTRIES_MAX = 50_000;
    private static final long STAMP_STEP_MICROS = 50_000;

    private final RocksLogStore store;
    private final LibraryMachine machine;
    private final List<LogEntry> batch = new ArrayList<>();
    private LogPosition last = LogPosition.NONE;
    private long chain;

    private ManyOperations(RocksDatabase database) {
        store = new RocksLogStore(database);
        machine = new LibraryMachine(NewestLevel.in(new LibraryStore(database)), Policy.DEFAULT);
    }

    /** The arguments are {@code write FOLDER COUNT} or {@code open FOLDER}. */
    public static void main(String[] arguments) {
        long begin = System.nanoTime();
        try (var database = new RocksDatabase(Path.of(arguments[1]), SELF)) {
            var node = new ManyOperations(database);
            switch (arguments[0]) {
                case "write" -> node.write(Integer.parseInt(arguments[2]));
                case "open" ->
                    node.store.restore(
                            node.machine.appliedIndex(),
                            RaftSettings.Limits.DEFAULT.suffixBytesMax(),
                            RaftSettings.Limits.DEFAULT.suffixEntriesMax());
                default -> throw new IllegalArgumentException(arguments[0]);
            }
            node.report(arguments[0], (System.nanoTime() - begin) / 1e9);
        }
    }

    private void write(int operations) {
        store.append(Optional.of(new HardState(1, Optional.of(SELF))), List.of());
        add(new Request("", Actor.SYSTEM, new LibraryCommand.Register("S1", "Ann", "$2b$12$hash", Role.STUDENT)));
        add(new Request("", Actor.SYSTEM, new LibraryCommand.AddSeat("Main", "Silent", true, false, false)));
        var start = CommittedLog.START.plus(Duration.ofDays(300));
        for (int i = 0; i < operations; i++) {
            LibraryCommand command = i % 2 == 0
                    ? new LibraryCommand.Reserve(
                            new UserId(1), new SeatId(1), new Slot(start, start.plus(Duration.ofHours(1))))
                    : new LibraryCommand.Cancel(new ReservationId(i / 2 + 1));
            add(new Request("request-" + i, ACTOR, command));
        }
        flush();
    }

    private void add(Request request) {
        long index = last.index() + 1;
        long micros = CommittedLog.START.getEpochSecond() * 1_000_000 + index * STAMP_STEP_MICROS;
        last = new LogPosition(1, index);
        var entry = LogEntry.chained(chain, last, LogEntry.Kind.COMMAND, micros, CommandCodec.encode(request));
        chain = entry.chain();
        batch.add(entry);
        if (batch.size() == BATCH_ENTRIES) {
            flush();
        }
    }

    private void flush() {
        store.append(Optional.empty(), List.copyOf(batch));
        machine.apply(List.copyOf(batch));
        batch.clear();
        if (last.index() % LOG_ENTRIES_MAX == 0) {
            store.compact(last.index() - LOG_ENTRIES_MAX / 4);
        }
    }

    private void report(String what, double seconds) {
        System.gc();
        var runtime = Runtime.getRuntime();
        System.out.printf(
                Locale.ROOT,
                "%s: applied %d, live %d, log %d bytes, heap %d MB, %.2f s, state %016x, events %016x%n",
                what,
                machine.appliedIndex(),
                machine.state().liveReservationCount(),
                store.bytes(),
                (runtime.totalMemory() - runtime.freeMemory()) >> 20,
                seconds,
                machine.state().hash(),
                machine.eventsHash());
    }
}
