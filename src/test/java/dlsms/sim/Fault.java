package dlsms.sim;

/**
 * The faults that a run can inject. Each run picks a random subset, because some faults mask the bugs that others
 * reveal.
 */
enum Fault {
    /** A message never arrives. */
    LOSS,
    /** A message is delayed by much more than a heartbeat interval. */
    DELAY,
    /** Messages on one link arrive out of order. */
    REORDERING,
    DUPLICATION,
    /** Old messages from before elections, restarts and log truncations are delivered again. */
    ECHO,
    /** A group of nodes and the rest can't reach each other. */
    PARTITION,
    /** The leader is cut off with a minority while clients keep calling it, so the logs diverge. */
    SPLIT_LEADER,
    /** Some pairs of nodes can't reach each other, though both may reach a third. */
    PARTIAL_PARTITION,
    /** Messages between two nodes are lost in one direction only. */
    ONE_WAY_CUT,
    /** A connection breaks: messages in flight are lost, and both ends notice. */
    BROKEN_CONNECTION,
    /** A node crashes between two turns and restarts later. */
    CRASH,
    /** A node crashes during a turn, while writing the log or the state. */
    CRASH_IN_TURN,
    /** A node crashes while writing the log and leaves an incomplete record. */
    TORN_WRITE,
    /** A node crashes while installing a snapshot. */
    CRASH_IN_INSTALL,
    /** A crashing node loses some of its unsynced writes, and its peers are not notified. */
    POWER_CUT,
    /** A node shuts down gracefully, answering all pending requests, and restarts later. */
    STOP,
    /** A node is suspended for a while and resumes without noticing. */
    PAUSE,
    /** A node's wall clock is temporarily wrong by seconds, hours or days. Affects only a minority at a time. */
    CLOCK_JUMP,
    /** A node's wall clock temporarily runs too fast or too slow. Affects only a minority at a time. */
    CLOCK_DRIFT,
    /** The nodes tick at different rates, and their monotonic clocks differ slightly in rate. */
    CLOCK_RATE,
    /** A node has long delays between its turns, so that many inputs queue up for each turn. */
    SLOW_TURNS,
    /** Some log writes are slow. */
    SLOW_DISK,
    /** Some log writes take longer than an election. */
    HANGING_DISK,
    /** Writes fail for a while, although some of the failed writes reach the disk. */
    FAILING_DISK,
    /** A disk is almost full for a while. */
    FULL_DISK,
    /** A disk is corrupted. The node detects this when it reads, and continues with a new, empty disk. */
    FLIPPED_BITS,
    /** A node comes back with an empty disk. */
    EMPTY_DISK,
    /** The operator transfers leadership to another node. */
    TRANSFER,
    /** The operator adds a node as a learner. */
    MEMBER_ADDED,
    /** The operator promotes a learner to a voter. */
    MEMBER_PROMOTED,
    /** The operator removes a member, sometimes the leader. */
    MEMBER_REMOVED,
    /** Logs are so short that a node needs a snapshot after a brief absence. */
    SHORT_LOGS,
    /** A snapshot transfer is interrupted. */
    SNAPSHOT_BROKEN,
    /** A chunk of a snapshot arrives again, much later. */
    SNAPSHOT_REPEATED,
    /** Memory and message limits are so small that the leader must read entries for followers from disk. */
    SMALL_LIMITS;

    /** Returns whether this fault, if enabled, lasts for the whole run. */
    boolean isPermanent() {
        return this == CLOCK_RATE || this == SMALL_LIMITS || this == SHORT_LOGS;
    }
}
