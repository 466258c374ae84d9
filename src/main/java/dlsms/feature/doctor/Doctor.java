package dlsms.feature.doctor;

import dlsms.engine.node.NodeView;
import dlsms.service.Blocking;
import dlsms.service.Gateway;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Collects the health checks of all nodes. Each node runs its own, with its own files and network. Thread-safe. */
public final class Doctor {

    private static final Duration PEER_TIMEOUT = HealthCheck.TIMEOUT.plusSeconds(2);

    static final Finding NODE_UNREACHABLE = CheckTopic.NODES.problem(
            "The node doesn't answer. Read its log and start it. If it is running, check its peer port.");

    private final Gateway gateway;
    private final List<HealthCheck> nodeChecks;
    private final List<HealthCheck> clusterChecks;
    private final Peers peers;
    private final HealthHistory history = new HealthHistory();

    /** Calls {@link #encodedNodeFindings} on another node. */
    public interface Peers {

        /** The future fails if the peer doesn't answer. */
        CompletableFuture<byte[]> diagnose(String peer, Duration timeout);
    }

    public Doctor(Gateway gateway, List<HealthCheck> nodeChecks, Peers peers) {
        this.gateway = gateway;
        this.nodeChecks = Stream.concat(
                        nodeChecks.stream(),
                        Stream.of(HealthCheck.local(
                                CheckTopic.NODES,
                                () -> LostData.reportLogEnd(gateway.node().view()))))
                .toList();
        this.clusterChecks = ClusterChecks.of(gateway);
        this.peers = peers;
    }

    public HealthHistory history() {
        return history;
    }

    /** Encodes this node's record of the daily checks for a peer. */
    public byte[] encodedHealth() {
        return DoctorProtos.encodeHealth(history.current());
    }

    Diagnosis latestDiagnosis() {
        return history.current().diagnosis();
    }

    /** Diagnoses the cluster for a caller. The result also replaces the one that staff see on their pages. */
    Diagnosis diagnose() {
        Diagnosis diagnosis = checkAllNodes();
        history.recordDiagnosis(diagnosis, Instant.now());
        return diagnosis;
    }

    /** Runs the checks of all nodes in parallel, and waits for them. */
    Diagnosis checkAllNodes() {
        NodeView view = gateway.node().view();
        var pendingResults = new TreeMap<String, CompletableFuture<List<Finding>>>();
        pendingResults.put(view.self(), runChecks(nodeChecks));
        view.members().members().forEach(member -> pendingResults.computeIfAbsent(member.id(), this::diagnosePeer));
        List<Finding> clusterFindings = new ArrayList<>(Blocking.await(runChecks(clusterChecks)));
        var byNode = new TreeMap<String, List<Finding>>();
        pendingResults.forEach((node, findings) -> byNode.put(node, Blocking.await(findings)));
        LostData.find(view.members().members(), byNode).ifPresent(cause -> {
            clusterFindings.remove(ClusterChecks.NO_LEADER);
            clusterFindings.addFirst(cause);
        });
        return Diagnosis.of(clusterFindings, byNode);
    }

    /** Runs this node's checks for a peer. Doesn't wait, because the peer port calls it. */
    public CompletableFuture<byte[]> encodedNodeFindings() {
        return runChecks(nodeChecks).thenApply(DoctorProtos::encode);
    }

    private CompletableFuture<List<Finding>> diagnosePeer(String peer) {
        return peers.diagnose(peer, PEER_TIMEOUT)
                .thenApply(DoctorProtos::decode)
                .exceptionally(error -> List.of(NODE_UNREACHABLE));
    }

    private static CompletableFuture<List<Finding>> runChecks(List<HealthCheck> checks) {
        var pendingResults = checks.stream().map(HealthCheck::run).toList();
        return CompletableFuture.allOf(pendingResults.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> pendingResults.stream()
                        .flatMap(each -> each.join().stream())
                        .toList());
    }
}
