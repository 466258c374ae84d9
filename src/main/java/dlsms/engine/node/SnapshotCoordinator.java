package dlsms.engine.node;

import dlsms.engine.port.NodePorts;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.SnapshotMeta;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the snapshots that this node installs and sends. Confined to the main loop's thread, except for {@link
 * #sentIndex} and {@link #installedIndex}.
 */
final class SnapshotCoordinator {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotCoordinator.class);

    private final NodeId self;
    private final NodePorts ports;
    private final Compaction compaction;
    private final Counters counters;
    private volatile long sentIndex;
    private volatile long installedIndex;

    SnapshotCoordinator(NodeId self, NodePorts ports, Compaction compaction, Counters counters) {
        this.self = self;
        this.ports = ports;
        this.compaction = compaction;
        this.counters = counters;
    }

    /** Replaces log and state by a snapshot. */
    void install(SnapshotMeta meta) {
        ports.disk().install(meta);
        ports.machine().reload();
        installedIndex = meta.base().index();
        counters.recordSnapshotInstall();
        LOG.info(
                "event=snapshot-installed node={} term={} index={}",
                self,
                meta.base().position().term(),
                installedIndex);
    }

    /** Sends the state to followers whose next entries are no longer in the log. */
    void send(List<NodeId> followers) {
        for (NodeId to : followers) {
            long appliedIndex = ports.machine().appliedIndex();
            LOG.info("event=snapshot-needed node={} by={} applied={}", self, to, appliedIndex);
            counters.recordSnapshotRequest();
            compaction.onSnapshotRequested(to, appliedIndex);
            ports.peers().sendSnapshot(to);
        }
    }

    /** Records the outcome of a transfer. */
    void onSent(NodeId to, boolean wasDelivered) {
        compaction.onSnapshotSent(to, wasDelivered);
        if (wasDelivered) {
            counters.recordSnapshotSent();
            sentIndex = compaction.pinnedIndex(to).orElse(sentIndex);
        }
        LOG.info("event=snapshot-outcome node={} to={} arrived={}", self, to, wasDelivered);
    }

    /**
     * Returns a lower bound on the last log index in the most recently delivered snapshot, or 0 if no snapshot was
     * delivered. Thread-safe.
     */
    long sentIndex() {
        return sentIndex;
    }

    /** Returns the last index of the newest installed snapshot; 0 if there was none. Thread-safe. */
    long installedIndex() {
        return installedIndex;
    }
}
