package dlsms.engine.transport;

import dlsms.engine.raft.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/**
 * Members that reported another cluster than this node's. A single one may have the wrong data folder. If a majority
 * reports the same cluster, this node has the wrong one. Thread-safe.
 */
final class OtherClusters {

    private final MemberAddresses members;
    private final Supplier<List<String>> formerClusterIds;
    private final SortedMap<NodeId, String> seen = new ConcurrentSkipListMap<>();
    private final CompletableFuture<String> outvoted = new CompletableFuture<>();

    private final CompletableFuture<String> succeeded = new CompletableFuture<>();

    OtherClusters(MemberAddresses members) {
        this(members, List::of);
    }

    /**
     * @param formerClusterIds clusters from which this node's cluster was recovered; reports of their nodes are ignored
     */
    OtherClusters(MemberAddresses members, Supplier<List<String>> formerClusterIds) {
        this.members = members;
        this.formerClusterIds = formerClusterIds;
    }

    /** Records that the peer refused a call because it belongs to {@code clusterId}. */
    void refusedBy(NodeId peer, String clusterId) {
        if (formerClusterIds.get().contains(clusterId)) {
            return;
        }
        seen.put(peer, clusterId);
        long agreeing = seen.entrySet().stream()
                .filter(each ->
                        members.contains(each.getKey()) && each.getValue().equals(clusterId))
                .count();
        if (agreeing > members.size() / 2) {
            outvoted.complete(clusterId);
        }
    }

    /** Records that another node continues this node's cluster {@code clusterId} without this node. */
    void succeeded(String clusterId) {
        succeeded.complete(clusterId);
    }

    /** Completes with the id of this node's cluster when other nodes turn out to continue it without this node. */
    CompletableFuture<String> succeeded() {
        return succeeded;
    }

    /**
     * Completes with the id of the cluster to which a majority of the members belong, if that isn't this node's
     * cluster.
     */
    CompletableFuture<String> outvoted() {
        return outvoted;
    }
}
