package dlsms.process;

import static dlsms.process.LargeLibrary.assertImported;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Times a node's start, a daily draw, a backup and a snapshot, at the usual size and at ten times that, for
 * docs/contributing/benchmarks.md. Run it with {@code bin/build && bin/test ScaleBenchmark} on an idle machine.
 *
 * <p>Each runs once, right after a restart, so the times include JIT compilation and loading the code. The longest wait
 * includes garbage collection. The usual size also has 24,000 past reservations, and 600 draw entries for 200 seats.
 */
@Tier.All
class ScaleBenchmark {

    private static final String BRANCH = "/v1/branches/Library0";
    private static final String DRAW_RULES = "{'daily_draw':true,'ahead_days_max':1,'seats_at_a_time_max':1}";

    private final LocalDate today = LocalDate.now(ZoneOffset.UTC);
    private final LocalDate drawnDay = today.plusDays(4);
    private LargeLibrary staff;

    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    @Timeout(3_600)
    void measure(int scale, @TempDir Path folder) {
        // With a short log, a new member needs a snapshot.
        try (var cluster = RealCluster.start("ScaleBenchmark", 1, List.of("--log-bytes-max", "2"))) {
            RealNode node = cluster.node(0);
            staff = new LargeLibrary(node, cluster.operatorToken());
            fill(scale);
            System.out.println("scale " + scale + ", in ms: first, median, longest wait of another reader");
            node.terminate();
            System.out.println("start: "
                    + LargeLibrary.millis(() -> {
                        node.launch();
                        node.awaitReady();
                    }));
            printHeap(node);
            measureDraw(scale);
            measure("backup", 1, _ -> run("backup", folder.resolve("backup").toString()));
            measureSnapshot(cluster.add("n2"));
        }
    }

    private void run(String... words) {
        Tool.Result result = Tool.run("bin/dlsms", staff.command(words));
        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    private void measureSnapshot(RealNode newcomer) {
        newcomer.launch();
        newcomer.awaitReady();
        measure("snapshot", 1, _ -> {
            run("member", "add", newcomer.plan().peer());
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> newcomer.tailOfLog(100).contains("event=snapshot-installed"));
        });
    }

    private void fill(int scale) {
        int seats = 2_000 * scale;
        int accounts = 9_999 * scale;
        int rows = 24_000 * scale;
        assertImported(staff.importSeats(seats));
        assertImported(staff.importAccounts(0, accounts));
        assertImported(staff.importHistory(rows, seats, accounts));
        assertImported(staff.importReservations(0, rows, seats, accounts));
        assertImported(staff.importReservations(rows, rows, seats, accounts));
    }

    private static void printHeap(RealNode node) {
        String histogram = Tool.run(
                        System.getProperty("java.home") + "/bin/jcmd",
                        List.of(Long.toString(node.pid()), "GC.class_histogram"))
                .output()
                .strip();
        long bytes = Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
        System.out.println("live heap: " + (bytes >> 20) + " MiB");
    }

    /** Three users enter for each seat of one area per unit of scale. The losers then wait. */
    private void measureDraw(int scale) {
        staff.call("POST /v1/bookingRules:set", DRAW_RULES);
        IntStream.range(0, 600 * scale)
                .forEach(i -> staff.call(
                        "POST /v1/drawEntries",
                        "{'user':'%d','preferences':[{'branch':'Library0','area':'Room%d'}],%s}"
                                .formatted(i + 1, i % scale, afternoon(drawnDay))));
        LocalDateTime release =
                LocalDateTime.now(ZoneOffset.UTC).plusSeconds(63).truncatedTo(ChronoUnit.MINUTES);
        measure(
                "saving rules before the draw",
                1,
                _ -> staff.call(
                        "POST /v1/bookingRules:set",
                        "{'first_day':'%s','last_day':'%1$s','ahead_days_max':%d,'ahead_from':'%s'}"
                                .formatted(
                                        drawnDay,
                                        ChronoUnit.DAYS.between(release.toLocalDate(), drawnDay),
                                        release.toLocalTime())));
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(LargeLibrary.PROBE_INTERVAL)
                .until(() -> LocalDateTime.now(ZoneOffset.UTC).isAfter(release));
        measure("daily draw", 1, _ -> {
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(LargeLibrary.PROBE_INTERVAL)
                    .until(() -> staff.call("GET " + BRANCH + "/draws/" + drawnDay, "")
                            .toString()
                            .contains("DONE"));
        });
    }

    private void measure(String name, int repetitions, IntConsumer operation) {
        staff.measure(name, repetitions, operation);
    }

    private static String afternoon(LocalDate day) {
        return "'start_time':'%sT13:00:00Z','end_time':'%1$sT17:00:00Z'".formatted(day);
    }
}
