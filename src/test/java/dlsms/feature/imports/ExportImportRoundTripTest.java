package dlsms.feature.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.feature.loans.AllocationFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.sample.SampleLibraryRunner;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports a library, imports the files into an empty cluster in the manual's order, and compares the two. */
class ExportImportRoundTripTest {

    /** The second import of seats restores a label that two retired seats share. */
    private static final List<String> ORDER =
            List.of("seats", "seats", "openingHours", "users", "bookingRules", "loans", "reservations");

    private static final String CITY = "/v1/branches/City Campus";
    private static final String DONE = "\"done\":true";

    @TempDir
    private Path folder;

    @Test
    @Tier.All
    void sampleLibraryIsTheSameInAnEmptyCluster() throws IOException {
        try (var source = WebNode.withSampleData(folder.resolve("source"))) {
            new SampleLibraryRunner(source, 2, SampleLibraryRunner.untilNext(source, LocalTime.NOON)).close();
            Instant now = source.testNode.clock.now().plusSeconds(1);
            source.testNode.clock.stopAt(now);
            var from = new ImportExportClient(JsonCalls.staff(source));
            LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
            addWhatTheSampleLacks(from, today);
            cancelLateArrivals(source, now);
            awaitDeadlines(source);
            for (String format : List.of("CSV", "XLSX")) {
                try (var target = WebNode.empty(folder.resolve(format))) {
                    target.testNode.clock.stopAt(now);
                    var to = new ImportExportClient(JsonCalls.staff(target));
                    ORDER.forEach(kind -> assertThat(
                                    to.take(kind, from.export(kind, format)).get("problems"))
                            .as(kind)
                            .hasToString("[]"));
                    awaitDeadlines(target);
                    compare(from, to, today);
                }
            }
        }
    }

    /** An import checks in the reservations that have started, so these would differ by design. */
    private static void cancelLateArrivals(WebNode node, Instant now) {
        awaitDeadlines(node);
        JsonCalls staff = JsonCalls.staff(node);
        String running = "/reservations?start_time=" + now + "&end_time=" + now.plusSeconds(1);
        AllocationFixture.objects(staff.get("/v1/branches"), "branches").stream()
                .map(branch -> staff.get("/v1/branches/" + branch.get("id").getAsString() + running))
                .flatMap(list -> AllocationFixture.objects(list, "reservations").stream())
                .filter(each -> !each.has("check_in_time"))
                .forEach(each -> staff.ok("POST /v1/reservations/" + each.get("id") + ":cancel", "{}"));
    }

    private static void awaitDeadlines(WebNode node) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> node.testNode.gateway.machine().nextTickAt().stream()
                        .allMatch(node.testNode.clock.now()::isBefore));
    }

    private static void addWhatTheSampleLacks(ImportExportClient library, LocalDate today) {
        String days = today.plusDays(40) + "," + today.plusDays(50);
        String attic = "Science Library,Attic,";
        assertThat(List.of(
                        library.take(
                                "seats",
                                "branch,area,label,retired,closed_from,closed_until\n" + attic + "01,no," + days + "\n"
                                        + attic + "02,yes\n" + attic + "03,no"),
                        library.take("seats", "branch,area,label\n" + attic + "02"),
                        library.take("seats", "branch,area,label,retired\n" + attic + "02,yes"),
                        library.take(
                                "openingHours",
                                "branch,date,last_day,reason,time_zone\nScience Library," + days
                                        + ",Move,Asia/Kolkata"),
                        library.take(
                                "bookingRules",
                                "branch,area,group,first_day,last_day,rule,value,explanation\n" + attic + "doctoral,"
                                        + days + ",slots,8:00-13:00,=Exams"),
                        library.take(
                                "loans",
                                "branch,area,label,kind,broken,id,from,to\n" + attic + "03,seat,no,S2021001," + days
                                        + "\n" + attic + "L1,locker,yes")))
                .allMatch(report -> report.contains(DONE));
    }

    private static void compare(ImportExportClient from, ImportExportClient to, LocalDate today) {
        var all = new SoftAssertions();
        ORDER.stream()
                .distinct()
                .forEach(kind -> all.assertThat(differences(from.rows(kind), to.rows(kind)))
                        .as(kind)
                        .isEmpty());
        String period = "start_time=" + today.minusDays(3) + "T00:00:00Z&end_time=" + today.plusDays(9) + "T00:00:00Z";
        for (View view : List.of(
                // Occupancy includes offers to the waitlist.
                new View("/v1/branches/-/seats?", "seats", "state available available_until taken more_taken_from"),
                new View("/v1/openingHours?", "opening_hours", ""),
                new View("/v1/users?", "users", "create_time role effective_role permissions no_show_times keys"),
                new View("/v1/bookingRules?", "booking_rules", ""),
                new View(CITY + "/loanPlaces?", "places", "allocation_ids"),
                new View(CITY + "/loans?", "loans", "key_time"),
                new View(
                        CITY + "/reservations?over=true&" + period,
                        "reservations",
                        "id first_id source_id uncounted no_check_in check_in_deadline next_step away extensions"
                                + " first_create_time purpose reserved_by_staff"))) {
            all.assertThat(differences(view.read(from.calls()), view.read(to.calls())))
                    .as(view.path())
                    .isEmpty();
        }
        all.assertAll();
    }

    /** Returns the first few records that only one side has. */
    private static List<String> differences(List<String> source, List<String> target) {
        assertThat(source).isNotEmpty();
        List<String> extra = new ArrayList<>(target);
        List<String> lost = source.stream().filter(each -> !extra.remove(each)).toList();
        return Stream.concat(
                        lost.stream().sorted().limit(3).map(each -> "\n- " + each),
                        extra.stream().sorted().limit(3).map(each -> "\n+ " + each))
                .toList();
    }

    /** @param ignored the fields that an import doesn't carry, separated by spaces */
    private record View(String path, String list, String ignored) {

        List<String> read(JsonCalls calls) {
            List<String> records = new ArrayList<>();
            String token = "";
            do {
                JsonObject page = calls.get(token.isEmpty() ? path : path + "&page_token=" + token);
                page.getAsJsonArray(list)
                        .forEach(each -> records.add(withoutIgnored(each).toString()));
                token = page.has("next_page_token")
                        ? page.get("next_page_token").getAsString()
                        : "";
            } while (!token.isEmpty());
            return records;
        }

        private JsonElement withoutIgnored(JsonElement element) {
            Stream.of(ignored.split(" ")).forEach(element.getAsJsonObject()::remove);
            return element;
        }
    }

    @Test
    void onlyACompleteExportAddsSeatsByNumber() throws IOException {
        try (var node = WebNode.empty(folder)) {
            var tables = new ImportExportClient(JsonCalls.staff(node));
            String titles = "number,branch,area,label,retired\n";
            assertThat(tables.take("seats", "number,branch,area,label\n1,Main,Hall,A"))
                    .contains("no seat has this");
            assertThat(tables.take("seats", titles + "2,Main,Hall,A")).contains("no seat has this");
            assertThat(tables.take("seats", titles + "1,Main,Hall,")).contains(DONE);
            String all = IntStream.rangeClosed(1, 600)
                    .mapToObj(number -> number + ",Main,Hall,\n")
                    .collect(Collectors.joining());
            assertThat(tables.take("seats", titles + all)).contains(DONE, "\"added\":599");
            assertThat(tables.rows("seats").getLast()).startsWith("600,Main,Hall,600,");
            assertThat(tables.take("seats", titles + all + "601,Main,Hall,602,no\n602,Main,Hall,,yes"))
                    .contains(DONE, "\"added\":2", "602a");
        }
    }

    @Test
    void timeZoneMustBeKnownAndKeepsTheWeeklyHours() throws IOException {
        try (var node = WebNode.empty(folder)) {
            var tables = new ImportExportClient(JsonCalls.staff(node));
            UnaryOperator<String> take = rows -> tables.take("openingHours", "day,opens,closes,time_zone\n" + rows);
            assertThat(take.apply("Mo,8:00,18:00,Berlin")).contains("is not a time zone");
            assertThat(take.apply("Mo,8:00,18:00,UTC\n,,,Asia/Tokyo")).contains("another time zone");
            assertThat(take.apply("Mo,8:00,18:00,UTC")).contains(DONE);
            assertThat(take.apply(",,,Asia/Tokyo")).contains(DONE, "time zone Asia/Tokyo");
            assertThat(tables.rows("openingHours")).startsWith("\"\",,,,,,Asia/Tokyo", "\"\",,MONDAY,08:00,18:00,,");
        }
    }
}
