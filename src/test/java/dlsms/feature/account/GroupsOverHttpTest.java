package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.service.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how programs and imports read and set a person's groups. */
class GroupsOverHttpTest {

    private WebNode node;
    private JsonCalls staff;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
        staff = JsonCalls.staff(node);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private JsonObject imports(String table) {
        String file = Base64.getEncoder().encodeToString(table.getBytes(StandardCharsets.UTF_8));
        return staff.ok("POST /v1/users:import", "{'file':'" + file + "'}");
    }

    private static List<String> strings(JsonObject message, String field) {
        return message.getAsJsonArray(field).asList().stream()
                .map(JsonElement::getAsString)
                .toList();
    }

    private List<String> groups(String id) {
        return strings(staff.get("/v1/users/student:" + id), "groups");
    }

    @Test
    void importedPersonMayReserveInTheAreasOfBothGroups() {
        staff.ok("POST /v1/bookingRules:set", "{'branch':'Main Library','groups_only':'doctoral'}");
        staff.ok("POST /v1/bookingRules:set", "{'branch':'Science Library','groups_only':'access'}");
        imports("student_id,name,group\nD1,Anna Weber,\"doctoral; access\"\nD2,Ben Okafor,doctoral\n");
        JsonCalls anna = signIn("D1");
        JsonCalls ben = signIn("D2");

        assertThat(List.of(tries(anna, 1), tries(anna, 26), tries(ben, 1), tries(ben, 26)))
                .containsExactly("OK", "OK", "OK", "ONLY_FOR_GROUPS");
        String rules = "/v1/branches/Science Library/bookingRules";
        assertThat(anna.get(rules).has("group_refusal")).isFalse();
        assertThat(anna.get(rules).get("group").getAsString()).isEqualTo("doctoral");
        assertThat(ben.get(rules).get("group_refusal").getAsString()).isEqualTo("ONLY_FOR_GROUPS");
        String overview = "/v1/users/me/overview?branch=Science Library";
        assertThat(anna.get(overview).toString()).doesNotContain("OTHER_GROUPS");
        assertThat(ben.get(overview).toString()).contains("OTHER_GROUPS");
    }

    @Test
    void importsKeepTheGroupsThatStaffHaveAdded() {
        imports("student_id,name,group\nD1,Anna Weber,\"doctoral; law\"\n");
        staff.ok("PATCH /v1/users/student:D1", "{'groups':['doctoral','law','access']}");

        JsonObject report = imports("student_id,name,group\nD1,Anna Weber,staff\n");
        assertThat(groups("D1")).containsExactly("staff", "access");
        assertThat(report.toString()).contains("stays in the groups that staff have added: access");

        imports("student_id,name,status\nD1,Anna Weber,Bachelor\n");
        assertThat(groups("D1")).containsExactly("bachelor", "access");
    }

    private JsonCalls signIn(String id) {
        staff.ok("POST /v1/users/student:" + id + ":setPassword", "{'password':'password123'}");
        JsonObject session = staff.ok("POST /v1/sessions", "{'student_id':'" + id + "','password':'password123'}");
        return new JsonCalls(node, session.get("token").getAsString());
    }

    private String tries(JsonCalls student, int seat) {
        Instant start = node.testNode.clock.now().plus(Duration.ofHours(1));
        return student.outcome(
                "POST /v1/reservations",
                "{'seat_id':%d,'start_time':'%s','end_time':'%s','validate_only':true}"
                        .formatted(seat, start, start.plusSeconds(3_600)));
    }

    @Test
    void programThatKnowsOneGroupReadsAndChangesTheFirst() {
        JsonObject user = staff.ok("PATCH /v1/users/1", "{'groups':[' Bachelor','access','ACCESS','']}");
        assertThat(user.get("group").getAsString()).isEqualTo("bachelor");
        assertThat(staff.get("/v1/users?group=Access").getAsJsonArray("users")).hasSize(1);

        assertThat(strings(staff.ok("PATCH /v1/users/1", "{'group':'master; law'}"), "groups"))
                .containsExactly("master; law", "access");
        assertThat(strings(staff.ok("PATCH /v1/users/1", "{'groups':['x'],'update_mask':'card'}"), "groups"))
                .hasSize(2);
        assertThat(strings(staff.ok("PATCH /v1/users/1", "{'group':''}"), "groups"))
                .isEmpty();
        staff.ok("PATCH /v1/users/1", "{'groups':['a','b']}");
        assertThat(strings(staff.ok("PATCH /v1/users/1", "{'update_mask':'groups'}"), "groups"))
                .isEmpty();
    }

    @Test
    void invalidGroupsAreRefused() {
        List<String> tooMany = IntStream.rangeClosed(0, 20)
                .mapToObj(number -> "'g" + number + "'")
                .toList();
        for (String change : List.of(
                "{'groups':" + tooMany + "}",
                "{'groups':['a\\nb']}",
                "{'group':'a\\nb'}",
                "{'group':'a','groups':['b','a']}")) {
            assertThat(staff.send("PATCH /v1/users/1", change).statusCode())
                    .as(change)
                    .isEqualTo(400);
        }
        assertThat(staff.send("POST /v1/bookingRules:set", "{'group':'a\\nb','minutes_max':60}")
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void namesWithPunctuationSurviveAnExportAndTheOldList() {
        imports("student_id,name,group\nA,Ana,\"staff, academic\"\nB,Bo,law\nC,Cy,law;access\n");
        staff.ok("PATCH /v1/users/student:B", "{'group':'law; evening'}");
        imports("student_id,name,group\nB,Bo,Law; evening\n");
        String export = staff.send("GET /v1/users:export?format=CSV", "").body();
        List.of("A", "B", "C").forEach(id -> assertThat(groups(id)).hasSize(id.equals("C") ? 2 : 1));
        imports("student_id,name,group\nA,Ana,x;y\nB,Bo,x;y\nC,Cy,x;y\n");

        assertThat(imports(export).getAsJsonArray("problems")).isEmpty();

        assertThat(groups("A")).containsExactly("staff, academic");
        assertThat(groups("B")).containsExactly("law; evening");
        assertThat(groups("C")).containsExactly("law", "access");
    }

    @Test
    void managersAreToldOfGroupsThatNobodyIsIn() {
        String rules = "{'group':'doctoral','groups_only':'doctoral, access','groups_excluded':'gest'}";
        staff.ok("PATCH /v1/users/2", "{'groups':['law','doctoral']}");
        assertThat(strings(staff.ok("POST /v1/bookingRules:try", "{'booking_rules':" + rules + "}"), "empty_groups"))
                .containsExactly("access", "gest");

        staff.ok("POST /v1/bookingRules:set", rules);
        staff.ok("PATCH /v1/users/2", "{'groups':['access']}");

        assertThat(strings(staff.get("/v1/bookingRules"), "empty_groups")).containsExactly("doctoral", "gest");
        assertThat(strings(JsonCalls.student(node, "S9").get("/v1/bookingRules"), "empty_groups"))
                .isEmpty();
    }

    @Test
    void onlyOneGroupIsPossibleDuringAnUpgrade(@TempDir Path folder) throws IOException {
        try (var old = new WebNode(TestNode.atOldestLevel(folder))) {
            JsonCalls.account(old, "A", "{'groups':['law']}");

            assertThat(JsonCalls.staff(old).outcome("PATCH /v1/users/student:A", "{'groups':['law','access']}"))
                    .isEqualTo("UPGRADE_UNDER_WAY");
        }
    }
}
