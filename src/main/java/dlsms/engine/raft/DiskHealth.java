package dlsms.engine.raft;

/** The health of this node's disk. */
public enum DiskHealth {
    GOOD,
    /**
     * Free space is too low to accept new data.
     *
     * <p>A leader with a full disk tries to transfer leadership. It keeps leading until another node takes over,
     * because reads need a leader. A follower with a full disk still accepts a NOOP, and campaigns if no leader was
     * elected within an election timeout.
     *
     * <p>Reads can still be blocked in one case. A follower can store a new leader's NOOP only after storing the
     * commands that precede it. If a majority lacks the space for those commands, the NOOP can't be committed, and all
     * reads are blocked until space is freed.
     */
    FULL,
    /**
     * A write failed or took too long, and no write has completed in time since. A leader steps down, even if no voter
     * can take over. The node never campaigns.
     */
    SICK
}
