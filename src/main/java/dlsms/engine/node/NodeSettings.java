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
        RaftSettings raft, Duration tick, Limits limits, Upkeep upkeep, Waiting waiting, Gather gather, Clocks clocks) {

    /** Uses a tick of 25 ms and the default limits. */
    public static NodeSettings of(RaftSettings raft) {
        return new NodeSettings(raft, Duration.ofMillis(25), Limits.DEFAULT);
    }

    /** Uses the default upkeep. */
    public NodeSettings(RaftSettings raft, Duration tick, Limits limits) {
        this(raft, tick, limits, Upkeep.DEFAULT);
    }

    /** Uses the defaults for waiting, batching and clocks. */
    public NodeSettings(RaftSettings raft, Duration tick, Limits limits, Upkeep upkeep) {
        this(raft, tick, limits, upkeep, Waiting.DEFAULT, Gather.DEFAULT, Clocks.DEFAULT);
    }

    /**
     * @param inboxInputsMax messages, and separately requests of callers, that may wait for a turn; a further message
     *     is dropped, a further request is answered with Busy
     * @param inboxBytesMax bytes of entries in messages that wait for a turn; a further message with entries is dropped
     * @param inputsPerTurnMax the most that one turn takes of each: messages, proposals, other requests
     * @param proposalsMax proposals of this node's callers that may wait for an answer; a further one is answered with
     *     Busy
     * @param proposalsBytesMax bytes of the commands in these proposals
     * @param readsMax reads that may wait; a further one is answered with Busy
     * @param commandBytesMax bytes of one command; a larger one would not fit into a message and is answered with Busy
     *     at once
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
     * The adaptive limits of waiting requests, separate for proposals and reads; see {@link Admission}.
     *
     * @param waitMax how much longer than without a queue an answer may take before the limit falls
     * @param interval time between two adjustments
     * @param waitingMin the limit never falls below this
     * @param waitingFirst the limit before anything is known
     * @param queuelessMax up to this many waiting requests don't delay each other noticeably, so the time of an answer
     *     is that of disk and network
     */
    public record Waiting(Duration waitMax, Duration interval, int waitingMin, int waitingFirst, int queuelessMax) {

        public static final Waiting DEFAULT =
                new Waiting(Duration.ofMillis(150), Duration.ofMillis(100), 256, 2_000, 32);

        /** @throws IllegalArgumentException if no request could ever wait */
        public Waiting {
            if (!waitMax.isPositive() || !interval.isPositive() || waitingMin < 1 || waitingFirst < waitingMin) {
                throw new IllegalArgumentException("waitMax and interval are longer than nothing, and at least one may"
                        + " wait: " + waitMax + ", " + interval + ", " + waitingMin + ", " + waitingFirst);
            }
        }
    }

    /**
     * How long proposals wait for each other, see {@link ProposalBatcher}.
     *
     * @param underWayMax longest wait for the batch that is being replicated
     * @param pauseMax longest wait after that batch for the callers that were just answered; it is also at most twice
     *     the duration of that batch
     * @param answeredMin if fewer callers were answered, there is no such wait
     */
    public record Gather(Duration underWayMax, Duration pauseMax, int answeredMin) {

        public static final Gather DEFAULT = new Gather(Duration.ofMillis(10), Duration.ofMillis(5), 8);

        /** @throws IllegalArgumentException if a time is negative or {@code answeredMin} is less than 2 */
        public Gather {
            if (underWayMax.isNegative() || pauseMax.isNegative() || answeredMin < 2) {
                throw new IllegalArgumentException(
                        "underWayMax and pauseMax are not negative, answeredMin is at least 2, not " + underWayMax
                                + ", " + pauseMax + ", " + answeredMin);
            }
        }
    }

    /**
     * How the nodes agree on the time, see {@link ClusterClock}.
     *
     * @param every time between two readings of the other clocks; a tenth of it while there is no agreement
     * @param apartMax clocks that differ by more than this don't agree
     * @param patience how long a leader stays without an agreement before it looks for another leader
     * @param readings how long a reading is valid, and how fast clocks drift
     */
    public record Clocks(Duration every, Duration apartMax, Duration patience, ClockReadings.Limits readings) {

        public static final Clocks DEFAULT = new Clocks(
                Duration.ofSeconds(1),
                Duration.ofMinutes(1),
                Duration.ofSeconds(1),
                new ClockReadings.Limits(Duration.ofHours(1).toNanos() / 1_000, 500));

        /** @throws IllegalArgumentException if the clocks could never agree */
        public Clocks {
            if (!every.isPositive() || !apartMax.isPositive() || patience.isNegative()) {
                throw new IllegalArgumentException("every and apartMax are longer than nothing, patience not negative: "
                        + every + ", " + apartMax + ", " + patience);
            }
        }
    }

    /**
     * Maintenance of log and disk.
     *
     * @param logEntriesMax entries in the log; above that, the oldest applied ones are deleted until a quarter is left.
     *     Entries that a reachable follower or a running snapshot needs stay, up to twice this number
     * @param logBytesMax the same limit in bytes; the one that is reached first counts
     * @param diskSlowMax a disk whose write takes longer is considered sick. Then a small write is tried once a second,
     *     and the disk is healthy again when one takes no longer than this
     */
    public record Upkeep(int logEntriesMax, long logBytesMax, Duration diskSlowMax) {

        public static final Upkeep DEFAULT = new Upkeep(200_000, 256L << 20, Duration.ofSeconds(1));

        /** @throws IllegalArgumentException if a limit is too small to work */
        public Upkeep {
            if (logEntriesMax < 4 || logBytesMax < 1_024 || !diskSlowMax.isPositive()) {
                throw new IllegalArgumentException("logEntriesMax is at least 4, logBytesMax at least 1,024 and"
                        + " diskSlowMax longer than nothing, not " + logEntriesMax + ", " + logBytesMax + ", "
                        + diskSlowMax);
            }
        }
    }
}
