package dlsms.engine.node;

import dlsms.engine.raft.RaftSettings;
import dlsms.engine.time.ClockReadings;
import java.time.Duration;

/**
 * The settings of a node's loop.
 *
 * @param tick time between two ticks of Raft's clock
 */
public record NodeSettings(
        RaftSettings raft,
        Duration tick,
        Limits limits,
        Maintenance maintenance,
        AdmissionLimits admission,
        Batching batching,
        ClockSync clockSync) {

    /** Uses a tick of 25 ms and the default limits. */
    public static NodeSettings of(RaftSettings raft) {
        return new NodeSettings(raft, Duration.ofMillis(25), Limits.DEFAULT);
    }

    /** Uses the default maintenance settings. */
    public NodeSettings(RaftSettings raft, Duration tick, Limits limits) {
        this(raft, tick, limits, Maintenance.DEFAULT);
    }

    /** Uses the defaults for waiting, batching and clocks. */
    public NodeSettings(RaftSettings raft, Duration tick, Limits limits, Maintenance maintenance) {
        this(raft, tick, limits, maintenance, AdmissionLimits.DEFAULT, Batching.DEFAULT, ClockSync.DEFAULT);
    }

    /**
     * Fixed limits on queues and requests.
     *
     * @param inboxInputsMax the number of messages that may wait in the inbox; further messages are dropped. The same
     *     number of callers' requests may wait; further requests get Busy
     * @param inboxBytesMax the total size of the log entries in waiting messages; further messages with entries are
     *     dropped
     * @param inputsPerTurnMax the number of inputs that one turn takes, counted separately for messages, proposals,
     *     batched reads and other requests
     * @param proposalsMax the number of proposals from this node's callers that may wait for an answer; further
     *     proposals get Busy
     * @param proposalsBytesMax the total size of the commands in waiting proposals
     * @param readsMax the number of reads that may wait; further reads get Busy
     * @param commandBytesMax the size of one command; a larger command would not fit into a message and gets Busy
     *     immediately
     */
    public record Limits(
            int inboxInputsMax,
            long inboxBytesMax,
            int inputsPerTurnMax,
            int proposalsMax,
            long proposalsBytesMax,
            int readsMax,
            int commandBytesMax) {

        public static final Limits DEFAULT = new Limits(10_000, 32L << 20, 1_000, 10_000, 32L << 20, 20_000, 4 << 20);
    }

    /**
     * The adaptive limits on waiting requests, separate for proposals and reads; see {@link AdmissionControl}.
     *
     * @param waitMax the acceptable queueing delay; the limit falls if requests wait longer
     * @param interval time between two adjustments
     * @param waitingMin the lower bound of the limit
     * @param waitingInitial the initial limit
     * @param negligibleQueueMax the largest number of waiting requests that causes no noticeable queueing delay. With
     *     so few requests, latency depends only on disk and network
     */
    public record AdmissionLimits(
            Duration waitMax, Duration interval, int waitingMin, int waitingInitial, int negligibleQueueMax) {

        public static final AdmissionLimits DEFAULT =
                new AdmissionLimits(Duration.ofMillis(150), Duration.ofMillis(100), 256, 2_000, 32);

        /** @throws IllegalArgumentException if no request could ever wait */
        public AdmissionLimits {
            if (!waitMax.isPositive() || !interval.isPositive() || waitingMin < 1 || waitingInitial < waitingMin) {
                throw new IllegalArgumentException("waitMax and interval must be positive, and at least one request may"
                        + " wait: " + waitMax + ", " + interval + ", " + waitingMin + ", " + waitingInitial);
            }
        }
    }

    /**
     * How long proposals are delayed for batching; see {@link ProposalBatcher}.
     *
     * @param inFlightWaitMax longest wait for the batch that is being replicated
     * @param lingerMax how long to wait, after a batch completes, for its callers to send new proposals. The wait is
     *     also limited to twice the duration of the batch
     * @param answeredMin the minimum number of answered callers for {@code lingerMax} to apply
     */
    public record Batching(Duration inFlightWaitMax, Duration lingerMax, int answeredMin) {

        public static final Batching DEFAULT = new Batching(Duration.ofMillis(40), Duration.ofMillis(20), 8);

        /** @throws IllegalArgumentException if a time is negative or {@code answeredMin} is less than 2 */
        public Batching {
            if (inFlightWaitMax.isNegative() || lingerMax.isNegative() || answeredMin < 2) {
                throw new IllegalArgumentException(
                        "inFlightWaitMax and lingerMax must not be negative, answeredMin at least 2: " + inFlightWaitMax
                                + ", " + lingerMax + ", " + answeredMin);
            }
        }
    }

    /**
     * How the nodes agree on the time; see {@link ClusterClock}.
     *
     * @param pollInterval interval between a leader's readings of the other clocks; five times this for a follower,
     *     and a tenth while there is no agreement
     * @param skewMax clocks that differ by more than this don't agree
     * @param agreementTimeout how long a leader waits for agreement before it tries to transfer leadership
     * @param readings how long a reading is valid, and how fast clocks drift
     */
    public record ClockSync(
            Duration pollInterval, Duration skewMax, Duration agreementTimeout, ClockReadings.Limits readings) {

        public static final ClockSync DEFAULT = new ClockSync(
                Duration.ofSeconds(1),
                Duration.ofMinutes(1),
                Duration.ofSeconds(1),
                new ClockReadings.Limits(Duration.ofHours(1).toNanos() / 1_000, 500));

        /** @throws IllegalArgumentException if the clocks could never agree */
        public ClockSync {
            if (!pollInterval.isPositive() || !skewMax.isPositive() || agreementTimeout.isNegative()) {
                throw new IllegalArgumentException(
                        "pollInterval and skewMax must be positive, agreementTimeout not negative: " + pollInterval
                                + ", " + skewMax + ", " + agreementTimeout);
            }
        }
    }

    /**
     * Settings for the maintenance of log and disk.
     *
     * @param logEntriesMax the number of log entries above which the oldest applied entries are deleted, until a
     *     quarter of this number is left. The log may grow to twice this number if a reachable follower or a snapshot
     *     transfer still needs the entries
     * @param logBytesMax the same limit in bytes; whichever is reached first applies
     * @param writeLatencyMax the longest time that a write may take on a healthy disk. An unhealthy disk is tested with
     *     a small write once a second, and is healthy again when a test completes within this time
     */
    public record Maintenance(int logEntriesMax, long logBytesMax, Duration writeLatencyMax) {

        public static final Maintenance DEFAULT = new Maintenance(200_000, 256L << 20, Duration.ofSeconds(1));

        /** @throws IllegalArgumentException if a limit is too small to work */
        public Maintenance {
            if (logEntriesMax < 4 || logBytesMax < 1_024 || !writeLatencyMax.isPositive()) {
                throw new IllegalArgumentException("logEntriesMax is at least 4, logBytesMax at least 1,024 and"
                        + " writeLatencyMax positive, not " + logEntriesMax + ", " + logBytesMax + ", "
                        + writeLatencyMax);
            }
        }
    }
}
