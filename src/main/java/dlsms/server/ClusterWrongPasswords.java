package dlsms.server;

import dlsms.engine.node.Node;
import dlsms.engine.raft.NodeId;
import dlsms.engine.transport.AttemptCounts;
import dlsms.engine.transport.PeerLinks;
import dlsms.integration.ldap.WrongPasswords;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps a cluster-wide count of failed password attempts on the leader. The limit is too small to split among the
 * nodes, because directories lock an account after as few as five failures.
 */
record ClusterWrongPasswords(Node node, PeerLinks links) implements WrongPasswords {

    @Override
    public CompletableFuture<Duration> count(String account, int max, Duration pause) {
        Optional<NodeId> leader =
                node.leads() ? Optional.empty() : node.leader().map(NodeId::new);
        return links.countAttempt(leader, new AttemptCounts.Attempt(account, max, pause));
    }

    @Override
    public void forget(String account) {
        count(account, 0, Duration.ZERO);
    }
}
