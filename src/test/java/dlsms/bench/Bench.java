package dlsms.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The end-to-end benchmark: runs clients in this process against five nodes that it starts or that already run. */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        sortOptions = false,
        description = "Reserves and reads, warms up until the throughput is steady, then measures. Without --nodes: "
                + "against five local nodes of its own.",
        footer = {HelpTexts.WORKLOADS, HelpTexts.COLUMNS})
public final class Bench implements Callable<Integer> {
    // The warm-up load. A freshly started JVM is still compiling, so its figures are not representative.
    private static final LoadLevel WARMUP = new LoadLevel.Clients(64);

    private static final String RUSH = "rush";

    @Spec
    private CommandSpec spec;

    @Mixin
    private MeasureOptions measure;

    @Option(
            names = "--workload",
            split = ",",
            description = "reserve, reserve-once, contend, read-linearizable, read-stale, read-area, mixed, students, "
                    + "students-ruled, rush, morning, calls (reserve,read-linearizable; --quick: all but students, "
                    + "morning and calls)")
    private List<String> workloads = List.of();

    @Option(
            names = "--through",
            split = ",",
            defaultValue = "all",
            description =
                    "all: each client stays with one node; leader; follower; nginx: started before its own nodes; "
                            + "HOST:PORT: a proxy before others")
    private List<String> through;

    @Option(names = "--in-turns", description = "measures the workloads in turns, and prints the ratios")
    private boolean inTurns;

    @Mixin
    private BaselineOptions against;

    @Mixin
    private Morning morning;

    @Mixin
    private EveryCall calls;

    @Mixin
    private RushOptions rush;

    @Mixin
    private BackgroundReaders onlookers;

    @Mixin
    private Watchers watchers;

    @Mixin
    private RestartMeasurement restarts;

    @Option(names = "--node-option", description = "of each node that it starts, such as --node-option=--sample-data")
    private List<String> nodeOptions = List.of();

    @Option(names = "--nice", description = "of its own nodes, so that the generator keeps its --rate: 0 to 19 (0)")
    private int niceness;

    @Option(names = "--nodes", split = ",", description = "HOST:PORT of public ports of nodes that run already")
    private List<String> nodes = List.of();

    @Option(names = "--http", split = ",", description = "their ports with metrics, in the same order")
    private List<String> http = List.of();

    @Option(names = "--token-file", description = "an operator's token, for --nodes")
    private Path tokenFile;

    @Option(names = "--ca", description = "calls them with TLS: the certificate of who signs theirs")
    private Path authority;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Bench()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        try {
            check();
        } catch (IllegalArgumentException e) {
            System.err.println("bench: " + e.getMessage());
            return CommandLine.ExitCode.USAGE;
        }
        if (workloads.contains(Morning.NAME)) {
            var report = new Report("bench", spec);
            morning.run(against.versions(nodeOptions), measure.quick(), report);
            return finish(report);
        }
        if (workloads.contains(EveryCall.NAME)) {
            var report = new Report("bench", spec);
            calls.run(nodeOptions, measure.quick(), report);
            return finish(report);
        }
        try (var connections = connections();
                var servers = servers(connections)) {
            servers.renice(niceness);
            var report = new Report("bench", spec);
            if (against.isEnabled()) {
                compare(connections, servers, report);
            } else {
                System.out.println(Series.heading());
                for (var each : through) {
                    var route = servers.route(each, measure.connections());
                    new Session(new Runner(measure.times()), servers, new BenchLibrary(servers, route), each, report)
                            .run();
                }
            }
            return finish(report);
        }
    }

    private int finish(Report report) throws IOException {
        boolean good = report.finish(measure.json("bench"), measure.plot("bench"));
        return good ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    private void compare(Connections connections, Nodes servers, Report report) throws InterruptedException {
        try (var others = against.start(connections, nodeOptions)) {
            others.renice(niceness);
            System.out.println(Series.heading());
            for (var way : through) {
                for (var name : selectedWorkloads()) {
                    var lanes = BaselineOptions.lanes(List.of(servers, others), name, way, measure.connections());
                    new AlternatingComparison(new Runner(measure.times()), report).run(lanes, WARMUP, measure.steps());
                }
            }
        }
    }

    private Connections connections() throws IOException {
        return authority == null ? new Connections(measure.loops()) : new Connections(measure.loops(), authority);
    }

    private void check() {
        measure.check();
        checkOwnOptions(Morning.NAME, "--against", "--against-plain");
        checkOwnOptions(EveryCall.NAME);
        morning.check();
        rush.check();
        onlookers.check();
        against.check(selectedWorkloads());
        restarts.check(isPlain());
        var known = new ArrayList<>(LibraryWorkloads.NAMES);
        known.addAll(LibraryWorkloads.STUDENTS);
        known.addAll(List.of(RUSH, Morning.NAME, EveryCall.NAME));
        for (var each : workloads) {
            if (!known.contains(each)) {
                throw new IllegalArgumentException("--workload is one of " + known + ", not " + each);
            }
        }
        for (var each : through) {
            if (!List.of("all", "leader", "follower", "nginx").contains(each) && !each.matches(".+:[0-9]+")) {
                throw new IllegalArgumentException(
                        "--through is all, leader, follower, nginx or HOST:PORT, not " + each);
            }
            if (each.equals("nginx") && !nodes.isEmpty()) {
                throw new IllegalArgumentException("--through nginx is for its own nodes; of others, its HOST:PORT");
            }
        }
        checkCombinations();
    }

    /** Checks the options of a workload that runs alone, and has a mixin of its name. */
    private void checkOwnOptions(String workload, String... sharedOptions) {
        boolean isWanted = workloads.contains(workload);
        if (isWanted && workloads.size() > 1) {
            throw new IllegalArgumentException("the workload " + workload + " can't be combined with others");
        }
        var shared = new ArrayList<>(List.of("--workload", "--node-option", "--quick", "--json"));
        shared.addAll(List.of(sharedOptions));
        for (var option : spec.commandLine().getParseResult().matchedOptions()) {
            String name = option.longestName();
            boolean isOwn = spec.mixins().get(workload).optionsMap().containsKey(name);
            if (isOwn != isWanted && !shared.contains(name)) {
                throw new IllegalArgumentException(
                        name + (isOwn ? " needs" : " doesn't apply to") + " --workload " + workload);
            }
        }
    }

    /** Returns whether this run measures only its own nodes, directly, with one steady workload at a time. */
    private boolean isPlain() {
        boolean alone =
                onlookers.nameSuffix().isEmpty() && watchers.nameSuffix().isEmpty();
        boolean own = nodes.isEmpty() && !against.isEnabled() && niceness == 0;
        return alone
                && own
                && !inTurns
                && through.equals(List.of("all"))
                && !selectedWorkloads().contains(RUSH);
    }

    private void checkCombinations() {
        if (niceness < 0 || niceness > 19) {
            throw new IllegalArgumentException("--nice is 0 to 19, not " + niceness);
        }
        if (niceness > 0 && !nodes.isEmpty()) {
            throw new IllegalArgumentException("--nice is for its own nodes");
        }
        if (against.isEnabled()
                && !(nodes.isEmpty()
                        && onlookers.nameSuffix().isEmpty()
                        && watchers.nameSuffix().isEmpty())) {
            throw new IllegalArgumentException("--against starts all nodes itself, with nobody beside");
        }
        if (inTurns && (against.isEnabled() || selectedWorkloads().contains(RUSH))) {
            throw new IllegalArgumentException("--in-turns can't be combined with --against or the workload rush");
        }
        if (!nodes.isEmpty() && tokenFile == null) {
            throw new IllegalArgumentException("--nodes needs --token-file");
        }
    }

    private Nodes servers(Connections connections) throws IOException {
        return nodes.isEmpty()
                ? Nodes.start(connections, nodeOptions)
                : Nodes.running(
                        connections, nodes, http, Files.readString(tokenFile).strip());
    }

    private List<String> selectedWorkloads() {
        if (!workloads.isEmpty()) {
            return workloads;
        }
        return measure.quick() && !against.isEnabled()
                ? Stream.concat(LibraryWorkloads.NAMES.stream(), Stream.of(RUSH))
                        .toList()
                : List.of("reserve", "read-linearizable");
    }

    /** Runs all workloads through one route. */
    private final class Session {
        private final Runner runner;
        private final Nodes servers;
        private final BenchLibrary library;
        private final String route;
        private final Report report;

        private Session(Runner runner, Nodes servers, BenchLibrary library, String way, Report report) {
            this.runner = runner;
            this.servers = servers;
            this.library = library;
            this.route = way;
            this.report = report;
        }

        private void run() throws InterruptedException {
            if (inTurns) {
                var lanes = selectedWorkloads().stream()
                        .map(name -> new AlternatingComparison.Lane(
                                route, servers, LibraryWorkloads.of(name, library), route))
                        .toList();
                new AlternatingComparison(runner, report).run(lanes, WARMUP, measure.steps());
            } else {
                runSequentially();
            }
            if (!nodes.isEmpty()) {
                library.makeRoom(); // later sessions use these nodes too
            }
        }

        private void runSequentially() throws InterruptedException {
            for (var name : selectedWorkloads()) {
                if (name.equals(RUSH)) {
                    rush();
                } else {
                    measure(LibraryWorkloads.of(name, library));
                }
            }
        }

        private void measure(Workload workload) throws InterruptedException {
            var crowd = watchers.start(library, servers);
            try (var beside = onlookers.start(library)) {
                boolean steady = runner.warmUp(workload, WARMUP);
                var measured = new ArrayList<Series>();
                for (var step : measure.steps()) {
                    beside.resetStatistics();
                    crowd.ifPresent(Watchers.RunningWatchers::resetStatistics);
                    var windows = new ArrayList<Window>();
                    var alone = new ArrayList<Window>();
                    for (int i = 0; i < runner.times().windows(); i++) {
                        Runner.prepare(workload);
                        crowd.ifPresent(watching -> watching.setMeasuring(true));
                        windows.add(runner.window(servers, workload, step));
                        crowd.ifPresent(watching -> watching.setMeasuring(false));
                        if (beside.isEnabled()) {
                            beside.pause();
                            alone.add(runner.window(servers, workload, step));
                            beside.resume();
                        }
                    }
                    beside.pause();
                    measured.add(
                            new Series(subject(workload, onlookers.nameSuffix()), step, steady, List.copyOf(windows)));
                    report.add(measured.getLast());
                    beside.report(report);
                    if (beside.isEnabled()) {
                        report.add(new Series(subject(workload, ""), step, steady, List.copyOf(alone)));
                    }
                    crowd.ifPresent(watching -> watching.report(report));
                }
                restarts.measure(servers, workload, measured.getLast(), report);
            } finally {
                crowd.ifPresent(Watchers.RunningWatchers::close);
            }
        }

        private Series.Subject subject(Workload workload, String beside) {
            return new Series.Subject(servers.name(), workload.name() + beside + watchers.nameSuffix(), route);
        }

        private void rush() throws InterruptedException {
            boolean steady = runner.warmUp(LibraryWorkloads.of("reserve", library), WARMUP);
            var windows = new ArrayList<Window>();
            var subject = new Series.Subject(servers.name(), RUSH, route);
            for (int i = 0; i < runner.times().windows(); i++) {
                library.makeRoom();
                windows.add(rushOnce(subject));
            }
            report.add(new Series(subject, new LoadLevel.Clients(rush.clients()), steady, List.copyOf(windows)));
        }

        private Window rushOnce(Series.Subject subject) throws InterruptedException {
            var slots = library.new Slots(1 + rush.slots() / 1000);
            var hours = Stream.generate(slots::next).limit(rush.slots()).toList();
            try (var crowd = new Rush(library, hours, rush.attemptsPerSlot())) {
                var window = runner.burst(servers, crowd, rush.clients(), crowd.totalAttempts());
                crowd.reservationIds().forEach(library::keep);
                var problems = crowd.problems();
                problems.forEach(each -> report.problem(subject.text() + ": " + each));
                report.put("rush " + route, outcome(crowd, problems));
                System.out.printf(
                        "%s: %,d attempts for %,d slots, %,d times told to come again; %s%n",
                        subject.text(),
                        crowd.totalAttempts(),
                        hours.size(),
                        crowd.refusals(),
                        problems.isEmpty() ? "every slot decided once" : problems.size() + " problems");
                return window;
            }
        }

        private static Map<String, Object> outcome(Rush crowd, List<String> problems) {
            var outcome = new LinkedHashMap<String, Object>();
            outcome.put("attempts", crowd.totalAttempts());
            outcome.put("made", crowd.reservationIds().size());
            outcome.put("refusals", crowd.refusals());
            outcome.put("every_slot_decided_once", problems.isEmpty());
            return outcome;
        }
    }
}
