package dlsms.server.conversion;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.Cluster;
import dlsms.core.model.Policy;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.NewestLevel;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksLogStore;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.process.FreePorts;
import dlsms.server.Server;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The folders of a stopped cluster, with a chosen level and chosen positions. This release writes them, which is quick.
 * The package {@code dlsms.stored} has the folders of real releases.
 *
 * <p>The log has seven entries in term 4. The first three create the cluster, a user and a seat. Entries 4 to 6 reserve
 * three different hours, and entry 7 asks for the hour of entry 4 again.
 */
final class PreparedFolders {

    private static final long TERM = 4;

    private final Path root;
    private final Membership members;
    private final List<LogEntry> entries = new ArrayList<>();
    private final Instant now = Instant.now();

    PreparedFolders(Path root, String... nodes) {
        this.root = root;
        var list = new ArrayList<Member>();
        for (String node : nodes) {
            try (var database = open(node)) {
                String address = "127.0.0.1:" + FreePorts.take(1).getFirst();
                list.add(new Member(new NodeId(node), address, Member.Role.VOTER, database.disk()));
            }
        }
        members = new Membership(list);
        add(new LibraryCommand.InitializeCluster(new Cluster("00000000000000aa", new byte[32])));
        add(new LibraryCommand.Register("S1", "Ada", "hash", Role.STUDENT));
        add(new LibraryCommand.AddSeat("Main Library", "Silent Study", true, false, false));
        for (int day : List.of(1, 2, 3, 1)) {
            Instant start = now.truncatedTo(ChronoUnit.HOURS).plus(Duration.ofDays(day));
            add(new LibraryCommand.Reserve(new UserId(1), new SeatId(1), new Slot(start, start.plusSeconds(3_600))));
        }
    }

    private void add(LibraryCommand command) {
        entries.add(LogEntry.chained(
                entries.isEmpty() ? 0 : entries.getLast().chain(),
                new LogPosition(TERM, entries.size() + 1),
                LogEntry.Kind.COMMAND,
                Micros.of(now),
                CommandCodec.encode(new Request("", Actor.SYSTEM, command))));
    }

    Path folder(String node) {
        return root.resolve(node);
    }

    RocksDatabase open(String node) {
        return new RocksDatabase(folder(node), new NodeId(node));
    }

    /** Writes the node's log up to {@code lastIndex}, and its state up to {@code appliedIndex}. */
    Path write(String node, Level level, int appliedIndex, int lastIndex) {
        try (var database = open(node)) {
            var log = new RocksLogStore(database);
            log.storeFounders(members);
            log.append(Optional.of(new HardState(TERM, Optional.empty())), entries.subList(0, lastIndex));
            var store = new LibraryStore(database);
            if (appliedIndex > 0) {
                new LibraryMachine(NewestLevel.at(Level.OLDEST, store), Policy.DEFAULT)
                        .apply(entries.subList(0, appliedIndex));
                NewestLevel.relabel(level, store);
            }
        }
        return folder(node);
    }

    /** Returns the number of reservations in the state of a stopped node. */
    int reservationCount(String node) {
        try (var database = open(node)) {
            return new LibraryMachine(new LibraryStore(database), Policy.DEFAULT)
                    .state()
                    .lastIds()
                    .reservation();
        }
    }

    /** Starts a node in this process. It has no {@code --peers}, and so uses the stored addresses. */
    Server start(String node) {
        var options = Map.of(
                NodeOption.ID,
                node,
                NodeOption.DATA,
                folder(node).toString(),
                NodeOption.GRPC_PORT,
                "0",
                NodeOption.HTTP_PORT,
                "0");
        return new Server(ServerConfig.read(options, Map.of()));
    }
}
