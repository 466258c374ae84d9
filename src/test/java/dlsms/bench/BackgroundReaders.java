package dlsms.bench;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Option;

/** Background clients that repeatedly fetch a long list of seats during a measurement. Not thread-safe. */
final class BackgroundReaders {
    private static final int SEATS = 2_000;
    private static final int SIGNIFICANT_DIGITS = 3;
    private static final double MICROS_PER_MILLI = 1e3;
    private static final double NANOS_PER_SECOND = 1e9;

    @Option(
            names = "--beside-lists",
            description =
                    "meanwhile so many clients (256), or calls per second (500/s), ask for the branch's 2,000 seats")
    private Optional<String> load = Optional.empty();

    /** @throws IllegalArgumentException if the option is neither a number of clients nor a rate */
    void check() {
        if (load.filter(each -> !each.matches("[1-9][0-9]{0,6}(/s)?")).isPresent()) {
            throw new IllegalArgumentException(
                    "--beside-lists is a number of clients or calls per second, such as 500/s");
        }
    }

    /** Returns the suffix for the workload's name, or an empty string if there is no background load. */
    String nameSuffix() {
        return load.map(each -> " + lists " + each).orElse("");
    }

    /** Adds any missing seats and starts the background clients. Blocks. */
    RunningReaders start(BenchLibrary library) {
        if (load.isPresent()) {
            library.growTo(SEATS);
        }
        return new RunningReaders(load.map(BackgroundReaders::step), new ReadBranch(library));
    }

    private static LoadLevel step(String load) {
        return load.endsWith("/s")
                ? new LoadLevel.Rate(Double.parseDouble(load.substring(0, load.length() - 2)))
                : new LoadLevel.Clients(Integer.parseInt(load));
    }

    private record ReadBranch(BenchLibrary library) implements Workload {
        @Override
        public String name() {
            return "read-branch";
        }

        @Override
        public void send(AnswerCallback reply) {
            library.listAll(reply);
        }
    }

    /** The running background clients. */
    final class RunningReaders implements AutoCloseable {
        private final Optional<LoadLevel> step;
        private final Workload workload;
        private final Histogram micros = new Histogram(SIGNIFICANT_DIGITS);
        private final TreeMap<String, Long> errors = new TreeMap<>();
        private Optional<Load> activeLoad = Optional.empty();
        private long startNanos;
        private double seconds;

        private RunningReaders(Optional<LoadLevel> step, Workload workload) {
            this.step = step;
            this.workload = workload;
            resume();
        }

        boolean isEnabled() {
            return step.isPresent();
        }

        /** Starts the background load. */
        void resume() {
            activeLoad = step.map(each -> each.start(workload));
            startNanos = System.nanoTime();
        }

        /** Pauses the background load. */
        void pause() {
            activeLoad.ifPresent(load -> {
                load.close();
                seconds += (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
                var reading = load.meter().read();
                micros.add(reading.microseconds());
                reading.errors().forEach((status, count) -> errors.merge(status, count, Long::sum));
            });
            activeLoad = Optional.empty();
        }

        /** Discards the statistics collected so far. */
        void resetStatistics() {
            pause();
            micros.reset();
            errors.clear();
            seconds = 0;
            resume();
        }

        /** Prints the statistics of the background load since {@link #resetStatistics}. */
        void report(Report report) {
            if (!isEnabled()) {
                return;
            }
            var figures = new LinkedHashMap<String, Object>();
            figures.put("per_second", micros.getTotalCount() / seconds);
            figures.put("p50_ms", micros.getValueAtPercentile(50) / MICROS_PER_MILLI);
            figures.put("p99_ms", micros.getValueAtPercentile(99) / MICROS_PER_MILLI);
            System.out.printf(
                    Locale.ROOT,
                    "  lists meanwhile: %.0f per s, p50 %.1f ms, p99 %.1f ms, not answered %s%n",
                    figures.get("per_second"),
                    figures.get("p50_ms"),
                    figures.get("p99_ms"),
                    errors);
            figures.put("errors", new TreeMap<>(errors));
            report.put("lists" + nameSuffix(), figures);
        }

        @Override
        public void close() {
            pause();
        }
    }
}
