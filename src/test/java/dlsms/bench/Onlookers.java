package dlsms.bench;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Option;

/** Background clients that repeatedly fetch a long list of seats during a measurement. Not thread-safe. */
final class Onlookers {
    private static final int SEATS = 2_000;
    private static final int DIGITS = 3;
    private static final double MILLIS = 1e3;
    private static final double NANOS = 1e9;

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
    String text() {
        return load.map(each -> " + lists " + each).orElse("");
    }

    /** Adds any missing seats and starts the background clients. Blocks. */
    Crowd begin(Library library) {
        if (load.isPresent()) {
            library.growTo(SEATS);
        }
        return new Crowd(load.map(Onlookers::step), new ReadBranch(library));
    }

    private static Step step(String load) {
        return load.endsWith("/s")
                ? new Step.Rate(Double.parseDouble(load.substring(0, load.length() - 2)))
                : new Step.Clients(Integer.parseInt(load));
    }

    private record ReadBranch(Library library) implements Workload {
        @Override
        public String name() {
            return "read-branch";
        }

        @Override
        public void send(Reply reply) {
            library.listAll(reply);
        }
    }

    /** The running background clients. */
    final class Crowd implements AutoCloseable {
        private final Optional<Step> step;
        private final Workload workload;
        private final Histogram micros = new Histogram(DIGITS);
        private final TreeMap<String, Long> errors = new TreeMap<>();
        private Optional<Load> looking = Optional.empty();
        private long since;
        private double seconds;

        private Crowd(Optional<Step> step, Workload workload) {
            this.step = step;
            this.workload = workload;
            look();
        }

        boolean isAnybody() {
            return step.isPresent();
        }

        /** Starts the background load. */
        void look() {
            looking = step.map(each -> each.start(workload));
            since = System.nanoTime();
        }

        /** Pauses the background load. */
        void rest() {
            looking.ifPresent(load -> {
                load.close();
                seconds += (System.nanoTime() - since) / NANOS;
                var reading = load.meter().read();
                micros.add(reading.microseconds());
                reading.errors().forEach((status, count) -> errors.merge(status, count, Long::sum));
            });
            looking = Optional.empty();
        }

        /** Discards the statistics collected so far. */
        void forget() {
            rest();
            micros.reset();
            errors.clear();
            seconds = 0;
            look();
        }

        /** Prints the statistics of the background load since {@link #forget}. */
        void tell(Report report) {
            if (!isAnybody()) {
                return;
            }
            var figures = new LinkedHashMap<String, Object>();
            figures.put("per_second", micros.getTotalCount() / seconds);
            figures.put("p50_ms", micros.getValueAtPercentile(50) / MILLIS);
            figures.put("p99_ms", micros.getValueAtPercentile(99) / MILLIS);
            System.out.printf(
                    Locale.ROOT,
                    "  lists meanwhile: %.0f per s, p50 %.1f ms, p99 %.1f ms, not answered %s%n",
                    figures.get("per_second"),
                    figures.get("p50_ms"),
                    figures.get("p99_ms"),
                    errors);
            figures.put("errors", new TreeMap<>(errors));
            report.put("lists" + text(), figures);
        }

        @Override
        public void close() {
            rest();
        }
    }
}
