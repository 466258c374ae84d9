package dlsms.bench;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures how a node's memory and disk usage grow over the years. */
@Command(
        name = "bench-years",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        sortOptions = false,
        description = "Feeds the state machine years of a university, and prints in Markdown how memory, disk, "
                + "snapshot, backup and the start of a real node grow.")
public final class TenYears implements Callable<Integer> {

    private static final double SCALE_MIN = 0.001;

    @Spec
    private CommandSpec spec;

    @Option(names = "--scale", description = "0.001 to 1, which is 20,000 new students a year and 4,000 seats")
    private double scale = 0.1;

    @Option(names = "--years", description = "how many years of 52 weeks")
    private int years = 10;

    @Option(names = "--at", split = ",", description = "the years after which it measures, besides the last one")
    private List<Integer> measured = List.of(1, 2, 4, 6, 8);

    @Option(names = "--keep", description = "a new folder in which the data stay; else they are deleted")
    private Optional<Path> keep = Optional.empty();

    private final List<YearFigures> figures = new ArrayList<>();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new TenYears()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        if (!(scale >= SCALE_MIN && scale <= 1)
                || years < 1
                || keep.filter(Files::exists).isPresent()) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--scale is 0.001 to 1, --years at least 1, and --keep a new folder");
        }
        Path folder = keep.isPresent() ? keep.get() : Files.createTempDirectory(Path.of("target"), "years-");
        try {
            run(
                    Files.createDirectories(folder.toAbsolutePath().resolve("data")),
                    spec.commandLine().getOut());
        } finally {
            if (keep.isEmpty()) {
                YearFigures.delete(folder);
            }
        }
        return CommandLine.ExitCode.OK;
    }

    /**
     * Simulates years in the future, so that a node started on the folder has no overdue work, as in a real library.
     */
    private void run(Path data, PrintWriter out) throws IOException {
        long begin = System.nanoTime();
        LocalDate monday = LocalDate.now(ZoneOffset.UTC).with(TemporalAdjusters.next(DayOfWeek.MONDAY));
        out.println(YearFigures.HEADING);
        try (var fed = new StandaloneMachine(data)) {
            var university = new University(fed, scale, monday.atStartOfDay().toInstant(ZoneOffset.UTC));
            for (int year = 1; year <= years; year++) {
                university.simulateYear();
                if (year == years || measured.contains(year)) {
                    figures.add(YearFigures.measure(year, university, fed, data, year == years));
                    out.println(figures.getLast().row());
                    if (year < years) {
                        fed.open();
                    }
                }
            }
            double seconds = (System.nanoTime() - begin) / 1e9;
            double processor = ProcessHandle.current()
                            .info()
                            .totalCpuDuration()
                            .orElseThrow()
                            .toMillis()
                    / 1e3;
            String summary = "%nScale %s: %,d log entries in %.0f s, with %.0f s of processor time.%n";
            out.printf(Locale.ROOT, summary, scale, fed.entries(), seconds, processor);
        }
    }

    List<YearFigures> figures() {
        return figures;
    }
}
