package dlsms.engine.node;

import java.util.ArrayDeque;
import java.util.Collection;

/**
 * Holds back {@link ReadLevel.Batched} reads that follow each other closely. Confirming a batch costs ten messages on
 * five nodes, however many reads it has, and a few hundred reads a second rarely overlap by chance.
 *
 * <p>The reads are released when the next message from a peer arrives. Without writes, that is the leader's heartbeat
 * or its acknowledgement. So all nodes ask at the same moment, while they are awake anyway, and share the leader's
 * rounds. A read doesn't wait if the last batch is long ago, or if no messages arrive, as on a single node.
 *
 * <p>Only the latency depends on this timing. Raft sees a read when it is released, and confirms it with a round that
 * begins later still. Guarded by the inbox's lock.
 *
 * <p>Only the reads that start streams are batched. By its rate alone, a node can't tell a crowd from one client that
 * reads in a loop. Holding every read would limit that client to ten reads a second. A read is held if it follows
 * another within 125 ms.
 *
 * <p>In a rush, the seats appear about 50 ms later. Leader leases would save the messages, but rely on clocks.
 */
final class ReadBatcher {

    private final long intervalMinNanos; // until then, messages release nothing: they may confirm the last batch
    private final long intervalMaxNanos; // a little longer than the heartbeat interval
    private final int batchSizeMax;
    private final ArrayDeque<CallerRequest> queue = new ArrayDeque<>();
    private volatile int size;
    private long lastBatchNanos;
    private long lastMessageNanos;

    ReadBatcher(NodeSettings settings, long nowNanos) {
        long tickNanos = settings.tick().toNanos();
        long heartbeatNanos = settings.raft().heartbeatTicks() * tickNanos;
        intervalMinNanos = heartbeatNanos / 2;
        intervalMaxNanos = heartbeatNanos + tickNanos;
        batchSizeMax = settings.limits().inputsPerTurnMax();
        lastBatchNanos = nowNanos - intervalMaxNanos;
        lastMessageNanos = nowNanos - intervalMaxNanos;
    }

    /** Adds a read. Returns whether a turn should take the waiting reads now. */
    boolean add(CallerRequest read, long nowNanos) {
        queue.add(read);
        size = queue.size();
        return isDue(nowNanos);
    }

    /** Needs no lock. */
    int size() {
        return size;
    }

    /** Returns whether a turn should take the waiting reads now, even without a message. */
    boolean isDue(long nowNanos) {
        return !queue.isEmpty()
                && (queue.size() >= batchSizeMax
                        || nowNanos - lastBatchNanos >= intervalMaxNanos
                        || nowNanos - lastMessageNanos >= intervalMaxNanos);
    }

    /** Returns how long the main loop may sleep before the waiting reads are due, capped at {@code nanos}. */
    long sleepNanos(long nowNanos, long nanos) {
        return queue.isEmpty() ? nanos : Math.min(nanos, lastBatchNanos + intervalMaxNanos - nowNanos);
    }

    /**
     * Moves the reads for this turn to {@code batch}.
     *
     * @param hasMessage whether the turn handles a message from a peer
     */
    void drainTo(Collection<CallerRequest> batch, boolean hasMessage, long nowNanos) {
        boolean isReleased = isDue(nowNanos) || hasMessage && nowNanos - lastBatchNanos >= intervalMinNanos;
        if (hasMessage) {
            lastMessageNanos = nowNanos;
        }
        if (isReleased && !queue.isEmpty()) {
            lastBatchNanos = nowNanos;
            for (int i = 0; i < batchSizeMax && !queue.isEmpty(); i++) {
                batch.add(queue.poll());
            }
            size = queue.size();
        }
    }
}
