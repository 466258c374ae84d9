package dlsms.engine.node;

import java.util.SortedMap;

/**
 * The numbers of waiting and refused requests, for operators.
 *
 * @param refused number of refused requests since startup, by the limit that was reached; {@code leader} counts
 *     forwarded requests that the leader refused
 */
public record NodePressure(Queue proposals, Queue reads, SortedMap<String, Long> refused) {

    /**
     * The waiting requests of one kind.
     *
     * @param waitingMax the current limit on waiting requests
     * @param longestWaitNanos how long the oldest request has waited; 0 if there is none
     */
    public record Queue(int waiting, int waitingMax, long longestWaitNanos) {}
}
