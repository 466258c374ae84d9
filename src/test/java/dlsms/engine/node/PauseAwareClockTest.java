package dlsms.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.port.NodePorts;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftSettings;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class PauseAwareClockTest {

    private static final Duration SECONDS = Duration.ofSeconds(5);

    private final ManualClock clock = new ManualClock();
    private final PauseAwareClock awake = new PauseAwareClock(clock);
    private final Counters counters = new Counters();
    private final DiskHealthMonitor disk = new DiskHealthMonitor(settings(), ports(), counters, awake);

    private static NodeSettings settings() {
        var self = new NodeId("n1");
        return NodeSettings.of(
                new RaftSettings(self, new TreeSet<>(List.of(self)), 10, 2, RaftSettings.Limits.DEFAULT));
    }

    private NodePorts ports() {
        return new NodePorts(new BreakableLog(), new NoOpDisk(), new ListMachine(), new NodeTest.NoPeers(), clock);
    }

    private void passWithLooks(Duration time) {
        for (long looks = time.dividedBy(PauseAwareClock.SAMPLE_INTERVAL); looks > 0; looks--) {
            clock.advance(PauseAwareClock.SAMPLE_INTERVAL);
            awake.sample();
        }
    }

    @Test
    void awakeTimeEqualsClockTimeWithoutPauses() {
        long before = awake.nanos();
        awake.sample();
        passWithLooks(SECONDS);

        assertThat(awake.nanos() - before).isEqualTo(SECONDS.toNanos());
    }

    @Test
    void processPauseIsNotCounted() {
        awake.sample();
        long before = awake.nanos();
        clock.advance(SECONDS);
        assertThat(awake.nanos() - before).isEqualTo(PauseAwareClock.SAMPLE_GAP_MAX.toNanos());
        awake.sample();
        passWithLooks(SECONDS);

        assertThat(awake.nanos() - before)
                .isEqualTo(PauseAwareClock.SAMPLE_GAP_MAX.plus(SECONDS).toNanos());
    }

    @Test
    void processPauseDuringAWriteDoesNotMarkTheDiskSick() {
        awake.sample();
        disk.runTimed(() -> clock.advance(SECONDS));

        assertThat(disk.pollChange()).isEmpty();
        assertThat(counters.snapshot(0, 0).maintenance().diskSick()).isZero();
    }

    @Test
    void hangingWriteMarksTheDiskSick() {
        awake.sample();
        disk.runTimed(() -> passWithLooks(SECONDS));

        assertThat(disk.pollChange()).isPresent();
        assertThat(counters.snapshot(0, 0).maintenance().diskSick()).isEqualTo(1);
    }
}
