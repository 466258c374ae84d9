package dlsms.engine.raft;

import java.util.regex.Pattern;

/** The name of a member, which stays the same while its disk lives: 1 to 32 letters, digits, {@code -} or {@code _}. */
public record NodeId(String value) implements Comparable<NodeId> {

    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9_-]{1,32}");

    /** @throws IllegalArgumentException if the text has another form */
    public NodeId {
        if (!FORM.matcher(value).matches()) {
            throw new IllegalArgumentException("a node id has 1 to 32 letters, digits, '-' or '_', not: " + value);
        }
    }

    @Override
    public int compareTo(NodeId other) {
        return value.compareTo(other.value);
    }

    // Does the same as the record's own method. The JVM would generate that one at its first call, which delays the
    // start.
    @Override
    public boolean equals(Object other) {
        return other instanceof NodeId id && value.equals(id.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public String toString() {
        return value;
    }
}
