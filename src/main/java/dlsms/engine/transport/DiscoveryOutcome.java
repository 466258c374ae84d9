package dlsms.engine.transport;

import dlsms.engine.raft.Membership;
import java.util.Optional;

/** The result of {@link MemberDiscovery}. */
public sealed interface DiscoveryOutcome {

    /**
     * The members were found: either the founders or the members of an existing cluster. They must be stored before the
     * node starts. If they include this node's disk, the node is a member; otherwise it joins.
     *
     * @param clusterId id of the existing cluster, if it has one
     */
    record Known(Membership membership, Optional<String> clusterId) implements DiscoveryOutcome {}

    /** The node can't start until an operator changes the options of this or another node. */
    record Refused(String why) implements DiscoveryOutcome {}
}
