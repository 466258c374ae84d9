package dlsms.engine.node;

import java.time.Duration;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits how many requests of one kind may wait for an answer: about as many as are answered within the longest
 * acceptable wait. Further requests are refused at once, before they cost anything.
 *
 * <p>The limit is adjusted in intervals. During a burst some requests are still answered quickly; with a standing queue
 * none are. If even the quickest answer took too long twice in a row, the limit falls. If requests were refused
 * although answers were quick, it rises. "Too long" means {@link NodeSettings.Waiting#waitMax} more than an answer
 * takes without a queue, so a slow disk alone doesn't cause refusals for long.
 *
 * <p>If the leader refuses requests that this node has forwarded, this node refuses a share of further ones itself.
 */
final class Admission {

    private static final Logger LOG = LoggerFactory.getLogger(Admission.class);

    /** The minimum time between two log lines about the same limit. */
    private static final long SAY_EVERY_NANOS = Duration.ofSeconds(10).toNanos();

    /** The greatest suggested delay, however many requests were refused for each that was answered. */
    private static final long RETRY_MILLIS_MAX = 2_000;

    /** The limit rises by one part in this many per interval. It can fall faster. */
    private static final int STEP = 8;

    /** The denominator of the share of requests that is refused. */
    private static final int ALL = 1_024;

    /** Some requests are always let through. Otherwise this node would not learn that the leader has room again. */
    private static final int SHARE_MAX = ALL - ALL / STEP;

    /** After so many slow intervals in a row the limit falls. A single one may be a pause of the whole machine. */
    private static final int SLOW_INTERVALS = 2;

    private final String limit;
    private final String node;
    private final int most;
    private final NodeSettings.Waiting settings;
    private final Counters counters;
    private final Clock clock;

    private volatile int waitingMax;
    private volatile long retryMillis;

    // Counted in the current interval, by any thread.
    private final LongAdder answered = new LongAdder();
    private final LongAccumulator quickestNanos = new LongAccumulator(Math::min, Long.MAX_VALUE);
    private final LongAdder refused = new LongAdder();
    private final LongAdder refusedFull = new LongAdder(); // those that were refused because too many were waiting
    private final LongAdder refusedThere = new LongAdder();
    private volatile int peak; // approximate: if two threads write at once, the higher value may get lost
    private volatile long toldMillis;
    private volatile int shareRefused; // in parts of ALL
    private volatile int owed; // approximate

    // Only for the loop's thread.
    private long beganNanos;
    private long usualNanos; // how long an answer takes without a queue
    private int slowIntervals; // consecutive
    private long saidNanos;

    /**
     * @param limit name of the limit, as refused callers see it
     * @param most upper bound of the limit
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
        this.saidNanos = beganNanos - SAY_EVERY_NANOS;
    }

    /** Whether another request must be refused while {@code waiting} requests wait. Counts refusals. Any thread. */
    boolean refuses(int waiting) {
        if (waiting > peak) {
            peak = waiting;
        }
        boolean full = waiting >= waitingMax;
        if (!full && !isOfTheShare()) {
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
     * Spreads refusals evenly without randomness: each request adds its share to a sum, and whenever the sum reaches a
     * whole, that request is refused.
     */
    private boolean isOfTheShare() {
        int share = shareRefused;
        if (share == 0) {
            return false;
        }
        int now = owed + share;
        owed = now >= ALL ? now - ALL : now;
        return now >= ALL;
    }

    /** Records a completed request that was queued at {@code sinceNanos}. Any thread. */
    void answered(long sinceNanos) {
        answered.increment();
        quickestNanos.accumulate(clock.nanos() - sinceNanos);
    }

    /**
     * Records that the leader refused a request because too many wait there, and the delay that it suggested. Any
     * thread.
     */
    void refusedThere(long afterMillis) {
        refusedThere.increment();
        toldMillis = afterMillis;
        counters.refused(Counters.BY_LEADER);
    }

    /** The name of this limit. */
    String limit() {
        return limit;
    }

    /** The delay after which a refused caller may try again. Any thread. */
    long retryMillis() {
        return retryMillis;
    }

    /** Any thread. */
    int waitingMax() {
        return waitingMax;
    }

    /** Ends the interval if it has lasted long enough. Called periodically by the loop's thread. */
    void look() {
        long passedNanos = clock.nanos() - beganNanos;
        if (passedNanos < settings.interval().toNanos()) {
            return;
        }
        long answers = answered.sum();
        long there = refusedThere.sum();
        if (answers + there > 0) {
            judge(answers, there, passedNanos);
            begin();
        } else if (peak == 0) {
            shareRefused = 0;
            begin();
        }
        // Otherwise nothing was answered, so the interval goes on: there is nothing to learn, and the limit still
        // holds.
    }

    private void judge(long answers, long there, long passedNanos) {
        long quickest = quickestNanos.get();
        if (answers > 0) {
            learn(quickest);
        }
        long mayTakeNanos = usualNanos + settings.waitMax().toNanos();
        long turnedAway = refused.sum();
        int before = waitingMax;
        int used = Math.min(before, peak);
        boolean slow = answers > 0 && !queueless() && quickest > mayTakeNanos;
        slowIntervals = slow ? slowIntervals + 1 : 0;
        if (slowIntervals >= SLOW_INTERVALS) {
            waitingMax = between(Math.max(answers * mayTakeNanos / passedNanos, used / 2), before);
        } else if (there > 0) {
            waitingMax = between(used - used / STEP, before);
        } else if (refusedFull.sum() > 0 && !slow) {
            waitingMax = Math.min(most, before + Math.max(1, before / STEP));
        }
        shareRefused = there > 0 || shareRefused > 0 ? share(answers, answers + turnedAway + there) : 0;
        retryMillis = retryMillis(answers, turnedAway + there);
        if (turnedAway > 0) {
            say(turnedAway, answers, answers > 0 ? quickest : passedNanos);
        }
    }

    /**
     * Computes the share of requests to refuse here. The leader then gets a quarter more than it accepts, but at least
     * one more. Each request that the leader refuses has cost two nodes. If the leader accepts all, the share falls.
     */
    private static int share(long answers, long asked) {
        return Math.clamp((asked - answers - Math.max(1, answers / 4)) * ALL / asked, 0, SHARE_MAX);
    }

    private void say(long turnedAway, long answers, long quickest) {
        if (clock.nanos() - saidNanos >= SAY_EVERY_NANOS) {
            saidNanos = clock.nanos();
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

    /** Whether so few requests wait that none waits long for another. Then disk and network determine the time. */
    private boolean queueless() {
        return peak <= settings.queuelessMax();
    }

    private void learn(long quickest) {
        if (quickest < usualNanos) {
            usualNanos = quickest;
        } else if (queueless()) {
            usualNanos += (quickest - usualNanos) / STEP;
        }
    }

    private int between(long wanted, int before) {
        return (int) Math.min(before, Math.max(wanted, Math.min(most, settings.waitingMin())));
    }

    /** If many were refused for each that was answered, they are spread over a longer time. */
    private long retryMillis(long answers, long turnedAway) {
        long once = settings.waitMax().toMillis();
        long spread = once + once * turnedAway / Math.max(1, answers);
        return Math.min(RETRY_MILLIS_MAX, Math.max(spread, refusedThere.sum() > 0 ? toldMillis : 0));
    }

    private void begin() {
        beganNanos = clock.nanos();
        answered.reset();
        quickestNanos.reset();
        refused.reset();
        refusedFull.reset();
        refusedThere.reset();
        peak = 0;
    }
}
