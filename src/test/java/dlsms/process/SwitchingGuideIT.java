package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the switching guide in a shell, and compares the reports with the imported files. */
@Tier.Release
class SwitchingGuideIT {

    private static final Path GUIDE = Path.of("docs/running/switching.md");
    private static final Pattern COMMANDS = Pattern.compile("(?s)```\n(.*?)```");

    /** The large rehearsal takes about ten minutes while another test class shares the machine. */
    private static final Duration SECTION_TIME_MAX = Duration.ofMinutes(30);

    @TempDir
    private Path folder;

    private Map<String, String> variables;

    @Test
    void smallLibrarySwitches() throws IOException {
        followGuide(1, 10, 2_000);
    }

    @Test
    @Timeout(3_600)
    void largeLibrarySwitches() throws IOException {
        followGuide(5, 300, 200_000);
    }

    private void followGuide(int nodes, int spaces, int pastBookings) throws IOException {
        var library = new LibCalExport(spaces, pastBookings);
        Files.createSymbolicLink(folder.resolve("bin"), Path.of("bin").toAbsolutePath());
        try (var cluster = RealCluster.start("SwitchingGuideIT", nodes, List.of())) {
            variables = Map.of(
                    "DLSMS_NODES",
                    cluster.nodes().stream()
                            .map(node -> node.host() + ":" + node.grpcPort())
                            .collect(Collectors.joining(",")),
                    "DLSMS_TOKEN_FILE",
                    Files.writeString(folder.resolve("token"), cluster.operatorToken())
                            .toString());

            library.writeTo(folder);
            assertThat(follow("The rehearsal")).contains("LibCal", spaces * 10 / 25 + " conflicts, 0 of them left out");
            assertReportsMatchFiles();

            library.simulateFurtherUse();
            library.writeTo(folder);
            assertThat(follow("The day of the switch")).contains(spaces + " not in the file, 0 problems: done");
            assertReportsMatchFiles();
            assertThat(shell("bin/dlsms reservation import current.csv"))
                    .contains("\n0 new, 0 changed", " 0 not in the file");
            cluster.awaitSameState();
        }
    }

    /** Runs the commands of a section, prints their duration, and returns their output. */
    private String follow(String heading) throws IOException {
        String section =
                Files.readString(GUIDE).split("\n## " + heading + "\n")[1].split("\n## ")[0];
        long began = System.nanoTime();
        String output = shell(
                COMMANDS.matcher(section).results().map(block -> block.group(1)).collect(Collectors.joining()));
        System.out.printf("%s: %d s%n", heading, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began));
        return output;
    }

    private String shell(String commands) {
        Tool.Result result = Tool.run(
                "/bin/sh", List.of("-ec", "cd \"$0\"\n" + commands, folder.toString()), variables, SECTION_TIME_MAX);
        assertThat(result.exitCode()).as(result::output).isZero();
        return result.output();
    }

    private void assertReportsMatchFiles() throws IOException {
        assertThat(totalsOfFiles()).isNotEmpty().allSatisfy((year, totals) -> {
            // The first report reads the whole history, while other classes' clusters share the machine.
            String report =
                    shell("bin/dlsms report 'Main Library' --json --year %s --timeout %d 2>errors || ! cat errors"
                            .formatted(year, SECTION_TIME_MAX.toSeconds()));
            JsonObject summary =
                    JsonParser.parseString(report).getAsJsonObject().getAsJsonObject("summary");
            totals.forEach((name, total) -> assertThat(summary.get(name).getAsLong())
                    .as("%s in %s", name, year)
                    .isEqualTo(total));
        });
    }

    /** Returns the expected figures of each year's report. */
    private Map<String, Map<String, Long>> totalsOfFiles() throws IOException {
        Map<String, Map<String, Long>> years = new TreeMap<>();
        try (var files = Files.newDirectoryStream(folder, "{history-*,current}.csv")) {
            for (Path file : files) {
                List<String> lines = Files.readAllLines(file);
                List<String> titles = List.of(lines.getFirst().split(","));
                for (String line : lines.subList(1, lines.size())) {
                    String[] cells = line.split(",", -1);
                    UnaryOperator<String> row = title -> cells[titles.indexOf(title)];
                    var totals = years.computeIfAbsent(row.apply("From Date").substring(0, 4), year -> new TreeMap<>());
                    figures(row).forEach((name, value) -> totals.merge(name, value, Long::sum));
                }
            }
        }
        return years;
    }

    private static Map<String, Long> figures(UnaryOperator<String> row) {
        boolean isUsed = row.apply("Showed Up").equals("Yes");
        LocalTime end = LocalTime.parse(row.apply("To Time"));
        LocalTime arrival = isUsed ? LocalTime.parse(row.apply("Checked In Time")) : end;
        return Map.of(
                "reservations", 1L,
                "used", isUsed ? 1L : 0,
                "no_shows", row.apply("Showed Up").equals("No") ? 1L : 0,
                "cancelled", row.apply("Status").equals("Cancelled by User") ? 1L : 0,
                "used_minutes", Duration.between(arrival, end).toMinutes());
    }
}
