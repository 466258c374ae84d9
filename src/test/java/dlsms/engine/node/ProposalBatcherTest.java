package dlsms.engine.node;

import static dlsms.engine.node.NodeHarness.N1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.engine.raft.RaftSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests the batcher with batches that take one millisecond, much less than the maximum wait. */
class ProposalBatcherTest {

    private static final long BATCH_NANOS = 1_000_000;
    private static final NodeSettings.Batching SETTINGS = NodeSettings.Batching.DEFAULT;
    private static final int PER_TURN_MAX = NodeSettings.Limits.DEFAULT.inputsPerTurnMax();

    private final ProposalBatcher batcher = new ProposalBatcher(
            NodeSettings.of(new RaftSettings(N1, new TreeSet<>(List.of(N1)), 10, 2, RaftSettings.Limits.DEFAULT)));
    private long now = 5_000_000_000L;

    @Test
    void singleCallerNeverWaits() {
        for (int i = 0; i < 3; i++) {
            begin();
            now += BATCH_NANOS;
            batcher.onBatchEnded(1, now);
        }
    }

    @Test
    void proposalsArrivingDuringABatchAreReleasedWhenItEnds() {
        begin();
        assertThat(arrive(3)).isZero();
        assertThat(take()).isZero();
        now += BATCH_NANOS;
        batcher.onBatchEnded(1, now);
        assertThat(batcher.isDue(now)).isTrue();
        assertThat(take()).isEqualTo(3);
    }

    @Test
    void waitForASlowBatchTimesOut() {
        begin();
        arrive(3);
        now += SETTINGS.inFlightWaitMax().toNanos() - 1;
        assertThat(batcher.isDue(now)).isFalse();
        assertThat(batcher.sleepNanos(now, 25_000_000)).isEqualTo(1);
        now += 1;
        assertThat(batcher.isDue(now)).isTrue();
        assertThat(batcher.sleepNanos(now, 25_000_000)).isEqualTo(25_000_000);
        assertThat(take()).isEqualTo(3);
    }

    /** Twelve callers were answered and three are already waiting, so the batcher expects 15 proposals. */
    @Test
    void batcherWaitsForOneProposalPerCallerAfterALargeBatch() {
        begin();
        arrive(3);
        now += BATCH_NANOS;
        batcher.onBatchEnded(12, now);
        assertThat(arrive(11)).isZero();
        assertThat(take()).isZero();
        assertThat(batcher.add(proposal(), now)).as("wakes the loop").isTrue();
        assertThat(take()).isEqualTo(15);
        assertThat(batcher.add(proposal(), now)).as("waits for nobody any more").isTrue();
    }

    @Test
    void waitForReturningCallersIsTimeLimited() {
        begin();
        now += BATCH_NANOS;
        batcher.onBatchEnded(12, now);
        arrive(1);
        now += 2 * BATCH_NANOS - 1;
        assertThat(batcher.isDue(now)).isFalse();
        now += 1;
        assertThat(batcher.isDue(now)).as("twice as long as the batch took").isTrue();
        assertThat(take()).isEqualTo(1);

        begin();
        now += SETTINGS.lingerMax().toNanos();
        batcher.onBatchEnded(12, now);
        arrive(1);
        now += SETTINGS.lingerMax().toNanos() - 1;
        assertThat(batcher.isDue(now)).isFalse();
        now += 1;
        assertThat(batcher.isDue(now)).as("at most").isTrue();
    }

    @Test
    void batcherWaitsForNoMoreProposalsThanFitInATurn() {
        begin();
        arrive(PER_TURN_MAX);
        now += BATCH_NANOS;
        batcher.onBatchEnded(PER_TURN_MAX, now);
        assertThat(batcher.isDue(now)).isTrue();
        arrive(5);
        assertThat(take()).isEqualTo(PER_TURN_MAX);
        assertThat(batcher.size()).isEqualTo(5);
    }

    @Test
    void smallBatchDoesNotDelayTheNextBatch() {
        begin();
        now += BATCH_NANOS;
        batcher.onBatchEnded(SETTINGS.answeredMin() - 1, now);
        begin();
        now += BATCH_NANOS;
        batcher.onBatchEnded(SETTINGS.answeredMin(), now);
        assertThat(batcher.add(proposal(), now)).isFalse();
    }

    @Test
    void invalidSettingsAreRefused() {
        var some = Duration.ofMillis(1);
        assertThatThrownBy(() -> new NodeSettings.Batching(some.negated(), some, 8))
                .hasMessageContaining("inFlightWaitMax");
        assertThatThrownBy(() -> new NodeSettings.Batching(some, some.negated(), 8))
                .hasMessageContaining("lingerMax");
        assertThatThrownBy(() -> new NodeSettings.Batching(some, some, 1)).hasMessageContaining("answeredMin");
    }

    /** Adds {@code count} proposals, and returns how many of them would have woken the loop. */
    private int arrive(int count) {
        int waking = 0;
        for (int i = 0; i < count; i++) {
            waking += batcher.add(proposal(), now) ? 1 : 0;
        }
        return waking;
    }

    /** Starts a batch with a single proposal, and checks that it is taken without delay. */
    private void begin() {
        assertThat(batcher.add(proposal(), now)).isTrue();
        assertThat(take()).isEqualTo(1);
        batcher.onBatchStarted();
    }

    private int take() {
        var taken = new ArrayList<CallerRequest>();
        batcher.drainTo(taken, now);
        return taken.size();
    }

    private static CallerRequest proposal() {
        return clock -> Optional.empty();
    }
}
