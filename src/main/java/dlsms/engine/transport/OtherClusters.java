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

    /** Records that this node's cluster {@code clusterId} was recovered on other nodes, without this node. */
    void succeeded(String clusterId) {
        succeeded.complete(clusterId);
    }

    /** Returns a future that completes with this node's cluster id if that cluster was recovered without this node. */
    CompletableFuture<String> succeeded() {
        return succeeded;
    }

    /** Returns a future that completes with the id of another cluster if a majority of the members belong to it. */
    CompletableFuture<String> outvoted() {
        return outvoted;
    }
}
