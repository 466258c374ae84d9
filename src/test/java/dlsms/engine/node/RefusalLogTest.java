package dlsms.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RefusalLogTest {

    private final ManualClock clock = new ManualClock();
    private final Counters counters = new Counters();
    private final RefusalLog log = new RefusalLog("n1", counters, clock);

    @Test
    void refusalsAreLoggedImmediatelyAndThenSummarizedEveryTenSeconds() {
        assertThat(log.pollSummary()).isEmpty();
        counters.recordRefusal("readsMax");
        assertThat(log.pollSummary()).contains("readsMax=1");
        for (int i = 0; i < 1_000; i++) {
            clock.advance(Duration.ofMillis(9));
            counters.recordRefusal("proposalsMax");
            assertThat(log.pollSummary()).isEmpty();
        }
        counters.recordRefusal("readsMax");
        clock.advance(Duration.ofSeconds(1));
        assertThat(log.pollSummary()).contains("proposalsMax=1000 readsMax=1");
        clock.advance(Duration.ofMinutes(1));
        assertThat(log.pollSummary()).isEmpty();
    }
}
