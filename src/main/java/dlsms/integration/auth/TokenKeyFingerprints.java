package dlsms.integration.auth;

import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/**
 * Checks whether all nodes accept each other's tokens. Each node sends the others the fingerprints of its secrets,
 * beginning with the one that signs. Thread-safe.
 */
public final class TokenKeyFingerprints {

    private static final String SEPARATOR = ",";
    private static final int TOLD_CHARS_MAX = 256;

    private final Supplier<List<String>> own;
    private final ConcurrentNavigableMap<String, List<String>> others = new ConcurrentSkipListMap<>();

    /** @param own called each time; returns an empty list if there is no secret yet */
    TokenKeyFingerprints(Supplier<List<String>> own) {
        this.own = own;
    }

    /** This node's fingerprints; empty if there is no secret yet. */
    public List<String> own() {
        return own.get();
    }

    /** The fingerprints as text for the other nodes. */
    public String told() {
        return String.join(SEPARATOR, own());
    }

    /**
     * Records what {@code node} reports.
     *
     * @param told empty if nothing is known about it any more
     */
    public void heard(String node, String told) {
        if (told.isEmpty() || told.length() > TOLD_CHARS_MAX) {
            others.remove(node);
        } else {
            others.put(node, Arrays.asList(told.split(SEPARATOR)));
        }
    }

    /** The nodes that don't accept this node's tokens, or whose tokens this node doesn't accept. */
    public SortedSet<String> differing() {
        SortedSet<String> differing = new TreeSet<>();
        if (others.isEmpty()) {
            return differing; // computing this node's own fingerprints takes a while the first time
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
