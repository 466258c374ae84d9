package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.port.HeapUsage.Threshold;
import dlsms.process.Tool;
import dlsms.server.exit.ExitCode;
import dlsms.tier.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@Tier.All
class HeapExhaustionTest {

    @Test
    void serviceThatOnlyCollectsWhileStartingExitsWithAMessage() {
        Tool.Result result = Tool.run(
                System.getProperty("java.home") + "/bin/java",
                List.of(
                        "-XX:+UseSerialGC",
                        "-Xmx48m",
                        "-Xmn8m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Stalled.class.getName()),
                Map.of("NOTIFY_SOCKET", "unused"));

        assertThat(result.output()).contains("Raise DLSMS_HEAP").doesNotContain("OutOfMemoryError");
        assertThat(result.exitCode()).isEqualTo(ExitCode.HEAP_TOO_SMALL.number());
    }

    /** Fills the old generation, and then does nothing but collect. */
    static final class Stalled {

        private Stalled() {}

        public static void main(String[] arguments) {
            var exhaustion = new HeapExhaustion();

            exhaustion.startWatching();
            var kept = new ArrayList<byte[][]>();
            while (true) {
                System.gc();
                if (!HeapMonitor.lastMeasurement().exceeds(Threshold.FULL)) {
                    kept.add(new byte[50_000][1]);
                }
            }
        }
    }
}
