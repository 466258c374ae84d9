package dlsms.engine.raft;

import java.util.regex.Pattern;

/** The name of a member, fixed for the lifetime of its disk: 1 to 32 letters, digits, {@code -} or {@code _}. */
public record NodeId(String value) implements Comparable<NodeId> {

    private static final Pattern PATTERN = Pattern.compile("[A-Za-z0-9_-]{1,32}");

    /** @throws IllegalArgumentException if the string is not a valid node id */
    public NodeId {
        if (!PATTERN.matcher(value).matches()) {
            throw new IllegalArgumentException("a node id has 1 to 32 letters, digits, '-' or '_', not: " + value);
        }
    }

    @Override
    public int compareTo(NodeId other) {
        return value.compareTo(other.value);
    }

    // Written by hand, because the JVM generates a record's default implementation at the first call, which slows down
    // startup.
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
