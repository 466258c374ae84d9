package dlsms.sim;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs scenarios for {@code bin/simulate}. On a failure, it prints the last events and how to replay the run.
 *
 * <p>A run has 10,000 to 16,000 events. Half of the seeds use clients under fixed rules; the others use random
 * commands, draws, loans or the first days of a term, and skip time for the rules ({@link LibraryTime}). About half
 * have only some of the {@link Fault}s, because some bugs appear only when something else does not fail. Finally the
 * faults stop, and a random majority stays alive. Within 60 of the longest election timeouts, it must have one leader,
 * commit a write and hold the same log.
 */
final class Simulation {
    private Simulation() {}

    /**
     * Runs the scenario to its end.
     *
     * @throws AssertionError if the run fails; its message includes the newest events
     */
    static SimulatedCluster run(Scenario scenario) {
        var cluster = new SimulatedCluster(scenario);
        run(cluster, scenario);
        return cluster;
    }

    /** Runs the scenario and passes each line of the event log to {@code reader}. */
    static Report run(Scenario scenario, Consumer<String> reader) {
        var cluster = new SimulatedCluster(scenario);
        cluster.log().setListener(reader);
        run(cluster, scenario);
        return cluster.report();
    }

    private static void run(SimulatedCluster cluster, Scenario scenario) {
        try {
            cluster.run();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(cluster.log().text() + "\n\n" + e + "\nagain: bin/simulate " + scenario, e);
        }
    }

    /** Exits with 1 if a run failed, and with 2 if the arguments are invalid. */
    public static void main(String[] arguments) throws InterruptedException {
        try {
            var options = Options.of(List.of(arguments));
            System.exit(run(options) ? 0 : 1);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage() + "\n" + Options.USAGE);
            System.exit(2);
        }
    }

    private static boolean run(Options options) throws InterruptedException {
        var campaign = new Campaign(options);
        options.duration()
                .ifPresent(lasting -> System.out.println("from seed " + options.fromSeed() + " on, for "
                        + lasting.toSeconds() + " s, on " + options.threads() + " threads"));
        Optional<Campaign.Failure> failure = campaign.run();
        failure.ifPresent(Simulation::explain);
        if (failure.isEmpty() && campaign.statistics().seeds() > 1) {
            System.out.print(campaign.statistics().text(campaign.elapsed()));
        }
        return failure.isEmpty();
    }

    /** Replays a failed run and writes all its events to a file. */
    private static void explain(Campaign.Failure failure) {
        Scenario scenario = failure.scenario();
        Path file = Path.of("target", "simulate-" + scenario.seed() + ".log");
        failure.cause().printStackTrace();
        try (var lines = new PrintStream(Files.newOutputStream(file), false, "UTF-8")) {
            run(scenario, lines::println);
            System.err.println("It held when it was run again, so something in it is not drawn from the seed.");
        } catch (AssertionError again) {
            System.err.println("seed " + scenario.seed() + " failed; every event: " + file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
