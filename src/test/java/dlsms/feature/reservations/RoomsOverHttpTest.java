package dlsms.feature.reservations;

import static dlsms.http.LaneLibrary.resultOf;
import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dlsms.http.LaneLibrary;
import dlsms.http.WebNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests room reservations that need confirmation by guests or approval by staff. */
class RoomsOverHttpTest {

    private static final int CHARLIE = 3;
    private static final Duration TOMORROW = Duration.ofDays(1);
    private static final String BOB_AND_CHARLIE = ",'guests':['S2021002','S2021003']";

    private WebNode node;
    private LaneLibrary lane;
    private int seat;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
        lane = new LaneLibrary(node);
        seat = lane.addSeat("'area':'Rooms','people':4");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void roomCheckInRequiresTheGuestsConfirmation() {
        lane.setRules("'confirmations_min':2");
        assertThat(resultOf(lane.reserve(ALICE, seat, Duration.ZERO, ""))).isEqualTo("TOO_FEW_GUESTS");
        assertThat(resultOf(lane.reserve(ALICE, seat, Duration.ZERO, BOB_AND_CHARLIE + ",'people':5")))
                .isEqualTo("TOO_MANY_PEOPLE");
        JsonObject made = lane.reserve(ALICE, seat, Duration.ZERO, BOB_AND_CHARLIE);
        assertThat(made.toString()).as("names before they have confirmed").doesNotContain("Bob");
        String room = LaneLibrary.path(made);
        assertThat(lane.notices(BOB)).contains("INVITED");
        assertThat(lane.get(BOB, "/v1/users/me/invitations").toString())
                .contains("Alice")
                .doesNotContain("S2021003");
        assertThat(resultOf(lane.postAs(4, room + ":answer", "{'accept':true}")))
                .isEqualTo("NOT_INVITED");
        assertThat(resultOf(lane.postAs(ALICE, room + ":answer", "{'user':'2','accept':true}")))
                .isEqualTo("NOT_ALLOWED");
        lane.postAs(BOB, room + ":answer", "{'accept':true}");
        assertThat(resultOf(lane.postAs(ALICE, room + ":checkIn", "{}"))).isEqualTo("NOT_CONFIRMED_YET");
        assertThat(lane.postAs(CHARLIE, room + ":answer", "{'accept':true}").toString())
                .doesNotContain("Bob");
        assertThat(lane.notices(ALICE)).contains("GUESTS_CONFIRMED");
        assertThat(resultOf(lane.postAs(ALICE, room + ":checkIn", "{}"))).isEqualTo("CHECKED_IN");
    }

    @Test
    void unconfirmedRoomIsCancelledAndHostAndGuestsAreNotified() {
        lane.setRules("'confirmations_min':2,'confirm_minutes':60");
        String room = LaneLibrary.path(lane.reserve(ALICE, seat, TOMORROW, BOB_AND_CHARLIE));
        lane.postAs(BOB, room + ":answer", "{'accept':true}");
        lane.advanceAndAwait(61, room, "CANCELLED");
        assertThat(lane.notices(ALICE)).contains("NOT_CONFIRMED");
        assertThat(lane.notices(BOB)).contains("MEETING_CANCELLED");
    }

    @Test
    void roomExtensionIsRefusedIfAGuestHasAConflictingRoomReservation() {
        String forBob = ",'guests':['S2021002']";
        String first = LaneLibrary.path(lane.reserve(ALICE, seat, TOMORROW, forBob));
        String second = LaneLibrary.path(
                lane.reserve(CHARLIE, lane.addSeat("'area':'Rooms','people':4"), TOMORROW.plusHours(4), forBob));
        lane.postAs(BOB, first + ":answer", "{'accept':true}");
        lane.postAs(BOB, second + ":answer", "{'accept':true}");
        String longer =
                "{\"end_time\":\"%s\"}".formatted(node.testNode.clock.now().plus(TOMORROW.plusHours(5)));
        var change = WebNode.patch(node.by(ALICE, first), longer);
        assertThat(resultOf(WebNode.json(node.send(change)))).isEqualTo("GUEST_ELSEWHERE");
        lane.postAs(BOB, second + ":answer", "{'accept':false}");
        assertThat(resultOf(WebNode.json(node.send(change)))).isEqualTo("CONFIRMED");
    }

    private String confirmedByBob(Duration ahead) {
        String room = LaneLibrary.path(lane.reserve(ALICE, seat, ahead, BOB_AND_CHARLIE));
        lane.postAs(BOB, room + ":answer", "{'accept':true}");
        return room;
    }

    private String calendar(int student) {
        String path =
                lane.get(student, "/v1/users/me/calendarAddress").get("path").getAsString();
        return node.send(node.request(path)).body();
    }

    @Test
    void confirmedGuestHasTheMeetingInTheCalendarAndItIsTentativeUntilApproved() {
        lane.setRules("'approval_hours':4");
        String room = confirmedByBob(TOMORROW);
        assertThat(calendar(CHARLIE)).doesNotContain("Rooms");
        assertThat(List.of(calendar(ALICE), calendar(BOB))).allMatch(file -> file.contains("STATUS:TENTATIVE"));

        lane.postAsStaff(room + ":decide", "{'approve':true}");

        assertThat(calendar(BOB)).contains("Rooms", "STATUS:CONFIRMED").doesNotContain("TENTATIVE");
        assertThat(lane.notices(BOB)).startsWith("MEETING_CONFIRMED");
    }

    @Test
    void guestsHearOfANewEndAndOfANoShow() {
        String room = confirmedByBob(Duration.ZERO);
        String shorter =
                "{\"end_time\":\"%s\"}".formatted(node.testNode.clock.now().plus(Duration.ofHours(1)));

        node.send(WebNode.patch(node.by(ALICE, room), shorter));
        lane.advanceAndAwait(16, room, "NO_SHOW");

        assertThat(lane.notices(BOB)).startsWith("MEETING_CANCELLED", "MEETING_CHANGED", "INVITED");
    }

    @Test
    void confirmedGuestChecksTheRoomInAndSeesNoOtherGuests() {
        String room = confirmedByBob(Duration.ZERO);
        assertThat(resultOf(lane.postAs(CHARLIE, room + ":checkIn", "{}"))).isEqualTo("NOT_ALLOWED");

        JsonObject checkedIn = lane.postAs(BOB, room + ":checkIn", "{}");

        assertThat(resultOf(checkedIn)).isEqualTo("CHECKED_IN");
        assertThat(checkedIn.toString()).doesNotContain("S2021001", "S2021003");
        assertThat(resultOf(lane.postAs(ALICE, room + ":checkIn", "{}"))).isEqualTo("CHECKED_IN");
        assertThat(resultOf(lane.postAs(BOB, room + ":end", "{}"))).isEqualTo("NOT_ALLOWED");
    }

    @Test
    void invitationMadeByStaffNamesTheHost() {
        Instant start = node.testNode.clock.now().plus(TOMORROW);
        lane.postAsStaff(
                "/v1/reservations",
                "{'user':'1','seat_id':%d,'start_time':'%s','end_time':'%s'%s}"
                        .formatted(seat, start, start.plus(Duration.ofHours(1)), BOB_AND_CHARLIE));

        assertThat(lane.get(BOB, "/v1/users/me/notices").toString()).contains("INVITED", "\"reason\":\"Alice");
    }

    @Test
    void onlyStaffOfTheBranchAreNotifiedOfARequest() {
        lane.setRules("'approval_hours':4");
        node.send(WebNode.patch(node.byStaff("/v1/users/" + CHARLIE), "{\"staff_of\":{\"branches\":[\"Lane\"]}}"));

        lane.reserve(ALICE, seat, TOMORROW, "");

        assertThat(lane.notices(CHARLIE)).containsOnlyOnce("APPROVAL_REQUESTED");
        assertThat(lane.notices(BOB)).doesNotContain("APPROVAL_REQUESTED");
    }

    @Test
    void seriesIsOneInvitationOneAnswerAndOneApproval() {
        lane.setRules("'approval_hours':4,'confirmations_min':1");
        node.send(WebNode.patch(node.byStaff("/v1/users/" + CHARLIE), "{\"staff_of\":{\"branches\":[\"Lane\"]}}"));
        Instant start = node.testNode.clock.now().plus(TOMORROW);
        String weekly =
                "{'weeks':3,'guests':['S2021002'],'reservations':[{'seat_id':%d,'start_time':'%s','end_time':'%s'}]}"
                        .formatted(seat, start, start.plus(Duration.ofHours(1)));
        JsonArray made =
                lane.postAs(ALICE, "/v1/reservations:batchCreate", weekly).getAsJsonArray("reservations");
        JsonObject first = made.get(0).getAsJsonObject();
        assertThat(lane.notices(BOB)).containsOnlyOnce("INVITED");
        assertThat(lane.notices(CHARLIE)).containsOnlyOnce("APPROVAL_REQUESTED");

        lane.postAs(BOB, LaneLibrary.path(first) + ":answer", "{'accept':true,'whole_series':true}");
        lane.postAs(CHARLIE, LaneLibrary.path(first) + ":decide", "{'approve':true,'whole_series':true}");

        JsonObject last = lane.get(ALICE, LaneLibrary.path(made.get(2).getAsJsonObject()));
        assertThat(last.get("series_id")).isEqualTo(first.get("id"));
        assertThat(last.get("party").toString()).doesNotContain("deadline");
    }

    @Test
    void declinedGuestTakesNoPlace() {
        int forTwo = lane.addSeat("'area':'Rooms','people':2");
        String room = LaneLibrary.path(lane.reserve(ALICE, forTwo, TOMORROW, ",'guests':['S2021002']"));
        lane.postAs(BOB, room + ":answer", "{'accept':false}");

        assertThat(resultOf(lane.postAs(ALICE, room + ":setParty", "{'people':2" + BOB_AND_CHARLIE + "}")))
                .isEqualTo("CONFIRMED");
    }

    @Test
    void guessingGuestIdsIsRateLimited() {
        for (int guess = 0; guess < 20; guess++) {
            assertThat(resultOf(lane.reserve(ALICE, seat, TOMORROW, ",'guests':['x" + guess + "']")))
                    .isEqualTo("GUEST_UNKNOWN");
        }
        assertThat(resultOf(lane.reserve(ALICE, seat, TOMORROW, BOB_AND_CHARLIE)))
                .isEqualTo("BUSY");
    }

    @Test
    void roomRequestsAreApprovedRefusedOrExpire() {
        lane.setRules("'approval_hours':4");
        String approved = LaneLibrary.path(lane.reserve(ALICE, seat, TOMORROW, ""));
        String refused = LaneLibrary.path(lane.reserve(BOB, seat, Duration.ofDays(2), ""));
        String forgotten = LaneLibrary.path(lane.reserve(CHARLIE, seat, Duration.ofDays(3), ""));
        assertThat(WebNode.json(node.send(node.byStaff("/v1/branches/Lane/approvals")))
                        .getAsJsonArray("reservations"))
                .hasSize(3);
        assertThat(resultOf(lane.postAs(ALICE, approved + ":decide", "{'approve':true}")))
                .isEqualTo("NOT_ALLOWED");
        lane.postAsStaff(approved + ":decide", "{'approve':true}");
        lane.postAsStaff(refused + ":decide", "{'approve':false,'reason':'Exam'}");
        lane.advanceAndAwait(241, forgotten, "CANCELLED");
        assertThat(resultOf(lane.get(ALICE, approved))).isEqualTo("CONFIRMED");
        assertThat(lane.notices(ALICE)).contains("APPROVED");
        assertThat(lane.get(BOB, "/v1/users/me/notices").toString()).contains("APPROVAL_REFUSED", "Exam");
        assertThat(lane.notices(CHARLIE)).contains("NOT_APPROVED");
    }
}
