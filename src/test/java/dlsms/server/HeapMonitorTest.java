package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.port.HeapUsage;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapMonitorTest {

    private static final long MIB = 1 << 20;

    @Test
    void largeHeapIsGarbageCollectedOnlyAfterItHasDoubled() {
        var growth = new HeapMonitor();

        assertThat(growth.hasDoubled(10 * MIB, 57 * MIB)).isFalse();
        assertThat(growth.hasDoubled(10 * MIB, 74 * MIB)).isTrue();
        assertThat(growth.hasDoubled(300 * MIB, 599 * MIB)).isFalse();
        assertThat(growth.hasDoubled(300 * MIB, 600 * MIB)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "10, 59, 3600, false",
        "10, 61, 0, true",
        "70, 79, 60, false",
        "70, 81, 0, true",
        "70, 70, 601, true",
        "95, 100, 29, false",
        "95, 95, 31, true"
    })
    void measuresMoreOftenAsTheHeapFills(long live, long used, int ageSeconds, boolean isOutdated) {
        assertThat(HeapMonitor.isOutdated(new HeapUsage(live, 100), used, Duration.ofSeconds(ageSeconds)))
                .isEqualTo(isOutdated);
    }

    @Test
    @Tier.All
    void oldGarbageDoesNotFillALargeHeap() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(
                        java,
                        "-XX:+UseSerialGC",
                        "-Xmx1g",
                        "-Xms16m",
                        "-Xmn8m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Garbage.class.getName())
                .redirectErrorStream(true)
                .start();

        String lastLine = process.inputReader().lines().toList().getLast();

        assertThat(Long.parseLong(lastLine)).isLessThan(160 * MIB);
    }

    /** Allocates 400 MiB of garbage that reaches the old generation, and prints the peak heap size. */
    static final class Garbage {
        private Garbage() {}

        public static void main(String[] arguments) {
            var growth = new HeapMonitor();
            long largest = 0;
            for (int round = 0; round < 20; round++) {
                var kept = new ArrayList<byte[]>();
                while (kept.size() < 20 * 1024) {
                    kept.add(new byte[1024]);
                }
                largest = Math.max(largest, Runtime.getRuntime().totalMemory());
                kept.clear();
                growth.usage();
            }
            System.out.println(largest);
        }
    }
}
