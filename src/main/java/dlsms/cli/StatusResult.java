package dlsms.cli;

import dlsms.client.ClusterError;
import dlsms.client.NodeAddress;
import dlsms.wire.library.GetStatusResponse;

/** The result of asking one node for its status. */
sealed interface StatusResult {

    NodeAddress address();

    record Answered(NodeAddress address, GetStatusResponse status) implements StatusResult {}

    /**
     * A node that returned no status.
     *
     * @param refused true if the node answered with an error, false if it was unreachable
     */
    record Failed(NodeAddress address, boolean refused, String reason) implements StatusResult {

        static Failed of(NodeAddress node, ClusterError error) {
            boolean refused = !error.unreachable();
            return new Failed(node, refused, refused ? FailureReport.describe(error) : "unreachable");
        }
    }
}
