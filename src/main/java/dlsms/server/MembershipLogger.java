package dlsms.server;

import dlsms.engine.node.Node;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftStatus;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs a node's role in the cluster whenever it changes. Confined to one thread. */
final class MembershipLogger {

    private static final Logger LOG = LoggerFactory.getLogger(MembershipLogger.class);

    private final Node node;
    private Optional<Member.Role> lastLoggedRole = Optional.of(Member.Role.VOTER);

    MembershipLogger(Node node) {
        this.node = node;
    }

    /** Logs the role if it has changed. Called periodically. */
    void logIfChanged() {
        RaftStatus status = node.status();
        NodeId self = status.self();
        Optional<Member.Role> currentRole =
                status.membership().membership().member(self).map(Member::role);
        if (currentRole.equals(lastLoggedRole)) {
            return;
        }
        lastLoggedRole = currentRole;
        currentRole.ifPresentOrElse(
                memberRole -> LOG.info("event=member node={} role={}", self, memberRole),
                () -> LOG.warn(
                        "event=outside node={} this node is no member by its own log: it was removed, or is still to be"
                                + " added (bin/dlsms member add); it takes no part until then",
                        self));
    }
}
