package dlsms.server;

import dlsms.engine.node.NodeView;
import dlsms.engine.raft.NodeId;
import dlsms.feature.doctor.CheckTopic;
import dlsms.feature.doctor.Finding;
import dlsms.feature.doctor.Remedy;
import dlsms.server.config.ConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the Helm chart's value {@code nodes} with the cluster's members.
 *
 * @param peersFile the chart's current list of pods. Unlike {@code --peers}, it changes while the node runs
 */
record ChartCheck(Path peersFile) {

    /** Returns empty outside the chart's pods. Kubernetes mounts a ConfigMap with the link {@code ..data}. */
    static Optional<ChartCheck> find(Map<String, String> environment) {
        return Optional.ofNullable(environment.get("DLSMS_CLUSTER_DIR"))
                .map(folder -> Path.of(folder, "..data", "peers"))
                .filter(Files::exists)
                .map(ChartCheck::new);
    }

    List<Finding> run(List<NodeView.MemberView> members) throws IOException {
        List<String> pods = ConfigReader.parsePeers(Files.readString(peersFile)).keySet().stream()
                .map(NodeId::value)
                .toList();
        List<String> voters = members.stream()
                .filter(member -> !member.role().equals("learner"))
                .map(NodeView.MemberView::id)
                .toList();
        if (voters.equals(pods)) {
            return List.of();
        }
        String text = "The chart has nodes: " + pods.size() + ", but the voters are " + String.join(", ", voters) + ".";
        List<String> remaining = voters.stream().filter(pods::contains).toList();
        if (2 * remaining.size() <= voters.size()) {
            return List.of(CheckTopic.NODES.problem(
                    text + " Too few of them have a pod. Set nodes to " + voters.size()
                            + " again, with 'helm rollback' or in the values.",
                    Remedy.RESTORE_PODS));
        }
        return List.of(CheckTopic.NODES.problem(
                text + " A restart or a failure can stop the site. If you are shrinking the cluster, lower nodes now.",
                Remedy.RESIZE_PODS,
                remaining.getFirst(),
                Integer.toString(pods.size())));
    }
}
