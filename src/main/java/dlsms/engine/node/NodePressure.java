package dlsms.engine.node;

import java.util.SortedMap;

/**
 * Counts the requests that wait for an answer now and those that were refused, for operators.
 *
 * @param refused number of refused requests since the start, by the limit that was reached; {@code leader} counts what
 *     the leader refused to this node's callers
 */
public record NodePressure(Queue proposals, Queue reads, SortedMap<String, Long> refused) {

    /**
     * The waiting requests of one kind.
     *
     * @param waitingMax current limit of waiting requests
     * @param oldestNanos how long the oldest one has waited; 0 if none waits
     */
    public record Queue(int waiting, int waitingMax, long oldestNanos) {}
}
