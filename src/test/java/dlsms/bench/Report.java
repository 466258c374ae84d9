package dlsms.bench;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;

/** Collects the results and writes them as text, JSON and a plot. Not thread-safe. */
final class Report {
    private static final String REFUSED =
            Answer.of(io.grpc.Status.RESOURCE_EXHAUSTED).status();

    private final String name;
    private final List<Series> series = new ArrayList<>();
    private final Map<String, Object> extraEntries = new LinkedHashMap<>();
    private final List<String> problems = new ArrayList<>();

    /** @param spec the command line, which is recorded in the report along with the machine's load before the run */
    Report(String name, CommandSpec spec) {
        this.name = name;
        put("arguments", spec.commandLine().getParseResult().originalArgs());
        put("load_average_before", ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    /** Prints a series and adds it to the report. */
    void add(Series one) {
        System.out.println(one.line());
        series.add(one);
        var errors = new LinkedHashMap<>(one.errors());
        if (mayRefuse(one)) {
            errors.remove(REFUSED);
        }
        // Other systems are not required to send a retry delay.
        if (mayRefuse(one) && !one.subject().system().equals(Nodes.NAME)) {
            errors.remove(REFUSED + Answer.NO_RETRY_INFO_SUFFIX);
        }
        if (!errors.isEmpty()) {
            problem(one.subject().text() + " at " + one.step().text() + " had errors: " + errors);
        }
    }

    // Returns whether refusals are expected, as they are when a fixed rate exceeds the capacity.
    private static boolean mayRefuse(Series one) {
        return one.step() instanceof LoadLevel.Rate;
    }

    void problem(String text) {
        problems.add(text);
    }

    /** Adds a top-level entry to the JSON report. */
    void put(String key, Object value) {
        extraEntries.put(key, value);
    }

    List<Series> series() {
        return series;
    }

    /** Writes the report files and prints any problems. Returns true if there were none. */
    boolean finish(Path json, Path plot) throws IOException {
        write(json, Json.write(json()) + "\n");
        if (!series.isEmpty()) {
            write(plot, Plot.svg(name + ": latency against throughput, medians", curves()));
        }
        System.out.println("figures: " + json + (series.isEmpty() ? "" : ", plot: " + plot));
        problems.forEach(each -> System.err.println(name + ": " + each));
        return problems.isEmpty();
    }

    private static void write(Path file, String text) throws IOException {
        if (file.toAbsolutePath().getParent() != null) {
            Files.createDirectories(file.toAbsolutePath().getParent());
        }
        Files.writeString(file, text);
    }

    Map<String, Object> json() {
        var json = new LinkedHashMap<String, Object>();
        json.put("bench", name);
        json.put("at", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        json.put("cores", Runtime.getRuntime().availableProcessors());
        json.put("java", Runtime.version().toString());
        json.putAll(extraEntries);
        json.put("results", series.stream().map(Series::json).toList());
        json.put("problems", problems);
        return json;
    }

    /** Returns two curves for each subject: the median and the tail latency. */
    private List<Plot.Curve> curves() {
        var bySubject = series.stream()
                .collect(Collectors.groupingBy(Series::subject, LinkedHashMap::new, Collectors.toList()));
        var curves = new ArrayList<Plot.Curve>();
        int colour = 0;
        for (var each : bySubject.entrySet()) {
            var text = each.getKey().text();
            curves.add(new Plot.Curve(text + ", p50", colour, false, points(each.getValue(), Figure.P50)));
            curves.add(new Plot.Curve(text + ", p99", colour, true, points(each.getValue(), Figure.P99)));
            colour += 1;
        }
        return curves;
    }

    private static List<Plot.Point> points(List<Series> all, Figure latency) {
        return all.stream()
                .map(one -> new Plot.Point(
                        one.median(Figure.PER_SECOND),
                        one.median(latency),
                        one.step().text()))
                .toList();
    }
}
