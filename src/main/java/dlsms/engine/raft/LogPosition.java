package dlsms.engine.raft;

/**
 * The position of an entry, or the end of a log. Positions are ordered by term, then by index (§5.4.1). Both start at
 * 1; 0 denotes the position before the first entry.
 */
public record LogPosition(long term, long index) implements Comparable<LogPosition> {

    /** The position before the first entry. */
    public static final LogPosition NONE = new LogPosition(0, 0);

    /** @throws IllegalArgumentException if the term or the index is negative */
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

    // Written by hand, because the JVM generates a record's default implementation at the first call, which slows down
    // startup.
    @Override
    public boolean equals(Object other) {
        return other instanceof LogPosition position && term == position.term && index == position.index;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(31 * term + index);
    }

    /** Returns term and index, for example {@code 4.17} for entry 17 of term 4. */
    @Override
    public String toString() {
        return term + "." + index;
    }
}
