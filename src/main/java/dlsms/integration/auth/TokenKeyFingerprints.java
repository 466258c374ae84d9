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

    private final Supplier<List<String>> local;
    private final ConcurrentNavigableMap<String, List<String>> byPeer = new ConcurrentSkipListMap<>();

    /** @param local supplies this node's current fingerprints, or an empty list if there is no secret yet */
    TokenKeyFingerprints(Supplier<List<String>> local) {
        this.local = local;
    }

    /** Returns this node's fingerprints, or an empty list if there is no secret yet. */
    public List<String> local() {
        return local.get();
    }

    /** Encodes this node's fingerprints as a string for sending to other nodes. */
    public String encode() {
        return String.join(SEPARATOR, local());
    }

    /**
     * Records the fingerprints received from another node.
     *
     * @param encoded the encoded fingerprints, or an empty string to remove the node
     */
    public void recordPeer(String node, String encoded) {
        if (encoded.isEmpty() || encoded.length() > ENCODED_CHARS_MAX) {
            byPeer.remove(node);
        } else {
            byPeer.put(node, Arrays.asList(encoded.split(SEPARATOR)));
        }
    }

    /** Returns the nodes that reject this node's tokens or whose tokens this node rejects. */
    public SortedSet<String> mismatchedNodes() {
        SortedSet<String> differing = new TreeSet<>();
        if (byPeer.isEmpty()) {
            return differing; // computing the local fingerprints is slow on first use
        }
        List<String> ours = local();
        byPeer.forEach((node, theirs) -> {
            boolean isCompatible =
                    ours.isEmpty() || theirs.contains(ours.getFirst()) && ours.contains(theirs.getFirst());
            if (!isCompatible) {
                differing.add(node);
            }
        });
        return differing;
    }
}
