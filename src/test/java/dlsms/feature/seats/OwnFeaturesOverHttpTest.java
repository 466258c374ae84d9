package dlsms.feature.seats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import dlsms.http.WebNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OwnFeaturesOverHttpTest extends SingleNodeTestBase {

    private static final String DOCK = "POST /v1/seatFeatures/own_dock";
    private static final String SEATS = "/v1/branches/Annex/seats";
    private static final String FORMULA = "=HYPERLINK(\"x\"),<b>'; --";

    private JsonCalls staff;
    private String seat;

    @BeforeEach
    void addSeats() {
        staff = JsonCalls.staff(node);
        staff.ok(DOCK, "{'name':' Docking station ','names':{'DE':'Dockingstation','zh':' '}}");
        staff.ok("POST " + SEATS, "{'area':'Hall','label':'A1','features':['power']}");
        seat = "/v1/seats/"
                + staff.ok("POST " + SEATS, "{'area':'Hall','label':'A2','features':['own_dock','quiet']}")
                        .get("id");
    }

    private List<String> features() {
        return texts(staff.get(seat), "features");
    }

    private static List<String> texts(JsonObject object, String field) {
        return object.getAsJsonArray(field).asList().stream()
                .map(JsonElement::getAsString)
                .toList();
    }

    private List<String> labelsWith(String feature) {
        return staff.get(SEATS + "?features=" + feature).getAsJsonArray("seats").asList().stream()
                .map(each -> each.getAsJsonObject().get("label").getAsString())
                .toList();
    }

    private JsonObject importSeats(String csv) {
        String content = Base64.getEncoder().encodeToString(csv.getBytes(StandardCharsets.UTF_8));
        return staff.ok("POST /v1/seats:import", "{'file':'%s'}".formatted(content));
    }

    private void define(String id, String name) {
        String body = new Gson().toJson(Map.of("name", name));
        assertThat(node.send(WebNode.post(node.byStaff("/v1/seatFeatures/" + id), body))
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void studentsReadTheNamesAndFindSeatsByFeature() {
        JsonCalls student = JsonCalls.student(node, "S1");
        Instant start = node.testNode.clock.now().plus(Duration.ofHours(1));

        JsonElement listed = student.get("/v1/seatFeatures").get("seat_features");
        JsonObject reserved = student.ok(
                "POST /v1/reservations:any",
                "{'start_time':'%s','end_time':'%s','preferences':[{'branch':'Annex','features':['own_dock']}]}"
                        .formatted(start, start.plus(Duration.ofHours(1))));

        assertThat(listed.toString().replace('"', '\''))
                .isEqualTo("[{'id':'own_dock','name':'Docking station','names':{'de':'Dockingstation'}}]");
        assertThat(student.get("/v1/users/me/overview").getAsJsonObject("place").get("seat_features"))
                .isEqualTo(listed);
        assertThat(labelsWith("own_dock")).containsExactly("A2");
        assertThat(reserved.getAsJsonArray("reservations")
                        .get(0)
                        .getAsJsonObject()
                        .get("seat_id"))
                .isEqualTo(staff.get(seat).get("id"));
    }

    @Test
    void badIdsAndNamesAreRefusedAndChangeNothing() {
        for (String id : List.of("dock", "quiet", "own_", "own_Dock", "own_a_b", "own_" + "x".repeat(41))) {
            assertThat(staff.outcome("POST /v1/seatFeatures/" + id, "{'name':'Dock'}"))
                    .as(id)
                    .isEqualTo("BAD_VALUE");
        }
        for (String name : List.of(" ", "a\\tb", "a\\nb", "x".repeat(51))) {
            assertThat(staff.outcome(DOCK, "{'name':'%s'}".formatted(name))).isEqualTo("BAD_TEXT");
        }
        assertThat(staff.outcome(DOCK, "{'name':'Dock','names':{'de':'a\\nb'}}"))
                .isEqualTo("BAD_TEXT");
        assertThat(staff.outcome(DOCK, "{'name':'Dock','names':{'':'a'}}")).isEqualTo("BAD_VALUE");
        assertThat(staff.outcome("PATCH " + seat, "{'own_features':{'quiet':false}}"))
                .isEqualTo("BAD_VALUE");
        assertThat(staff.outcome("GET " + SEATS + "?features=own_lamp", "")).isEqualTo("SEAT_FEATURE_UNKNOWN");
        assertThat(staff.outcome("POST " + SEATS, "{'area':'Hall','features':['own_lamp']}"))
                .isEqualTo("SEAT_FEATURE_UNKNOWN");

        assertThat(staff.get(SEATS).getAsJsonArray("seats")).hasSize(2);
        assertThat(staff.get("/v1/seatFeatures").toString()).contains("Docking station");
    }

    @Test
    void administratorsDefineFeaturesAndManagersGiveThemToSeats() {
        JsonCalls manager = JsonCalls.account(node, "M1", "{'staff_of':{'branches':['Annex'],'role':'MANAGER'}}");
        JsonCalls administrator =
                JsonCalls.account(node, "A1", "{'staff_of':{'all_branches':true,'role':'ADMINISTRATOR'}}");

        assertThat(manager.send("POST /v1/seatFeatures/own_lamp", "{'name':'Lamp'}")
                        .statusCode())
                .isEqualTo(403);
        administrator.ok("POST /v1/seatFeatures/own_lamp", "{'name':'Lamp'}");
        manager.ok("PATCH " + seat, "{'own_features':{'own_lamp':true,'own_dock':false}}");
        administrator.ok("DELETE /v1/seatFeatures/own_dock", "");

        assertThat(features()).containsExactly("quiet", "own_lamp");
        assertThat(administrator.outcome("DELETE /v1/seatFeatures/own_lamp", ""))
                .isEqualTo("SEAT_FEATURE_IN_USE");
    }

    @Test
    void requestsAndFilesOfOlderClientsKeepOwnFeatures() {
        staff.ok(
                "PATCH " + seat,
                "{'label':'A2','power':true,'monitor':false,'window':false,'quiet':false,'accessible':false,"
                        + "'standing':false,'group_room':false,'people':1,'note':''}");
        staff.ok("PATCH " + seat, "{'update_mask':'label,note,quiet','label':'A2'}");
        staff.ok("PATCH /v1/library", "{'update_mask':'name,colour','name':'Library'}");
        importSeats("branch,area,label,power,window\nAnnex,Hall,A2,no,yes");

        assertThat(features()).containsExactly("window", "own_dock");
        assertThat(staff.get("/v1/seatFeatures").getAsJsonArray("seat_features"))
                .hasSize(1);
        assertThat(staff.get("/v1/library").toString()).doesNotContain("own_dock");
    }

    @Test
    void exportHasAColumnForEachIdAndImportsAgainUnchanged() {
        define("own_formula", FORMULA);

        String csv = staff.send("GET /v1/seats:export?format=CSV", "").body();

        assertThat(csv.lines().findFirst().orElseThrow()).endsWith(",closed_zone,own_dock,own_formula");
        assertThat(csv.lines().filter(line -> line.contains("Annex,Hall,A2")))
                .singleElement()
                .asString()
                .endsWith(",yes,no");
        assertThat(csv).doesNotContain("HYPERLINK");
        JsonObject report = importSeats(csv);
        assertThat(report.get("problem_count").getAsInt()).isZero();
        assertThat(report.get("changed").getAsInt()).isZero();
    }

    @Test
    void importRecognizesNamesUnlessAnotherColumnHasThem() {
        define("own_note", "Note");
        define("own_lamp", "Lamp");
        define("own_lamp2", "lamp!");

        JsonObject report = importSeats("""
                branch,area,label,Dockingstation,Note,Lamp,own_lamp2,own_gone
                Annex,Hall,A1,ja,By the door,yes,yes,yes
                Annex,Hall,A2,nein,,,,""");

        assertThat(labelsWith("own_dock")).containsExactly("A1");
        assertThat(labelsWith("own_lamp2")).containsExactly("A1");
        assertThat(labelsWith("own_lamp")).isEmpty();
        assertThat(labelsWith("own_note")).isEmpty();
        assertThat(texts(report, "ignored_columns")).containsExactly("Lamp", "own_gone");
        assertThat(importSeats("branch,area,label,own_dock\nAnnex,Hall,A1,maybe")
                        .toString())
                .contains("neither yes nor no");
    }
}
