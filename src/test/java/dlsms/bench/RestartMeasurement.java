package dlsms.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Option;

/**
 * Measures how fast nodes are right after a restart. The load generator is already warm, so its JIT compiler does not
 * compete with them. Not thread-safe.
 */
final class RestartMeasurement {
    private static final int FIRST_SECONDS = 10;

    @Option(
            names = "--restarts",
            description = "then restarts all its nodes so many times, and measures their first 10 s each time, with"
                    + " the last of --clients or --rate")
    private int count;

    @Option(names = "--idle", description = "seconds between such a restart and the first call")
    private int idleSeconds;

    /** @param isPlain whether no option is set that a restart would undo or that the ratio would ignore */
    void check(boolean isPlain) {
        if (count < 0 || idleSeconds < 0) {
            throw new IllegalArgumentException("--restarts and --idle are 0 or more");
        }
        if (count == 0 && idleSeconds > 0) {
            throw new IllegalArgumentException("--idle needs --restarts");
        }
        if (count > 0 && !isPlain) {
            throw new IllegalArgumentException("--restarts can't be combined with --nodes, --against, --in-turns,"
                    + " --nice, --through, --beside-lists, --beside-watchers or the workload rush");
        }
    }

    /** @param warm the figures of the same workload before the restarts */
    void measure(Nodes nodes, Workload workload, Series warm, Report report) throws InterruptedException {
        if (count == 0) {
            return;
        }
        var windows = new ArrayList<Window>();
        for (int i = 1; i <= count; i++) {
            workload.makeRoom();
            nodes.restart();
            TimeUnit.SECONDS.sleep(idleSeconds);
            windows.add(Runner.fromFirstCall(nodes, workload, warm.step(), FIRST_SECONDS));
            System.out.printf(
                    Locale.ROOT,
                    "restart %d: %.0f per s%n",
                    i,
                    windows.getLast().perSecond());
        }
        var subject = new Series.Subject(
                nodes.name(), workload.name() + ", first 10 s", warm.subject().through());
        var first = new Series(subject, warm.step(), warm.steady(), List.copyOf(windows));
        report.add(first);
        double ratio = first.median(Figure.PER_SECOND) / warm.median(Figure.PER_SECOND);
        report.put("ratio " + subject.text(), ratio);
        System.out.printf(Locale.ROOT, "%s to warm nodes: throughput x %.2f%n", subject.text(), ratio);
    }
}
