package dlsms.engine.transport;

import dlsms.engine.raft.Membership;
import java.util.Optional;

/** The result of {@link MemberDiscovery}. */
public sealed interface DiscoveryOutcome {

    /**
     * The members were found: either the founders of a new cluster or the members of an existing one. The membership
     * must be stored before the node starts. If it lists this node with its current disk id, the node is already a
     * member; otherwise the node must join.
     *
     * @param clusterId id of the existing cluster, if it has one
     */
    record Known(Membership membership, Optional<String> clusterId) implements DiscoveryOutcome {}

    /** The node can't start until an operator changes the options of this or another node. */
    record Refused(String why) implements DiscoveryOutcome {}
}
