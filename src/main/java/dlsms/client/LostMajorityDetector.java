package dlsms.client;

import java.util.Optional;

/**
 * Detects that the cluster has lost its majority: one node reports this, and no other node contradicts it. The
 * reporting node may itself be cut off, so all nodes are asked. Used for a single call; not thread-safe.
 */
final class LostMajorityDetector {

    private final int nodeCount;
    private int consecutiveFailures; // consecutive attempts that reported a lost majority or reached no node
    private boolean mayBeApplied;
    private Optional<ClusterError> reportedError = Optional.empty();

    /** @param nodeCount number of nodes that are asked in turn */
    LostMajorityDetector(int nodeCount) {
        this.nodeCount = nodeCount;
    }

    /** Records the outcome of an attempt. */
    void recordFailure(ClusterError error) {
        mayBeApplied |= error.mayBeApplied();
        if (error.lacksMajority()) {
            reportedError = Optional.of(error);
        }
        if (error.lacksMajority() || error.unreachable()) {
            consecutiveFailures += 1;
        } else {
            consecutiveFailures = 0;
            reportedError = Optional.empty();
        }
    }

    /**
     * Returns whether a node has reported a lost majority. The remaining nodes are then tried with a shorter timeout.
     */
    boolean isReported() {
        return reportedError.isPresent();
    }

    /** Returns the lost-majority error once all nodes have been tried. */
    Optional<ClusterError> confirmedError() {
        return consecutiveFailures >= nodeCount
                ? reportedError.map(error -> mayBeApplied ? error.withUnknownOutcome() : error)
                : Optional.empty();
    }
}
