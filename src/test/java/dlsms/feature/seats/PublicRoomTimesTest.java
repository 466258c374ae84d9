package dlsms.feature.seats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import dlsms.http.WebNode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PublicRoomTimesTest extends SingleNodeTestBase {

    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");
    private static final String PATH = "/v1/roomTimes";
    private static final String UPDATE_BRANCH = "PATCH /v1/branches/Main Library";
    private static final int ROOM = 3;

    private JsonCalls staff;

    /** Two days before the clocks change. */
    private LocalDate today;

    private Instant now;

    @BeforeEach
    void setUp() {
        today = ZONE.getRules()
                .nextTransition(node.testNode.clock.now().plusSeconds(4 * 86_400))
                .getDateTimeBefore()
                .toLocalDate()
                .minusDays(2);
        now = at(0, "09:00");
        node.testNode.clock.stopAt(now);
        staff = JsonCalls.staff(node);
        staff.ok("POST /v1/openingHours:set", """
                {'time_zone':'Europe/Berlin','week':[{'opens':'08:00','closes':'20:00',
                 'days':['MONDAY','TUESDAY','WEDNESDAY','THURSDAY','FRIDAY','SATURDAY','SUNDAY']}]}""");
        staff.ok("PATCH /v1/seats/" + ROOM, "{'group_room':true,'people':6,'label':'G1','note':'Key at the desk'}");
    }

    @Test
    void branchIsListedOnlyWhileItsSettingIsOn() {
        staff.ok("PATCH /v1/seats/38", "{'group_room':true}");
        assertThat(freshTimes().getAsJsonArray("branches")).isEmpty();

        assertThat(publish(true).get("public_room_times").getAsBoolean()).isTrue();
        staff.ok(UPDATE_BRANCH, "{'contact':'Desk'}");
        assertThat(freshTimes().getAsJsonArray("branches"))
                .extracting(each -> each.getAsJsonObject().get("id").getAsString())
                .containsExactly("Main Library");

        publish(false);
        assertThat(freshTimes().getAsJsonArray("branches")).isEmpty();
    }

    @Test
    void partsOfADividedRoomAreTakenInOneStep() {
        publish(true);
        staff.ok("PATCH /v1/seats/4", "{'group_room':true,'people':6}");
        String period = "'start_time':'%s','end_time':'%s'".formatted(at(1, "08:00"), at(1, "20:00"));
        staff.ok(
                "POST /v1/reservations:batchCreate",
                "{'user':'1','reservations':[{'seat_id':3,%s},{'seat_id':4,%s}]}".formatted(period, period));

        assertThat(freshTimes()
                        .getAsJsonArray("branches")
                        .get(0)
                        .getAsJsonObject()
                        .getAsJsonArray("rooms"))
                .extracting(room ->
                        room.getAsJsonObject().getAsJsonArray("free_periods").size())
                .containsExactly(6, 6);
    }

    @Test
    void roomForSomeGroupsIsMarkedOnThoseDaysWithoutNamingThem() {
        publish(true);
        staff.ok("POST /v1/bookingRules:set", "{'groups_excluded':'alumni'}");
        staff.ok(
                "POST /v1/bookingRules:set",
                "{'branch':'Main Library','first_day':'%s','last_day':'%s','groups_only':'faculty'}"
                        .formatted(today.plusDays(1), today.plusDays(2)));

        assertThat(freshTimes().toString())
                .contains("\"restricted_days\":[\"%s\",\"%s\"]".formatted(today.plusDays(1), today.plusDays(2)))
                .doesNotContain("faculty", "alumni");
    }

    @Test
    void studentCannotTurnItOn() {
        assertThat(JsonCalls.student(node, "ann").outcome(UPDATE_BRANCH, "{'public_room_times':true}"))
                .isEqualTo("NOT_ALLOWED");
    }

    @Test
    void roomIsFreeInTheOpeningHoursOfSevenDaysAcrossAClockChange() {
        publish(true);

        assertThat(freePeriods())
                .hasSize(7)
                .startsWith(period(0, "09:00", "20:00"), period(1, "08:00", "20:00"), period(2, "08:00", "20:00"))
                .endsWith(period(6, "08:00", "20:00"));
        assertThat(room().keySet())
                .containsExactlyInAnyOrder(
                        "id", "label", "people", "free_periods", "restricted_days", "features", "closed_periods");
    }

    @Test
    void turnoversAreNotFree() {
        publish(true);
        reserve(WebNode.ALICE, at(1, "10:00"), at(1, "14:00"));

        staff.ok("POST /v1/bookingRules:set", "{'turnover_minutes':15}");

        assertThat(freePeriods()).contains(period(1, "08:00", "09:45"), period(1, "14:15", "20:00"));
    }

    @Test
    void responseIsTheSameWhoeverHasTheRoomAndWhy() {
        publish(true);
        int whole = reserve(WebNode.ALICE, at(1, "10:00"), at(1, "14:00"));
        JsonObject withOneReservation = freshTimes();
        assertThat(freePeriods()).contains(period(1, "08:00", "10:00"), period(1, "14:00", "20:00"));

        staff.ok("POST /v1/reservations/" + whole + ":cancel", "{}");
        reserve(WebNode.BOB, at(1, "10:00").plusSeconds(7), at(1, "11:00"));
        reserve(WebNode.ALICE, at(1, "11:00"), at(1, "12:00"));
        reserve(WebNode.BOB, at(1, "12:10"), at(1, "13:00"));
        reserve(WebNode.ALICE, at(1, "13:00"), at(1, "14:00"));

        assertThat(freshTimes()).isEqualTo(withOneReservation);
    }

    @Test
    void closureIsListedWithinTheOpeningHoursWithoutItsReason() {
        publish(true);
        staff.ok(
                "PATCH /v1/seats/" + ROOM,
                "{'closing':{'start_time':'%s','end_time':'%s','reason':'Repair'}}"
                        .formatted(at(1, "13:00"), at(2, "10:00")));

        assertThat(periods(room(), "closed_periods"))
                .containsExactly(period(1, "13:00", "20:00"), period(2, "08:00", "10:00"));
        assertThat(freePeriods()).contains(period(1, "08:00", "13:00"), period(2, "10:00", "20:00"));
        assertThat(periods(branch(), "open_periods")).hasSize(7).startsWith(period(0, "08:00", "20:00"));
        assertThat(freshTimes().toString()).doesNotContain("Repair");
    }

    @Test
    void roomIsClosedWhileOnlyAnotherAreaIsOpen() {
        publish(true);
        staff.ok("PATCH /v1/seats/16", "{'group_room':true}");
        staff.ok("POST /v1/openingHours:set", """
                {'branch':'Main Library','area':'Group Study Zone','week':[{'opens':'10:00','closes':'22:00',
                 'days':['MONDAY','TUESDAY','WEDNESDAY','THURSDAY','FRIDAY','SATURDAY','SUNDAY']}]}""");

        JsonObject branch = branch();
        assertThat(periods(branch, "open_periods")).hasSize(7).startsWith(period(0, "08:00", "22:00"));
        assertThat(branch.getAsJsonArray("rooms"))
                .extracting(room ->
                        periods(room.getAsJsonObject(), "closed_periods").getFirst())
                .containsExactly(period(0, "20:00", "22:00"), period(0, "08:00", "10:00"));
    }

    @Test
    void onlyTheFeaturesOfListedRoomsAreNamed() {
        publish(true);
        staff.ok("POST /v1/seatFeatures/own_board", "{'name':'Whiteboard'}");
        staff.ok("POST /v1/seatFeatures/own_safe", "{'name':'Safe'}");
        staff.ok("PATCH /v1/seats/" + ROOM, "{'own_features':{'own_board':true}}");

        assertThat(room().get("features").toString()).contains("own_board").doesNotContain("group_room");
        assertThat(freshTimes().toString()).contains("Whiteboard").doesNotContain("Safe");
    }

    @Test
    void allReservationsOfABusyRoomCount() {
        publish(true);
        for (int hour = 8; hour < 20; hour++) {
            Instant start = today.plusDays(1).atTime(hour, 0).atZone(ZONE).toInstant();
            reserve(hour % 2 == 0 ? WebNode.ALICE : WebNode.BOB, start, start.plusSeconds(3_600));
        }

        assertThat(freePeriods()).startsWith(period(0, "09:00", "20:00"), period(2, "08:00", "20:00"));
    }

    @Test
    void closedRoomIsNeverFreeAndARetiredOneIsNotListed() {
        publish(true);
        staff.ok("PATCH /v1/seats/" + ROOM, "{'closed':true}");
        assertThat(freePeriods()).isEmpty();
        assertThat(periods(room(), "closed_periods")).isEqualTo(periods(branch(), "open_periods"));

        staff.ok("PATCH /v1/seats/" + ROOM, "{'retired':true}");
        assertThat(freshTimes().getAsJsonArray("branches")).isEmpty();
    }

    @Test
    void noRequestMakesTheNodeReadAgainWithinFiveSeconds() {
        publish(true);
        JsonObject before = freshTimes();
        reserve(WebNode.ALICE, at(1, "10:00"), at(1, "14:00"));

        for (var request : List.of(
                node.request(PATH + "?"),
                node.request(PATH).header("X-Dlsms-Consistency", "linearizable"),
                node.request(PATH).header("X-Dlsms-Min-Index", "999999999"),
                node.request(PATH).header("Cache-Control", "no-cache"),
                node.byStaff(PATH))) {
            assertThat(WebNode.json(node.send(request))).isEqualTo(before);
        }
        assertThat(node.send(node.request(PATH + "?days=400")).statusCode()).isEqualTo(400);
        assertThat(freshTimes()).isNotEqualTo(before);
    }

    private JsonObject publish(boolean isOn) {
        return staff.ok(UPDATE_BRANCH, "{'public_room_times':%s}".formatted(isOn));
    }

    private int reserve(int user, Instant start, Instant end) {
        String body = "{'user':'%d','seat_id':%d,'start_time':'%s','end_time':'%s'}".formatted(user, ROOM, start, end);
        return staff.ok("POST /v1/reservations", body).get("id").getAsInt();
    }

    /** Lets the cached answer expire, and reads without a token. */
    private JsonObject freshTimes() {
        now = now.plus(SharedRead.CACHE_TTL);
        node.testNode.clock.stopAt(now);
        return WebNode.json(node.send(node.request(PATH)));
    }

    private JsonObject branch() {
        return freshTimes().getAsJsonArray("branches").get(0).getAsJsonObject();
    }

    private JsonObject room() {
        JsonObject branch = branch();
        assertThat(branch.getAsJsonArray("rooms")).hasSize(1);
        return branch.getAsJsonArray("rooms").get(0).getAsJsonObject();
    }

    private List<String> freePeriods() {
        return periods(room(), "free_periods");
    }

    private static List<String> periods(JsonObject owner, String field) {
        return owner.getAsJsonArray(field).asList().stream()
                .map(each -> each.getAsJsonObject())
                .map(each -> Instant.parse(each.get("start_time").getAsString()) + " "
                        + Instant.parse(each.get("end_time").getAsString()))
                .toList();
    }

    private String period(int day, String from, String until) {
        return at(day, from) + " " + at(day, until);
    }

    private Instant at(int day, String time) {
        return today.plusDays(day).atTime(LocalTime.parse(time)).atZone(ZONE).toInstant();
    }
}
