package dlsms.engine.transport;

import dlsms.engine.raft.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The disk ids that each node has reported. A node that loses its disk returns with a new id, and ids are never reused.
 * If an older id reappears, two nodes must be using the same name. Thread-safe.
 */
final class DiskIdHistory {

    private static final int IDS_PER_NODE_MAX = 100;

    // The disk ids of each node, newest last. Guarded by this object's lock.
    private final SortedMap<NodeId, List<Long>> diskIdsByNode = new TreeMap<>();

    /** Records a node's disk id. Returns an error message if two nodes use the same name. */
    synchronized Optional<String> register(NodeId id, long diskId) {
        List<Long> diskIds = diskIdsByNode.computeIfAbsent(id, unseen -> new ArrayList<>());
        if (!diskIds.isEmpty() && diskIds.getLast() == diskId) {
            return Optional.empty();
        }
        if (diskIds.contains(diskId)) {
            return Optional.of("two nodes call themselves " + id + ", with data folders number " + diskId + " and "
                    + diskIds.getLast() + ": each node needs a name of its own");
        }
        if (diskIds.size() >= IDS_PER_NODE_MAX) {
            diskIds.removeFirst();
        }
        diskIds.add(diskId);
        return Optional.empty();
    }
}
