package dlsms.cli;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code wait} command: waits until the nodes are ready. Intended for start scripts. */
@Command(description = "Waits until all nodes are ready. Exits with code 9 on timeout.")
final class WaitCommand implements Callable<Integer> {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private Output output;

    @Override
    public Integer call() {
        try (LibraryClient client = cluster.open()) {
            long deadline = System.nanoTime() + cluster.timeout().toNanos();
            List<NodeAddress> unreadyNodes = findUnreadyNodes(client);
            while (!unreadyNodes.isEmpty()) {
                if (System.nanoTime() - deadline >= 0) {
                    throw new FatalCondition(
                            ExitCode.CLUSTER_UNREACHABLE, "not serving yet: " + joinAddresses(unreadyNodes));
                }
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
                unreadyNodes = findUnreadyNodes(client);
            }
            var json = new JsonObject();
            json.add("serving", Json.list(client.nodes(), node -> new JsonPrimitive(node.toString())));
            output.print(() -> "serving: " + joinAddresses(client.nodes()), () -> json);
            return ExitCode.OK.number();
        }
    }

    private static List<NodeAddress> findUnreadyNodes(LibraryClient client) {
        return client.nodes().stream().filter(node -> !client.serves(node)).toList();
    }

    private static String joinAddresses(List<NodeAddress> nodes) {
        return nodes.stream().map(NodeAddress::toString).collect(Collectors.joining(","));
    }
}
