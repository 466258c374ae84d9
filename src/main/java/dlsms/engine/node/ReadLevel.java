package dlsms.engine.node;

/** How recent the state for a read must be. */
public sealed interface ReadLevel {

    /** The read reflects every write that completed on any node before the read began (Raft thesis, §6.4). */
    record Linearizable() implements ReadLevel {}

    /**
     * As recent as {@link Linearizable}, and cheaper under load: if it closely follows another such read, it waits for
     * up to a heartbeat interval and a tick. For reads that many callers make once, and not for loops.
     */
    record Batched() implements ReadLevel {}

    /** The read uses this node's state as soon as {@code minIndex} is applied; 0 means at once. */
    record AtLeast(long minIndex) implements ReadLevel {}
}
