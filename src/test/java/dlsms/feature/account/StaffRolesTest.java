package dlsms.feature.account;

import static dlsms.http.JsonCalls.account;
import static dlsms.http.JsonCalls.student;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dlsms.feature.notices.NoticeList;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how roles are given and taken, and that revoked access ends. PermissionsIT covers the single methods. */
class StaffRolesTest {

    private static final String ADMINISTRATOR = "{'staff_of':{'role':'ADMINISTRATOR'}}";
    private static final String DESK = "{'staff_of':{'role':'DESK','branches':['Main Library']}}";
    private static final String NOT_ALLOWED = "NOT_ALLOWED";

    private static WebNode node;
    private static JsonCalls staff;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
        staff = JsonCalls.staff(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void administratorCannotGrantOrTakeOverPermissionsThatTheyLack() {
        JsonCalls administrator = account(node, "admin", ADMINISTRATOR);
        account(node, "boss", "{'role':'STAFF'}");
        student(node, "helper");
        staff.ok("POST /v1/apiKeys", "{'name':'sync','role':'STAFF'}");
        String boss = "/v1/users/student:boss";
        String rename =
                Base64.getEncoder().encodeToString("student_id,name\nboss,Other\n".getBytes(StandardCharsets.UTF_8));

        assertThat(List.of(
                        administrator.outcome("PATCH /v1/users/student:helper", "{'role':'STAFF'}"),
                        administrator.outcome("PATCH /v1/users/student:helper", "{'role':'OPERATOR'}"),
                        administrator.outcome("PATCH " + boss, "{'email':'mine@example.org'}"),
                        administrator.outcome("POST " + boss + ":setPassword", "{'password':'password123'}"),
                        administrator.outcome("POST " + boss + ":createCode", "{}"),
                        administrator.outcome("POST " + boss + ":signOut", "{}"),
                        administrator.outcome("POST " + boss + ":erase", "{}"),
                        administrator.outcome("POST /v1/apiKeys", "{'name':'new','role':'OPERATOR'}"),
                        administrator.outcome("POST /v1/apiKeys", "{'name':'sync','role':'STAFF'}"),
                        administrator.outcome("POST /v1/apiKeys", "{'name':'sync'}")))
                .containsOnly(NOT_ALLOWED);
        administrator.send("POST /v1/users:import", "{'file':'" + rename + "'}");
        assertThat(staff.get(boss).get("name").getAsString()).isEqualTo("boss");

        administrator.ok("PATCH /v1/users/student:helper", DESK);
        administrator.ok("POST /v1/users/student:helper:createCode", "{}");
    }

    @Test
    void apiKeyCanHaveAStaffRole() {
        JsonObject key =
                staff.ok("POST /v1/apiKeys", "{'name':'figures','staff_of':{'role':'ANALYST','all_branches':true}}");
        var program = new JsonCalls(node, key.get("token").getAsString());

        program.get("/v1/branches/Science Library/report");
        assertThat(program.outcome("GET /v1/users", "")).isEqualTo(NOT_ALLOWED);
    }

    @Test
    void renewedApiKeyKeepsItsStaffRoleUnlessAnotherIsRequested() {
        staff.ok("POST /v1/apiKeys", "{'name':'reused','staff_of':{'role':'ADMINISTRATOR'}}");
        JsonObject renewed = staff.ok("POST /v1/apiKeys", "{'name':'reused'}");
        assertThat(new JsonCalls(node, renewed.get("token").getAsString())
                        .get("/v1/users")
                        .getAsJsonArray("users"))
                .isNotEmpty();
        JsonObject key = staff.ok("POST /v1/apiKeys", "{'name':'reused','staff_of':{}}");

        assertThat(new JsonCalls(node, key.get("token").getAsString()).outcome("GET /v1/users", ""))
                .isEqualTo(NOT_ALLOWED);
    }

    @Test
    void refusedApiKeyLeavesNoAccount() {
        assertThat(staff.outcome("POST /v1/apiKeys", "{'name':'typo','staff_of':{'branches':['Nowhere']}}"))
                .isEqualTo("BRANCH_UNKNOWN");
        assertThat(staff.get("/v1/users?query=typo").getAsJsonArray("users")).isEmpty();
    }

    @Test
    void noticesOfOtherBranchesDoNotDisplaceThoseThatTheDeskMaySee() {
        JsonCalls desk = account(node, "reader", DESK);
        JsonCalls owner = student(node, "notified");
        cancelReservations("notified", "Main Library", 1);
        String path = "/v1/users/student:notified/notices";
        JsonArray before = desk.get(path).getAsJsonArray("notices");
        cancelReservations("notified", "Science Library", NoticeList.LISTED_MAX);

        assertThat(desk.get(path).getAsJsonArray("notices")).isNotEmpty().isEqualTo(before);
        assertThat(owner.get(path).getAsJsonArray("notices")).hasSize(NoticeList.LISTED_MAX);
    }

    private static void cancelReservations(String user, String branch, int count) {
        JsonObject seat = staff.ok("POST /v1/branches/" + branch + "/seats", "{'area':'Annex'}");
        Instant start = node.testNode.clock.now().plus(1, ChronoUnit.DAYS);
        String request = "{'user':'student:%s','seat_id':%s,'start_time':'%s','end_time':'%s'}"
                .formatted(user, seat.get("id"), start, start.plusSeconds(3_600));
        for (int made = 0; made < count; made++) {
            JsonObject reservation = staff.ok("POST /v1/reservations", request);
            staff.ok("POST /v1/reservations/" + reservation.get("id") + ":cancel", "{}");
        }
    }

    @Test
    void onlyFullStaffGetAnotherUsersCalendarAddress() {
        String call = "GET /v1/users/" + student(node, "followed").id() + "/calendarAddress";

        assertThat(account(node, "follower", ADMINISTRATOR).outcome(call, "")).isEqualTo(NOT_ALLOWED);
        assertThat(staff.outcome(call, "")).isEqualTo("OK");
    }

    @Test
    void clientThatSendsOnlyBranchesKeepsTheRoleOrRemovesIt() {
        JsonCalls assistant = account(node, "assistant", DESK);
        staff.ok("PATCH /v1/users/student:assistant", "{'staff_of':{'branches':['Science Library']}}");
        assertThat(assistant.get("/v1/users/me").get("staff_role").getAsString())
                .isEqualTo("DESK");

        staff.ok("PATCH /v1/users/student:assistant", "{'staff_of':{'branches':[]}}");
        assertThat(assistant.get("/v1/users/me").getAsJsonArray("permissions")).isEmpty();
    }

    @Test
    void blockWithholdsTheRightsUntilItIsLifted() {
        JsonCalls blocked = account(node, "leaver", "{'role':'STAFF'}");
        staff.ok("PATCH /v1/users/student:leaver", "{'blocked':true}");
        assertThat(blocked.outcome("PATCH /v1/users/me", "{'blocked':false}")).isEqualTo(NOT_ALLOWED);

        staff.ok("PATCH /v1/users/student:leaver", "{'blocked':false}");
        blocked.get("/v1/users");
    }

    @Test
    void deskFindsOnePersonByIdOrCardAndCannotBrowse() {
        JsonCalls desk = account(node, "finder", DESK);
        int number = account(node, "wanted-1", "{'card':'00:a4:1b'}").id();

        for (String query : List.of("WANTED-1", "A41B")) {
            assertThat(desk.get("/v1/users?query=" + query).getAsJsonArray("users"))
                    .hasSize(1);
        }
        for (String query : List.of("", "wanted", "a4")) {
            assertThat(desk.get("/v1/users?query=" + query).getAsJsonArray("users"))
                    .isEmpty();
        }
        assertThat(desk.outcome("GET /v1/users/" + number, "")).isEqualTo(NOT_ALLOWED);
        assertThat(desk.outcome("GET /v1/users?shared_cards=true", "")).isEqualTo(NOT_ALLOWED);
    }

    @Test
    void ownerCanRenewTheCalendarAddress() {
        JsonCalls owner = student(node, "planner");
        String old = owner.get("/v1/users/me/calendarAddress").get("path").getAsString();
        String renewed = owner.ok("POST /v1/users/me/calendarAddress:renew", "{}")
                .get("path")
                .getAsString();

        assertThat(node.send(node.request(old)).statusCode()).isEqualTo(404);
        assertThat(node.send(node.request(renewed)).statusCode()).isEqualTo(200);
        assertThat(owner.get("/v1/users/me/calendarAddress").get("path").getAsString())
                .isEqualTo(renewed);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"1|signOut|{}", "2|setPassword|{\"password\":\"password456\"}"})
    void liveStreamEndsWithItsSession(int seat, String action, String body) throws IOException {
        JsonCalls owner = student(node, "watcher" + seat);
        String user = "student:watcher" + seat;
        Instant start = node.testNode.clock.now().plus(1, ChronoUnit.DAYS);
        try (var stream = new BufferedReader(new InputStreamReader(
                node.open(owner.request("/v1/branches/Main%20Library/live")).body(), StandardCharsets.UTF_8))) {
            assertThat(stream.lines().filter(line -> line.startsWith("data:")).findFirst())
                    .isPresent();
            staff.ok("POST /v1/users/" + user + ":" + action, body);
            staff.ok(
                    "POST /v1/reservations",
                    "{'user':'%s','seat_id':%d,'start_time':'%s','end_time':'%s','reason':'Private'}"
                            .formatted(user, seat, start, start.plusSeconds(3_600)));

            assertThat(stream.lines().filter(line -> line.contains("Private")).findFirst())
                    .isEmpty();
        }
    }

    @Test
    void screenCannotTakeASeatOrSendMessages() {
        JsonObject session = staff.ok(
                "POST /v1/users:register", "{'student_id':'screen-0123456789','password':'password123','name':'Hall'}");
        var screen = new JsonCalls(node, session.get("token").getAsString());

        String hour = "{'end_time':'%s'}".formatted(node.testNode.clock.now().plusSeconds(3_600));
        assertThat(screen.outcome("POST /v1/seats/26:sitDown", hour)).isEqualTo(NOT_ALLOWED);
        assertThat(screen.outcome("POST /v1/users/me:sendEmailCode", "{'email':'a@example.org'}"))
                .isEqualTo(NOT_ALLOWED);
        assertThat(screen.outcome("POST /v1/users/me:sendTestNotification", "{}"))
                .isEqualTo(NOT_ALLOWED);
    }

    @Test
    void exportsOfPersonalDataAreInTheAuditLog() {
        JsonCalls administrator = account(node, "exporter", ADMINISTRATOR);
        int subject = student(node, "subject").id();
        administrator.get("/v1/users/" + subject + "/personalData");
        assertThat(administrator.outcome("GET /v1/users:export?format=CSV", "")).isEqualTo("OK");
        assertThat(administrator.outcome("GET /v1/reservations:export?format=CSV", ""))
                .isEqualTo("OK");

        assertThat(staff.get("/v1/auditEntries?page_size=3").toString())
                .contains("DataExported", "subject", "export of all accounts", "export of reservations");
    }

    @Test
    void erasureRemovesThePersonFromTheAuditLogAndTheNodesLog() {
        account(
                node,
                "Vanishing",
                "{'group':'access needs','card':'778899','email':'vera@example.org','reason':'Illness'}");
        assertThat(staff.get("/v1/node/log").toString()).contains("Vanishing", "778899");
        staff.ok("POST /v1/users/student:Vanishing:erase", "{}");

        for (String path : List.of("/v1/auditEntries", "/v1/node/log")) {
            assertThat(staff.get(path).toString())
                    .doesNotContain("Vanishing", "access needs", "778899", "vera@", "Illness");
        }
    }
}
