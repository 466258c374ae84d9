package dlsms.feature.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Manages the branch "Lane" over HTTP on a stopped clock, and reads its reports. */
final class ReportedLibrary {

    static final String BRANCH = "/v1/branches/Lane";

    private static final String EVERY_DAY = "['MONDAY','TUESDAY','WEDNESDAY','THURSDAY','FRIDAY','SATURDAY','SUNDAY']";

    /** The day on which the test starts, at midnight UTC. */
    final LocalDate firstDay;

    private final WebNode node;

    ReportedLibrary(WebNode node) {
        this.node = node;
        this.firstDay =
                LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC).plusDays(1);
        node.testNode.clock.stopAt(at(0, "00:00"));
    }

    /** Returns a time in UTC, some days after the first day. */
    Instant at(int day, String time) {
        return Instant.parse(firstDay.plusDays(day) + "T" + time + ":00Z");
    }

    /** Returns calls with a new token, because the tests outlast a session. */
    JsonCalls staff() {
        return JsonCalls.staff(node);
    }

    Instant now() {
        return node.testNode.clock.now();
    }

    /** Moves the clock, and waits until the deadlines until then have been applied. */
    void waitUntil(Instant moment) {
        node.testNode.clock.advance(Duration.between(now(), moment));
        await().atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .until(() ->
                        node.testNode.gateway.machine().nextTickAt().stream().allMatch(moment::isBefore));
    }

    int addSeat(String area, String label) {
        return staff().ok("POST " + BRANCH + "/seats", "{'area':'%s','label':'%s'}".formatted(area, label))
                .get("id")
                .getAsInt();
    }

    void changeSeat(int seat, String fields) {
        staff().ok("PATCH /v1/seats/" + seat, "{" + fields + "}");
    }

    /** Gives the branch the same hours on every day. */
    void setHours(String zone, String opens, String closes) {
        staff().ok(
                        "POST /v1/openingHours:set",
                        "{'branch':'Lane','time_zone':'%s',%s}".formatted(zone, week(opens, closes)));
    }

    static String week(String opens, String closes) {
        return "'week':[{'days':%s,'opens':'%s','closes':'%s'}]".formatted(EVERY_DAY, opens, closes);
    }

    void sitDown(int user, int seat, Instant end) {
        staff().ok("POST /v1/seats/" + seat + ":sitDown", "{'user':'%d','end_time':'%s'}".formatted(user, end));
    }

    /** Imports one used reservation, in the branch's local time. */
    void importStay(String area, String label, LocalDate day, String start, String end) {
        assertThat(tryImport(area, label, day, start, end)).isTrue();
    }

    boolean tryImport(String area, String label, LocalDate day, String start, String end) {
        String table = "branch,area,label,start,end,student_id,status\nLane,%s,%s,%s %s,%3$s %s,S2021001,completed\n"
                .formatted(area, label, day, start, end);
        String file = Base64.getEncoder().encodeToString(table.getBytes(StandardCharsets.UTF_8));
        return staff().send("POST /v1/reservations:import", "{'file':'" + file + "'}")
                .body()
                .contains("\"done\":true");
    }

    /** Returns the report without the parts that describe the current loans or how the data is stored. */
    JsonObject report(LocalDate first, LocalDate last) {
        JsonObject report = staff().get(BRANCH + "/report?first_day=" + first + "&last_day=" + last);
        List.of("loans", "nameless_reservations", "incomplete").forEach(report::remove);
        return report;
    }

    /** Removes what can't outlast the erasure of a person, or the end of the retention period for names. */
    static JsonObject removeFiguresFromNames(JsonObject report) {
        List.of("people", "no_show_people", "frequent_no_show_people", "groups").forEach(report::remove);
        return report;
    }

    JsonObject report(int day) {
        return report(firstDay.plusDays(day), firstDay.plusDays(day));
    }

    /** Returns one figure of each area on a day. */
    Map<String, Integer> byArea(int day, String figure) {
        return report(day).getAsJsonArray("areas").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .collect(Collectors.toMap(
                        area -> area.get("area").getAsString(),
                        area -> area.get(figure).getAsInt()));
    }

    double occupancyPercent(int day) {
        return report(day).getAsJsonObject("summary").get("occupancy_percent").getAsDouble();
    }
}
