package dlsms.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks that a seed produces the same run on any machine, so that failures can be replayed. */
@Tier.Release
class DeterminismTest {
    private static final long FROM = 100;
    private static final long TO = FROM + Tier.repetitions(6) - 1;

    /** The first run of each seed. The six seeds of a full run include every workload. */
    private static List<Report> first;

    @BeforeAll
    static void runEachSeed() {
        first = reports();
    }

    @Test
    void sameSeedProducesTheSameRun() {
        assertThat(reports()).isEqualTo(first);
    }

    @Test
    void differentSeedsProduceDifferentRuns() {
        long hashes = first.stream().map(Report::logHash).distinct().count();

        assertThat(hashes).isEqualTo(TO - FROM + 1);
    }

    /** Uses another time zone, locale and hash code order, and two threads. */
    @Test
    void anotherProcessProducesTheSameRun() throws IOException, InterruptedException {
        assertThat(reportsOfAnotherProcess())
                .containsAll(first.stream().map(Report::toString).toList());
    }

    private static List<Report> reports() {
        return LongStream.rangeClosed(FROM, TO)
                .mapToObj(DeterminismTest::report)
                .toList();
    }

    private static Report report(long seed) {
        return Simulation.run(Scenario.of(seed)).report();
    }

    private static List<String> reportsOfAnotherProcess() throws IOException, InterruptedException {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=2", "-XX:+UseSerialGC", "-Xmx256m"));
        command.addAll(List.of("-Duser.timezone=Asia/Kolkata", "-Duser.language=tr", "-Duser.country=TR"));
        command.addAll(
                List.of("-XX:TieredStopAtLevel=1", "-Xlog:disable", "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(Simulation.class.getName(), "--seeds", FROM + ".." + TO, "--threads", "2"));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var lines = process.inputReader()) {
            List<String> reports = lines.lines().toList();
            assertThat(process.waitFor()).isZero();
            return reports;
        }
    }
}
