package dlsms.bench;

import dlsms.bench.MorningRound.Pace;
import dlsms.bench.MorningSite.Size;
import dlsms.bench.MorningSite.Version;
import dlsms.front.Nginx;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The morning workload: its options, and the order in which versions and rounds are played. Not thread-safe. */
final class Morning {
    static final String NAME = "morning";

    private static final int NODES_MAX = 5;
    private static final int DEFAULT_STUDENTS = 2_000;
    private static final int STUDENTS_MAX = 20_000;
    private static final int ROUNDS_MAX = 12;

    /** The last rounds, whose median is reported as steady. */
    private static final int STEADY_ROUNDS = 3;

    private static final int NGINX_LINES_SHOWN = 3;

    @Option(names = "--cluster-size", split = ",", defaultValue = "1,5", description = "morning: numbers of nodes")
    private List<Integer> clusterSizes;

    @Option(names = "--students", split = ",", description = "morning: numbers of students (2000; --quick: 100)")
    private List<Integer> students = List.of();

    @Option(names = "--seats", description = "morning: the number of seats (three for every four students)")
    private Optional<Integer> seats = Optional.empty();

    @Option(names = "--rounds", description = "morning: rounds after a start, each for another day (6; --quick: 2)")
    private Optional<Integer> roundsOption = Optional.empty();

    @Option(names = "--same-rate", description = "morning: any number of students arrives at the rate of 2000")
    private boolean sameRate;

    @Option(names = "--one-address", description = "morning: all students share one IP address")
    private boolean oneAddress;

    @Option(
            names = "--page-files",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "morning: browsers first load the page's files")
    private boolean pageFiles;

    @Option(names = "--first-visits", defaultValue = "10", description = "morning: %% of browsers without the files")
    private int firstVisitsPercent;

    @Option(names = "--kill-leader", description = "morning: kills it when half of the last round's seats are given")
    private boolean killLeader;

    private final List<Map<String, Object>> results = new ArrayList<>();

    /** @throws IllegalArgumentException if an option is out of range */
    void check() {
        requireRange("--cluster-size", clusterSizes.stream(), NODES_MAX);
        requireRange("--students", students.stream(), STUDENTS_MAX);
        requireRange("--seats", seats.stream(), STUDENTS_MAX);
        requireRange("--rounds", roundsOption.stream(), ROUNDS_MAX);
        require(firstVisitsPercent >= 0 && firstVisitsPercent <= 100, "--first-visits is 0 to 100");
        require(!killLeader || Collections.min(clusterSizes) >= 3, "--kill-leader needs --cluster-size 3 or more");
    }

    private static void requireRange(String option, Stream<Integer> values, int max) {
        require(values.allMatch(each -> each >= 1 && each <= max), option + " is 1 to " + max);
    }

    private static void require(boolean condition, String text) {
        if (!condition) {
            throw new IllegalArgumentException(text);
        }
    }

    /** @param versions this checkout, followed by the version to compare with, if any */
    void run(List<Version> versions, boolean quick, Report report) throws IOException, InterruptedException {
        if (!Nginx.isThere()) {
            report.problem("the workload morning needs nginx");
            return;
        }
        report.put("generator_tls", SslContext.defaultClientProvider());
        report.put(NAME, results);
        for (int nodes : clusterSizes) {
            for (int count : students.isEmpty() ? List.of(quick ? 100 : DEFAULT_STUDENTS) : students) {
                var size = new Size(nodes, count, seats.orElse(Math.ceilDiv(count * 3, 4)));
                Pace pace = quick ? Pace.QUICK : Pace.REAL;
                new Comparison(
                                size,
                                sameRate ? pace.times((double) count / DEFAULT_STUDENTS) : pace,
                                roundsOption.orElse(quick ? 2 : 6),
                                report)
                        .run(versions);
            }
        }
    }

    /** Plays all rounds of one size, alternating between the versions. */
    private final class Comparison {
        private final Size size;
        private final Pace pace;
        private final int rounds;
        private final Report report;
        private final List<MorningSite> sites = new ArrayList<>();
        private final SequencedMap<String, List<Map<MorningFigure, Double>>> steady = new LinkedHashMap<>();

        private Comparison(Size size, Pace pace, int rounds, Report report) {
            this.rounds = rounds;
            this.size = size;
            this.pace = pace;
            this.report = report;
        }

        private void run(List<Version> versions) throws IOException, InterruptedException {
            try {
                for (Version version : versions) {
                    sites.add(new MorningSite(version, size));
                }
                if (results.isEmpty()) {
                    warmUpGenerator();
                }
                for (int round = 1; round <= rounds; round++) {
                    compare(round);
                }
                if (rounds > STEADY_ROUNDS) {
                    var medians = new LinkedHashMap<String, Map<MorningFigure, Double>>();
                    steady.forEach((name, figures) -> medians.put(name, MorningFigure.medians(figures)));
                    System.out.println(MorningFigure.table(size + ", steady", medians));
                }
            } finally {
                sites.forEach(MorningSite::close);
            }
        }

        // Lets the JIT compile the generator's TLS and HTTP/2 code. No request reaches a node.
        private void warmUpGenerator() throws IOException, InterruptedException {
            var bodies = List.of(new byte[1_000], new byte[20_000]);
            playFiles(new FilesPage.Recording(bodies, bodies), Pace.QUICK);
        }

        private void compare(int round) throws IOException, InterruptedException {
            String title = size + ", round " + round;
            var played = new LinkedHashMap<String, MorningRound.Result>();
            // The version that plays first also pays for what the other one left unfinished, so they take turns.
            for (MorningSite site : round % 2 == 0 ? sites.reversed() : sites) {
                played.put(site.name(), play(site, round, title));
            }
            played.putFirst(sites.getFirst().name(), played.get(sites.getFirst().name()));
            if (round == rounds && !killLeader) {
                played.put(
                        "nginx files", playFiles(played.firstEntry().getValue().recording(), pace));
            }
            var columns = new LinkedHashMap<String, Map<MorningFigure, Double>>();
            played.forEach((name, result) -> {
                columns.put(name, result.figures());
                if (round > rounds - STEADY_ROUNDS) {
                    steady.computeIfAbsent(name, any -> new ArrayList<>()).add(result.figures());
                }
                results.add(json(name, round, result));
                result.failures().forEach((cause, count) -> System.out.println(name + ": " + count + " x " + cause));
            });
            System.out.println("\n" + MorningFigure.table(title, columns));
        }

        private MorningRound.Result play(MorningSite site, int number, String title) throws InterruptedException {
            Instant start = MorningRound.start(number);

            boolean kills = killLeader && number == rounds;
            var plan = new MorningRound.Plan(start, pace, oneAddress, files(site), firstVisitsPercent);
            var round = new MorningRound(site, site.page(start), plan);
            MorningRound.Result result = round.play(kills ? site.leaderKiller() : () -> {});
            // Closing thousands of streams must not count towards the next round.
            Thread.sleep(pace.restMillis());
            if (site == sites.getFirst()) {
                verify(round, result, kills).forEach(problem -> report.problem(title + ": " + problem));
            }
            return result;
        }

        private PageFiles files(MorningSite site) {
            return pageFiles ? site.library().pageFiles() : PageFiles.NONE;
        }

        private List<String> verify(MorningRound round, MorningRound.Result result, boolean killed) {
            MorningSite site = sites.getFirst();
            var problems = new ArrayList<>(round.problems());
            if (problems.isEmpty()) {
                System.out.println(site.name() + (killed ? ", leader killed" : "")
                        + ": every student has exactly one seat or one waitlist entry");
            }
            if (site.running().count() != size.nodes() - (killed ? 1 : 0)) {
                problems.add("a node has exited; its log is in target/process");
            }
            if (!killed && !result.failures().isEmpty()) {
                problems.add("calls failed: " + result.failures());
                site.nginx().log().lines().limit(NGINX_LINES_SHOWN).forEach(line -> problems.add("nginx: " + line));
            }
            return problems;
        }

        private MorningRound.Result playFiles(FilesPage.Recording recording, Pace speed)
                throws IOException, InterruptedException {
            MorningSite site = sites.getFirst();
            PageFiles files = files(site).writtenTo(site.nginx().files());
            var plan = new MorningRound.Plan(Instant.EPOCH, speed, oneAddress, files, firstVisitsPercent);
            return new MorningRound(
                            site, FilesPage.write(recording, site.nginx().files()), plan)
                    .play(() -> {});
        }

        private Map<String, Object> json(String name, int round, MorningRound.Result result) {
            var json = new LinkedHashMap<String, Object>();
            json.put("system", name);
            json.put("nodes", size.nodes());
            json.put("students", size.students());
            json.put("seats", size.seats());
            json.put("round", round);
            json.put("figures", result.figures());
            json.put("failures", result.failures());
            return json;
        }
    }
}
