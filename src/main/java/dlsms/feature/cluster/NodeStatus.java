package dlsms.feature.cluster;

import dlsms.core.model.Cluster;
import dlsms.engine.node.NodeCounters;
import dlsms.engine.node.NodeView;
import dlsms.integration.projection.ProjectionStatus;
import dlsms.service.Voters;
import java.util.List;
import java.util.Optional;

/**
 * A node's status, for operators.
 *
 * @param clusterId empty if the cluster is not yet initialized
 * @param peers the leader's view of the other nodes; empty on any other node
 * @param members the members according to this node's log
 * @param clock the status of the server's clock
 * @param projection empty if the node runs without PostgreSQL
 */
public record NodeStatus(
        String id,
        String clusterId,
        String role,
        String leader,
        Log log,
        State state,
        Counters counters,
        List<Peer> peers,
        List<Members.Member> members,
        Voters voters,
        Disk disk,
        Clock clock,
        Optional<ProjectionStatus> projection) {

    /**
     * @param hash the rolling hash of all entries
     * @param baseIndex the index of the last entry removed from the log; 0 if the log is complete
     * @param bytes the approximate size of the remaining entries
     */
    public record Log(long term, long lastIndex, long commitIndex, long hash, long baseIndex, long bytes) {}

    /**
     * @param hash the hash of the whole state, if requested; equal on all nodes at the same {@code appliedIndex}
     * @param retentionDays how long history is kept; 0 for ever
     * @param aheadMillis how far a wrong clock has moved the state's time into the future; normally 0
     */
    public record State(
            long appliedIndex,
            int liveReservations,
            Optional<Long> hash,
            int retentionDays,
            Levels levels,
            long aheadMillis) {}

    /**
     * @param cluster the cluster's level, which limits what the log may contain
     * @param supportedLevel the highest level that this release supports
     * @param held whether an operator has put upgrades on hold
     */
    public record Levels(int cluster, int supportedLevel, boolean held) {}

    /**
     * @param health "good", "full" or "sick"
     * @param snapshotSent the index of the newest snapshot sent to another node; 0 if none since startup
     * @param snapshotInstalled the index of the newest snapshot installed on this node; 0 if none since startup
     */
    public record Disk(String health, long snapshotSent, long snapshotInstalled) {}

    /**
     * @param agreed "yes", "unheard" (too few nodes have reported their clocks) or "apart" (no majority agrees)
     * @param offsetMillis how far this clock is ahead of the agreed time
     */
    public record Clock(String agreed, long offsetMillis) {}

    /**
     * Process counters since startup.
     *
     * @param syncs the number of log syncs
     * @param cpuMillis the CPU time of all threads
     */
    public record Counters(long syncs, long entriesSynced, long cpuMillis) {}

    /**
     * The leader's view of another node.
     *
     * @param active whether the node responded within the last election timeout
     */
    public record Peer(String id, long matchIndex, long nextIndex, boolean active, String state) {}

    static NodeStatus of(
            NodeView node,
            Optional<Cluster> cluster,
            State state,
            Counters work,
            Optional<ProjectionStatus> projection) {
        return new NodeStatus(
                node.self(),
                cluster.map(Cluster::id).orElse(""),
                node.role(),
                node.leader().orElse(""),
                log(node),
                state,
                work,
                node.peers().stream().map(NodeStatus::peer).toList(),
                Members.membersOf(node),
                Voters.of(node.majority()),
                new Disk(
                        node.disk().health(),
                        node.disk().snapshotSent(),
                        node.disk().snapshotInstalled()),
                new Clock(node.clock().agreed(), node.clock().offsetMicros() / 1_000),
                projection);
    }

    private static Log log(NodeView node) {
        return new Log(
                node.term(),
                node.lastIndex(),
                node.commitIndex(),
                node.lastChain(),
                node.disk().logBase(),
                node.disk().logBytes());
    }

    static Counters counters(NodeCounters counters, long cpuMillis) {
        return new Counters(counters.writes(), counters.entriesWritten(), cpuMillis);
    }

    private static Peer peer(NodeView.PeerView peer) {
        return new Peer(peer.id(), peer.matchIndex(), peer.nextIndex(), peer.active(), peer.state());
    }
}
