package dlsms.bench;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Micros;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksLogStore;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.server.config.NodeOption;
import dlsms.service.AdjustableClock;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/** The real state machine and log in a data folder, without Raft. The caller supplies the entries' timestamps. */
final class StandaloneMachine implements AutoCloseable {

    static final NodeId SELF = new NodeId("n1");

    private static final int BATCH_ENTRIES = 500;
    private static final int UNLOGGED_ENTRIES_MAX = 5_000;
    private static final int LOG_ENTRIES_MAX = Integer.parseInt(NodeOption.LOG_ENTRIES_MAX.defaultValue());

    private final Path folder;
    private final List<LogEntry> unlogged = new ArrayList<>();

    /** Maps a timestamp to the index of the last entry logged by then. */
    private final TreeMap<Long, Long> loggedByStamp = new TreeMap<>();

    private Optional<Opened> opened = Optional.empty();
    private long index;
    private long chain;
    private long baseIndex;

    private record Opened(RocksDatabase database, RocksLogStore log, LibraryMachine machine) {}

    StandaloneMachine(Path folder) {
        this.folder = folder;
        open();
        RocksLogStore log = opened.orElseThrow().log();
        log.storeFounders(new Membership(
                List.of(new Member(SELF, "", Member.Role.VOTER, database().disk()))));
        log.append(Optional.of(new HardState(1, Optional.of(SELF))), List.of());
    }

    void open() {
        var database = new RocksDatabase(folder, SELF);
        var machine = new LibraryMachine(new LibraryStore(database), Policy.DEFAULT, AdjustableClock.NO_OUTAGES);
        opened = Optional.of(new Opened(database, new RocksLogStore(database), machine));
    }

    LibraryMachine machine() {
        return opened.orElseThrow().machine();
    }

    RocksDatabase database() {
        return opened.orElseThrow().database();
    }

    long entries() {
        return index;
    }

    /** Applies a command of staff or of the system, which must not be refused. */
    Outcome applyOrFail(Instant stamp, LibraryCommand command) {
        Outcome outcome =
                apply(stamp, List.of(new Request("", Actor.SYSTEM, command))).getFirst();
        if (outcome instanceof Outcome.Rejected why) {
            throw new IllegalStateException(command.getClass().getSimpleName() + " on " + stamp + ": " + why.text());
        }
        return outcome;
    }

    List<Outcome> apply(Instant stamp, List<Request> requests) {
        List<Outcome> outcomes = new ArrayList<>();
        requests.stream()
                .map(request -> entry(stamp, request))
                .gather(Gatherers.windowFixed(BATCH_ENTRIES))
                .forEach(batch -> machine()
                        .apply(batch)
                        .forEach(applied ->
                                outcomes.add(CommandAnswer.of(applied.answer()).outcome())));
        if (unlogged.size() >= UNLOGGED_ENTRIES_MAX) {
            writeLog();
        }
        return outcomes;
    }

    private LogEntry entry(Instant stamp, Request request) {
        index += 1;
        var entry = LogEntry.chained(
                chain,
                new LogPosition(1, index),
                LogEntry.Kind.COMMAND,
                Micros.of(stamp),
                CommandCodec.encode(request));
        chain = entry.chain();
        unlogged.add(entry);
        return entry;
    }

    /** Appends the pending entries with one sync, and compacts the log by count and by age as a node does. */
    void writeLog() {
        if (unlogged.isEmpty()) {
            return;
        }
        RocksLogStore log = opened.orElseThrow().log();
        log.append(Optional.empty(), List.copyOf(unlogged));
        loggedByStamp.put(unlogged.getLast().stampMicros(), index);
        unlogged.clear();
        var old = loggedByStamp.headMap(machine().retentionCutoffMicros(), false);
        long byAge = old.isEmpty() ? 0 : old.lastEntry().getValue();
        old.clear();
        long byCount = index - baseIndex > LOG_ENTRIES_MAX ? index - LOG_ENTRIES_MAX / 4 : 0;
        baseIndex = log.compact(Math.max(byAge, byCount)).index();
    }

    /** Closes the database and releases the state. {@link #open} reopens it. */
    @Override
    public void close() {
        opened.ifPresent(parts -> {
            writeLog();
            parts.database().close();
        });
        opened = Optional.empty();
    }
}
