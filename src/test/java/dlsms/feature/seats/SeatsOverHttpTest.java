package dlsms.feature.seats;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import dlsms.http.WebNode;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SeatsOverHttpTest extends SingleNodeTestBase {

    private Instant now;

    @BeforeEach
    void prepare() throws Exception {
        now = node.testNode.clock.now();
    }

    private HttpResponse<String> change(String body) {
        return node.send(node.byStaff("/v1/seats/3")
                .header("Content-Type", "application/json")
                .method("PATCH", HttpRequest.BodyPublishers.ofString(body)));
    }

    private HttpResponse<String> reserve(int fromHour, int toHour) {
        String slot = "{\"seat_id\":3,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(now.plusSeconds(3_600L * fromHour), now.plusSeconds(3_600L * toHour));
        return node.send(post(node.by(ALICE, "/v1/reservations"), slot));
    }

    private String closing(int fromHour, int toHour) {
        return "\"closing\":{\"start_time\":\"%s\",\"end_time\":\"%s\",\"reason\":\"Painters\"}"
                .formatted(now.plusSeconds(3_600L * fromHour), now.plusSeconds(3_600L * toHour));
    }

    @Test
    void seatLabelIsReadableWithoutSigningIn() {
        node.send(WebNode.patch(node.byStaff("/v1/seats/3"), "{\"label\":\"A9\"}"));
        assertThat(json(node.send(node.request("/v1/seats/3/label"))).toString())
                .isEqualTo("{\"label\":\"A9\"}");
        assertThat(json(node.send(node.request("/v1/seats/4/label")))
                        .get("label")
                        .getAsString())
                .isEqualTo("4");
        assertThat(json(node.send(node.request("/v1/seats/999/label")))
                        .get("reason")
                        .getAsString())
                .isEqualTo("SEAT_UNKNOWN");
    }

    @Test
    void floorTwoIsSortedBeforeFloorTen() {
        String seats = "/v1/branches/New%20Library/seats";
        for (int floor : new int[] {10, 2, 1}) {
            node.send(post(node.byStaff(seats), "{\"area\":\"Floor " + floor + "\"}"));
        }
        assertThat(node.send(node.byStaff("/v1/branches/New%20Library/areas")).body())
                .containsSubsequence("Floor 1\"", "Floor 2\"", "Floor 10\"");
    }

    @Test
    void areaSeatCountExcludesRetiredSeats() {
        JsonCalls staff = JsonCalls.staff(node);
        List<String> ids = Stream.of("Hall", "Hall", "Hall", "Attic")
                .map(area -> staff.ok("POST /v1/branches/Annex/seats", "{'area':'" + area + "'}"))
                .map(seat -> seat.get("id").getAsString())
                .toList();
        ids.subList(2, 4).forEach(id -> staff.ok("PATCH /v1/seats/" + id, "{'retired':true}"));

        assertThat(staff.get("/v1/branches/annex/areas").getAsJsonArray("areas").asList())
                .map(JsonElement::getAsJsonObject)
                .map(area -> area.get("id").getAsString() + ": " + area.get("seat_count"))
                .containsExactly("Hall: 2");
        ids.subList(0, 2).forEach(id -> staff.ok("PATCH /v1/seats/" + id, "{'retired':true}"));
        assertThat(staff.outcome("GET /v1/branches/Annex/areas", "")).isEqualTo("BRANCH_UNKNOWN");
    }

    @Test
    void staffSetSeatFeaturesAndStudentsFilterByThem() {
        JsonObject seat = json(change("{\"quiet\":true,\"window\":true,\"people\":4,\"label\":\"A-3\"}"));
        assertThat(seat.get("features").toString()).contains("window", "quiet");
        assertThat(seat.get("people").getAsInt()).isEqualTo(4);
        assertThat(json(change("{\"window\":false}")).get("features").toString())
                .contains("quiet")
                .doesNotContain("window");

        String quiet =
                node.send(node.by(ALICE, "/v1/branches/-/seats?features=quiet")).body();
        assertThat(quiet).contains("\"A-3\"").containsOnlyOnce("\"id\":");
        assertThat(node.send(node.by(ALICE, "/v1/branches/-/seats?features=sauna"))
                        .body())
                .contains("sauna", "accessible", "own_");
        assertThat(change("{\"people\":0}").statusCode()).isEqualTo(400);
        assertThat(json(change("{\"note\":\"The socket is below the desk.\"}"))
                        .get("note")
                        .getAsString())
                .isEqualTo("The socket is below the desk.");
        assertThat(change("{\"note\":\"" + "x".repeat(201) + "\"}").statusCode())
                .isEqualTo(400);
    }

    @Test
    void updatedBranchesAndAreasKeepTheirIds() {
        String branch = patch("/v1/branches/Main%20Library", "{\"name\":\"New Library\",\"contact\":\"Desk 1\"}");
        assertThat(branch).contains("\"id\":\"Main Library\"", "\"name\":\"New Library\"", "\"contact\":\"Desk 1\"");
        assertThat(node.send(node.by(ALICE, "/v1/branches")).body()).contains("New Library");
        String area = node.send(node.by(ALICE, "/v1/branches/Main%20Library/areas"))
                .body()
                .replaceAll("(?s).*?\"id\":\"([^\"]+)\".*", "$1");
        String path = "/v1/branches/Main%20Library/areas/" + area.replace(" ", "%20");
        assertThat(patch(path, "{\"floor\":\"2\"}")).contains("\"floor\":\"2\"", "\"name\":\"" + area + "\"");
        String table = "{\"plan\":{\"shapes\":[{\"kind\":\"TABLE\",\"x\":%d,\"y\":20,\"width\":300,\"height\":400}]}}";
        assertThat(patch(path, table.formatted(9_900))).contains("does not lie on the plan");
        assertThat(patch(path, table.formatted(9_700))).contains("\"x\":9700", "\"floor\":\"2\"");
        assertThat(patch(path, "{\"floor\":\"3\"}")).contains("\"x\":9700");
        assertThat(patch(path, "{\"plan\":{}}")).doesNotContain("9700").contains("\"floor\":\"3\"");
        assertThat(patch("/v1/branches/Main%20Library/areas/Moon", "{\"floor\":\"2\"}"))
                .contains("AREA_UNKNOWN");
        assertThat(patch("/v1/branches/Nowhere", "{\"name\":\"A\"}")).contains("BRANCH_UNKNOWN");
    }

    private String patch(String path, String body) {
        return node.send(node.byStaff(path)
                        .header("Content-Type", "application/json")
                        .method("PATCH", HttpRequest.BodyPublishers.ofString(body)))
                .body();
    }

    @Test
    void newSeatHasAllRequestedProperties() {
        String body = "{\"area\":\"Hall\",\"features\":[\"power\",\"quiet\"],\"label\":\"H1\"";
        JsonObject seat = json(node.send(post(node.byStaff("/v1/branches/Annex/seats"), body + ",\"people\":4}")));
        assertThat(seat.get("features").toString()).isEqualTo("[\"power\",\"quiet\"]");
        assertThat(seat.get("label").getAsString() + seat.get("people")).isEqualTo("H14");

        assertThat(node.send(post(node.byStaff("/v1/branches/Annex/seats"), body + ",\"people\":-1}"))
                        .statusCode())
                .isEqualTo(400);
        assertThat(node.send(node.by(ALICE, "/v1/branches/Annex/seats")).body())
                .as("nothing was added")
                .containsOnlyOnce("\"id\":");
    }

    @Test
    void seatPositionCanBeSetValidatedAndCleared() {
        assertThat(json(change("{\"position\":{\"x\":2500,\"y\":10000}}"))
                        .get("position")
                        .toString())
                .isEqualTo("{\"x\":2500,\"y\":10000}");
        for (String outside : List.of("{\"x\":2500}", "{\"x\":1,\"y\":10001}", "{\"x\":-1,\"y\":5}")) {
            assertThat(json(change("{\"position\":" + outside + "}")).toString())
                    .contains("x and y of the position are 1 to 10000");
        }
        assertThat(json(change("{\"label\":\"A-3\"}")).has("position")).isTrue();
        assertThat(json(change("{\"position\":{}}")).has("position")).isFalse();
    }

    @Test
    void retiredSeatIsHiddenUntilItIsRestored() {
        String list = "/v1/branches/Main%20Library/seats";
        String seat = "\"id\":3,";
        assertThat(node.send(node.by(ALICE, list)).body()).contains(seat);
        assertThat(json(change("{\"retired\":true}")).get("state").getAsString())
                .isEqualTo("CLOSED");

        assertThat(node.send(node.by(ALICE, list)).body()).doesNotContain(seat);
        assertThat(node.send(node.by(ALICE, list + "?retired=true")).body()).contains(seat);
        assertThat(json(reserve(2, 3)).get("reason").getAsString()).isEqualTo("SEAT_IN_MAINTENANCE");

        assertThat(json(change("{\"closed\":false,\"retired\":false}"))
                        .get("state")
                        .getAsString())
                .isEqualTo("FREE");
        assertThat(node.send(node.by(ALICE, list)).body()).contains(seat);
    }

    @Test
    void planningAnotherClosureKeepsTheCurrentOne() {
        change("{" + closing(-1, 5) + "}");
        JsonObject seat = json(change("{" + closing(30, 31) + "}"));
        assertThat(seat.get("state").getAsString()).isEqualTo("CLOSED");
        assertThat(seat.getAsJsonArray("closings")).hasSize(2).startsWith(seat.get("closing"));

        String removal = "\"remove_closing_time\":\"" + now.minusSeconds(3_600) + "\"";
        assertThat(change("{" + removal + "," + closing(1, 2) + "}").statusCode())
                .isEqualTo(400);
        seat = json(change("{" + removal + "}"));
        assertThat(seat.get("state").getAsString()).isEqualTo("FREE");
        assertThat(seat.getAsJsonArray("closings")).containsExactly(seat.get("closing"));

        seat = json(change("{" + closing(-3, -2) + "}"));
        assertThat(seat.getAsJsonArray("closings")).hasSize(2).endsWith(seat.get("closing"));
    }

    @Test
    void holderOfALentSeatIsNotifiedOfItsClosure() {
        String branch =
                json(change("{\"label\":\"A9\"}")).get("branch").getAsString().replace(" ", "%20");
        node.send(post(node.byStaff("/v1/branches/" + branch + "/loanPlaces"), "{\"kind\":\"SEAT\",\"seat_ids\":[3]}"));
        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        String loan = "{\"place_id\":1,\"user\":\"1\",\"first_day\":\"%s\",\"last_day\":\"%s\"}"
                .formatted(today.plusDays(1), today.plusDays(90));
        assertThat(node.send(post(node.byStaff("/v1/loans"), loan)).statusCode())
                .isEqualTo(200);
        assertThat(preview("/v1/seats/3:preview", "{" + closing(48, 288) + "}")
                        .get("loan_count")
                        .getAsInt())
                .isEqualTo(1);

        change("{" + closing(48, 288) + "}");
        change("{" + closing(48, 288) + "}");
        change("{" + closing(2_400, 2_401) + "}");
        await().untilAsserted(() -> assertThat(
                        node.send(node.by(ALICE, "/v1/users/me/notices")).body())
                .containsOnlyOnce("LENT_SEAT_CLOSED")
                .containsOnlyOnce("LOAN_")
                .contains("Painters", "\"seat_id\":3"));
    }

    private JsonObject preview(String path, String body) {
        return json(node.send(post(node.byStaff(path), body)));
    }

    @Test
    void previewShowsTheEffectsOfAChangeWithoutMakingIt() {
        reserve(2, 4);
        reserve(4, 5);
        JsonObject preview = preview("/v1/seats/3:preview", "{\"cancel_reservations\":true," + closing(3, 5) + "}");
        assertThat(preview.toString())
                .contains("\"shortened_count\":1", "\"cancelled_count\":1")
                .containsSubsequence("SHORTENED", "new_end_time", "CANCELLED");
        assertThat(preview("/v1/seats/3:preview", "{" + closing(3, 5) + "}").toString())
                .contains("\"moved_count\":2");
        assertThat(preview("/v1/openingHours:preview", "{\"closed_all_week\":true}")
                        .toString())
                .contains("\"cancelled_count\":2");
        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        String days = "{\"special_days\":[{\"date\":\"%s\"},{\"date\":\"%s\"}]}".formatted(today, today.plusDays(1));
        assertThat(preview("/v1/openingHours:previewSpecialDays", days).toString())
                .contains("\"cancelled_count\":2");
        assertThat(node.send(post(node.by(ALICE, "/v1/seats/3:preview"), "{\"closed\":true}"))
                        .statusCode())
                .isEqualTo(403);
        assertThat(json(reserve(4, 5)).get("reason").getAsString()).isEqualTo("SEAT_TAKEN");
    }

    @Test
    void seatCanBeClosedForAPeriod() {
        assertThat(reserve(2, 3).statusCode()).isEqualTo(200);
        change("{\"people\":40}"); // no other seat is similar
        JsonObject refused = json(change("{" + closing(1, 5) + "}"));
        assertThat(refused.get("reason").getAsString()).isEqualTo("SEAT_HAS_RESERVATIONS");

        JsonObject seat = json(change("{\"cancel_reservations\":true," + closing(1, 5) + "}"));
        await().untilAsserted(() -> assertThat(
                        node.send(node.by(ALICE, "/v1/users/me/notices")).body())
                .contains("\"kind\":\"CANCELLED\"", "\"seat_id\":3"));
        assertThat(node.send(node.by(WebNode.BOB, "/v1/users/1/notices")).statusCode())
                .isEqualTo(403);
        assertThat(seat.get("state").getAsString()).isEqualTo("FREE");
        assertThat(seat.get("taken").toString()).contains("\"closed\":true");
        JsonObject no = json(reserve(4, 6));
        assertThat(no.get("reason").getAsString()).isEqualTo("SEAT_CLOSED_THEN");
        assertThat(no.toString()).contains("possible_from_time");
        assertThat(reserve(5, 6).statusCode()).isEqualTo(200);

        change("{\"closing\":{}}");
        assertThat(reserve(2, 3).statusCode()).isEqualTo(200);
    }
}
