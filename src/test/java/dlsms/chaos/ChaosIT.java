package dlsms.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Runs {@code bin/chaos} for a minute, with every fault that this machine allows and a new seed. {@code
 * -Ddlsms.chaos.seconds} sets the duration, and {@code -Ddlsms.seed} the seed.
 */
@Tier.All
class ChaosIT {
    private static final Duration LASTS = Duration.ofSeconds(Integer.getInteger("dlsms.chaos.seconds", 60));
    private static final long SEED = Long.getLong("dlsms.seed", new Random().nextLong(Long.MAX_VALUE));

    @Test
    void clientHistoryIsLinearizableUnderAllFaults() {
        String repeat = "repeat with: bin/chaos --minutes " + LASTS.toSeconds() / 60.0 + " --seed " + SEED;
        // Printed first, because the run may end with an exception.
        System.out.println(repeat);
        var report = new ChaosRun(new ChaosRun.Settings(SEED, LASTS, List.of(Fault.values()))).run();
        report.lines().forEach(System.out::println);
        assertThat(report.broken()).as(repeat).isEmpty();
    }
}
