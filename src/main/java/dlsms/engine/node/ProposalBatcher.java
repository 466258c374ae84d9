package dlsms.engine.node;

import java.util.ArrayDeque;
import java.util.Collection;

/**
 * Groups proposals into batches. Replicating a batch (an append, a sync and an acknowledgement per follower) costs
 * nearly the same for one entry as for a hundred, so new proposals are collected while the previous batch is in flight.
 * Callers usually propose again soon after they are answered. After a large batch, the next batch therefore waits
 * briefly for those callers.
 *
 * <p>A single caller never waits. The wait for an in-flight batch is bounded; after that the next batch is sent in
 * parallel. Guarded by the inbox's lock.
 *
 * <p>Proposals wait up to 40 ms for the batch in flight. If that batch answered eight or more callers, they also wait
 * for those callers' next requests, for twice its duration and at most 20 ms.
 *
 * <p>Every follower gets every batch at once. Sending to the fastest majority first didn't raise throughput, and made
 * p99 worse, because one slow follower then delays a commit.
 *
 * <p>A batch costs about fifty times as much CPU as an entry in it. With 64 callers on two cores, waiting gives 1.75
 * times the throughput and two thirds of the p99. If the callers don't return, as in a rush, the delay is wasted.
 */
final class ProposalBatcher {

    private final NodeSettings.Batching settings;
    private final int batchSizeMax;
    private final ArrayDeque<CallerRequest> queue = new ArrayDeque<>();
    private int targetSize; // proposals are held back until this many are waiting
    private long holdUntilNanos; // when to stop holding proposals back; unused if targetSize is 0
    private long batchStartNanos; // when the newest batch was taken

    ProposalBatcher(NodeSettings settings) {
        this.settings = settings.batching();
        this.batchSizeMax = settings.limits().inputsPerTurnMax();
    }

    /** Adds a proposal. Returns whether a turn should take the waiting proposals now. */
    boolean add(CallerRequest proposal, long nowNanos) {
        queue.add(proposal);
        return !isHolding(nowNanos);
    }

    int size() {
        return queue.size();
    }

    /** Returns whether a turn should take the waiting proposals now. */
    boolean isDue(long nowNanos) {
        return !queue.isEmpty() && !isHolding(nowNanos);
    }

    /** Returns how long the main loop may sleep before the next batch is due, capped at {@code nanos}. */
    long sleepNanos(long nowNanos, long nanos) {
        return isHolding(nowNanos) ? Math.min(nanos, holdUntilNanos - nowNanos) : nanos;
    }

    /** Moves the proposals for this turn to {@code batch}. */
    void drainTo(Collection<CallerRequest> batch, long nowNanos) {
        if (isHolding(nowNanos)) {
            return;
        }
        targetSize = 0;
        if (!queue.isEmpty()) {
            batchStartNanos = nowNanos;
        }
        for (int i = 0; i < batchSizeMax && !queue.isEmpty(); i++) {
            batch.add(queue.poll());
        }
    }

    /** Records that the last batch is in the log and is being replicated. */
    void onBatchStarted() {
        hold(Integer.MAX_VALUE, batchStartNanos, settings.inFlightWaitMax().toNanos());
    }

    /**
     * Records that nothing is being replicated any more.
     *
     * @param answeredCount number of callers that were just answered
     */
    void onBatchEnded(int answeredCount, long nowNanos) {
        if (answeredCount < settings.answeredMin()) {
            targetSize = 0;
        } else {
            long elapsedNanos = nowNanos - batchStartNanos;
            int expectedCallerCount = Math.min(answeredCount + queue.size(), batchSizeMax);
            hold(
                    expectedCallerCount,
                    nowNanos,
                    Math.min(2 * elapsedNanos, settings.lingerMax().toNanos()));
        }
    }

    private void hold(int count, long sinceNanos, long nanos) {
        targetSize = count;
        holdUntilNanos = sinceNanos + nanos;
    }

    private boolean isHolding(long nowNanos) {
        return queue.size() < targetSize && nowNanos - holdUntilNanos < 0;
    }
}
