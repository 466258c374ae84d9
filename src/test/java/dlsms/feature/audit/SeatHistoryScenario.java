package dlsms.feature.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.LaneLibrary;
import dlsms.http.WebNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;
import org.awaitility.Awaitility;

/** A scenario in which three students use seats A5 and A9 of the branch "Lane" in turn. The third is then erased. */
final class SeatHistoryScenario {

    static final int ERASED = 3;

    final int first;
    final int second;

    /** A time during Alice's break from seat A5. */
    final Instant duringBreak;

    /** A time after Alice moved from seat A5 and before Bob arrived. */
    final Instant between;

    private final WebNode node;

    /** @param asStaff posts a request as staff, given its path and body */
    SeatHistoryScenario(WebNode node, BiConsumer<String, String> asStaff) {
        this.node = node;
        var lane = new LaneLibrary(node);
        first = lane.addSeat("'area':'Hall','label':'A5'");
        second = lane.addSeat("'area':'Hall','label':'A9'");
        lane.setRules("'away_minutes':30");
        String alice = LaneLibrary.path(lane.sitDown(WebNode.ALICE, first));
        after(20);
        lane.postAs(WebNode.ALICE, alice + ":stepAway", "{}");
        duringBreak = after(10);
        after(10);
        lane.postAs(WebNode.ALICE, alice + ":checkIn", "{}");
        after(20);
        asStaff.accept(alice + ":move", "{\"seat_id\":%d,\"reason\":\"lamp broken\"}".formatted(second));
        between = after(5);
        after(5);
        String bob = LaneLibrary.path(lane.sitDown(WebNode.BOB, first));
        after(25);
        lane.postAs(WebNode.BOB, bob + ":cancel", "{}");
        after(5);
        erase(lane, asStaff);
    }

    private void erase(LaneLibrary lane, BiConsumer<String, String> asStaff) {
        String change = "{\"email\":\"charlie@uni.example\",\"reason\":\"Charlie asked\"}";
        assertThat(node.send(WebNode.patch(node.byStaff("/v1/users/" + ERASED), change))
                        .statusCode())
                .isEqualTo(200);
        LaneLibrary.path(lane.sitDown(ERASED, first));
        after(5);
        asStaff.accept("/v1/users/" + ERASED + ":erase", "{}");
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> !entries("query=UserErased").isEmpty());
    }

    private Instant after(int minutes) {
        node.testNode.clock.advance(Duration.ofMinutes(minutes));
        return node.testNode.clock.now();
    }

    List<JsonObject> entries(String query) {
        return list("/v1/auditEntries?" + query, "entries");
    }

    private List<JsonObject> list(String path, String name) {
        return WebNode.json(node.send(node.byStaff(path))).getAsJsonArray(name).asList().stream()
                .map(each -> each.getAsJsonObject())
                .toList();
    }

    String staysPath(int days) {
        Instant start = duringBreak.minus(Duration.ofHours(12));
        return "/v1/seats/%d/stays?start_time=%s&end_time=%s"
                .formatted(first, start, start.plus(Duration.ofDays(days)));
    }

    /** Checks the API responses that must be the same with and without PostgreSQL. */
    void assertApiResponses() {
        assertThat(entries("seat_id=" + second))
                .extracting(each -> each.get("event").getAsString())
                .contains("Moved", "SeatAdded")
                .doesNotContain("SatDown");
        assertThat(entries("query=lamp&user=student:S2021001")).hasSize(2).allSatisfy(move -> {
            assertThat(move.getAsJsonObject("previous_seat").get("label").getAsString())
                    .isEqualTo("A5");
            assertThat(move.getAsJsonObject("seat").get("label").getAsString()).isEqualTo("A9");
        });
        assertThat(entries("reason=LAMP")).hasSize(2);
        assertThat(entries("query=alice")).isNotEmpty();
        assertThat(entries("reason=alice")).isEmpty();
        assertThat(entries("query=charlie")).isEmpty();
        assertThat(entries("user=" + ERASED).toString())
                .contains("UserRegistered", "SatDown")
                .doesNotContain("harlie", "S2021003");
        List<JsonObject> stays = list(staysPath(1), "stays");
        assertThat(stays)
                .extracting(each -> each.get("ending").getAsString())
                .containsExactly("MOVED", "LEFT_EARLY", "LEFT_EARLY");
        assertThat(stays.getFirst().getAsJsonArray("breaks")).hasSize(1);
    }
}
