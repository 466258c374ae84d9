package dlsms.engine.node;

import dlsms.engine.port.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits how many requests of one kind may wait for an answer. The limit approximates the number that the node can
 * answer within the acceptable delay. Further requests are refused immediately, before any work is done.
 *
 * <p>The limit is adjusted at intervals, based on the quickest answer of each interval. This tells a short burst, in
 * which some answers are still quick, from lasting overload, in which all are slow. If even the quickest answer was
 * slow in two consecutive intervals, the limit falls. If requests were refused although answers were quick, the limit
 * rises.
 *
 * <p>An answer is slow if its latency exceeds the baseline by more than {@link NodeSettings.AdmissionLimits#waitMax}.
 * The baseline is the latency measured without a queue. If the disk becomes slower, requests are refused only until the
 * baseline has adapted.
 *
 * <p>If the leader refuses requests that this node has forwarded, this node refuses a share of further requests itself.
 *
 * <p>Judging by the quickest answer is CoDel's criterion. The limit falls to the number of requests answered within the
 * permitted wait (Little's law).
 */
final class AdmissionControl {

    private static final Logger LOG = LoggerFactory.getLogger(AdmissionControl.class);

    /** The minimum time between two log lines about the same limit. */
    private static final long LOG_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    /** The maximum retry delay suggested to refused callers. */
    private static final long RETRY_MILLIS_MAX = 2_000;

    /** The limit rises by 1/STEP_DIVISOR per interval. It can fall faster. */
    private static final int STEP_DIVISOR = 8;

    /** The denominator for {@code shedFraction}: the value that represents 100% of requests. */
    private static final int SHED_FRACTION_DENOMINATOR = 1_024;

    /**
     * The largest share of requests that this node refuses instead of forwarding them to an overloaded leader. Some
     * requests are always forwarded, so that this node notices when the leader has capacity again.
     */
    private static final int SHED_FRACTION_MAX = SHED_FRACTION_DENOMINATOR - SHED_FRACTION_DENOMINATOR / STEP_DIVISOR;

    /**
     * The number of consecutive slow intervals after which the limit falls. A single slow interval may be a pause of
     * the whole machine.
     */
    private static final int SLOW_INTERVALS_THRESHOLD = 2;

    private final String limitName;
    private final String nodeName;
    private final int upperBound;
    private final NodeSettings.AdmissionLimits settings;
    private final Counters counters;
    private final Clock clock;

    private volatile int waitingMax;
    private volatile long retryMillis;

    // Statistics of the current interval, updated from any thread.
    private final LongAdder answeredCount = new LongAdder();
    private final LongAccumulator minLatencyNanos = new LongAccumulator(Math::min, Long.MAX_VALUE);
    private final LongAdder refusedCount = new LongAdder();
    private final LongAdder queueFullRefusals = new LongAdder(); // refused because too many requests were waiting
    private final LongAdder leaderRefusalCount = new LongAdder();
    private volatile int peakWaiting; // approximate: if two threads write at once, the higher value may get lost
    private volatile long leaderRetryMillis;
    private volatile int shedFraction; // as a fraction of SHED_SCALE
    private volatile int shedAccumulator; // running sum of shedFraction; approximate under races

    // The fields below are confined to the main loop's thread.
    private long intervalStartNanos;
    private long baselineLatencyNanos; // how long an answer takes without a queue
    private int slowIntervalCount; // consecutive slow intervals
    private long lastLogNanos;

    /**
     * @param limitName the name of the limit, as reported to refused callers
     * @param upperBound the upper bound of the limit
     */
    AdmissionControl(String limitName, int upperBound, NodeSettings settings, Counters counters, Clock clock) {
        this.limitName = limitName;
        this.nodeName = settings.raft().self().value();
        this.upperBound = upperBound;
        this.settings = settings.admission();
        this.counters = counters;
        this.clock = clock;
        this.waitingMax = Math.min(upperBound, this.settings.waitingInitial());
        this.retryMillis = this.settings.waitMax().toMillis();
        this.intervalStartNanos = clock.nanos();
        this.lastLogNanos = intervalStartNanos - LOG_INTERVAL_NANOS;
    }

    /**
     * Returns whether a new request must be refused, given that {@code waitingCount} requests are already waiting.
     * Refusals are counted. Thread-safe.
     */
    boolean shouldRefuse(int waitingCount) {
        if (waitingCount > peakWaiting) {
            peakWaiting = waitingCount;
        }
        boolean isFull = waitingCount >= waitingMax;
        if (!isFull && !shouldShed()) {
            return false;
        }
        refusedCount.increment();
        if (isFull) {
            queueFullRefusals.increment();
        }
        counters.recordRefusal(limitName);
        return true;
    }

    /**
     * Returns whether to refuse this request to relieve the leader. Refusals are spread evenly without randomness: each
     * request adds {@code shedFraction} to a running sum, and is refused if the sum reaches {@link
     * #SHED_FRACTION_DENOMINATOR}.
     */
    private boolean shouldShed() {
        int share = shedFraction;
        if (share == 0) {
            return false;
        }
        int sum = shedAccumulator + share;
        shedAccumulator = sum >= SHED_FRACTION_DENOMINATOR ? sum - SHED_FRACTION_DENOMINATOR : sum;
        return sum >= SHED_FRACTION_DENOMINATOR;
    }

    /** Records a completed request that was queued at {@code queuedAtNanos}. Thread-safe. */
    void recordAnswer(long queuedAtNanos) {
        answeredCount.increment();
        minLatencyNanos.accumulate(clock.nanos() - queuedAtNanos);
    }

    /**
     * Records that the overloaded leader refused a forwarded request, and the retry delay that it suggested.
     * Thread-safe.
     */
    void recordLeaderRefusal(long afterMillis) {
        leaderRefusalCount.increment();
        leaderRetryMillis = afterMillis;
        counters.recordRefusal(Counters.REFUSED_BY_LEADER);
    }

    String limitName() {
        return limitName;
    }

    /** Returns the delay after which a refused caller may retry. Thread-safe. */
    long retryMillis() {
        return retryMillis;
    }

    /** Returns how many requests may currently wait. Thread-safe. */
    int waitingMax() {
        return waitingMax;
    }

    /** Adjusts the limit if the current interval is over. Called periodically on the main loop's thread. */
    void adjustIfDue() {
        long elapsedNanos = clock.nanos() - intervalStartNanos;
        if (elapsedNanos < settings.interval().toNanos()) {
            return;
        }
        long answerCount = answeredCount.sum();
        long leaderRefusals = leaderRefusalCount.sum();
        if (answerCount + leaderRefusals > 0) {
            adjustLimit(answerCount, leaderRefusals, elapsedNanos);
            startInterval();
        } else if (peakWaiting == 0) {
            shedFraction = 0;
            startInterval();
        }
        // If requests are waiting but none has been answered, there is no latency to evaluate. The interval then
        // continues with the same limit.
    }

    private void adjustLimit(long answerCount, long leaderRefusals, long elapsedNanos) {
        long minLatency = minLatencyNanos.get();
        if (answerCount > 0) {
            updateBaselineLatency(minLatency);
        }
        long acceptableNanos = baselineLatencyNanos + settings.waitMax().toNanos();
        long localRefusals = refusedCount.sum();
        int oldLimit = waitingMax;
        int usedCapacity = Math.min(oldLimit, peakWaiting);
        boolean isSlow = answerCount > 0 && !isQueueNegligible() && minLatency > acceptableNanos;
        slowIntervalCount = isSlow ? slowIntervalCount + 1 : 0;
        if (slowIntervalCount >= SLOW_INTERVALS_THRESHOLD) {
            waitingMax = clampLimit(Math.max(answerCount * acceptableNanos / elapsedNanos, usedCapacity / 2), oldLimit);
        } else if (leaderRefusals > 0) {
            waitingMax = clampLimit(usedCapacity - usedCapacity / STEP_DIVISOR, oldLimit);
        } else if (queueFullRefusals.sum() > 0 && !isSlow) {
            waitingMax = Math.min(upperBound, oldLimit + Math.max(1, oldLimit / STEP_DIVISOR));
        }
        shedFraction = leaderRefusals > 0 || shedFraction > 0
                ? computeShedFraction(answerCount, answerCount + localRefusals + leaderRefusals)
                : 0;
        retryMillis = computeRetryMillis(answerCount, localRefusals + leaderRefusals);
        if (localRefusals > 0) {
            logOverload(localRefusals, answerCount, answerCount > 0 ? minLatency : elapsedNanos);
        }
    }

    /**
     * Computes the share of requests that this node refuses instead of forwarding them to an overloaded leader.
     * Refusing locally is cheaper, because a refusal by the leader wastes work on two nodes.
     *
     * <p>The aim is to forward 25% more requests than the leader accepted in the last interval, and at least one more.
     * The share therefore falls as long as the leader accepts all forwarded requests.
     */
    private static int computeShedFraction(long answerCount, long requestCount) {
        return Math.clamp(
                (requestCount - answerCount - Math.max(1, answerCount / 4)) * SHED_FRACTION_DENOMINATOR / requestCount,
                0,
                SHED_FRACTION_MAX);
    }

    private void logOverload(long localRefusals, long answerCount, long minLatency) {
        if (clock.nanos() - lastLogNanos >= LOG_INTERVAL_NANOS) {
            lastLogNanos = clock.nanos();
            LOG.warn(
                    "event=overloaded node={} limit={} refused={} answered={} waiting={} quickest_ms={} usual_ms={}",
                    nodeName,
                    limitName,
                    localRefusals,
                    answerCount,
                    waitingMax,
                    minLatency / 1_000_000,
                    baselineLatencyNanos / 1_000_000);
        }
    }

    /** Returns whether queueing is negligible, meaning that latency depends only on the disk and the network. */
    private boolean isQueueNegligible() {
        return peakWaiting <= settings.negligibleQueueMax();
    }

    private void updateBaselineLatency(long minLatency) {
        if (minLatency < baselineLatencyNanos) {
            baselineLatencyNanos = minLatency;
        } else if (isQueueNegligible()) {
            baselineLatencyNanos += (minLatency - baselineLatencyNanos) / STEP_DIVISOR;
        }
    }

    private int clampLimit(long target, int oldLimit) {
        return (int) Math.min(oldLimit, Math.max(target, Math.min(upperBound, settings.waitingMin())));
    }

    /** Computes the retry delay. It grows with the ratio of refused to answered requests, to spread out the retries. */
    private long computeRetryMillis(long answerCount, long totalRefusals) {
        long baseMillis = settings.waitMax().toMillis();
        long backoffMillis = baseMillis + baseMillis * totalRefusals / Math.max(1, answerCount);
        return Math.min(
                RETRY_MILLIS_MAX, Math.max(backoffMillis, leaderRefusalCount.sum() > 0 ? leaderRetryMillis : 0));
    }

    private void startInterval() {
        intervalStartNanos = clock.nanos();
        answeredCount.reset();
        minLatencyNanos.reset();
        refusedCount.reset();
        queueFullRefusals.reset();
        leaderRefusalCount.reset();
        peakWaiting = 0;
    }
}
