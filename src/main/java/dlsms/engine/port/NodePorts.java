package dlsms.engine.port;

/**
 * The interfaces between the main loop and the outside world.
 *
 * @param io the thread that completes callers' futures. If the node gives up on a request, the main loop or the
 *     watchdog completes the future instead
 */
public record NodePorts(LogStore log, Disk disk, StateMachine machine, Peers peers, Clock clock, IoThread io) {

    /** Creates ports without sockets: answers are completed on the loop's thread. */
    public NodePorts(LogStore log, Disk disk, StateMachine machine, Peers peers, Clock clock) {
        this(log, disk, machine, peers, clock, IoThread.NONE);
    }
}
