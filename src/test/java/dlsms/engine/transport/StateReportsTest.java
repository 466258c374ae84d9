package dlsms.engine.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.node.ManualClock;
import dlsms.engine.port.StateReport;
import dlsms.engine.raft.NodeId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StateReportsTest {

    private static final NodeId PEER = new NodeId("n2");

    private final ManualClock clock = new ManualClock();
    private final StateReports reports = new StateReports(clock, () -> StateReport.NONE, report -> {});

    @Test
    void peerIsPolledOnlyIfItHasNotPolledForASecond() {
        assertThat(reports.isDue(PEER)).isTrue();

        reports.onPolled(PEER, StateReport.NONE);
        clock.advance(Duration.ofMillis(999));
        assertThat(reports.isDue(PEER)).isFalse();
        assertThat(reports.recentReports()).containsOnlyKeys("n2");

        clock.advance(Duration.ofMillis(1));
        assertThat(reports.isDue(PEER)).isTrue();
    }
}
