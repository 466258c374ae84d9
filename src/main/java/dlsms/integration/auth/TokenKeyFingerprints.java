package dlsms.integration.auth;

import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/**
 * Checks whether all nodes accept each other's tokens. Each node sends the fingerprints of its token secrets to its
 * peers, starting with the signing secret. Thread-safe.
 */
public final class TokenKeyFingerprints {

    private static final String SEPARATOR = ",";
    private static final int ENCODED_CHARS_MAX = 256;

    private final Supplier<List<String>> localFingerprints;
    private final ConcurrentNavigableMap<String, List<String>> fingerprintsByPeer = new ConcurrentSkipListMap<>();

    /**
     * @param localFingerprints supplies this node's current fingerprints, or an empty list if there is no secret yet
     */
    TokenKeyFingerprints(Supplier<List<String>> localFingerprints) {
        this.localFingerprints = localFingerprints;
    }

    /** Returns this node's fingerprints, or an empty list if there is no secret yet. */
    public List<String> localFingerprints() {
        return localFingerprints.get();
    }

    /** Encodes this node's fingerprints as a string for sending to other nodes. */
    public String encode() {
        return String.join(SEPARATOR, localFingerprints());
    }

    /**
     * Records the fingerprints received from another node.
     *
     * @param encoded the encoded fingerprints, or an empty string to remove the node
     */
    public void recordPeer(String node, String encoded) {
        if (encoded.isEmpty() || encoded.length() > ENCODED_CHARS_MAX) {
            fingerprintsByPeer.remove(node);
        } else {
            fingerprintsByPeer.put(node, Arrays.asList(encoded.split(SEPARATOR)));
        }
    }

    /** Returns the nodes that reject this node's tokens or whose tokens this node rejects. */
    public SortedSet<String> mismatchedNodes() {
        SortedSet<String> mismatchedNodes = new TreeSet<>();
        if (fingerprintsByPeer.isEmpty()) {
            return mismatchedNodes; // computing the local fingerprints is slow on first use
        }
        List<String> ownFingerprints = localFingerprints();
        fingerprintsByPeer.forEach((node, peerFingerprints) -> {
            boolean isCompatible = ownFingerprints.isEmpty()
                    || peerFingerprints.contains(ownFingerprints.getFirst())
                            && ownFingerprints.contains(peerFingerprints.getFirst());
            if (!isCompatible) {
                mismatchedNodes.add(node);
            }
        });
        return mismatchedNodes;
    }
}
