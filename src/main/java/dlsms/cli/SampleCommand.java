package dlsms.cli;

import dlsms.client.ClusterError;
import dlsms.sample.SampleLibrary;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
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
    private static final String READY_LINE = "the sample library has its people";

    private static final Duration TICK_INTERVAL = Duration.ofSeconds(1);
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

    private boolean isSetUp;

    @Override
    public Integer call() throws InterruptedException {
        try (var library =
                new SampleLibrary(cluster.settingsWithLongTimeout(), Instant::now, SampleLibrary.HISTORY_DAYS)) {
            awaitSampleData(library);
            int failures = 0;
            while (failures < FAILURES_MAX) {
                failures = tick(library) ? 0 : failures + 1;
                Thread.sleep(failures == 0 ? TICK_INTERVAL : RETRY_DELAY);
            }
        }
        throw new FatalCondition(
                ExitCode.CLUSTER_UNREACHABLE, "the nodes don't answer any more, so the visitors have gone home");
    }

    /** Waits until a new cluster has written its operator token and loaded its built-in sample data. */
    private void awaitSampleData(SampleLibrary library) throws InterruptedException {
        Instant deadline = Instant.now().plus(cluster.timeout().multipliedBy(6));
        String reason = "the nodes have no sample data";
        while (Instant.now().isBefore(deadline)) {
            try {
                if (library.canBegin()) {
                    return;
                }
            } catch (ClusterError e) {
                reason = e.getMessage();
            }
            Thread.sleep(POLL_INTERVAL);
        }
        throw new FatalCondition(ExitCode.CLUSTER_REFUSED, "the sample library can't begin: " + reason);
    }

    private boolean tick(SampleLibrary library) {
        try {
            if (!isSetUp) {
                library.setUp(StaffCommand.readPassword(passwordFile));
                isSetUp = true;
            }
            library.tick(() -> printLine(READY_LINE)).ifPresent(this::printLine);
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
