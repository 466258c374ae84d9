package dlsms.sim;

import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The command-line options of {@code bin/simulate}.
 *
 * @param toSeed the last seed, or {@link Long#MAX_VALUE} if the run is limited by time
 * @param duration how long to keep starting new seeds; empty if the run is limited by seeds
 * @param threads the number of seeds that run concurrently
 */
record Options(
        long fromSeed,
        long toSeed,
        Optional<Duration> duration,
        int threads,
        OptionalInt nodes,
        OptionalInt events,
        Optional<Set<Fault>> faults,
        Optional<Workload> workload,
        boolean showsLog) {

    static final String USAGE = "usage: simulate --seed N | --seeds FROM..TO | --minutes M [--seed FROM]\n"
            + "       [--threads N] [--nodes N] [--events N] [--faults NONE|NAME,NAME,…] [--log]\n"
            + "       [--workload CLIENTS|STEPS|LOANS|DRAWS|TERM]\nfaults: "
            + Arrays.toString(Fault.values());

    /** @throws IllegalArgumentException if the arguments are invalid */
    static Options of(List<String> arguments) {
        var reading = new Parser();
        Iterator<String> rest = arguments.iterator();
        while (rest.hasNext()) {
            String option = rest.next();
            if (option.equals("--log")) {
                reading.showsLog = true;
            } else if (rest.hasNext()) {
                reading.parseOption(option, rest.next());
            } else {
                throw new IllegalArgumentException("unknown, or without a value: " + option);
            }
        }
        return reading.build();
    }

    /** Returns the seed's scenario, with the overrides from the command line. */
    Scenario scenario(long seed) {
        Scenario drawn = Scenario.of(seed);
        return new Scenario(
                seed,
                nodes.orElse(drawn.nodes()),
                events.orElse(drawn.events()),
                faults.orElse(drawn.faults()),
                workload.orElse(drawn.workload()));
    }

    private static final class Parser {
        private OptionalSeeds seeds = new OptionalSeeds(1, 1, false);
        private Optional<Duration> duration = Optional.empty();
        private int threads = Runtime.getRuntime().availableProcessors();
        private OptionalInt nodes = OptionalInt.empty();
        private OptionalInt events = OptionalInt.empty();
        private Optional<Set<Fault>> faults = Optional.empty();
        private Optional<Workload> workload = Optional.empty();
        private boolean showsLog;

        private record OptionalSeeds(long from, long to, boolean given) {}

        private void parseOption(String option, String value) {
            switch (option) {
                case "--seed" -> seeds = new OptionalSeeds(Long.parseLong(value), Long.parseLong(value), true);
                case "--seeds" -> {
                    String[] bounds = value.split("\\.\\.", 2);
                    seeds = new OptionalSeeds(
                            Long.parseLong(bounds[0]), Long.parseLong(bounds[bounds.length - 1]), true);
                }
                case "--minutes" -> duration = Optional.of(Duration.ofSeconds((long) (Double.parseDouble(value) * 60)));
                case "--threads" -> threads = Integer.parseInt(value);
                case "--nodes" -> nodes = OptionalInt.of(Integer.parseInt(value));
                case "--events" -> events = OptionalInt.of(Integer.parseInt(value));
                case "--faults" -> faults = Optional.of(faults(value));
                case "--workload" -> workload = Optional.of(Workload.valueOf(value));
                default -> throw new IllegalArgumentException("unknown option: " + option);
            }
        }

        private static Set<Fault> faults(String names) {
            var faults = EnumSet.noneOf(Fault.class);
            if (!names.equals("NONE")) {
                Arrays.stream(names.split(",")).map(Fault::valueOf).forEach(faults::add);
            }
            return faults;
        }

        private Options build() {
            if (!seeds.given() && duration.isEmpty() || threads < 1 || seeds.to() < seeds.from()) {
                throw new IllegalArgumentException("which seeds, or for how many minutes?");
            }
            // Derive the first seed from the clock, so that each long run covers new seeds. The run prints its first
            // seed.
            long from = seeds.given() ? seeds.from() : System.currentTimeMillis() / 1_000 * 100_000;
            long to = duration.isPresent() ? Long.MAX_VALUE : seeds.to();
            return new Options(from, to, duration, showsLog ? 1 : threads, nodes, events, faults, workload, showsLog);
        }
    }
}
