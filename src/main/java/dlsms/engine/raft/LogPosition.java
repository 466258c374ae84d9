package dlsms.engine.raft;

/**
 * The position of an entry, or the end of a log. A later term is greater, then a greater index (§5.4.1). Both start at
 * 1; 0 stands for the position before the first entry.
 */
public record LogPosition(long term, long index) implements Comparable<LogPosition> {

    /** The position before the first entry. */
    public static final LogPosition NONE = new LogPosition(0, 0);

    /** @throws IllegalArgumentException if one of them is negative */
    public LogPosition {
        if (term < 0 || index < 0) {
            throw new IllegalArgumentException("term and index are not negative: " + term + ", " + index);
        }
    }

    @Override
    public int compareTo(LogPosition other) {
        int byTerm = Long.compare(term, other.term);
        return byTerm == 0 ? Long.compare(index, other.index) : byTerm;
    }

    // Written by hand for the same reason as in NodeId.
    @Override
    public boolean equals(Object other) {
        return other instanceof LogPosition position && term == position.term && index == position.index;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(31 * term + index);
    }

    /** For example {@code 4.17}: entry 17, of term 4. */
    @Override
    public String toString() {
        return term + "." + index;
    }
}
