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
    private static final int TEXT_CHARS_MAX = 256;

    private final Supplier<List<String>> own;
    private final ConcurrentNavigableMap<String, List<String>> others = new ConcurrentSkipListMap<>();

    /** @param own supplies this node's current fingerprints, or an empty list if there is no secret yet */
    TokenKeyFingerprints(Supplier<List<String>> own) {
        this.own = own;
    }

    /** Returns this node's fingerprints, or an empty list if there is no secret yet. */
    public List<String> own() {
        return own.get();
    }

    /** Encodes this node's fingerprints as a string for sending to other nodes. */
    public String encode() {
        return String.join(SEPARATOR, own());
    }

    /**
     * Records the fingerprints received from another node.
     *
     * @param encoded the encoded fingerprints, or an empty string to remove the node
     */
    public void recordPeer(String node, String encoded) {
        if (encoded.isEmpty() || encoded.length() > TEXT_CHARS_MAX) {
            others.remove(node);
        } else {
            others.put(node, Arrays.asList(encoded.split(SEPARATOR)));
        }
    }

    /** Returns the nodes that reject this node's tokens or whose tokens this node rejects. */
    public SortedSet<String> differing() {
        SortedSet<String> differing = new TreeSet<>();
        if (others.isEmpty()) {
            return differing; // avoids own(), which is slow on first use
        }
        List<String> ours = own();
        others.forEach((node, theirs) -> {
            boolean fits = ours.isEmpty() || theirs.contains(ours.getFirst()) && ours.contains(theirs.getFirst());
            if (!fits) {
                differing.add(node);
            }
        });
        return differing;
    }
}
