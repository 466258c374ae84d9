package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks which accounts the manager of one branch sees. */
class BranchUsersTest extends SingleNodeTestBase {

    private static final int MAIN_SEAT = 1;
    private static final int SCIENCE_SEAT = 26;

    private JsonCalls staff;
    private JsonCalls manager;

    @BeforeEach
    void addManager() {
        staff = JsonCalls.staff(node);
        manager = JsonCalls.account(node, "M1", "{'staff_of':{'role':'MANAGER','branches':['Science Library']}}");
        staff.ok("PATCH /v1/users/4", "{'card':'7700104'}");
        reserve(1, SCIENCE_SEAT);
        staff.ok("POST /v1/reservations/" + reserve(2, SCIENCE_SEAT + 1) + ":cancel", "{}");
        staff.ok("POST /v1/waitlist", "{'branch':'Science Library','user':'3'}");
        reserve(4, MAIN_SEAT);
    }

    private int reserve(int user, int seat) {
        Instant start = node.testNode.clock.now().plus(Duration.ofHours(1));
        return staff.ok(
                        "POST /v1/reservations",
                        "{'seat_id':%d,'user':'%d','start_time':'%s','end_time':'%s'}"
                                .formatted(seat, user, start, start.plusSeconds(3_600)))
                .get("id")
                .getAsInt();
    }

    private static List<String> listed(JsonCalls caller, String query) {
        return caller.get("/v1/users?query=" + query).getAsJsonArray("users").asList().stream()
                .map(user -> user.getAsJsonObject().get("student_id").getAsString())
                .toList();
    }

    @Test
    void managerListsOnlyThePeopleWhoUseTheBranch() {
        assertThat(listed(manager, "")).containsExactly("S2021001", "S2021002", "S2021003", "M1");
        assertThat(listed(manager, "Alice")).containsExactly("S2021001");
        assertThat(listed(manager, "Diana")).isEmpty();
        assertThat(listed(manager, "770010")).isEmpty();

        staff.ok("PATCH /v1/users/student:M1", "{'staff_of':{'role':'MANAGER','all_branches':true}}");
        assertThat(listed(manager, "")).hasSize(11);
    }

    @Test
    void deskAssistantFindsOnlyTheUsersOfHerBranchByName() {
        JsonCalls desk = JsonCalls.account(
                node, "D1", "{'name':'Dana Reeve','staff_of':{'role':'DESK','branches':['Science Library']}}");

        assertThat(listed(desk, "alice")).containsExactly("S2021001");
        assertThat(listed(desk, "Bob")).containsExactly("S2021002");
        assertThat(listed(desk, "7700104")).containsExactly("S2021004");
        for (String query : List.of("Diana", "Reeve", "", "a", "S20210", "Alice S20")) {
            assertThat(listed(desk, query)).as(query).isEmpty();
        }
        assertThat(desk.outcome("GET /v1/users/1", "")).isEqualTo("NOT_ALLOWED");

        staff.ok("POST /v1/reservations/" + reserve(5, SCIENCE_SEAT + 2) + ":cancel", "{}");
        assertThat(listed(desk, staff.get("/v1/users/5").get("name").getAsString()))
                .containsExactly("S2021005");
    }

    @Test
    void managerFindsOthersByTheirFullIdOrCardButNotByNumber() {
        assertThat(listed(manager, "S2021004")).containsExactly("S2021004");
        assertThat(listed(manager, "7700104")).containsExactly("S2021004");

        for (String path : List.of("GET /v1/users/%s", "GET /v1/users/%s/messageSettings")) {
            assertThat(manager.outcome(path.formatted("1"), "")).isEqualTo("OK");
            assertThat(manager.outcome(path.formatted("4"), "")).isEqualTo("NOT_ALLOWED");
            assertThat(manager.outcome(path.formatted("student:S2021004"), "")).isEqualTo("OK");
        }
    }
}
