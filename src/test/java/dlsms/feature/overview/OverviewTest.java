package dlsms.feature.overview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.value.UserId;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import dlsms.http.WebNode;
import dlsms.service.Call;
import dlsms.service.Readiness;
import dlsms.tier.Tier;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@Tier.All
class OverviewTest extends SingleNodeTestBase {

    private static final String PATH = "/v1/users/me/overview";
    private static final String BRANCH = "/v1/branches/Engineering Library";
    private static final String LAB = "?branch=Engineering Library&area=Computer Lab";

    private JsonCalls staff;
    private JsonCalls ada;

    @BeforeEach
    void signIn() {
        // Noon keeps the date from changing during a test.
        node.testNode.clock.advance(Duration.between(
                node.testNode.clock.now(), today().plusDays(1).atTime(12, 0).toInstant(ZoneOffset.UTC)));
        staff = JsonCalls.staff(node);
        ada = JsonCalls.student(node, "ada");
    }

    private LocalDate today() {
        return LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC);
    }

    private JsonObject reserve(int seat, int inHours) {
        Instant start = node.testNode.clock.now().plus(Duration.ofHours(inHours));
        return staff.ok(
                "POST /v1/reservations",
                "{'user':'student:ada','seat_id':%d,'start_time':'%s','end_time':'%s'}"
                        .formatted(seat, start, start.plusSeconds(1_800)));
    }

    private JsonObject place(String query) {
        return ada.get(PATH + query).getAsJsonObject("place");
    }

    @Test
    void ownPartEqualsTheSeparateCalls() {
        staff.ok("PATCH /v1/seats/1", "{'label':'Q7'}");
        reserve(38, 3);
        reserve(1, 1);
        ada.ok("POST /v1/reservations/" + reserve(2, 2).get("id") + ":cancel", "{}");
        ada.ok("POST /v1/waitlist", "{'seat_id':1}");
        JsonObject own = ada.get(PATH + "?own_only=true");
        assertThat(own.has("place")).isFalse();
        assertThat(own.get("user")).isEqualTo(ada.get("/v1/users/me"));
        assertThat(own.get("reservations"))
                .isEqualTo(
                        ada.get("/v1/users/me/reservations?statuses=CONFIRMED").get("reservations"));
        assertThat(own.get("waitlist_entries"))
                .isEqualTo(ada.get("/v1/users/me/waitlist").get("entries"));
        assertThat(own.getAsJsonArray("notices"))
                .hasSize(3)
                .isEqualTo(ada.get("/v1/users/me/notices").get("notices"));
        assertThat(own.getAsJsonObject("seat_labels").get("1").getAsString()).isEqualTo("Q7");
        assertThat(own.getAsJsonArray("own_areas")).hasSize(2);
        assertThat(JsonCalls.student(node, "ben").get(PATH).getAsJsonArray("notices"))
                .isEmpty();
    }

    @Test
    void overviewDoesNotWaitForTheEventsOfALargeImport() {
        String rows = IntStream.range(0, 20_000)
                .mapToObj(n -> "U" + n + "," + "Name ".repeat(19) + ",u" + n + "@" + "faculty.".repeat(15) + "example")
                .collect(Collectors.joining("\n", "student_id,name,email\n", ""));
        staff.ok(
                "POST /v1/users:import",
                "{'file':'" + Base64.getEncoder().encodeToString(rows.getBytes(StandardCharsets.UTF_8)) + "'}");
        reserve(1, 1);

        assertThat(ada.get(PATH).get("notices_pending").getAsBoolean()).isTrue();
        assertThat(ada.get("/v1/users/me/notices").getAsJsonArray("notices")).hasSize(1);
        await().until(() -> ada.get(PATH).getAsJsonArray("notices").size() == 1);
    }

    @Test
    void guestSeesInvitationsWithoutTheHostsIdOrOtherGuests() {
        staff.ok("PATCH /v1/seats/1", "{'group_room':true,'people':4}");
        JsonCalls ben = JsonCalls.student(node, "ben");
        JsonCalls.student(node, "cleo");
        ada.ok(
                "POST /v1/reservations/" + reserve(1, 1).get("id") + ":setParty",
                "{'people':3,'guests':['ben','cleo']}");
        JsonObject own = ben.get(PATH);
        assertThat(own.get("invitations"))
                .isEqualTo(ben.get("/v1/users/me/invitations").get("reservations"));
        assertThat(own.get("invitations").toString())
                .contains("\"group_room\":true", "\"student_id\":\"\"")
                .doesNotContain("cleo");
        assertThat(own.get("group_room_ids")).hasToString("[1]");
    }

    @Test
    void placeEqualsTheSeparateCallsAfterEachKindOfChange() {
        assertPlaceIsCurrent();
        for (String[] change : new String[][] {
            {"POST /v1/bookingRules:set", "{'minutes_max':90}"},
            {"POST /v1/bookingRules:set", "{}"},
            {"POST /v1/bookingRules:set", "{'group':'doctoral','minutes_max':300}"},
            {"PATCH /v1/users/student:ada", "{'group':'doctoral'}"},
            {"POST /v1/openingHours:set", "{'closed_all_week':true}"},
            {"PATCH " + BRANCH + "/areas/Computer Lab", "{'name':'Robot Lab'}"},
            {"PATCH /v1/library", "{'name':'City Library'}"},
            {"PATCH /v1/seats/38", "{'retired':true}"},
        }) {
            staff.ok(change[0], change[1]);
            assertPlaceIsCurrent();
        }
    }

    private void assertPlaceIsCurrent() {
        JsonObject place = place(LAB);
        // Revisions are only for editing.
        JsonObject library = ada.get("/v1/library");
        library.remove("revision");
        JsonArray areas = ada.get(BRANCH + "/areas").getAsJsonArray("areas");
        areas.forEach(area -> area.getAsJsonObject().remove("revision"));
        assertThat(place.get("library")).isEqualTo(library);
        assertThat(place.get("branches")).isEqualTo(ada.get("/v1/branches").get("branches"));
        assertThat(place.get("areas")).isEqualTo(areas);
        assertThat(place.get("booking_rules")).isEqualTo(ada.get(BRANCH + "/bookingRules?area=Computer Lab"));
        assertThat(place.get("open_days")).isEqualTo(ada.get(BRANCH + "/openDays?area=Computer Lab&day_count=14"));
    }

    @Test
    void rulesOfOtherDaysAndAreasAreListedOnlyWhereTheyDiffer() {
        assertThat(place(LAB).getAsJsonArray("other_area_rules")).isEmpty();
        LocalDate first = today().plusDays(2);
        String set = "POST /v1/bookingRules:set";
        staff.ok(set, "{'first_day':'%s','last_day':'%s','minutes_max':60}".formatted(first, first.plusDays(3)));
        staff.ok(set, "{'branch':'Engineering Library','area':'Computer Lab','away_minutes':10}");
        JsonObject place = place(LAB);
        assertThat(place.getAsJsonObject("later_rules").keySet())
                .containsExactlyInAnyOrder(first.toString(), first.plusDays(4).toString());
        assertThat(place.getAsJsonArray("other_area_rules"))
                .hasSize(place.getAsJsonArray("areas").size() - 1);
    }

    @Test
    void serverChoosesThePlaceUnlessAnExistingOneIsRequested() {
        assertThat(place("")).isEqualTo(place(LAB)).isEqualTo(place("?branch=Gone&area=Cellar"));
        JsonObject reserved = reserve(1, 1);
        assertThat(place("").get("area")).isEqualTo(reserved.get("area"));
        assertThat(place(LAB + "&prefer_reserved=true")).isEqualTo(place(""));
        assertThat(place(LAB).get("branch").getAsString()).isEqualTo("Engineering Library");
    }

    @Test
    void usersShareOneViewUntilTheDateChanges() {
        var overviews = new Overviews(node.testNode.gateway, node.testNode.useCases.noticeList());
        PlaceView first = viewOf(overviews, WebNode.ALICE);
        reserve(38, 1);
        assertThat(viewOf(overviews, WebNode.BOB)).isSameAs(first);
        node.testNode.clock.advance(Duration.ofDays(1));
        assertThat(viewOf(overviews, WebNode.BOB).today())
                .isEqualTo(first.today().plusDays(1));
    }

    private PlaceView viewOf(Overviews overviews, int number) {
        Call call = Call.bySystem("", Duration.ofMinutes(1));
        var id = new UserId(number);
        User user = node.testNode.gateway.read(call, state -> state.user(id).orElseThrow());
        var query = new Overviews.Query(Scope.ALL, false, false);
        return overviews
                .load(call.withActor(user), id, query)
                .snapshot()
                .place()
                .orElseThrow();
    }

    @Test
    void staleReadOnANodeWithoutLeaderIsMarked() {
        var stale = ada.request(PATH).header("X-Dlsms-Consistency", "stale");
        assertThat(node.send(stale).body()).contains("\"outdated\":false");
        node.testNode.gateway.readiness().addCondition(Readiness.NotReadyReason.LEADER, () -> true);
        assertThat(node.send(stale).body()).contains("\"outdated\":true");
    }

    @Test
    void nobodyGetsAnotherUsersOverview() {
        assertThat(ada.outcome("GET /v1/users/1/overview", "")).isEqualTo("NOT_ALLOWED");
        assertThat(staff.outcome("GET /v1/users/1/overview", "")).isEqualTo("NOT_ALLOWED");
    }
}
