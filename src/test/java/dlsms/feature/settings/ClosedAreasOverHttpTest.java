package dlsms.feature.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import dlsms.tier.Tier;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ada and Bob have the desks of the areas Upper and Middle. Ground has two equal desks, which are free. */
@Tier.All
class ClosedAreasOverHttpTest extends SingleNodeTestBase {

    private JsonCalls staff;
    private JsonCalls ada;
    private JsonCalls bob;
    private LocalDate day;
    private int upper;
    private int middle;

    @BeforeEach
    void reserve() {
        staff = JsonCalls.staff(node);
        ada = JsonCalls.account(node, "ada", "{'email':'ada@uni.example'}");
        bob = JsonCalls.student(node, "bob");
        day = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC).plusDays(2);
        upper = addSeat("Upper", "U1");
        middle = addSeat("Middle", "M1");
        addSeat("Ground", "G1");
        addSeat("Ground", "G2");
        staff.ok("POST /v1/openingHours:set", "{'branch':'City','time_zone':'UTC'}");
        ada.ok("POST /v1/reservations", "{'seat_id':%d,%s}".formatted(upper, hours(day, 10, 12)));
        bob.ok("POST /v1/reservations", "{'seat_id':%d,%s}".formatted(middle, hours(day, 13, 15)));
    }

    @Test
    void closingTheSeatsOfAFloorMovesPeopleToAnotherFloor() {
        staff.ok(
                "PATCH /v1/seats/" + upper,
                "{'further_seat_ids':[%d],'closing':{%s,'reason':'Burst pipe'},'move_reservations':true}"
                        .formatted(middle, hours(day, 0, 23)));

        assertBothMovedOnce();
        assertThat(ada.get("/v1/users/me/notices").toString()).contains("MOVED", "Burst pipe", "\"interrupted\":true");
    }

    @Test
    void severalAreasCloseInOneStep() {
        JsonObject preview = staff.ok("POST /v1/openingHours:previewSpecialDays", closure(""));
        staff.ok("POST /v1/openingHours:setSpecialDays", closure(""));

        assertThat(preview.getAsJsonArray("reservations").asList())
                .extracting(each -> text(each, "email") + " " + text(each, "area") + " " + text(each, "new_area"))
                .containsExactly("ada@uni.example Upper Ground", " Middle Ground");
        assertBothMovedOnce();
    }

    @Test
    void previewAndNoticeSayThatAMovedRequestStillAwaitsApproval() {
        staff.ok("POST /v1/bookingRules:set", "{'branch':'City','approval_hours':24}");
        JsonCalls cem = JsonCalls.student(node, "cem");
        cem.ok("POST /v1/reservations", "{'seat_id':%d,%s}".formatted(upper, hours(day, 16, 18)));

        JsonObject preview = staff.ok("POST /v1/openingHours:previewSpecialDays", closure(""));
        staff.ok("POST /v1/openingHours:setSpecialDays", closure(""));

        assertThat(preview.toString()).containsOnlyOnce("\"pending\":true");
        assertThat(cem.get("/v1/users/me/notices").toString()).contains("MOVED", "\"pending\":true");
        assertThat(ada.get("/v1/users/me/notices").toString()).contains("MOVED").doesNotContain("\"pending\":true");
    }

    @Test
    void staffCanCancelAllInstead() {
        staff.ok("POST /v1/openingHours:setSpecialDays", closure(",'cancel_all':true"));

        assertThat(reservationsOf(ada)).containsExactly("Upper CANCELLED");
    }

    @Test
    void noAreaClosesIfOneIsUnknownOrTheDaysAreOpen() {
        String call = "POST /v1/openingHours:setSpecialDays";

        assertThat(staff.outcome(call, closure("").replace("Middle", "Attic"))).isEqualTo("AREA_UNKNOWN");
        assertThat(staff.send(call, closure(",'usual_dates':['2030-01-01']")).body())
                .contains("further_areas");

        assertThat(reservationsOf(ada)).containsExactly("Upper CONFIRMED");
    }

    @Test
    void previewListsMoreThanAHundredReservations() {
        IntStream.rangeClosed(1, 110)
                .forEach(days -> staff.ok(
                        "POST /v1/reservations",
                        "{'user':'%d','seat_id':%d,%s}".formatted(bob.id(), upper, hours(day.plusDays(days), 8, 9))));

        JsonObject preview = staff.ok("POST /v1/seats/" + upper + ":preview", "{'retired':true}");

        assertThat(preview.getAsJsonArray("reservations")).hasSize(111);
        assertThat(preview.get("moved_count").getAsInt()).isEqualTo(111);
    }

    @Test
    void importOfHoursMovesNobodyToAnAreaThatItClosesLater() {
        JsonObject report = importTable(
                "openingHours",
                "branch,area,day,opens,closes\nCity,Upper,%s,closed,\nCity,Middle,%1$s,closed,".formatted(day));

        assertThat(report.get("moved_count").getAsInt()).isEqualTo(2);
        assertBothMovedOnce();
    }

    @Test
    void importOfSeatsMovesNobodyToASeatThatALaterBatchRetires() {
        String otherRows = IntStream.range(0, 600)
                .mapToObj("Annex,Hall,H%d,no\n"::formatted)
                .collect(Collectors.joining());

        importTable("seats", "branch,area,label,retired\nCity,Upper,U1,yes\n" + otherRows + "City,Middle,M1,yes");

        assertBothMovedOnce();
    }

    @Test
    void importOfLoansMovesNobodyToASeatThatItLends() {
        JsonCalls.student(node, "cem");
        JsonCalls.student(node, "dana");

        JsonObject report = importTable(
                "loans",
                ("branch,area,label,kind,student_id,first_day,last_day\nCity,Upper,U1,seat,cem,%s,%1$s\n"
                                + "City,Middle,M1,seat,dana,%1$s,%1$s")
                        .formatted(day));

        assertThat(report.get("moved_count").getAsInt()).isEqualTo(2);
        assertBothMovedOnce();
    }

    private void assertBothMovedOnce() {
        assertThat(reservationsOf(ada)).containsExactlyInAnyOrder("Upper CANCELLED", "Ground CONFIRMED");
        assertThat(reservationsOf(bob)).containsExactlyInAnyOrder("Middle CANCELLED", "Ground CONFIRMED");
    }

    private String closure(String more) {
        return "{'branch':'City','area':'Upper','further_areas':['Middle'],'special_days':[{'date':'%s'}]%s}"
                .formatted(day, more);
    }

    private JsonObject importTable(String kind, String table) {
        String file = Base64.getEncoder().encodeToString(table.getBytes(UTF_8));
        JsonObject report = staff.ok("POST /v1/" + kind + ":import", "{'file':'" + file + "'}");
        assertThat(report.get("done").getAsBoolean()).as(report::toString).isTrue();
        return report;
    }

    private int addSeat(String area, String label) {
        return staff.ok(
                        "POST /v1/branches/City/seats",
                        "{'area':'%s','label':'%s','features':['power']}".formatted(area, label))
                .get("id")
                .getAsInt();
    }

    private static List<String> reservationsOf(JsonCalls student) {
        return student.get("/v1/users/me/reservations").getAsJsonArray("reservations").asList().stream()
                .map(each -> text(each, "area") + " " + text(each, "status"))
                .toList();
    }

    private static String text(JsonElement object, String field) {
        return object.getAsJsonObject().get(field).getAsString();
    }

    private static String hours(LocalDate date, int from, int until) {
        return "'start_time':'%sT%02d:00:00Z','end_time':'%1$sT%02d:00:00Z'".formatted(date, from, until);
    }
}
