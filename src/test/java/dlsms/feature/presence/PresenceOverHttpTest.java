package dlsms.feature.presence;

import static dlsms.http.LaneLibrary.resultOf;
import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.http.LaneLibrary;
import dlsms.http.WebNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests check-in by screen code, by the building's network and at the desk, and reports of empty seats. */
class PresenceOverHttpTest {

    private WebNode node;
    private LaneLibrary lane;
    private int seat;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
        lane = new LaneLibrary(node);
        seat = lane.addSeat("'area':'A'");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private JsonObject screen(String area) {
        return lane.postAnonymously(
                "/v1/presence:code", "{'key':'%s'}".formatted(lane.createDeviceKey("SCREEN", area)));
    }

    private String digits(String area) {
        return screen(area).get("digits").getAsString();
    }

    private JsonObject checkIn(int student, String reservation, String code) {
        return lane.postAs(student, reservation + ":checkIn", "{'code':'%s'}".formatted(code));
    }

    private String ticket() {
        String code = screen("A").get("scan_code").getAsString();
        return lane.postAnonymously("/v1/presence:scan", "{'code':'%s'}".formatted(code))
                .get("ticket")
                .getAsString();
    }

    @Test
    void checkInRequiresACurrentCodeOfTheSameArea() {
        lane.addSeat("'area':'B'");
        lane.setRules("'presence':'code'");
        String mine = lane.reserve(ALICE, seat);
        assertThat(resultOf(checkIn(ALICE, mine, ""))).isEqualTo("CODE_NEEDED");
        assertThat(resultOf(checkIn(ALICE, mine, digits("B")))).isEqualTo("CODE_WRONG");
        String old = digits("A");
        node.testNode.clock.advance(Duration.ofSeconds(90));
        assertThat(resultOf(checkIn(ALICE, mine, old))).isEqualTo("CODE_TOO_OLD");
        assertThat(checkIn(ALICE, mine, digits("A")).get("proof").getAsString()).isEqualTo("code");
    }

    @Test
    void listChecksInAndUndoesACheckOutOnlyWithACodeOfTheSameArea() {
        lane.addSeat("'area':'B'");
        lane.setRules("'presence':'code'");
        String id = lane.reserve(ALICE, seat).replaceAll(".*/", "");

        for (String change : List.of("check_in", "undo")) {
            assertThat(resultOf(changeInList(id, change, ""))).isEqualTo("CODE_NEEDED");
            assertThat(resultOf(changeInList(id, change, digits("B")))).isEqualTo("CODE_WRONG");
            assertThat(changeInList(id, change, digits("A")).toString()).contains("CHECKED_IN");
            node.testNode.clock.advance(Duration.ofMinutes(1));
            changeInList(id, "check_out", "");
        }
    }

    private JsonObject changeInList(String id, String change, String code) {
        String body = "{'changes':[{'reservation_id':%s,'%s':true}],'code':'%s'}".formatted(id, change, code);
        return lane.postAs(ALICE, "/v1/reservations:change", body);
    }

    @Test
    void retrySucceedsAfterItsCodeOrTicketHasExpired() {
        lane.setRules("'presence':'code'");
        String hers = lane.reserve(ALICE, seat);
        String his = lane.reserve(BOB, lane.addSeat("'area':'A'"));
        lane.reserve(3, lane.addSeat("'area':'A'"));
        String code = digits("A");
        String ticket = ticket();
        for (int attempt = 0; attempt < 2; attempt++) {
            sendWithSameId(ALICE, hers + ":checkIn", "{'code':'%s'}".formatted(code));
            sendWithSameId(BOB, his + ":reportProblem", "{'kind':'BROKEN','code':'%s'}".formatted(code));
            sendWithSameId(3, "/v1/presence:arrive", "{'ticket':'%s'}".formatted(ticket));
            node.testNode.clock.advance(Duration.ofMinutes(12));
        }
    }

    private void sendWithSameId(int student, String path, String body) {
        var response = node.send(
                WebNode.post(node.by(student, path).header("Idempotency-Key", "once"), body.replace('\'', '"')));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    @Test
    void sitDownMoveAndTheOriginalApiAlsoRequireProofOfPresence() {
        lane.setRules("'presence':'code'");
        assertThat(resultOf(lane.sitDown(ALICE, seat))).isEqualTo("CODE_NEEDED");
        JsonObject elsewhere = lane.sitDown(BOB, 3);
        assertThat(resultOf(lane.postAs(BOB, LaneLibrary.path(elsewhere) + ":move", "{'seat_id':%d}".formatted(seat))))
                .isEqualTo("CODE_NEEDED");
        String mine = lane.reserve(ALICE, seat);
        var original = node.send(WebNode.post(node.by(ALICE, mine.substring("/v1".length()) + "/checkin"), "{}"));
        assertThat(original.statusCode()).isEqualTo(400);
        assertThat(resultOf(lane.get(ALICE, mine))).isEqualTo("CONFIRMED");
        assertThat(lane.postAsStaff(mine + ":checkIn", "{}").get("proof").getAsString())
                .isEqualTo("desk");
    }

    @Test
    void wrongCodesThrottleOnlyTheAccountThatSentThem() {
        lane.setRules("'presence':'code'");
        String hers = lane.reserve(ALICE, seat);
        String his = lane.reserve(BOB, lane.addSeat("'area':'A'"));
        for (int attempt = 0; attempt < 5; attempt++) {
            assertThat(resultOf(checkIn(ALICE, hers, "12345"))).isEqualTo("CODE_WRONG");
        }
        assertThat(resultOf(checkIn(ALICE, hers, digits("A")))).isEqualTo("BUSY");
        assertThat(resultOf(checkIn(BOB, his, digits("A")))).isEqualTo("CHECKED_IN");
    }

    @Test
    void checkInUsesTheScanTimeWhenSignInIsSlow() {
        lane.setRules("'presence':'code'");
        String mine = lane.reserve(ALICE, seat);
        node.testNode.clock.advance(Duration.ofMinutes(13));
        String arrival = "{'ticket':'%s'}".formatted(ticket());
        lane.advanceAndAwait(5, mine, "NO_SHOW");
        JsonObject again = lane.postAs(ALICE, "/v1/presence:arrive", arrival)
                .getAsJsonArray("reservations")
                .get(0)
                .getAsJsonObject();
        assertThat(resultOf(again)).isEqualTo("CHECKED_IN");
        assertThat(again.get("seat_id").getAsInt()).isEqualTo(seat);
        assertThat(resultOf(lane.postAs(BOB, "/v1/presence:arrive", arrival))).isEqualTo("NOTHING_DUE");
        node.testNode.clock.advance(Duration.ofMinutes(6));
        assertThat(resultOf(lane.postAs(ALICE, "/v1/presence:arrive", arrival))).isEqualTo("CODE_TOO_OLD");
    }

    @Test
    void scanTicketIsRefusedFromAnotherIpAddress() {
        lane.setRules("'presence':'code'");
        lane.reserve(ALICE, seat);
        var fromHome = node.by(ALICE, "/v1/presence:arrive").header("X-Forwarded-For", "198.51.100.7");
        assertThat(resultOf(WebNode.json(node.send(WebNode.post(fromHome, "{\"ticket\":\"%s\"}".formatted(ticket()))))))
                .isEqualTo("CODE_WRONG");
    }

    @Test
    void onlyTheBuildingsNetworkProvesPresence() {
        lane.setRules("'presence':'network','networks':'192.0.2.0/24, 2001:db8:7::/48'");
        String hers = lane.reserve(ALICE, seat);
        String his = lane.reserve(BOB, lane.addSeat("'area':'A'"));
        assertThat(resultOf(checkInFrom(ALICE, hers, "192.0.3.1"))).isEqualTo("NETWORK_NEEDED");
        assertThat(resultOf(checkInFrom(ALICE, hers, "192.0.2.1, 198.51.100.7")))
                .as("a header that the caller wrote")
                .isEqualTo("NETWORK_NEEDED");
        assertThat(checkInFrom(ALICE, hers, "192.0.2.200").get("proof").getAsString())
                .isEqualTo("network");
        assertThat(resultOf(checkInFrom(BOB, his, "2001:db8:7:1::5"))).isEqualTo("CHECKED_IN");
    }

    private JsonObject checkInFrom(int student, String reservation, String address) {
        var request = node.by(student, reservation + ":checkIn").header("X-Forwarded-For", address);
        return WebNode.json(node.send(WebNode.post(request, "{}")));
    }

    @Test
    void presenceRuleIsSuspendedWhileScreensAreOffline() {
        lane.setRules("'presence':'code','no_shows_max':1,'pause_days':7");
        String hers = lane.reserve(ALICE, seat);
        String his = lane.reserve(BOB, lane.addSeat("'area':'A'"));
        var watch = new ScreenMonitor(node.testNode.gateway);
        await("the rule is suspended")
                .atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .until(() -> {
                    watch.checkScreens();
                    node.testNode.clock.advance(Duration.ofSeconds(3));
                    return isSuspended();
                });
        assertThat(resultOf(checkIn(ALICE, hers, ""))).isEqualTo("CHECKED_IN");
        lane.advanceAndAwait(16, his, "NO_SHOW");
        digits("A");
        await("the rule applies again")
                .atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .until(() -> !isSuspended());
        assertThat(resultOf(checkIn(BOB, lane.reserve(BOB, lane.addSeat("'area':'A'")), "")))
                .isEqualTo("CODE_NEEDED");
    }

    private boolean isSuspended() {
        return node.send(node.byStaff("/v1/branches/Lane/presence")).body().contains("suspend_time");
    }

    @Test
    void seatReportedEmptyIsReleasedUnlessItsUserProvesPresence() {
        lane.setRules("'presence':'code','away_minutes':20");
        String hers = lane.reserve(ALICE, seat);
        checkIn(ALICE, hers, digits("A"));
        assertThat(report("")).isEqualTo("CODE_NEEDED");
        assertThat(report(digits("A"))).isEqualTo("done");
        assertThat(lane.notices(ALICE)).contains("REPORTED_EMPTY");
        assertThat(resultOf(checkIn(ALICE, hers, ""))).isEqualTo("CODE_NEEDED");
        assertThat(resultOf(checkIn(ALICE, hers, digits("A")))).isEqualTo("CHECKED_IN");
        lane.advanceAndAwait(30, hers, "CHECKED_IN");
        assertThat(report(digits("A"))).isEqualTo("REPORTED_RECENTLY");
        lane.advanceAndAwait(31, hers, "CHECKED_IN");
        assertThat(report(digits("A"))).isEqualTo("done");
        lane.advanceAndAwait(21, hers, "COMPLETED");
    }

    private String report(String code) {
        return resultOf(lane.postAs(BOB, "/v1/seats/" + seat + ":reportEmpty", "{'code':'%s'}".formatted(code)));
    }

    @Test
    void freeSeatCountsArePublicAndAllowAnyOrigin() {
        lane.addSeat("'area':'A'");
        lane.reserve(ALICE, seat);
        var response = node.send(node.request("/v1/free").header("Origin", "https://www.library.example"));
        assertThat(response.headers().firstValue("Access-Control-Allow-Origin")).contains("*");
        assertThat(response.headers().firstValue("Cache-Control").orElseThrow()).contains("max-age=10");
        assertThat(response.body()).doesNotContain("Alice");
        assertThat(WebNode.json(response).getAsJsonArray("branches").asList())
                .map(JsonElement::getAsJsonObject)
                .filteredOn(branch -> branch.get("id").getAsString().equals("Lane"))
                .map(branch -> branch.get("free") + " of " + branch.get("seats"))
                .containsExactly("1 of 2");
    }
}
