package dlsms.bench;

import dlsms.bench.CallClient.Reply;
import dlsms.bench.CallScript.Scenario;
import dlsms.bench.CallScript.Step;
import dlsms.bench.CallTimes.Row;
import dlsms.http.Endpoint;
import dlsms.process.RealCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * The workload {@code calls}: times every public method over HTTP and gRPC, and the commands that librarians use. The
 * node is restarted after it is filled, and each call is made only a few times, so the JIT compiler has optimized
 * little. Then {@link CallCrowd} repeats the students' costliest calls. It needs Linux.
 */
final class EveryCall {

    static final String NAME = "calls";

    private static final int REPETITIONS = 5;

    /** A scenario isn't repeated once it has taken this long. */
    private static final Duration SCENARIO_TIME = Duration.ofSeconds(2);

    private static final int COSTLIEST_CALLS = 3;

    /** The rules of the library. */
    enum Rules {
        plain,
        costly
    }

    @Option(names = "--scale", split = ",", defaultValue = "1,10", description = "calls: times the usual size")
    private List<Integer> scales;

    @Option(names = "--rules", split = ",", defaultValue = "plain,costly", description = "calls: the library's rules")
    private List<Rules> rules;

    @Option(names = "--only", defaultValue = ".", description = "calls: the scenarios in which a name has this pattern")
    private Pattern only;

    @Option(names = "--keep", description = "calls: keeps the filled libraries in this folder, for the same day's runs")
    private Optional<Path> keep = Optional.empty();

    @Option(
            names = "--crowds",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "calls: then twenty students repeat the costliest calls")
    private boolean withCrowds;

    void run(List<String> nodeOptions, boolean quick, Report report) throws IOException, InterruptedException {
        CallScript script = CallScript.read();
        if (!script.missingMethods().isEmpty()) {
            report.problem("these methods have no entry: " + script.missingMethods());
            return;
        }
        Path folder = keep.orElseGet(() -> RealCluster.newFolder("calls-data"));
        for (int scale : quick ? List.of(1) : scales) {
            Path plain = folder.resolve(scale + "-" + Rules.plain);
            for (Rules each : rules) {
                Path data = folder.resolve(scale + "-" + each);
                if (!Files.exists(plain)) {
                    try (var library = new CallLibrary(scale, nodeOptions, plain)) {
                        library.fill(quick);
                        new Run(script, library, quick, report).setUp();
                        library.saveTo(plain);
                    }
                }
                if (!Files.exists(data)) {
                    try (var library = new CallLibrary(scale, nodeOptions, plain)) {
                        library.setCostlyRules();
                        library.saveTo(data);
                    }
                }
                try (var library = new CallLibrary(scale, nodeOptions, data)) {
                    new Run(script, library, quick, report).measure("scale %d, %s rules".formatted(scale, each));
                }
            }
        }
        if (keep.isEmpty()) {
            RealCluster.deleteContents(folder);
        }
    }

    /** Plays the script on one library. */
    private final class Run {
        private final CallScript script;
        private final CallLibrary library;
        private final boolean quick;
        private final Report report;

        private Run(CallScript script, CallLibrary library, boolean quick, Report report) {
            this.script = script;
            this.library = library;
            this.quick = quick;
            this.report = report;
        }

        private void measure(String title) throws IOException, InterruptedException {
            try (var client = new CallClient(library.node())) {
                Supplier<CallRound> rounds = () -> new CallRound(script, library, client);
                var times = new CallTimes(library.node());
                library.awaitIdle();
                timedScenarios()
                        .filter(scenario -> scenario.steps().stream()
                                .anyMatch(step -> only.matcher(step.name()).find()))
                        .forEach(scenario -> repeat(scenario, rounds, times));
                List<Row> rows = times.finish(library.folder().resolve("loop.jfr"));
                System.out.println("\n" + title + "\n" + CallTimes.HEADING);
                rows.forEach(row -> System.out.println(row.line()));
                List<String> crowds = withCrowds ? measureCrowds(rows, rounds) : List.of();
                report.put(
                        title,
                        Stream.concat(rows.stream().map(Row::line), crowds.stream())
                                .toList());
            }
        }

        private Stream<Scenario> timedScenarios() {
            return script.scenarios().stream()
                    .filter(scenario -> scenario.setupCount().isEmpty());
        }

        private void setUp() {
            try (var client = new CallClient(library.node())) {
                for (Scenario scenario : script.scenarios()) {
                    int count = scenario.setupCount()
                            .map(each -> each == 1 || quick ? 1 : each * library.scale())
                            .orElse(0);
                    for (int done = 0; done < count; done++) {
                        var round = new CallRound(script, library, client);
                        scenario.steps()
                                .forEach(step -> check(
                                        step, round.call(step, step.endpoints().getLast())));
                    }
                }
            }
        }

        private void repeat(Scenario scenario, Supplier<CallRound> rounds, CallTimes times) {
            boolean hasRoutes =
                    scenario.steps().stream().anyMatch(step -> step.endpoints().size() > 1);
            try {
                if (!quick) {
                    play(scenario, rounds.get(), false, times); // shown on its own, as the first call
                }
                long end = System.nanoTime() + SCENARIO_TIME.toNanos();
                for (int done = 0; done == 0 || !quick && done < REPETITIONS && System.nanoTime() < end; done++) {
                    if (hasRoutes) {
                        play(scenario, rounds.get(), false, times);
                    }
                    play(scenario, rounds.get(), true, times);
                }
            } catch (RuntimeException e) {
                report.problem(
                        "in the scenario of " + scenario.steps().getFirst().name() + ": " + e.getMessage());
            }
        }

        /** A method without an HTTP route is called over gRPC in both cases. */
        private void play(Scenario scenario, CallRound round, boolean overGrpc, CallTimes times) {
            for (Step step : scenario.steps()) {
                Reply reply;
                if (step.isCommand()) {
                    reply = times.measure(step, true, () -> round.run(step));
                } else {
                    Endpoint endpoint = overGrpc
                            ? step.endpoints().getFirst()
                            : step.endpoints().getLast();
                    reply = times.measure(step, endpoint.route().isEmpty(), () -> round.call(step, endpoint));
                }
                check(step, reply);
            }
        }

        private void check(Step step, Reply reply) {
            if (reply.isOk() == step.isRefused()) {
                report.problem(String.format(
                        Locale.ROOT,
                        "%s %s: %.400s",
                        step.name(),
                        reply.isOk() ? "wasn't refused" : "failed",
                        reply.text().get().strip()));
            }
        }

        /** Takes the calls that students can repeat, and that cost the most time or the most of the main loop. */
        private List<String> measureCrowds(List<Row> rows, Supplier<CallRound> rounds) throws InterruptedException {
            List<Step> repeatable = timedScenarios()
                    .filter(scenario -> scenario.steps().size() == 1)
                    .map(scenario -> scenario.steps().getFirst())
                    .filter(step -> step.isOfStudent() && step.endpoints().size() > 1)
                    .toList();
            List<Step> costliest = Stream.of(Comparator.comparing(Row::duration), Comparator.comparing(Row::loop))
                    .flatMap(order -> rows.stream()
                            .filter(row -> repeatable.contains(row.step()))
                            .sorted(order.reversed())
                            .limit(quick ? 1 : COSTLIEST_CALLS))
                    .map(Row::step)
                    .distinct()
                    .toList();
            library.awaitIdle();
            var crowd = new CallCrowd(
                    rounds, timedScenarios().findFirst().orElseThrow().steps(), Duration.ofSeconds(quick ? 1 : 5));
            var lines = new ArrayList<>(List.of(CallCrowd.HEADING));
            for (Step step : costliest) {
                lines.add(crowd.measure(step));
            }
            System.out.println("\n" + String.join("\n", lines));
            return lines;
        }
    }
}
