package dlsms.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Runs {@code bin/chaos} with a new seed, which selects among the faults that this machine allows. {@code -Ddlsms.seed}
 * sets the seed, and {@code -Ddlsms.chaos.seconds} the duration of the long run.
 *
 * <p>It runs a lighter load for 15 seconds in {@code bin/check --all}, and the full one for a minute in
 * {@code --release}. {@code bin/chaos} exits with 1 after a violation, or if a kind of write never occurred. Wrong
 * clocks need gcc.
 *
 * <p>For a longer run: {@code mvn verify -Prelease -Dtest=NONE -Dsurefire.failIfNoSpecifiedTests=false}
 * {@code -Dit.test=ChaosIT -Ddlsms.chaos.seconds=600}.
 */
@Tier.Release
class ChaosIT {

    private static final Duration LONG_RUN = Duration.ofSeconds(Integer.getInteger("dlsms.chaos.seconds", 60));
    private static final long SEED = Long.getLong("dlsms.seed", new Random().nextLong(Long.MAX_VALUE));

    @Test
    void clientHistoryIsLinearizableInAShortRunWithALightLoad() {
        String command = "mvn verify -Dtest=NONE -Dsurefire.failIfNoSpecifiedTests=false -Dit.test=ChaosIT";
        assertLinearizable(Duration.ofSeconds(15), 10, command + " -Ddlsms.seed=" + SEED);
    }

    @Test
    void clientHistoryIsLinearizableUnderAllFaults() {
        assertLinearizable(LONG_RUN, 1, "bin/chaos --minutes " + LONG_RUN.toSeconds() / 60.0 + " --seed " + SEED);
    }

    private static void assertLinearizable(Duration lasts, int slowdown, String command) {
        String repeat = "repeat with: " + command;
        // Printed first, because the run may end with an exception.
        System.out.println(repeat);
        var report = new ChaosRun(new ChaosRun.Settings(SEED, lasts, List.of(Fault.values()), slowdown)).run();
        report.lines().forEach(System.out::println);
        assertThat(report.violations()).as(repeat).isEmpty();
    }
}
