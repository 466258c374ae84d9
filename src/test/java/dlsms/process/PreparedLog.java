package dlsms.process;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.Cluster;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Micros;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksLogStore;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A log of the newest level that is written into the folders of a cluster before its first start. */
final class PreparedLog {
    /** Five nodes can need over a minute to apply the entries while other test classes share the machine. */
    private static final Duration REPLAY_TIME_MAX = Duration.ofMinutes(5);

    /** The timestamp of the next entries. */
    Instant stamp = Instant.now().minus(Duration.ofHours(1));

    private final List<LogEntry> entries = new ArrayList<>();

    PreparedLog() {
        byte[] secret = new byte[32];
        new SecureRandom().nextBytes(secret);
        add(Actor.SYSTEM, new LibraryCommand.InitializeCluster(new Cluster("00000000000000aa", secret)));
        add(Actor.SYSTEM, new LibraryCommand.RaiseLevel(Level.NEWEST, entries.size()));
    }

    void add(Actor actor, LibraryCommand command) {
        long chain = entries.isEmpty() ? 0 : entries.getLast().chain();
        byte[] bytes = CommandCodec.encode(new Request("", actor, command));
        entries.add(LogEntry.chained(
                chain, new LogPosition(1, entries.size() + 1), LogEntry.Kind.COMMAND, Micros.of(stamp), bytes));
    }

    void writeTo(RealCluster cluster) {
        cluster.setAgreementTimeout(REPLAY_TIME_MAX);
        List<Member> members = new ArrayList<>();
        List<RocksDatabase> databases = new ArrayList<>();
        for (RealNode node : cluster.nodes()) {
            databases.add(new RocksDatabase(node.data(), new NodeId(node.id())));
            members.add(new Member(
                    new NodeId(node.id()),
                    node.peerAddress(),
                    Member.Role.VOTER,
                    databases.getLast().disk()));
        }
        for (RocksDatabase database : databases) {
            try (database) {
                var log = new RocksLogStore(database);
                log.storeFounders(new Membership(members));
                log.append(Optional.of(new HardState(1, Optional.empty())), entries);
            }
        }
    }
}
