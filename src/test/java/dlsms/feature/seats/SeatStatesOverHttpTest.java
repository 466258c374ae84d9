package dlsms.feature.seats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how the API shows reported seats, early check-ins, and the side effects of changes by staff. */
class SeatStatesOverHttpTest extends SingleNodeTestBase {

    private JsonCalls staff;
    private JsonCalls student;
    private int seat;
    private Instant now;

    @BeforeEach
    void addSeat() {
        staff = JsonCalls.staff(node);
        student = JsonCalls.student(node, "ada");
        seat = staff.ok("POST /v1/branches/Lane/seats", "{'area':'A'}")
                .get("id")
                .getAsInt();
        now = node.testNode.clock.now();
    }

    private String reserve(Duration ahead) {
        String body = "{'seat_id':%d,'start_time':'%s','end_time':'%s'}"
                .formatted(seat, now.plus(ahead), now.plus(ahead).plusSeconds(3_600));
        return "POST /v1/reservations/"
                + student.ok("POST /v1/reservations", body).get("id");
    }

    private JsonObject listed() {
        return student.get("/v1/branches/Lane/seats")
                .getAsJsonArray("seats")
                .get(0)
                .getAsJsonObject();
    }

    @Test
    void reportIsListedUntilStaffEndIt() {
        student.ok(reserve(Duration.ZERO) + ":reportProblem", "{'kind':'OCCUPIED'}");
        assertThat(listed().getAsJsonObject("report").get("kind").getAsString()).isEqualTo("OCCUPIED");

        String end = "POST /v1/seats/" + seat + ":endReport";
        assertThat(student.send(end, "{}").statusCode()).isEqualTo(403);
        staff.ok(end, "{}");
        assertThat(listed().has("report")).isFalse();
        assertThat(staff.outcome(end, "{'close_for_today':true}")).isEqualTo("NO_OPEN_REPORT");
    }

    @Test
    void onlyStaffReadTheDescriptionOfAReportUntilItEnds() {
        String report = reserve(Duration.ZERO) + ":reportProblem";
        String body = "{'kind':'BROKEN','description':'%s'}";
        assertThat(student.send(report, body.formatted("x".repeat(201))).statusCode())
                .isEqualTo(400);
        student.ok(report, body.formatted("Loose socket"));
        student.ok(report, body.formatted(""));

        String path = "/v1/seats/" + seat + "/report";
        assertThat(staff.get(path).get("description").getAsString()).isEqualTo("Loose socket");
        assertThat(student.send("GET " + path, "").statusCode()).isEqualTo(403);
        assertThat(listed().toString()).doesNotContain("Loose");

        staff.ok("POST /v1/seats/" + seat + ":endReport", "{}");
        assertThat(staff.outcome("GET " + path, "")).isEqualTo("NO_OPEN_REPORT");
    }

    @Test
    void descriptionOfAReportBelongsToItsAuthor() {
        String first = reserve(Duration.ZERO);
        student.ok(first + ":reportProblem", "{'kind':'BROKEN','description':'Loose socket'}");
        student.ok(first + ":cancel", "{}");
        JsonCalls author = student;
        student = JsonCalls.student(node, "bob");
        student.ok(reserve(Duration.ZERO) + ":reportProblem", "{'kind':'BROKEN'}");

        String path = "/v1/seats/" + seat + "/report";
        JsonObject account = author.get("/v1/users/me");
        assertThat(staff.get(path).get("author_name")).isEqualTo(account.get("name"));
        assertThat(listed().getAsJsonObject("report").get("author_name").getAsString())
                .isEmpty();
        assertThat(author.get("/v1/users/me/personalData")
                        .get("report_descriptions")
                        .toString())
                .contains("Loose socket");
        assertThat(student.get("/v1/users/me/personalData").toString()).doesNotContain("Loose socket");

        staff.ok("POST /v1/users/" + account.get("id") + ":erase", "{}");
        assertThat(staff.get(path).toString()).contains("BROKEN").doesNotContain("Loose socket");
    }

    @Test
    void staffCloseAReportedSeatForToday() {
        student.ok(reserve(Duration.ZERO) + ":reportProblem", "{'kind':'BROKEN'}");
        JsonObject closed =
                staff.ok("POST /v1/seats/" + seat + ":endReport", "{'close_for_today':true,'reason':'Lamp'}");
        assertThat(closed.has("report")).isFalse();
        assertThat(closed.getAsJsonObject("closing").get("reason").getAsString())
                .isEqualTo("Lamp");
    }

    @Test
    void seatIsOccupiedAfterAnEarlyCheckIn() {
        staff.ok("POST /v1/bookingRules:set", "{'branch':'Lane','check_in_early_minutes':15}");
        student.ok(reserve(Duration.ofMinutes(10)) + ":checkIn", "{}");
        assertThat(listed().get("state").getAsString()).isEqualTo("OCCUPIED");
        assertThat(listed().getAsJsonArray("taken")).hasSize(2);
        assertThat(listed().toString()).doesNotContain("\"offered\":true");
    }

    @Test
    void previewOfAnotherTimeZoneShortensNothing() {
        Duration ahead = Duration.ofHours(3);
        reserve(ahead);
        JsonCalls.student(node, "bob")
                .ok(
                        "POST /v1/waitlist",
                        "{'seat_id':%d,'desired_time':'%s','desired_end_time':'%s'}"
                                .formatted(
                                        seat, now.plus(ahead), now.plus(ahead).plusSeconds(3_600)));
        JsonObject preview = staff.ok("POST /v1/openingHours:preview", "{'branch':'Lane','time_zone':'Asia/Tokyo'}");
        assertThat(preview.get("time_zone_changed_count").getAsInt()).isEqualTo(1);
        assertThat(preview.get("waitlist_entry_count").getAsInt()).isEqualTo(1);
        assertThat(preview.get("shortened_count").getAsInt()).isZero();
    }
}
