package dlsms.engine.raft;

/** The health of this node's disk. */
public enum DiskHealth {
    GOOD,
    /**
     * Free space is too low to accept new data. A leader tries to transfer leadership, but keeps leading until another
     * node takes over, because reads need a leader. A node with a full disk also accepts a NOOP, and campaigns if no
     * leader was elected within an election timeout. A new leader's log may end with commands that a majority can't
     * store. In that case its NOOP and all reads are blocked until space is freed.
     */
    FULL,
    /**
     * A write failed or took too long, and no write has completed in time since. A leader steps down, even if no voter
     * can take over. The node never campaigns.
     */
    SICK
}
