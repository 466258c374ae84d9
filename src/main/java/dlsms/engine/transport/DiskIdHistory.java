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
    private final SortedMap<NodeId, List<Long>> seen = new TreeMap<>();

    /** Records a node's disk id. Returns an error message if two nodes use the same name. */
    synchronized Optional<String> register(NodeId id, long disk) {
        List<Long> disks = seen.computeIfAbsent(id, unseen -> new ArrayList<>());
        if (!disks.isEmpty() && disks.getLast() == disk) {
            return Optional.empty();
        }
        if (disks.contains(disk)) {
            return Optional.of("two nodes call themselves " + id + ", with data folders number " + disk + " and "
                    + disks.getLast() + ": each node needs a name of its own");
        }
        if (disks.size() >= IDS_PER_NODE_MAX) {
            disks.removeFirst();
        }
        disks.add(disk);
        return Optional.empty();
    }
}
