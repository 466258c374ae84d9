package dlsms.engine.transport;

import dlsms.engine.raft.Membership;
import java.util.Optional;

/** The result of {@link MemberDiscovery}. */
public sealed interface DiscoveryOutcome {

    /**
     * The members are known and must be stored before the node starts: the founders, or the members of an existing
     * cluster. If they name this node's disk, it is a member; otherwise it joins.
     *
     * @param clusterId id of the existing cluster, if there is one that has an id
     */
    record Known(Membership membership, Optional<String> clusterId) implements DiscoveryOutcome {}

    /** The node can't start like this. Somebody must change its options or those of another node. */
    record Refused(String why) implements DiscoveryOutcome {}
}
