package dlsms.feature.reservations;

import static dlsms.http.LaneLibrary.resultOf;
import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.http.LaneLibrary;
import dlsms.http.WebNode;
import dlsms.integration.auth.ActionLink;
import dlsms.integration.auth.ActionLinks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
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
        lane.startInTheMorning();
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
        List<JsonObject> made = reserveThreeWeeks(node.testNode.clock.now().plus(TOMORROW));
        JsonObject first = made.getFirst();
        assertThat(lane.notices(BOB)).containsOnlyOnce("INVITED");
        assertThat(lane.notices(CHARLIE)).containsOnlyOnce("APPROVAL_REQUESTED");

        lane.postAs(BOB, LaneLibrary.path(first) + ":answer", "{'accept':true,'whole_series':true}");
        lane.postAs(CHARLIE, LaneLibrary.path(first) + ":decide", "{'approve':true,'whole_series':true}");

        JsonObject last = lane.get(ALICE, LaneLibrary.path(made.getLast()));
        assertThat(last.get("series_id")).isEqualTo(first.get("id"));
        assertThat(last.get("party").toString()).doesNotContain("deadline");
    }

    @Test
    void linkForAMovedDateAnswersItAloneAndTheInvitationsLinkAnswersTheRest() {
        List<JsonObject> series = reserveThreeWeeks(node.testNode.clock.now().plus(TOMORROW));
        JsonObject moved = moveToNextHour(series.getFirst());

        assertThat(useLink(ActionLink.Action.DECLINE_INVITATION, moved)).doesNotContain("\"whole_series\":true");
        assertThat(partyOf(series.getLast())).doesNotContain("DECLINED");

        assertThat(useLink(ActionLink.Action.ACCEPT_INVITATION, series.getFirst()))
                .contains("\"whole_series\":true");
        assertThat(partyOf(moved)).contains("DECLINED");
        assertThat(partyOf(series.getLast())).contains("Bob");
    }

    @Test
    void linkForAMovedDateThatIsCancelledAnswersNoOtherDate() {
        List<JsonObject> series = reserveThreeWeeks(node.testNode.clock.now().plus(TOMORROW));
        JsonObject moved = moveToNextHour(series.get(1));
        lane.postAs(ALICE, LaneLibrary.path(moved) + ":cancel", "{}");

        assertThat(useLink(ActionLink.Action.DECLINE_INVITATION, moved)).contains("NOT_INVITED");
    }

    @Test
    void weeklyDateInTheSkippedHourKeepsItsLength() {
        lane.postAsStaff("/v1/openingHours:set", "{'branch':'Lane','time_zone':'Europe/Berlin'}");
        var rules = ZoneId.of("Europe/Berlin").getRules();
        var next = rules.nextTransition(node.testNode.clock.now().plus(Duration.ofDays(8)));
        Instant gap = (next.isGap() ? next : rules.nextTransition(next.getInstant())).getInstant();

        List<JsonObject> series = reserveThreeWeeks(gap.minus(Duration.ofDays(7)));

        assertThat(endOf(series.get(1))).isEqualTo(gap.plus(Duration.ofHours(1)));
        assertThat(endOf(series.get(2))).isEqualTo(gap.plus(Duration.ofDays(7)));
    }

    private List<JsonObject> reserveThreeWeeks(Instant start) {
        String weekly = "{'weeks':3,'guests':['S2021002'],'reservations':[" + hourFrom(start) + "]}";
        JsonArray made =
                lane.postAs(ALICE, "/v1/reservations:batchCreate", weekly).getAsJsonArray("reservations");
        return made.asList().stream().map(JsonElement::getAsJsonObject).toList();
    }

    private JsonObject moveToNextHour(JsonObject room) {
        return lane.postAs(ALICE, LaneLibrary.path(room) + ":move", hourFrom(endOf(room)));
    }

    private String hourFrom(Instant start) {
        return "{'seat_id':%d,'start_time':'%s','end_time':'%s'}".formatted(seat, start, start.plusSeconds(3_600));
    }

    private static Instant endOf(JsonObject room) {
        return Instant.parse(room.get("end_time").getAsString());
    }

    private String useLink(ActionLink.Action action, JsonObject room) {
        String path = node.actionLink(BOB, action, room.get("id").getAsInt(), endOf(room));
        return lane.postAnonymously(path.replace(ActionLinks.PATH_PREFIX, "/v1/actionLinks/") + ":use", "{}")
                .toString();
    }

    private String partyOf(JsonObject room) {
        return lane.get(ALICE, LaneLibrary.path(room)).get("party").toString();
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
        lane.startInTheMorning();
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
