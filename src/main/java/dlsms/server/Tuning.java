package dlsms.server;

import dlsms.core.model.Cluster;
import dlsms.engine.node.NodeSettings;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftSettings;
import dlsms.engine.transport.PeerMetadata;
import dlsms.engine.transport.TransportSettings;
import dlsms.engine.transport.TransportSettings.SnapshotLimits;
import dlsms.integration.auth.TokenKeyFingerprints;
import dlsms.server.config.HostPort;
import dlsms.server.config.ServerConfig;
import dlsms.server.folder.NodeStorage;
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

    private static final Duration TICK_INTERVAL = Duration.ofMillis(25);

    /** The election timeout: a follower waits 500 to 1,000 ms for its leader. */
    static final int ELECTION_TICKS = 20;

    /**
     * The heartbeat interval, 100 ms. A commit does not wait for a heartbeat: the leader announces it to the followers
     * at the next tick.
     */
    static final int HEARTBEAT_TICKS = 4;

    /** The number of threads that hash passwords. Half of the cores stay free for other work. */
    static final int PASSWORD_THREADS = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    private static final String OPEN_FILES_LABEL = "Max open files";

    private Tuning() {}

    /** Returns the process's open file limit. Reading it from /proc is much faster than asking the JDK. */
    static long readOpenFileLimit() {
        try (Stream<String> limits = Files.lines(Path.of("/proc/self/limits"))) {
            return limits.filter(line -> line.startsWith(OPEN_FILES_LABEL))
                    .map(line ->
                            line.substring(OPEN_FILES_LABEL.length()).strip().split(" +")[0])
                    .filter(softLimit -> softLimit.matches("[0-9]{1,18}"))
                    .mapToLong(Long::parseLong)
                    .findFirst()
                    .orElse(Long.MAX_VALUE);
        } catch (IOException e) {
            return Long.MAX_VALUE; // not Linux
        }
    }

    /**
     * @param diskId the data folder's id
     * @param members the membership stored in the node's log
     */
    static NodeSettings nodeSettings(ServerConfig config, long diskId, Membership members) {
        var raft = new RaftSettings(
                config.id(), diskId, members, ELECTION_TICKS, HEARTBEAT_TICKS, RaftSettings.Limits.DEFAULT);
        var limits = config.limits();
        var maintenance = new NodeSettings.Maintenance(
                limits.logEntriesMax(), limits.logBytesMax(), NodeSettings.Maintenance.DEFAULT.writeLatencyMax());
        return new NodeSettings(raft, TICK_INTERVAL, NodeSettings.Limits.DEFAULT, maintenance);
    }

    private static SnapshotLimits snapshotLimits(ServerConfig config) {
        var defaults = SnapshotLimits.DEFAULT;
        return new SnapshotLimits(
                defaults.concurrentSendsMax(),
                config.limits().snapshotBytesPerSecond(),
                defaults.resumeWindow(),
                defaults.idleTimeout());
    }

    static TransportSettings transportSettings(
            ServerConfig config, NodeStorage store, TokenKeyFingerprints fingerprints) {
        SortedMap<NodeId, InetSocketAddress> members = new TreeMap<>();
        config.peers().forEach((id, address) -> members.put(id, address.toUnresolvedAddress()));
        // {@code --peers} may be absent: a single node has no peers, and a restarted node reads them from its log.
        members.putIfAbsent(config.id(), HostPort.NONE.toUnresolvedAddress());
        var limits = TransportSettings.Limits.of(
                        RaftSettings.Limits.DEFAULT.appendBytesMax(), NodeSettings.Limits.DEFAULT.commandBytesMax())
                .with(snapshotLimits(config));
        var peerMetadata = new PeerMetadata(
                fingerprints::encode, (peer, encoded) -> fingerprints.recordPeer(peer.value(), encoded));
        return new TransportSettings(
                config.id(),
                members,
                () -> store.cluster().map(Cluster::id),
                store.database()::formerClusterIds,
                limits,
                peerMetadata);
    }
}
