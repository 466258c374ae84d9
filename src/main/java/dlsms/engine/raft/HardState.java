package dlsms.engine.raft;

import java.util.Optional;

/**
 * The state that must survive a crash: the newest term that the node has seen, and its vote in that term (§5.1, figure
 * 2). They form one record so that they are written atomically.
 */
public record HardState(long term, Optional<NodeId> vote) {

    /** The state of a node that has never run. */
    public static final HardState INITIAL = new HardState(0, Optional.empty());
}
