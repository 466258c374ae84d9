package dlsms.engine.transport;

import dlsms.engine.raft.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/**
 * Tracks members that belong to a different cluster than this node. A single such member probably has the wrong data
 * folder. If a majority reports the same other cluster, this node has the wrong data folder. Thread-safe.
 */
final class ClusterMismatchDetector {

    private final MemberAddresses members;
    private final Supplier<List<String>> formerClusterIds;
    private final SortedMap<NodeId, String> clusterIdsByPeer = new ConcurrentSkipListMap<>();
    private final CompletableFuture<String> majorityClusterId = new CompletableFuture<>();

    private final CompletableFuture<String> supersededClusterId = new CompletableFuture<>();

    ClusterMismatchDetector(MemberAddresses members) {
        this(members, List::of);
    }

    /**
     * @param formerClusterIds the ids that this node's cluster had before it was recovered; refusals from nodes that
     *     still use such an id are ignored
     */
    ClusterMismatchDetector(MemberAddresses members, Supplier<List<String>> formerClusterIds) {
        this.members = members;
        this.formerClusterIds = formerClusterIds;
    }

    /** Records that the peer refused a call because it belongs to {@code clusterId}. */
    void onRefused(NodeId peer, String clusterId) {
        if (formerClusterIds.get().contains(clusterId)) {
            return;
        }
        clusterIdsByPeer.put(peer, clusterId);
        long memberCount = clusterIdsByPeer.entrySet().stream()
                .filter(each ->
                        members.contains(each.getKey()) && each.getValue().equals(clusterId))
                .count();
        if (memberCount > members.size() / 2) {
            majorityClusterId.complete(clusterId);
        }
    }

    /**
     * Records that an operator has recovered the cluster {@code clusterId} on other nodes, and that this node is not
     * part of the recovered cluster.
     */
    void markSuperseded(String clusterId) {
        supersededClusterId.complete(clusterId);
    }

    /** Returns a future that completes with this node's cluster id if that cluster was recovered without this node. */
    CompletableFuture<String> whenSuperseded() {
        return supersededClusterId;
    }

    /** Returns a future that completes with the id of another cluster if a majority of the members belong to it. */
    CompletableFuture<String> whenInWrongCluster() {
        return majorityClusterId;
    }
}
