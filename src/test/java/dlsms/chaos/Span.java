package dlsms.chaos;

/** A time range in epoch seconds, from {@code start} inclusive to {@code end} exclusive. */
record Span(long start, long end) implements Comparable<Span> {
    Span {
        if (end <= start) {
            throw new IllegalArgumentException("ends at " + end + ", before it begins at " + start);
        }
    }

    boolean overlaps(Span other) {
        return start < other.end && other.start < end;
    }

    @Override
    public int compareTo(Span other) {
        return start == other.start ? Long.compare(end, other.end) : Long.compare(start, other.start);
    }
}
