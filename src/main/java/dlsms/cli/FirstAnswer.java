package dlsms.cli;

import dlsms.client.ClusterError;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Runs a query that any single node can answer from its own disk. */
final class FirstAnswer {

    private FirstAnswer() {}

    /**
     * Tries the nodes in turn and returns the first answer.
     *
     * @throws ClusterError if all nodes fail; a refusal takes precedence over a connection error
     */
    static <T> T of(LibraryClient client, Function<NodeAddress, T> query) {
        List<ClusterError> errors = new ArrayList<>();
        for (NodeAddress node : client.nodes()) {
            try {
                return query.apply(node);
            } catch (ClusterError e) {
                errors.add(e);
            }
        }
        throw errors.stream().filter(error -> !error.unreachable()).findFirst().orElse(errors.getFirst());
    }
}
