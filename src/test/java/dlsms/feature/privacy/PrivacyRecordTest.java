package dlsms.feature.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.core.model.value.Role;
import dlsms.http.JsonCalls;
import dlsms.http.LaneLibrary;
import dlsms.http.WebNode;
import dlsms.service.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the record of processing activities with what a library stores, and with what its staff can call. */
class PrivacyRecordTest {

    private WebNode node;
    private LaneLibrary lane;
    private JsonCalls staff;
    private int seat;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = new WebNode(TestNode.withSampleData(folder));
        lane = new LaneLibrary(node);
        staff = JsonCalls.staff(node);
        seat = lane.addSeat("'area':'Hall'");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void recordBeforeOpeningListsWhatUseAddsLater() {
        assertThat(parts("data"))
                .doesNotContainKeys("passages", "uses", "quota_charges", "missed_meetings", "no_shows");
        int room = lane.addSeat("'area':'Rooms','people':4");
        lane.setRules("'no_shows_max':3,'week_minutes_max':3000,'no_shows_use_quota':true");
        String gate = lane.createDeviceKey("GATE", "");
        Map<String, JsonObject> filed = parts("data");

        staff.ok("PATCH /v1/users/1", "{'group':'doctoral','email':'a@uni.example','card':'04A1','language':'de'}");
        String meeting = LaneLibrary.path(lane.reserve(2, room, Duration.ZERO, ",'guests':['S2021001']"));
        lane.postAs(1, meeting + ":answer", "{'accept':true}");
        lane.advanceAndAwait(16, meeting, "NO_SHOW");
        lane.advanceAndAwait(16, lane.reserve(1, seat), "NO_SHOW");
        String visit = lane.reserve(1, seat);
        lane.postAnonymously(
                "/v1/passages",
                "{'key':'%s','card':'04A1','direction':'IN','time':'%s'}".formatted(gate, node.testNode.clock.now()));
        lane.postAs(1, visit + ":checkIn", "{}");
        node.testNode.clock.advance(Duration.ofMinutes(90));
        lane.postAs(1, visit + ":end", "{}");
        lane.postAs(1, lane.reserve(1, seat) + ":reportProblem", "{'kind':'BROKEN','description':'It wobbles'}");

        JsonObject stored = lane.get(1, "/v1/users/me/personalData");
        Map.of(
                        "passage",
                        "passages",
                        "uses",
                        "uses",
                        "charges",
                        "quota_charges",
                        "missed_meetings",
                        "missed_meetings",
                        "problem_report_times",
                        "problem_reports",
                        "report_descriptions",
                        "problem_reports")
                .forEach((field, category) -> {
                    assertThat(String.valueOf(stored.get(field))).as(field).isNotIn("null", "[]", "{}");
                    assertThat(filed).containsKey(category);
                });
        assertThat(parts("data")).isEqualTo(filed);
        assertThat(filed.get("problem_reports").get("what").getAsString()).contains("free text");
    }

    @Test
    void eachGroupOfReadersCanMakeExactlyTheCallsThatItsTextNames() {
        LocalDate today = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC);
        Map<String, String> pathsByPhrase = Map.ofEntries(
                Map.entry("read reports", "/v1/branches/Lane/report"),
                Map.entry("look up any account", "/v1/users?query=S2021001"),
                Map.entry("see reservations", "/v1/users/1/reservations"),
                Map.entry("see waitlist entries", "/v1/users/1/waitlist"),
                Map.entry("see loans", "/v1/users/1/loans"),
                Map.entry("read notices", "/v1/users/1/notices"),
                Map.entry(
                        "see who has used a seat",
                        "/v1/seats/" + seat + "/stays?start_time=" + today + "T00:00:00Z&end_time=" + today
                                + "T01:00:00Z"),
                Map.entry("export reservations", "/v1/reservations:export"),
                Map.entry("export loans", "/v1/loans:export"),
                Map.entry("export all accounts", "/v1/users:export"),
                Map.entry("export all data of any person", "/v1/users/1/personalData"),
                Map.entry("read the audit log", "/v1/auditEntries"),
                Map.entry("read the log of changes", "/v1/node/log"),
                Map.entry("make backups", "/v1/node/backup"));
        JsonCalls.student(node, "L1");
        for (List<String> group : List.of(
                List.of("branch_staff", "{'staff_of':{'role':'ANALYST','branches':['Lane']}}"),
                List.of("branch_staff", "{'staff_of':{'role':'DESK','branches':['Lane']}}"),
                List.of("branch_staff", "{'staff_of':{'role':'MANAGER','branches':['Lane']}}"),
                List.of("library_analyst", "{'staff_of':{'role':'ANALYST','all_branches':true}}"),
                List.of("library_desk", "{'staff_of':{'role':'DESK','all_branches':true}}"),
                List.of("library_manager", "{'staff_of':{'role':'MANAGER','all_branches':true}}"),
                List.of("library_administrator", "{'staff_of':{'role':'ADMINISTRATOR'}}"),
                List.of("operators", "{'role':'OPERATOR'}"),
                List.of("staff", "{'role':'STAFF'}"))) {
            int id = staff.ok("PATCH /v1/users/student:L1", group.getLast())
                    .get("id")
                    .getAsInt();
            node.testNode.clock.advance(Duration.ofSeconds(2)); // a promotion ends the earlier sessions
            var member = new JsonCalls(node, node.token(id, Role.STUDENT));
            Map<String, JsonObject> readers = parts("readers");
            assertThat(readers).containsOnlyKeys("students", group.getFirst(), "administrators", "anybody");
            String text = readers.get(group.getFirst()).get("sees").getAsString();
            for (var call : pathsByPhrase.entrySet()) {
                var response = node.send(member.request(call.getValue()));
                assertThat(response.statusCode())
                        .as("%s: %s", group, call)
                        .isEqualTo(text.contains(call.getKey()) ? 200 : 403);
            }
        }
    }

    private Map<String, JsonObject> parts(String field) {
        return staff.get("/v1/privacyRecord").getAsJsonArray(field).asList().stream()
                .map(JsonElement::getAsJsonObject)
                .collect(Collectors.toMap(part -> part.get("id").getAsString(), part -> part));
    }
}
