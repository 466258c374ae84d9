package dlsms.engine.node;

import static dlsms.engine.node.NodeHarness.N1;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.raft.RaftSettings;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Simulates callers and a node that answers a fixed number of requests per millisecond, on a manual clock. */
class AdmissionControlTest {

    private static final int MOST = 10_000;
    private static final NodeSettings SETTINGS = new NodeSettings(
            new RaftSettings(N1, new TreeSet<>(List.of(N1)), 10, 2, RaftSettings.Limits.DEFAULT),
            NodeHarness.TICK,
            NodeSettings.Limits.DEFAULT);
    private static final int MIN = NodeSettings.AdmissionLimits.DEFAULT.waitingMin();
    private static final int FIRST = NodeSettings.AdmissionLimits.DEFAULT.waitingInitial();
    private static final long WAIT_MILLIS =
            NodeSettings.AdmissionLimits.DEFAULT.waitMax().toMillis();

    private final ManualClock clock = new ManualClock();
    private final Counters counters = new Counters();
    private final AdmissionControl admission =
            new AdmissionControl(PendingProposals.WAIT_LIMIT_NAME, MOST, SETTINGS, counters, clock);
    private final ArrayDeque<Long> waiting = new ArrayDeque<>();

    // Statistics of the most recent {@code run}.
    private int asked;
    private int refused;
    private int answered;
    private int most;
    private long longestNanos;

    /** Resets the statistics and calls {@code each} once per simulated millisecond. */
    private void run(int millis, Runnable each) {
        asked = 0;
        refused = 0;
        answered = 0;
        most = 0;
        longestNanos = 0;
        for (int i = 0; i < millis; i++) {
            clock.advance(Duration.ofMillis(1));
            each.run();
            most = Math.max(most, waiting.size());
            if (i % NodeHarness.TICK.toMillis() == 0) {
                admission.adjustIfDue();
            }
        }
    }

    private void ask(int callers) {
        for (int i = 0; i < callers; i++) {
            asked += 1;
            if (admission.shouldRefuse(waiting.size())) {
                refused += 1;
            } else {
                waiting.add(clock.nanos());
            }
        }
    }

    private void answer(int callers) {
        for (int i = 0; i < callers && !waiting.isEmpty(); i++) {
            long since = waiting.poll();
            admission.recordAnswer(since);
            answered += 1;
            longestNanos = Math.max(longestNanos, clock.nanos() - since);
        }
    }

    /** Answers all requests that have waited at least {@code time}, like a slow disk with unlimited batch size. */
    private void answerAfter(Duration time) {
        while (!waiting.isEmpty() && clock.nanos() - waiting.peek() >= time.toNanos()) {
            answer(1);
        }
    }

    @Test
    void latencyStaysLowAndThroughputHighAtTwiceTheCapacity() {
        run(1_000, () -> {
            ask(1);
            answer(1);
        });
        assertThat(refused).isZero();

        run(2_000, () -> {
            ask(4);
            answer(2);
        });
        assertThat(most).as("until it is known").isLessThan(1_400);

        run(10_000, () -> {
            ask(4);
            answer(2);
        });
        assertThat(answered).as("the node is never without work").isEqualTo(20_000);
        assertThat(asked - refused).isBetween(19_500, 20_500);
        assertThat(longestNanos).isLessThan(Duration.ofMillis(2 * WAIT_MILLIS).toNanos());
        assertThat(most).isLessThan(600);
        assertThat(counters.refusalCounts().get(PendingProposals.WAIT_LIMIT_NAME))
                .isGreaterThanOrEqualTo(refused);
    }

    @Test
    void refusalsStopAfterTheOverloadEnds() {
        run(3_000, () -> {
            ask(2);
            answer(1);
        });
        int pressed = admission.waitingMax();
        assertThat(pressed).isLessThan(400);

        run(3_000, () -> {
            ask(8);
            answer(10);
        });
        run(1_000, () -> {
            ask(8);
            answer(10);
        });
        assertThat(refused).isZero();
    }

    @Test
    void entireBurstIsAdmitted() {
        run(1, () -> ask(FIRST - 1));
        run(2_000, () -> answer(10));

        assertThat(refused).isZero();
        assertThat(answered).isEqualTo(FIRST - 1);
    }

    @Test
    void processPauseDoesNotLowerTheLimit() {
        for (int i = 0; i < 10; i++) {
            run(500, () -> {
                ask(1);
                answer(1);
            });
            run(1, () -> {
                clock.advance(Duration.ofMillis(400));
                ask(256);
            });
            run(100, () -> answer(10));
        }
        assertThat(admission.waitingMax()).isEqualTo(FIRST);
    }

    /** The disk writes all waiting requests together, so no request queues behind another. */
    @Test
    void consistentlySlowDiskCausesNoRefusals() {
        var slow = Duration.ofMillis(400);
        run(30_000, () -> {
            if (clock.nanos() / 1_000_000 % 50 == 0) {
                ask(1);
            }
            answerAfter(slow);
        });
        run(10_000, () -> {
            ask(1);
            answerAfter(slow);
        });
        assertThat(refused).isZero();
        assertThat(answered).isBetween(9_500, 10_000);
    }

    @Test
    void suddenlySlowDiskKeepsMostOfItsThroughput() {
        var slow = Duration.ofMillis(400);
        run(30_000, () -> {
            ask(1);
            answerAfter(slow);
        });
        assertThat(answered).isGreaterThan(15_000);
    }

    @Test
    void callersBelowTheMinimumQueueLengthAreNeverRefused() {
        run(30_000, () -> {
            if (waiting.size() < MIN) {
                ask(1);
            }
            answerAfter(Duration.ofSeconds(2));
        });
        assertThat(refused).isZero();
        assertThat(admission.waitingMax()).isGreaterThanOrEqualTo(MIN);
    }

    @Test
    void initialLimitAppliesUntilARequestCompletes() {
        run(10_000, () -> ask(1));

        assertThat(admission.waitingMax()).isEqualTo(FIRST);
        assertThat(waiting).hasSize(FIRST);
    }

    @Test
    void retryDelayGrowsWithTheOverload() {
        assertThat(admission.retryMillis()).isEqualTo(WAIT_MILLIS);
        run(5_000, () -> {
            ask(2);
            answer(1);
        });
        assertThat(admission.retryMillis()).isBetween(WAIT_MILLIS, 4 * WAIT_MILLIS);
        run(5_000, () -> {
            ask(100);
            answer(1);
        });
        assertThat(admission.retryMillis()).isEqualTo(2_000);
    }

    @Test
    void refusalsByTheLeaderLowerTheLocalLimit() {
        for (int i = 0; i < 400; i++) {
            run(100, () -> {
                ask(4);
                answer(3);
                // The leader accepts three of every four requests.
                if (!waiting.isEmpty()) {
                    waiting.poll();
                    admission.recordLeaderRefusal(700);
                }
            });
        }
        assertThat(admission.waitingMax()).isEqualTo(MIN);
        assertThat(admission.retryMillis()).isGreaterThanOrEqualTo(700);
        assertThat(counters.refusalCounts().get(Counters.REFUSED_BY_LEADER)).isPositive();
    }

    @Test
    void followerShedsMostExcessLoadBeforeItReachesTheLeader() {
        int[] there = new int[1];
        Runnable overload = () -> {
            int before = waiting.size();
            ask(6);
            // The leader accepts two requests per millisecond and refuses the rest.
            for (int more = waiting.size() - before; more > 2; more--) {
                waiting.removeLast();
                admission.recordLeaderRefusal(300);
                there[0] += 1;
            }
            answer(2);
        };
        run(2_000, overload);
        there[0] = 0;
        run(2_000, overload);
        assertThat(answered).as("the leader is not without work").isGreaterThan(3_600);
        assertThat(there[0]).isLessThan(answered / 2);
        assertThat(refused).isGreaterThan(6_000);

        run(2_000, () -> {
            ask(2);
            answer(2);
        });
        run(1_000, () -> {
            ask(2);
            answer(2);
        });
        assertThat(refused).as("as soon as it has room again").isZero();
    }

    @Test
    void refusalRateDecaysEvenUnderLightLoad() {
        run(2_000, () -> {
            ask(6);
            admission.recordLeaderRefusal(300);
            answer(1);
        });
        waiting.clear();
        int most = admission.waitingMax();
        int[] millis = new int[1];
        Runnable few = () -> {
            millis[0] += 1;
            if (millis[0] % 10 == 0) {
                ask(1);
                answer(1);
            }
        };
        run(5_000, few);
        run(1_000, few);
        assertThat(refused).isZero();
        assertThat(admission.waitingMax()).as("nobody found too many waiting").isEqualTo(most);
    }

    @Test
    void hardQueueLimitIsNeverExceeded() {
        var small = new AdmissionControl(PendingReads.WAIT_LIMIT_NAME, 3, SETTINGS, counters, clock);

        assertThat(small.shouldRefuse(2)).isFalse();
        assertThat(small.shouldRefuse(3)).isTrue();
        assertThat(small.limitName()).isEqualTo("readWaitMillisMax");
    }
}
