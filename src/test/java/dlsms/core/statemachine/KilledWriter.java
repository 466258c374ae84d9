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
import dlsms.engine.raft.RecoveredState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Writes to a data folder like a node until it is killed. Prints "try" before each append and "done" after it. */
final class KilledWriter {

    static final NodeId SELF = new NodeId("n1");
    private static final int ENTRIES_PER_APPEND_MAX = 20;

    private final RocksLogStore store;
    private final LibraryMachine machine;
    private final Random random;
    private final List<LogEntry> log = new ArrayList<>();
    private HardState hardState;

    private KilledWriter(RocksDatabase database, long seed) {
        store = new RocksLogStore(database);
        machine = new LibraryMachine(NewestLevel.in(new LibraryStore(database)), Policy.DEFAULT);
        random = new Random(seed);
        RecoveredState restored = store.restore(machine.appliedIndex(), Long.MAX_VALUE, Long.MAX_VALUE);
        log.addAll(restored.suffix());
        hardState = restored.hardState();
    }

    /** Runs until killed. The arguments are {@code FOLDER SEED}. */
    public static void main(String[] arguments) {
        var database = new RocksDatabase(Path.of(arguments[0]), SELF);
        var writer = new KilledWriter(database, Long.parseLong(arguments[1]));
        while (true) {
            writer.turn();
        }
    }

    private void turn() {
        Optional<HardState> change = random.nextInt(4) == 0 ? Optional.of(later()) : Optional.empty();
        hardState = change.orElse(hardState);
        // A new leader may truncate uncommitted entries, but never applied ones.
        int applied = (int) machine.appliedIndex();
        int kept = change.isPresent() ? applied + random.nextInt(log.size() - applied + 1) : log.size();
        var more = entries(kept, 1 + random.nextInt(ENTRIES_PER_APPEND_MAX));
        log.subList(kept, log.size()).clear();
        log.addAll(more);
        System.out.println("try " + summary(hardState, log.getLast()));
        store.append(change, more);
        System.out.println("done " + summary(hardState, log.getLast()));
        machine.apply(List.copyOf(log.subList(applied, applied + random.nextInt(log.size() - applied + 1))));
    }

    private HardState later() {
        long term = hardState.term() + 1 + random.nextInt(2);
        return new HardState(term, random.nextBoolean() ? Optional.of(new NodeId("n" + term)) : Optional.empty());
    }

    private List<LogEntry> entries(int after, int count) {
        var entries = new ArrayList<LogEntry>();
        long chain = after == 0 ? 0 : log.get(after - 1).chain();
        for (int index = after + 1; index <= after + count; index++) {
            byte[] command = CommandCodec.encode(request());
            var position = new LogPosition(Math.max(1, hardState.term()), index);
            long micros = CommittedLog.START.plusSeconds(index).getEpochSecond() * 1_000_000;
            entries.add(LogEntry.chained(chain, position, LogEntry.Kind.COMMAND, micros, command));
            chain = entries.getLast().chain();
        }
        return entries;
    }

    private Request request() {
        var user = new UserId(1 + random.nextInt(20));
        String requestId = random.nextInt(5) == 0 ? "" : "r" + random.nextInt(1_000);
        return new Request(requestId, new Actor(user, Role.STAFF, "staff"), command(user));
    }

    private LibraryCommand command(UserId user) {
        return switch (random.nextInt(8)) {
            case 0 -> new LibraryCommand.Register("S" + random.nextInt(100), "Somebody", "$2b$", Role.STUDENT);
            case 1 -> new LibraryCommand.AddSeat("Main", "Silent", true, false, false);
            case 2 -> new LibraryCommand.Cancel(new ReservationId(1 + random.nextInt(500)));
            case 3 -> new LibraryCommand.JoinWaitlist(user, Optional.empty(), "Main", Optional.empty());
            case 4 -> new LibraryCommand.Tick();
            default -> new LibraryCommand.Reserve(user, new SeatId(1 + random.nextInt(20)), slot());
        };
    }

    private Slot slot() {
        var start = CommittedLog.START.plus(Duration.ofHours(random.nextInt(200)));
        return new Slot(start, start.plus(Duration.ofHours(1)));
    }

    /** Returns a text that identifies the durable state. The chain hash of the last entry covers the whole log. */
    static String summary(HardState hardState, LogEntry last) {
        String vote = hardState.vote().map(NodeId::value).orElse("-");
        return hardState.term() + " " + vote + " " + last.index() + " " + last.chain();
    }
}
