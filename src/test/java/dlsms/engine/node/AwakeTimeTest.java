package dlsms.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftSettings;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class AwakeTimeTest {

    private static final Duration SECONDS = Duration.ofSeconds(5);

    private final ManualClock clock = new ManualClock();
    private final AwakeTime awake = new AwakeTime(clock);
    private final Counters counters = new Counters();
    private final DiskHealthMonitor disk = new DiskHealthMonitor(settings(), ports(), counters, awake);

    private static NodeSettings settings() {
        var self = new NodeId("n1");
        return NodeSettings.of(
                new RaftSettings(self, new TreeSet<>(List.of(self)), 10, 2, RaftSettings.Limits.DEFAULT));
    }

    private NodePorts ports() {
        return new NodePorts(new BreakableLog(), new NoDisk(), new ListMachine(), new NodeTest.NoPeers(), clock);
    }

    private void passWithLooks(Duration time) {
        for (long looks = time.dividedBy(AwakeTime.LOOK_EVERY); looks > 0; looks--) {
            clock.pass(AwakeTime.LOOK_EVERY);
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
        clock.pass(SECONDS);
        assertThat(awake.nanos() - before).isEqualTo(AwakeTime.COUNTED_MAX.toNanos());
        awake.sample();
        passWithLooks(SECONDS);

        assertThat(awake.nanos() - before)
                .isEqualTo(AwakeTime.COUNTED_MAX.plus(SECONDS).toNanos());
    }

    @Test
    void processPauseDuringAWriteDoesNotMarkTheDiskSick() {
        awake.sample();
        disk.timed(() -> clock.pass(SECONDS));

        assertThat(disk.news()).isEmpty();
        assertThat(counters.snapshot(0, 0).upkeep().diskSick()).isZero();
    }

    @Test
    void hangingWriteMarksTheDiskSick() {
        awake.sample();
        disk.timed(() -> passWithLooks(SECONDS));

        assertThat(disk.news()).isPresent();
        assertThat(counters.snapshot(0, 0).upkeep().diskSick()).isEqualTo(1);
    }
}
