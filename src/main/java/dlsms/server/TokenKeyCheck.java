package dlsms.server;

import dlsms.integration.auth.TokenKeyFingerprints;
import java.util.SortedSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the nodes whose token secret differs from this node's, whenever the list of such nodes changes. Confined to one
 * thread.
 */
final class TokenKeyCheck {

    private static final Logger LOG = LoggerFactory.getLogger(TokenKeyCheck.class);

    private final String nodeId;
    private final TokenKeyFingerprints fingerprints;
    private SortedSet<String> lastMismatchedNodes = new TreeSet<>();

    TokenKeyCheck(String nodeId, TokenKeyFingerprints fingerprints) {
        this.nodeId = nodeId;
        this.fingerprints = fingerprints;
    }

    /** Compares the nodes' token secrets. Called periodically. */
    void compareSecrets() {
        SortedSet<String> mismatchedNodes = fingerprints.mismatchedNodes();
        if (mismatchedNodes.equals(lastMismatchedNodes)) {
            return;
        }
        lastMismatchedNodes = mismatchedNodes;
        if (mismatchedNodes.isEmpty()) {
            LOG.info("event=token-secrets-agree node={}", nodeId);
        } else {
            LOG.warn(
                    "event=token-secrets-differ node={} from={} who logs in at one of them is logged out at the other:"
                            + " give all nodes the same --jwt-secret-file",
                    nodeId,
                    String.join(",", mismatchedNodes));
        }
    }
}
