package dlsms.engine.node;

import static dlsms.engine.node.NodeHarness.N1;
import static dlsms.engine.node.NodeHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.engine.port.LogStore;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.LogReadRequest;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftStatus;
import dlsms.engine.raft.RaftStatus.PeerStatus;
import dlsms.engine.raft.RecoveredState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Checks that compaction bounds the log by entries and bytes, leaves a margin, and keeps entries that are still needed.
 */
class CompactionTest {

    private static final long MEBIBYTE = 1 << 20;
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final ManualClock clock = new ManualClock();
    private final FakeLog log = new FakeLog();
    private final Counters counters = new Counters();

    /** A log store whose size the test sets, and which records compactions. */
    private static final class FakeLog implements LogStore {

        private final List<Long> compacted = new ArrayList<>();
        private long bytes = 1;

        @Override
        public RecoveredState restore(long appliedIndex, long suffixBytesMax, long suffixEntriesMax) {
            return RecoveredState.EMPTY;
        }

        @Override
        public void append(Optional<HardState> hardState, List<LogEntry> entries) {
            throw new AssertionError("nothing is written here");
        }

        @Override
        public List<LogEntry> read(LogReadRequest wanted) {
            return List.of();
        }

        @Override
        public LogBase compact(long throughIndex) {
            compacted.add(throughIndex);
            return new LogBase(new LogPosition(1, throughIndex), 0);
        }

        @Override
        public long bytes() {
            return bytes;
        }
    }

    private Compaction compaction(int entriesMax, long bytesMax) {
        return new Compaction(new NodeSettings.Maintenance(entriesMax, bytesMax, SECOND), log, clock, counters);
    }

    private static RaftStatus status(long base, long last, PeerStatus... peers) {
        return new RaftStatus(
                N1,
                RaftStatus.RoleName.LEADER,
                Optional.of(N1),
                1,
                new LogPosition(1, last),
                0,
                last,
                last,
                new LogBase(new LogPosition(1, base), 0),
                new MembershipAt(0, Membership.NONE),
                List.of(peers));
    }

    private static PeerStatus peer(String name, long match, boolean active) {
        return new PeerStatus(new NodeId(name), match, match + 1, active, "replicating");
    }

    private long advance(Compaction compaction, RaftStatus status, long durable) {
        log.compacted.clear();
        compaction.compactIfNeeded(status, durable);
        return log.compacted.isEmpty() ? status.base().index() : log.compacted.getFirst();
    }

    @Test
    void nothingIsCompactedWithinTheLimits() {
        var compaction = compaction(1_000, MEBIBYTE);
        log.bytes = MEBIBYTE;
        assertThat(advance(compaction, status(0, 1_000), 1_000)).isZero();
    }

    @Test
    void oversizedLogIsCompactedToAQuarterOfTheEntryLimit() {
        assertThat(advance(compaction(1_000, MEBIBYTE), status(0, 1_001), 1_001))
                .isEqualTo(751);
        assertThat(counters.snapshot(0, 0).maintenance().entriesCompacted()).isEqualTo(751);
    }

    @Test
    void oversizedLogIsCompactedToAQuarterOfTheByteLimit() {
        var compaction = compaction(1_000_000, MEBIBYTE);
        log.bytes = 2 * MEBIBYTE;
        assertThat(advance(compaction, status(0, 2_048), 2_048)).isEqualTo(2_048 - 256);
    }

    @Test
    void entriesNotDurablyAppliedAreKept() {
        assertThat(advance(compaction(1_000, MEBIBYTE), status(0, 2_000), 400)).isEqualTo(400);
        assertThat(advance(compaction(1_000, MEBIBYTE), status(400, 2_000), 400))
                .isEqualTo(400);
    }

    @Test
    void entriesForAnActiveFollowerAreKeptUpToTwiceTheLimit() {
        var compaction = compaction(1_000, MEBIBYTE);
        assertThat(advance(compaction, status(0, 1_500, peer("n2", 1_500, true), peer("n3", 300, true)), 1_500))
                .isEqualTo(300);
        assertThat(advance(compaction, status(300, 3_000, peer("n2", 3_000, true), peer("n3", 300, true)), 3_000))
                .isEqualTo(1_000);
    }

    @Test
    void noEntriesAreKeptForFollowersThatAreSilentOrNeedASnapshot() {
        assertThat(advance(compaction(1_000, MEBIBYTE), status(0, 1_500, peer("n3", 300, false)), 1_500))
                .isEqualTo(1_250);
        assertThat(advance(compaction(1_000, MEBIBYTE), status(400, 1_500, peer("n3", 300, true)), 1_500))
                .isEqualTo(1_250);
    }

    @Test
    void entriesAfterAnInFlightSnapshotAreKept() {
        var compaction = compaction(1_000, MEBIBYTE);
        compaction.onSnapshotRequested(N3, 400);
        compaction.onSnapshotRequested(N3, 900);
        assertThat(advance(compaction, status(0, 1_500), 1_500))
                .as("the first may be gone on with")
                .isEqualTo(400);
        compaction.onSnapshotSent(N3, true);
        clock.advance(Duration.ofMinutes(2));
        assertThat(advance(compaction, status(400, 1_500), 1_500)).isEqualTo(1_250);
    }

    @Test
    void failedSnapshotStopsDelayingCompactionAfterATimeout() {
        var compaction = compaction(1_000, MEBIBYTE);
        compaction.onSnapshotRequested(N3, 400);
        compaction.onSnapshotSent(N3, false);
        clock.advance(Duration.ofMinutes(9));
        assertThat(advance(compaction, status(0, 1_500), 1_500)).isEqualTo(400);
        clock.advance(Duration.ofMinutes(2));
        assertThat(advance(compaction, status(400, 1_500), 1_500)).isEqualTo(1_250);
    }

    @Test
    void largeCompactionIsSpreadOverSeveralTicks() {
        var compaction = compaction(1_000, 64 * MEBIBYTE);
        long base = 0;
        int ticks = 0;
        while (base < 99_750) {
            long next = advance(compaction, status(base, 100_000), 100_000);
            assertThat(next - base).isBetween(1L, (long) Compaction.ENTRIES_PER_TICK_MAX);
            base = next;
            ticks++;
        }
        assertThat(ticks).isEqualTo(5);
    }

    @Test
    void verySmallCompactionIsSkipped() {
        var compaction = compaction(1_000, MEBIBYTE);
        assertThat(advance(compaction, status(1_000, 2_200, peer("n3", 1_010, true)), 2_200))
                .isEqualTo(1_000);
    }

    @Test
    void limitsBelowTheMinimumAreRefused() {
        assertThatThrownBy(() -> new NodeSettings.Maintenance(3, MEBIBYTE, SECOND))
                .hasMessageContaining("logEntriesMax");
        assertThatThrownBy(() -> new NodeSettings.Maintenance(4, 1_023, SECOND)).hasMessageContaining("logBytesMax");
        assertThatThrownBy(() -> new NodeSettings.Maintenance(4, 1_024, Duration.ZERO))
                .hasMessageContaining("writeLatencyMax");
    }

    /**
     * Runs the real main loop, and checks that only applied entries are compacted and that Raft learns the new base.
     */
    @Test
    void mainLoopCompactsOnTicks() {
        var rig = new NodeHarness(
                new NodeSettings.Limits(100, 100_000, 100, 100, 100_000, 100, 200),
                new NodeSettings.Maintenance(8, MEBIBYTE, SECOND),
                N1);
        rig.ticks(60);
        for (int i = 0; i < 40; i++) {
            rig.propose("x", Duration.ofMinutes(1));
            rig.tick();
        }
        rig.ticks(3);
        assertThat(rig.node.view().disk().logBase()).isPositive();
        assertThat(rig.node.view().lastIndex() - rig.node.view().disk().logBase())
                .isLessThanOrEqualTo(9);
        assertThat(rig.state.commands()).hasSize(40);
        assertThat(rig.node.status().base().index())
                .isEqualTo(rig.node.view().disk().logBase());
    }
}
