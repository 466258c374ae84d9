package dlsms.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tier.Release
class EveryCallIT {

    @Test
    @Timeout(1_200)
    void everyCallOfTheScriptHasItsExpectedOutcome(@TempDir Path folder) {
        Path figures = folder.resolve("calls.json");

        int exitCode = new CommandLine(new Bench())
                .execute("--workload=calls", "--quick", "--rules=costly", "--json=" + figures);

        assertThat(figures).content().contains("ListBookingDays", "library.GetSeats", "dlsms report", "20 students");
        assertThat(exitCode).as("the problems are printed above").isZero();
    }
}
