package dlsms.client;

import java.util.Optional;

/**
 * Detects that the cluster has lost its majority: one node reports this, and no other node contradicts it. The
 * reporting node may itself be cut off, so all nodes are asked. Used for a single call; not thread-safe.
 */
final class LostMajority {

    private final int nodes;
    private int agreeing; // consecutive attempts that reported a lost majority or reached no node
    private boolean maybeDone;
    private Optional<ClusterError> reportedError = Optional.empty();

    /** @param nodes number of nodes that are asked in turn */
    LostMajority(int nodes) {
        this.nodes = nodes;
    }

    /** Records the outcome of an attempt. */
    void heard(ClusterError error) {
        maybeDone |= error.maybeDone();
        if (error.lacksMajority()) {
            reportedError = Optional.of(error);
        }
        if (error.lacksMajority() || error.unreachable()) {
            agreeing += 1;
        } else {
            agreeing = 0;
            reportedError = Optional.empty();
        }
    }

    /**
     * Returns whether a node has reported a lost majority. The remaining nodes are then tried with a shorter timeout.
     */
    boolean isSaid() {
        return reportedError.isPresent();
    }

    /** Returns the lost-majority error once all nodes have been tried. */
    Optional<ClusterError> certain() {
        return agreeing >= nodes
                ? reportedError.map(error -> maybeDone ? error.afterUnknown() : error)
                : Optional.empty();
    }
}
