package dlsms.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Runs {@code bin/chaos} with a new seed, which selects among the faults that this machine allows. {@code -Ddlsms.seed}
 * sets the seed, and {@code -Ddlsms.chaos.seconds} the duration of the run.
 *
 * <p>{@code bin/chaos} exits with 1 after a violation, or if a kind of write never occurred. Wrong clocks need gcc.
 *
 * <p>For a longer run: {@code mvn verify -Prelease -Dtest=NONE -Dsurefire.failIfNoSpecifiedTests=false}
 * {@code -Dit.test=ChaosIT -Ddlsms.chaos.seconds=600}.
 */
@Tier.Release
class ChaosIT {

    private static final Duration DURATION = Duration.ofSeconds(Integer.getInteger("dlsms.chaos.seconds", 60));
    private static final long SEED = Long.getLong("dlsms.seed", new Random().nextLong(Long.MAX_VALUE));

    @Test
    void clientHistoryIsLinearizableUnderAllFaults() {
        String repeat = "repeat with: bin/chaos --minutes " + DURATION.toSeconds() / 60.0 + " --seed " + SEED;
        // Printed first, because the run may end with an exception.
        System.out.println(repeat);
        var report = new ChaosRun(new ChaosRun.Settings(SEED, DURATION, List.of(Fault.values()))).run();
        report.lines().forEach(System.out::println);
        assertThat(report.violations()).as(repeat).isEmpty();
    }
}
