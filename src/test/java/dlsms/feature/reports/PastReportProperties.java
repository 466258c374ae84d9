package dlsms.feature.reports;

import static dlsms.feature.reports.ReportedLibrary.BRANCH;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.core.storage.FolderFiles;
import dlsms.http.WebNode;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Runs a branch for some weeks with random use and random changes by staff, on a real node. */
@Tier.Release
class PastReportProperties {

    private static final int STEPS = 200;

    private static final List<String> AREAS = List.of("Hall", "Annexe", "Attic");
    private static final List<String> ZONES =
            List.of("UTC", "Europe/Berlin", "Asia/Kolkata", "Pacific/Honolulu", "Pacific/Auckland");

    private Random random;
    private boolean hasDeletedNames;
    private boolean hasRetentionPeriod;
    private ReportedLibrary lane;
    private List<Integer> seats;
    private List<String> reservations;
    private Instant lastWaitEnd;
    private SortedMap<LocalDate, JsonObject> endedDays;

    @Property(tries = 3, shrinking = ShrinkingMode.OFF)
    void reportOfAnEndedDayChangesOnlyByAnImportAndNoRateExceeds100Percent(@ForAll long seed) throws IOException {
        Path folder = Files.createTempDirectory("past-reports");
        try (WebNode node = WebNode.withSampleData(folder)) {
            open(node, seed);
            for (int step = 0; step < STEPS; step++) {
                // As on a real clock, a change is later than the reports that were read before it.
                lane.waitUntil(lane.now().plusMillis(1));
                String action = act();
                noteEndedDays();
                checkDay(pick(List.copyOf(endedDays.keySet())), action);
                checkDay(endedDays.lastKey(), action);
            }
            endedDays.keySet().forEach(day -> checkDay(day, "all steps"));
            JsonObject all = lane.report(endedDays.firstKey(), today().plusDays(3));
            assertNoRateExceeds100Percent(all);
            assertThat(all.getAsJsonObject("summary").get("used_minutes").getAsLong())
                    .isPositive();
        } finally {
            FolderFiles.delete(folder);
        }
    }

    private void open(WebNode node, long seed) {
        random = new Random(seed);
        hasDeletedNames = false;
        hasRetentionPeriod = false;
        lane = new ReportedLibrary(node);
        seats = new ArrayList<>();
        reservations = new ArrayList<>();
        lastWaitEnd = lane.now();
        endedDays = new TreeMap<>();
        AREAS.forEach(this::addSeat);
        call("POST " + BRANCH + "/loanPlaces", "'kind':'SEAT','seat_ids':[%d]", seats.getFirst());
        lane.setHours("UTC", "06:00", "23:00");
        lane.firstDay.minusDays(5).datesUntil(lane.firstDay).forEach(day -> endedDays.put(day, lane.report(day, day)));
    }

    private void checkDay(LocalDate day, String action) {
        JsonObject report = lane.report(day, day);
        if (hasDeletedNames) {
            ReportedLibrary.removeFiguresFromNames(report);
            ReportedLibrary.removeFiguresFromNames(endedDays.get(day));
        }
        assertThat(report).as("the report of %s after %s", day, action).isEqualTo(endedDays.get(day));
        assertNoRateExceeds100Percent(report);
    }

    /** A day has ended when its midnight has passed, and the reservations and waits that began on it are over. */
    private void noteEndedDays() {
        reservations.removeIf(this::isOver);
        boolean isSettled = !lastWaitEnd.isAfter(lane.now())
                && reservations.stream()
                        .allMatch(path -> Instant.parse(text(lane.staff().get(path), "start_time"))
                                .isAfter(lane.now()));
        LocalDate today = today();
        for (LocalDate day = endedDays.lastKey().plusDays(1); isSettled && day.isBefore(today); day = day.plusDays(1)) {
            endedDays.put(day, lane.report(day, day));
        }
    }

    /** One step can last long enough for a reservation to end, and to be deleted after its retention period. */
    private boolean isOver(String reservation) {
        var response = lane.staff().send("GET " + reservation, "");
        return hasRetentionPeriod && response.statusCode() == 404
                || !List.of("CONFIRMED", "CHECKED_IN").contains(text(WebNode.json(response), "status"));
    }

    private static void assertNoRateExceeds100Percent(JsonElement element) {
        if (element.isJsonArray()) {
            element.getAsJsonArray().forEach(PastReportProperties::assertNoRateExceeds100Percent);
        } else if (element instanceof JsonObject figures) {
            assertAtMost(figures, "used_minutes", "past_open_minutes");
            assertAtMost(figures, "reserved_minutes", "open_minutes");
            figures.asMap().forEach((name, part) -> {
                if (name.equals("groups")) {
                    assertGroupsShareTheUse(figures);
                } else {
                    assertNoRateExceeds100Percent(part);
                }
            });
        }
    }

    /** A group has no opening hours, so its use is a share of the whole use. */
    private static void assertGroupsShareTheUse(JsonObject report) {
        assertThat(report.getAsJsonArray("groups").asList().stream()
                        .mapToLong(group ->
                                group.getAsJsonObject().get("used_minutes").getAsLong())
                        .sum())
                .as("the groups' use in %s", report)
                .isLessThanOrEqualTo(
                        report.getAsJsonObject("summary").get("used_minutes").getAsLong());
    }

    private static void assertAtMost(JsonObject figures, String part, String whole) {
        if (figures.has(part)) {
            assertThat(figures.get(part).getAsLong())
                    .as("%s in %s", part, figures)
                    .isLessThanOrEqualTo(figures.get(whole).getAsLong());
        }
    }

    /** Does one random thing, which may be refused, and returns its description. */
    private String act() {
        return switch (random.nextInt(12)) {
            case 0, 1, 2 -> letTimePass();
            case 3, 4, 5, 6 -> useSeat();
            case 7, 8 -> changeSeat();
            case 9 -> changeHours();
            case 10 -> changeSomethingElse();
            default -> random.nextBoolean() ? lend() : importHistory();
        };
    }

    private String letTimePass() {
        Duration time = Duration.ofSeconds(random.nextInt(pick(List.of(600, 20_000, 60_000, 60_000, 300_000))));
        lane.waitUntil(lane.now().plus(time));
        return "waiting for " + time;
    }

    private String useSeat() {
        int user = 1 + random.nextInt(10);
        Instant start = inMinutes(-30, 600);
        return switch (random.nextInt(9)) {
            case 7 -> waitForPeriod(user, start);
            case 8 ->
                call(
                        "POST " + BRANCH + "/rounds",
                        "'area':'%s','start_time':'%s','seat_count':2,'checked_in_count':1",
                        pick(AREAS),
                        lane.now());
            case 0, 1, 2 ->
                call(
                        "POST /v1/seats/" + pick(seats) + ":sitDown",
                        "'user':'%d','end_time':'%s'",
                        user,
                        inMinutes(30, 300));
            case 3, 4 ->
                call(
                        "POST /v1/reservations",
                        "'user':'%d','seat_id':%d,'start_time':'%s','end_time':'%s'",
                        user,
                        pick(seats),
                        start,
                        start.plusSeconds(7_200));
            case 5 -> call("POST /v1/waitlist", "'user':'%d','seat_id':%d", user, pick(seats));
            default ->
                reservations.isEmpty()
                        ? "nothing"
                        : call("POST " + pick(reservations) + pick(List.of(":cancel", ":checkIn", ":end")), "");
        };
    }

    private String waitForPeriod(int user, Instant start) {
        Instant end = start.plusSeconds(7_200);
        lastWaitEnd = Collections.max(List.of(lastWaitEnd, end));
        return call(
                "POST /v1/waitlist",
                "'user':'%d','seat_id':%d,'desired_time':'%s','desired_end_time':'%s'",
                user,
                pick(seats),
                start,
                end);
    }

    private String changeSeat() {
        String seat = "PATCH /v1/seats/" + pick(seats);
        Instant start = inMinutes(-3_000, 3_000);
        return switch (random.nextInt(7)) {
            case 0 -> addSeat(pick(AREAS));
            case 1 -> call(seat, "'area':'%s','cancel_reservations':true", pick(AREAS));
            case 2 -> call(seat, "'closed':%b,'cancel_reservations':true", random.nextInt(3) == 0);
            case 3 -> call(seat, "'retired':%b,'cancel_reservations':true", random.nextInt(3) == 0);
            case 4 -> call(seat, "'closing':{}");
            default ->
                call(
                        seat,
                        "'closing':{'start_time':'%s','end_time':'%s'},'cancel_reservations':true",
                        start,
                        start.plusSeconds(60L * (1 + random.nextInt(5_000))));
        };
    }

    private String addSeat(String area) {
        seats.add(lane.addSeat(area, "S" + seats.size()));
        return "a new seat in " + area;
    }

    private String changeHours() {
        String week = ReportedLibrary.week(pick(List.of("00:00", "08:00", "10:30")), pick(List.of("14:00", "24:00")));
        String set = "POST /v1/openingHours:set";
        return switch (random.nextInt(4)) {
            case 0 -> call(set, "'branch':'Lane','time_zone':'%s',%s,'cancel_reservations':true", pick(ZONES), week);
            case 1 -> call(set, "'branch':'Lane','area':'%s',%s,'cancel_reservations':true", pick(AREAS), week);
            case 2 -> call(set, "'branch':'Lane','area':'%s','week':[],'cancel_reservations':true", pick(AREAS));
            default ->
                call(
                        "POST /v1/openingHours:setSpecialDays",
                        "'branch':'%s','special_days':[{'date':'%s'}],'cancel_reservations':true",
                        pick(List.of("", "Lane")),
                        today().plusDays(random.nextInt(-2, 4)));
        };
    }

    private String changeSomethingElse() {
        int kind = random.nextInt(7);
        hasDeletedNames |= kind <= 2;
        hasRetentionPeriod |= kind == 1;
        return switch (kind) {
            case 5, 6 -> call("PATCH /v1/users/" + (1 + random.nextInt(10)), "'group':'g%d'", random.nextInt(2));
            case 0 -> call("PATCH /v1/settings", "'keep_names_days':%d", 1 + random.nextInt(5));
            case 1 -> call("PATCH /v1/settings", "'retention_days':%d", 1 + random.nextInt(9));
            case 2 -> call("POST /v1/users/" + (6 + random.nextInt(5)) + ":erase", "");
            case 3 -> call("PATCH " + BRANCH + "/areas/" + pick(AREAS), "'name':'Room %d'", random.nextInt(1_000));
            default ->
                call("POST /v1/bookingRules:set", "'branch':'Lane','check_in_late_minutes':%d", 5 + random.nextInt(50));
        };
    }

    private String lend() {
        LocalDate first = today().plusDays(random.nextInt(-2, 3));
        return call(
                "POST /v1/loans",
                "'place_id':1,'user':'%d','first_day':'%s','last_day':'%s','cancel_reservations':true",
                1 + random.nextInt(5),
                first,
                first.plusDays(random.nextInt(3)));
    }

    /** An import may change the day of its row, and its neighbours if the time zone was another one then. */
    private String importHistory() {
        LocalDate day = pick(List.copyOf(endedDays.keySet()));
        int index = random.nextInt(seats.size());
        String area = text(lane.staff().get("/v1/seats/" + seats.get(index)), "area");
        lane.tryImport(area, "S" + index, day, pick(List.of("01:00", "09:00")), pick(List.of("11:00", "23:30")));
        endedDays.subMap(day.minusDays(1), day.plusDays(2)).replaceAll((each, before) -> lane.report(each, each));
        return "an import for " + day;
    }

    private String call(String call, String fields, Object... arguments) {
        String body = "{" + fields.formatted(arguments) + "}";
        var response = lane.staff().send(call, body);
        assertThat(response.statusCode()).as(response.body()).isLessThan(500);
        if (response.statusCode() < 300 && (call.endsWith(":sitDown") || call.endsWith("/reservations"))) {
            reservations.add("/v1/reservations/" + text(WebNode.json(response), "id"));
        }
        return call + " " + body;
    }

    private LocalDate today() {
        return LocalDate.parse(text(lane.staff().get(BRANCH + "/report?first_day=" + endedDays.lastKey()), "last_day"));
    }

    private Instant inMinutes(int min, int max) {
        return lane.now().plus(Duration.ofMinutes(random.nextInt(min, max)));
    }

    private static String text(JsonObject object, String field) {
        return object.get(field).getAsString();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
