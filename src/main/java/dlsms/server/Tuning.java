package dlsms.server;

import dlsms.core.seat.Cluster;
import dlsms.engine.node.NodeSettings;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftSettings;
import dlsms.engine.transport.PeerMetadata;
import dlsms.engine.transport.TransportSettings;
import dlsms.engine.transport.TransportSettings.SnapshotLimits;
import dlsms.integration.auth.TokenKeyFingerprints;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A node's fixed, non-configurable settings. */
final class Tuning {

    private static final Duration TICK = Duration.ofMillis(25);

    /** The election timeout: a follower waits 500 to 1,000 ms for its leader. */
    static final int ELECTION_TICKS = 20;

    /** The heartbeat interval, 100 ms. Followers learn of a commit with the next tick. */
    static final int HEARTBEAT_TICKS = 4;

    /** The number of threads that hash passwords. Half of the cores stay free for other work. */
    static final int PASSWORD_THREADS = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    private static final String OPEN_FILES = "Max open files";

    private Tuning() {}

    /** Returns the process's open file limit. Reading it from /proc is much faster than asking the JDK. */
    static long filesMax() {
        try (Stream<String> limits = Files.lines(Path.of("/proc/self/limits"))) {
            return limits.filter(line -> line.startsWith(OPEN_FILES))
                    .map(line -> line.substring(OPEN_FILES.length()).strip().split(" +")[0])
                    .filter(soft -> soft.matches("[0-9]{1,18}"))
                    .mapToLong(Long::parseLong)
                    .findFirst()
                    .orElse(Long.MAX_VALUE);
        } catch (IOException e) {
            return Long.MAX_VALUE; // not Linux
        }
    }

    /**
     * @param disk the data folder's id
     * @param members the membership stored in the node's log
     */
    static NodeSettings node(ServerConfig config, long disk, Membership members) {
        var raft = new RaftSettings(
                config.id(), disk, members, ELECTION_TICKS, HEARTBEAT_TICKS, RaftSettings.Limits.DEFAULT);
        var limits = config.limits();
        var upkeep = new NodeSettings.Upkeep(
                limits.logEntriesMax(), limits.logBytesMax(), NodeSettings.Upkeep.DEFAULT.diskSlowMax());
        return new NodeSettings(raft, TICK, NodeSettings.Limits.DEFAULT, upkeep);
    }

    private static SnapshotLimits snapshots(ServerConfig config) {
        var usual = SnapshotLimits.DEFAULT;
        return new SnapshotLimits(
                usual.sendingMax(), config.limits().snapshotBytesPerSecond(), usual.resume(), usual.silence());
    }

    static TransportSettings transport(ServerConfig config, NodeStorage store, TokenKeyFingerprints prints) {
        SortedMap<NodeId, InetSocketAddress> members = new TreeMap<>();
        config.peers().forEach((id, address) -> members.put(id, address.unresolved()));
        // {@code --peers} may be absent: a single node has no peers, and a restarted node reads them from its log.
        members.putIfAbsent(config.id(), HostPort.NONE.unresolved());
        var limits = TransportSettings.Limits.of(
                        RaftSettings.Limits.DEFAULT.appendBytesMax(), NodeSettings.Limits.DEFAULT.commandBytesMax())
                .with(snapshots(config));
        var peerMetadata = new PeerMetadata(prints::encode, (peer, told) -> prints.recordPeer(peer.value(), told));
        return new TransportSettings(
                config.id(),
                members,
                () -> store.cluster().map(Cluster::id),
                store.database()::formerClusterIds,
                limits,
                peerMetadata);
    }
}
