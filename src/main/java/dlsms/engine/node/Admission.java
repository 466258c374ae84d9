package dlsms.engine.node;

import java.time.Duration;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admission control: limits how many requests of one kind may wait for an answer, to about as many as can be answered
 * within the longest acceptable wait. Further requests are refused immediately, before any work is done.
 *
 * <p>The limit is adjusted at intervals. During a burst some requests are still answered quickly; with a standing queue
 * none are. If even the quickest answer took too long in two consecutive intervals, the limit falls. If requests were
 * refused although answers were quick, it rises. "Too long" means {@link NodeSettings.Waiting#waitMax} more than an
 * answer takes without a queue, so a slow disk alone doesn't cause refusals for long.
 *
 * <p>If the leader refuses requests that this node has forwarded, this node refuses a share of further requests itself.
 */
final class Admission {

    private static final Logger LOG = LoggerFactory.getLogger(Admission.class);

    /** The minimum time between two log lines about the same limit. */
    private static final long LOG_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    /** The maximum retry delay suggested to refused callers. */
    private static final long RETRY_MILLIS_MAX = 2_000;

    /** The limit rises by 1/STEP per interval. It can fall faster. */
    private static final int STEP = 8;

    /** The denominator for {@code shareRefused}: the value that represents 100% of requests. */
    private static final int ALL = 1_024;

    /**
     * The largest share that is refused. Some requests always pass, so that this node notices when the leader has
     * capacity again.
     */
    private static final int SHARE_MAX = ALL - ALL / STEP;

    /**
     * The number of consecutive slow intervals after which the limit falls. A single slow interval may be a pause of
     * the whole machine.
     */
    private static final int SLOW_INTERVALS = 2;

    private final String limit;
    private final String node;
    private final int most;
    private final NodeSettings.Waiting settings;
    private final Counters counters;
    private final Clock clock;

    private volatile int waitingMax;
    private volatile long retryMillis;

    // Statistics of the current interval, updated from any thread.
    private final LongAdder answered = new LongAdder();
    private final LongAccumulator quickestNanos = new LongAccumulator(Math::min, Long.MAX_VALUE);
    private final LongAdder refused = new LongAdder();
    private final LongAdder refusedFull = new LongAdder(); // refused because too many requests were waiting
    private final LongAdder refusedThere = new LongAdder();
    private volatile int peak; // approximate: if two threads write at once, the higher value may get lost
    private volatile long leaderRetryMillis;
    private volatile int shareRefused; // as a fraction of ALL
    private volatile int shareSum; // running sum of shareRefused; approximate under races

    // The fields below are confined to the main loop's thread.
    private long beganNanos;
    private long usualNanos; // how long an answer takes without a queue
    private int slowIntervals; // consecutive slow intervals
    private long loggedNanos;

    /**
     * @param limit the name of the limit, as reported to refused callers
     * @param most the upper bound of the limit
     */
    Admission(String limit, int most, NodeSettings settings, Counters counters, Clock clock) {
        this.limit = limit;
        this.node = settings.raft().self().value();
        this.most = most;
        this.settings = settings.waiting();
        this.counters = counters;
        this.clock = clock;
        this.waitingMax = Math.min(most, this.settings.waitingFirst());
        this.retryMillis = this.settings.waitMax().toMillis();
        this.beganNanos = clock.nanos();
        this.loggedNanos = beganNanos - LOG_INTERVAL_NANOS;
    }

    /**
     * Returns whether a new request must be refused while {@code waiting} requests wait, and counts the refusal.
     * Thread-safe.
     */
    boolean refuses(int waiting) {
        if (waiting > peak) {
            peak = waiting;
        }
        boolean full = waiting >= waitingMax;
        if (!full && !isInRefusedShare()) {
            return false;
        }
        refused.increment();
        if (full) {
            refusedFull.increment();
        }
        counters.refused(limit);
        return true;
    }

    /**
     * Returns whether to shed this request. Refusals are spread evenly without randomness: each request adds the
     * refused share to a running sum, and is refused if the sum reaches {@code ALL}.
     */
    private boolean isInRefusedShare() {
        int share = shareRefused;
        if (share == 0) {
            return false;
        }
        int now = shareSum + share;
        shareSum = now >= ALL ? now - ALL : now;
        return now >= ALL;
    }

    /** Records a completed request that was queued at {@code sinceNanos}. Thread-safe. */
    void answered(long sinceNanos) {
        answered.increment();
        quickestNanos.accumulate(clock.nanos() - sinceNanos);
    }

    /**
     * Records that the overloaded leader refused a forwarded request, and the retry delay that it suggested.
     * Thread-safe.
     */
    void refusedThere(long afterMillis) {
        refusedThere.increment();
        leaderRetryMillis = afterMillis;
        counters.refused(Counters.BY_LEADER);
    }

    String limit() {
        return limit;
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
        long passedNanos = clock.nanos() - beganNanos;
        if (passedNanos < settings.interval().toNanos()) {
            return;
        }
        long answers = answered.sum();
        long there = refusedThere.sum();
        if (answers + there > 0) {
            adjustLimit(answers, there, passedNanos);
            startInterval();
        } else if (peak == 0) {
            shareRefused = 0;
            startInterval();
        }
        // Otherwise requests are waiting but none was answered. There is no data yet, so the interval continues with
        // the same limit.
    }

    private void adjustLimit(long answers, long there, long passedNanos) {
        long quickest = quickestNanos.get();
        if (answers > 0) {
            updateUsualLatency(quickest);
        }
        long mayTakeNanos = usualNanos + settings.waitMax().toNanos();
        long turnedAway = refused.sum();
        int before = waitingMax;
        int used = Math.min(before, peak);
        boolean slow = answers > 0 && !queueless() && quickest > mayTakeNanos;
        slowIntervals = slow ? slowIntervals + 1 : 0;
        if (slowIntervals >= SLOW_INTERVALS) {
            waitingMax = clampLimit(Math.max(answers * mayTakeNanos / passedNanos, used / 2), before);
        } else if (there > 0) {
            waitingMax = clampLimit(used - used / STEP, before);
        } else if (refusedFull.sum() > 0 && !slow) {
            waitingMax = Math.min(most, before + Math.max(1, before / STEP));
        }
        shareRefused = there > 0 || shareRefused > 0 ? share(answers, answers + turnedAway + there) : 0;
        retryMillis = retryMillis(answers, turnedAway + there);
        if (turnedAway > 0) {
            logOverload(turnedAway, answers, answers > 0 ? quickest : passedNanos);
        }
    }

    /**
     * Computes the share of requests to refuse locally, so that the leader receives 25% more requests than it accepts
     * (at least one more). Refusing locally is cheaper, because a refusal by the leader wastes work on two nodes. If
     * the leader accepts all requests, the share falls.
     */
    private static int share(long answers, long asked) {
        return Math.clamp((asked - answers - Math.max(1, answers / 4)) * ALL / asked, 0, SHARE_MAX);
    }

    private void logOverload(long turnedAway, long answers, long quickest) {
        if (clock.nanos() - loggedNanos >= LOG_INTERVAL_NANOS) {
            loggedNanos = clock.nanos();
            LOG.warn(
                    "event=overloaded node={} limit={} refused={} answered={} waiting={} quickest_ms={} usual_ms={}",
                    node,
                    limit,
                    turnedAway,
                    answers,
                    waitingMax,
                    quickest / 1_000_000,
                    usualNanos / 1_000_000);
        }
    }

    /** Returns whether queueing is negligible, meaning that latency depends only on the disk and the network. */
    private boolean queueless() {
        return peak <= settings.queuelessMax();
    }

    private void updateUsualLatency(long quickest) {
        if (quickest < usualNanos) {
            usualNanos = quickest;
        } else if (queueless()) {
            usualNanos += (quickest - usualNanos) / STEP;
        }
    }

    private int clampLimit(long wanted, int before) {
        return (int) Math.min(before, Math.max(wanted, Math.min(most, settings.waitingMin())));
    }

    /** Computes the retry delay. It grows with the ratio of refused to answered requests, to spread out the retries. */
    private long retryMillis(long answers, long turnedAway) {
        long once = settings.waitMax().toMillis();
        long spread = once + once * turnedAway / Math.max(1, answers);
        return Math.min(RETRY_MILLIS_MAX, Math.max(spread, refusedThere.sum() > 0 ? leaderRetryMillis : 0));
    }

    private void startInterval() {
        beganNanos = clock.nanos();
        answered.reset();
        quickestNanos.reset();
        refused.reset();
        refusedFull.reset();
        refusedThere.reset();
        peak = 0;
    }
}
