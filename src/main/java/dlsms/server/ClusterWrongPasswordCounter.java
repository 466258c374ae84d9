package dlsms.server;

import dlsms.engine.node.Node;
import dlsms.engine.raft.NodeId;
import dlsms.engine.transport.PeerLinks;
import dlsms.engine.transport.SignInAttemptCounter;
import dlsms.integration.ldap.WrongPasswordCounter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Counts each account's failed password attempts on the leader, so that one limit applies to the whole cluster. The
 * limit is too low to divide among the nodes, because LDAP directories lock an account after as few as five failures.
 */
record ClusterWrongPasswordCounter(Node node, PeerLinks links) implements WrongPasswordCounter {

    @Override
    public Duration countAttempt(String account, int attemptsMax, Duration resetAfter) {
        return sendToLeader(account, attemptsMax, resetAfter).join();
    }

    @Override
    public void reset(String account) {
        sendToLeader(account, 0, Duration.ZERO);
    }

    private CompletableFuture<Duration> sendToLeader(String account, int attemptsMax, Duration resetAfter) {
        Optional<NodeId> leader =
                node.isLeader() ? Optional.empty() : node.leader().map(NodeId::new);
        return links.countAttempt(leader, new SignInAttemptCounter.Attempt(account, attemptsMax, resetAfter));
    }
}
