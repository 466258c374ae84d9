package dlsms.engine.raft;

/** How reliable this node's disk is. */
public enum DiskHealth {
    GOOD,
    /**
     * Space is so low that no new data may be accepted. A leader hands over, but leads as long as nobody takes over,
     * because reads need a leader. For the same reason a full node accepts a NOOP, and campaigns if a whole timeout has
     * brought no leader. If its log then ends with commands that a majority of full disks lacks, its NOOP, and with it
     * the reads, wait for space.
     */
    FULL,
    /**
     * A write failed or took too long, and no write has been quick since. A leader steps down, even if no voter can
     * take over. The node never campaigns.
     */
    SICK
}
