package dlsms.cli;

import dlsms.client.ClusterError;
import dlsms.sample.SampleLibrary;
import dlsms.server.ExitCode;
import dlsms.server.FatalCondition;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code sample-library} command, which {@code bin/dlsms-cluster up} runs alongside the nodes. */
@Command(
        hidden = true,
        description = "Simulates a busy library on nodes that run with --sample-data, until it is stopped.")
final class SampleCommand implements Callable<Integer> {

    static final String NAME = "sample-library";

    /** The output line that {@code bin/dlsms-cluster} waits for. */
    private static final String HAS_PEOPLE = "the sample library has its people";

    private static final Duration PACE = Duration.ofSeconds(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    /** The number of consecutive failures after which the command gives up (15 minutes or more). */
    private static final int FAILURES_MAX = 90;

    @Mixin
    private ClusterOptions cluster;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            required = true,
            description = "file with the librarian's password")
    private Path passwordFile;

    @Spec
    private CommandSpec spec;

    private boolean isFurnished;

    @Override
    public Integer call() throws InterruptedException {
        try (var library = new SampleLibrary(cluster.settingsForLong(), Instant::now, SampleLibrary.HISTORY_DAYS)) {
            awaitSampleData(library);
            int failures = 0;
            while (failures < FAILURES_MAX) {
                failures = live(library) ? 0 : failures + 1;
                Thread.sleep(failures == 0 ? PACE : RETRY_DELAY);
            }
        }
        throw new FatalCondition(
                ExitCode.CLUSTER_UNREACHABLE, "the nodes don't answer any more, so the visitors have gone home");
    }

    /** Waits until a new cluster has written its operator token and loaded its built-in sample data. */
    private void awaitSampleData(SampleLibrary library) throws InterruptedException {
        Instant deadline = Instant.now().plus(cluster.timeout().multipliedBy(6));
        String why = "the nodes have no sample data";
        while (Instant.now().isBefore(deadline)) {
            try {
                if (library.canBegin()) {
                    return;
                }
            } catch (ClusterError e) {
                why = e.getMessage();
            }
            Thread.sleep(POLL_INTERVAL);
        }
        throw new FatalCondition(ExitCode.CLUSTER_REFUSED, "the sample library can't begin: " + why);
    }

    private boolean live(SampleLibrary library) {
        try {
            if (!isFurnished) {
                library.furnish(StaffCommand.readPassword(passwordFile));
                isFurnished = true;
            }
            library.live(() -> printLine(HAS_PEOPLE)).ifPresent(this::printLine);
            return true;
        } catch (ClusterError e) {
            printLine("the visitors wait: " + e.getMessage());
            return false;
        }
    }

    private void printLine(String line) {
        var out = spec.commandLine().getOut();
        out.println(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + line);
        out.flush();
    }
}
