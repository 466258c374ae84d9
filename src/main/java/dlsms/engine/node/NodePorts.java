package dlsms.engine.node;

/**
 * The interfaces between the loop and everything outside the algorithm.
 *
 * @param io completes the answers to callers, except for requests that are given up
 */
public record NodePorts(LogStore log, Disk disk, StateMachine machine, Peers peers, Clock clock, IoThread io) {

    /** Creates ports without sockets: answers are completed on the loop's thread. */
    public NodePorts(LogStore log, Disk disk, StateMachine machine, Peers peers, Clock clock) {
        this(log, disk, machine, peers, clock, IoThread.NONE);
    }
}
