package dlsms.engine.raft;

/**
 * The position before the oldest entry of the log. Earlier entries were compacted, or never existed here because a
 * snapshot was installed.
 *
 * @param chain rolling hash up to and including {@code position}
 */
public record LogBase(LogPosition position, long chain) {

    /** The base of a log that was never compacted. */
    public static final LogBase NONE = new LogBase(LogPosition.NONE, 0);

    /** Returns the index of {@link #position}; 0 for {@link #NONE}. */
    public long index() {
        return position.index();
    }

    // Written by hand, because the JVM generates a record's default implementation at the first call, which slows down
    // startup.
    @Override
    public boolean equals(Object other) {
        return other instanceof LogBase base && position.equals(base.position) && chain == base.chain;
    }

    @Override
    public int hashCode() {
        return 31 * position.hashCode() + Long.hashCode(chain);
    }
}
